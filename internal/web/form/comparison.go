package form

import (
	"maps"
	"net/url"
	"slices"
	"strings"
)

// comparison is the name of the control for the second run. Its values are URL queries with the settings of that run.
const comparison = "against"

func (d describer) comparisonGroup() Group {
	menu := d.comparisonMenu()
	seed := Control{
		Name:  "seed",
		Kind:  Field,
		Label: "Seed",
		Value: d.settings.Get("seed"),
		Doc:   "The same seed repeats the same random choices.",
	}

	summary := "seed " + seed.Value
	if menu.Value != "" {
		secondRun := strings.TrimPrefix(menu.current().Label, "Protocol ")
		summary = strings.ToLower(secondRun) + ", " + summary
	}
	return Group{Name: "comparison", Title: "Comparison and seed", Controls: []Control{menu, seed}, Summary: summary}
}

// comparisonMenu returns the menu that chooses the second run.
func (d describer) comparisonMenu() Control {
	current := maps.Clone(d.settings) // the settings of the current second run
	maps.DeleteFunc(current, func(name string, _ []string) bool { return !strings.HasPrefix(name, RightPrefix) })
	currentQuery := current.Encode()

	options := []Option{
		{Value: "", Label: "Nothing", Doc: "A second run can play beside the first, on the same clock."},
	}
	isFirstAffordable := isAffordable(leftOnly(d.settings))

	// offer adds an option for a second run that differs from the first run in one setting.
	offer := func(name, value, label, doc string) {
		key := RightPrefix + name
		query := url.Values{key: {value}}.Encode()
		changed := withComparison(d.settings, query)

		// The value of the menu is currentQuery, and it must equal the value of an option. So the chosen option gets
		// currentQuery instead of query. The two differ if withComparison has added settings to the second run.
		isChosen := current.Has(key) && current.Get(key) == value && areEqual(changed, d.settings)
		if isChosen {
			options = append(options, Option{Value: currentQuery, Label: label, Doc: doc})
		} else if isFirstAffordable && isAffordable(Sides(changed)[1]) {
			options = append(options, Option{Value: query, Label: label, Doc: doc})
		}
	}

	if d.settings.Has("fault") || current.Has(RightPrefix+"fault") {
		offer("fault", "", "The same without faults", "The second run has no faults.")
	}
	offer("processes", "true", "Real processes",
		"The second run starts a process for each node, with TCP between them.")

	// The first run's protocol is offered only if the second run already names it.
	firstProtocol := d.setup.Protocol.Info().Name
	secondProtocol := current.Get(RightPrefix + "protocol")
	for _, protocol := range protocolOptions() {
		if protocol.Value != firstProtocol || protocol.Value == secondProtocol {
			offer("protocol", protocol.Value, "Protocol "+protocol.Label, protocol.Doc)
		}
	}

	if indexOfValue(options, currentQuery) < 0 {
		options = append(options, Option{Value: currentQuery, Label: "Other settings", Doc: "All settings lists them."})
	}
	return newMenu(comparison, "Compare with", currentQuery, options)
}

// withComparison replaces the settings of the second run by the settings in a query. If the query sets a protocol, the
// second run does not inherit the parameters of the first run's protocol. It inherits the membership only if its own
// protocol can use that membership.
func withComparison(settings url.Values, query string) url.Values {
	changed := leftOnly(settings)
	second, _ := url.ParseQuery(query) // an invalid query means no second run
	maps.Copy(changed, second)

	protocol := changed.Get(RightPrefix + "protocol")
	if protocol == "" {
		return changed
	}

	// Find the settings that the first run would have with that protocol, and give the differences to the second run.
	right := withProtocol(leftOnly(settings), protocol)
	for _, flag := range []string{"membership", "param", "relays"} {
		switch {
		case slices.Equal(right[flag], settings[flag]): // the second run inherits the flag
		case len(right[flag]) == 0:
			changed[RightPrefix+flag] = []string{""} // an empty value removes the flag; see Sides
		default:
			changed[RightPrefix+flag] = right[flag]
		}
	}
	return changed
}

// comparedProtocol returns the protocol of the second run if that run is exactly what the menu offers for this
// protocol. Otherwise it returns "".
func comparedProtocol(settings url.Values) string {
	name := settings.Get(RightPrefix + "protocol")
	if name == "" {
		return ""
	}
	fromMenu := withComparison(settings, protocolQuery(name))
	if !areEqual(fromMenu, settings) {
		return ""
	}
	return name
}

func protocolQuery(name string) string { return url.Values{RightPrefix + "protocol": {name}}.Encode() }
