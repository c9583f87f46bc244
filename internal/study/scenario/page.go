package scenario

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// PageSettings returns the flags that were given, as the page of gossip ui takes them, and the topology. If one
// has two values, A,B, the second one is under the same name with "right." before it.
func (w *Sweep) PageSettings() url.Values {
	s, graph := w.Scenario, w.Points[0].Setup.Topology
	settings := url.Values{
		"topology":  {cmp.Or(strings.Join(s.Topology, " "), graph.Kind)},
		"num-nodes": {strconv.Itoa(graph.N)},
		"protocol":  {s.protocol},
		"seed":      {strconv.FormatUint(s.Seed.Value, 10)},
	}
	for _, name := range s.Names() {
		if f := s.Flag(name); name == "size" {
			settings.Set(name, f.Text) // 128KB, not 125KiB
		} else {
			settings.Set(name, f.String())
		}
	}
	maps.DeleteFunc(settings, func(name string, _ []string) bool { // the page applies the preset again
		return s.Preset.HasSet(name) || s.Preset.Name != "" && name == "protocol" && !s.IsGiven(name)
	})
	delete(settings, "baseline") // each side of the page is a single point
	settings["fault"], settings["write"], settings["param"] = s.FaultTexts(), s.Flag("write").Texts(), nil
	for _, param := range s.Params {
		settings.Add("param", param.Name+"="+param.Value)
	}
	if len(w.Points) != 2 {
		return settings // the page refuses other sweeps
	}
	if _, isFault := s.FaultAxisNamed(w.Swept[0].Name); isFault {
		// An empty value makes the right side replace the faults of the left even if it has none.
		settings["fault"], settings["right.fault"] = w.Points[0].Faults(), append(w.Points[1].Faults(), "")
		return settings
	}
	values := w.Swept[0].Values
	first, second := values[0].Text, values[1].Text
	for name, left := range settings {
		for i, text := range left {
			rest, found := strings.CutSuffix(text, first+","+second)
			if !found {
				rest, found = strings.CutSuffix(text, values[0].Shown()+","+values[1].Shown())
			}
			if found && name != "fault" { // lists of nodes are no sweep
				right := slices.Clone(left)
				left[i], right[i] = rest+first, rest+second
				settings["right."+name] = right
			}
		}
	}
	if w.Swept[0].Name == "membership" { // each side takes only its own parameters
		without := func(membership string) []string {
			isIts := func(param string) bool { return strings.HasPrefix(param, membership+"_") }
			return slices.DeleteFunc(slices.Clone(settings["param"]), isIts)
		}
		// An empty value makes the right side replace the parameters of the left even if it has none.
		settings["param"], settings["right.param"] = without(second), append(without(first), "")
	}
	return settings
}
