package form

import (
	"maps"
	"net/url"
	"slices"
	"strings"
)

// comparison is the name of the control for the second run. Its values are queries with the settings of that run.
const comparison = "against"

func (d describer) comparisonGroup() Group {
	options := []Option{{"", "Nothing", "A second run can play beside the first, on the same clock."}}
	current := maps.Clone(d.settings)
	maps.DeleteFunc(current, func(name string, _ []string) bool { return !strings.HasPrefix(name, RightPrefix) })
	offer := func(name, value, label, doc string) {
		query := url.Values{RightPrefix + name: {value}}.Encode()
		second := withComparison(d.settings, query)
		if current.Has(RightPrefix+name) && current.Get(RightPrefix+name) == value &&
			maps.EqualFunc(second, d.settings, slices.Equal) {
			options = append(options, Option{current.Encode(), label, doc})
		} else if isAffordable(second) {
			options = append(options, Option{query, label, doc})
		}
	}
	if d.settings.Has("fault") || current.Has(RightPrefix+"fault") {
		offer("fault", "", "The same without faults", "The second run has no faults.")
	}
	offer("processes", "true", "Real processes",
		"The second run starts a process for each node, with TCP between them.")
	for _, protocol := range protocolOptions() {
		if protocol.Value != d.setup.Protocol.Info().Name || current.Get(RightPrefix+"protocol") == protocol.Value {
			offer("protocol", protocol.Value, "Protocol "+protocol.Label, protocol.Doc)
		}
	}
	if !slices.ContainsFunc(options, func(o Option) bool { return o.Value == current.Encode() }) {
		options = append(options, Option{current.Encode(), "Other settings", "All settings lists them."})
	}
	menu := newMenu(comparison, "Compare with", current.Encode(), options)
	seed := Control{Name: "seed", Kind: Field, Label: "Seed", Value: d.settings.Get("seed"),
		Doc: "The same seed repeats the same random choices."}
	summary := "seed " + seed.Value
	if menu.Value != "" {
		summary = strings.ToLower(strings.TrimPrefix(menu.current().Label, "Protocol ")) + ", " + summary
	}
	return Group{Name: "comparison", Title: "Comparison and seed", Controls: []Control{menu, seed}, Summary: summary}
}

// withComparison replaces the second run by one with the settings in a query. The second run does not inherit
// parameters of another protocol, nor a membership that its protocol cannot use.
func withComparison(settings url.Values, query string) url.Values {
	changed := leftOnly(settings)
	second, _ := url.ParseQuery(query) // an invalid one asks for no second run
	maps.Copy(changed, second)
	name := changed.Get(RightPrefix + "protocol")
	if name == "" {
		return changed
	}
	right := withProtocol(leftOnly(settings), name)
	for _, flag := range []string{"membership", "param", "relays"} {
		if !slices.Equal(right[flag], settings[flag]) {
			changed[RightPrefix+flag] = right[flag]
			if len(right[flag]) == 0 {
				changed[RightPrefix+flag] = []string{""}
			}
		}
	}
	return changed
}

// comparedProtocol returns the protocol of the second run, if the menu has chosen it, and else "".
func comparedProtocol(settings url.Values) string {
	name := settings.Get(RightPrefix + "protocol")
	if name == "" || !maps.EqualFunc(withComparison(settings, protocolQuery(name)), settings, slices.Equal) {
		return ""
	}
	return name
}

func protocolQuery(name string) string { return url.Values{RightPrefix + "protocol": {name}}.Encode() }
