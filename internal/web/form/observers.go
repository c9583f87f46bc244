package form

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/model/flags"
	"gossip/internal/plugin/catalog"
)

// observerGroups returns a group for each of the user's observers that has parameters.
func (d describer) observerGroups() (groups []Group) {
	for _, o := range d.setup.Observers {
		current := o.Values.Settings()
		if len(current) == 0 {
			continue
		}

		prefix := o.Name + "_"
		main, more := d.controlsWithValues(o.Params, prefix, current)
		groups = append(groups, Group{
			Name:     "observer-" + o.Name,
			Title:    "Observer " + o.Name,
			Summary:  text.Words(strings.TrimPrefix(current[0].Name, prefix)) + " " + current[0].Value,
			Controls: append([]Control{}, main...), // the page needs a list, even if it is empty
			More:     more,
		})
	}
	return groups
}

// observerValues returns the value of each parameter of the observers.
func observerValues(given map[string]string) (map[string]string, error) {
	values := make(map[string]string)
	for _, o := range catalog.Observers() {
		parsed, err := o.Parse(given)
		if err != nil {
			return nil, err
		}
		maps.Copy(values, param.ByName(parsed.Settings()))
	}
	return values, nil
}

// dropObserverParams removes the parameters of observers from the flags of a run in real processes, which inherits
// them from the simulation beside it.
func dropObserverParams(side url.Values) {
	if !UsesProcesses(side) || !side.Has("param") {
		return
	}
	side["param"] = slices.DeleteFunc(slices.Clone(side["param"]), func(setting string) bool {
		name, _, _ := strings.Cut(setting, "=")
		return catalog.IsObserverParam(flags.ParamName(name))
	})
}
