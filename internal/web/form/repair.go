package form

import (
	"maps"
	"net/url"
	"slices"
	"strings"
)

// repair makes settings valid and affordable, and keeps the flag that has just changed. It removes as few of the
// others as it can.
func repair(settings url.Values, changed string) (url.Values, error) {
	if changed == "seed" { // it was typed, and nothing else depends on it
		return settings, Check(settings)
	}
	if Check(settings) != nil {
		kept, rest := splitCore(settings, changed)
		if err := Check(kept); err != nil {
			return nil, err
		}
		settings = addWhatFits(kept, rest)
	}
	if changed == "" || isAffordable(settings) {
		return settings, nil
	}
	for _, n := range slices.Backward(usualSizes()) {
		if n >= sizeOf(settings) {
			continue
		}
		smaller := withSize(settings, n)
		if smaller = addWhatFits(splitCore(smaller, changed)); isAffordable(smaller) {
			return smaller, nil
		}
	}
	if alone := leftOnly(settings); isAffordable(alone) {
		return alone, nil
	}
	return settings, nil
}

// splitCore separates the settings that define the network and its protocol, and the one that has changed, from
// the rest.
func splitCore(settings url.Values, changed string) (core, rest url.Values) {
	names := []string{"preset", "topology", "num-nodes", "protocol", "membership", "seed", changed}
	core, rest = make(url.Values), make(url.Values)
	for name, values := range settings {
		if slices.Contains(names, name) || slices.Contains(graphFlags(), name) && changed != "num-nodes" ||
			changed == RightPrefix && strings.HasPrefix(name, RightPrefix) {
			core[name] = values
		} else {
			rest[name] = values
		}
	}
	return core, rest
}

// addWhatFits adds each value of the rest that leaves the settings valid, and then the second run if it does.
func addWhatFits(settings, rest url.Values) url.Values {
	first := leftOnly(rest)
	for range 2 { // a value may need a later one
		for _, name := range slices.Sorted(maps.Keys(first)) {
			first[name] = slices.DeleteFunc(slices.Clone(first[name]), func(value string) bool {
				more := with(settings, name, append(slices.Clone(settings[name]), value)...)
				if Check(more) != nil {
					return false
				}
				settings = more
				return true
			})
		}
	}
	both := without(rest, slices.Collect(maps.Keys(first))...)
	maps.Copy(both, settings)
	if Check(both) == nil {
		return both
	}
	return settings
}
