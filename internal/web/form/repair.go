package form

import (
	"maps"
	"net/url"
	"slices"
	"strings"
)

// repair makes settings valid and, if possible, affordable (see isAffordable). changed names the flag that has just
// changed, or is RightPrefix for the second run. repair keeps that flag, and removes as few other flags as it can. If
// changed is empty, it only makes the settings valid.
func repair(settings url.Values, changed string) (url.Values, error) {
	if changed == "seed" { // the user has typed the seed, and no other setting depends on it
		return settings, Check(settings)
	}

	if Check(settings) != nil {
		core, rest := splitCore(settings, changed)
		if err := Check(core); err != nil {
			return nil, err
		}
		settings = addWhatFits(core, rest)
	}
	if changed == "" || isAffordable(settings) {
		return settings, nil
	}

	// The runs are too large. Try fewer nodes, and then the first run alone.
	for _, n := range slices.Backward(usualSizes()) {
		if n >= sizeOf(settings) {
			continue
		}
		core, rest := splitCore(withSize(settings, n), changed)
		if smaller := addWhatFits(core, rest); isAffordable(smaller) {
			return smaller, nil
		}
	}
	if alone := leftOnly(settings); isAffordable(alone) {
		return alone, nil
	}
	return settings, nil
}

// splitCore splits settings into the core, which repair must keep, and the rest. The core consists of the settings
// that define the network and its protocol, and of the setting that has changed.
func splitCore(settings url.Values, changed string) (core, rest url.Values) {
	coreNames := []string{"preset", "topology", "num-nodes", "protocol", "membership", "seed", changed}
	if changed != "num-nodes" { // a flag such as zone-sizes may contradict a new size, and must then be removable
		coreNames = append(coreNames, graphFlags()...)
	}

	core, rest = make(url.Values), make(url.Values)
	for name, values := range settings {
		isOfChangedRun := changed == RightPrefix && strings.HasPrefix(name, RightPrefix)
		if slices.Contains(coreNames, name) || isOfChangedRun {
			core[name] = values
		} else {
			rest[name] = values
		}
	}
	return core, rest
}

// addWhatFits adds as many of the values in rest to the settings as it can without making them invalid. It tries the
// values of the first run one by one, and then all settings of the second run together.
func addWhatFits(settings, rest url.Values) url.Values {
	pending := leftOnly(rest)
	names := slices.Sorted(maps.Keys(pending))
	for range 2 { // a second pass, because a value may need another value that comes later
		for _, name := range names {
			var rejected []string
			for _, value := range pending[name] {
				values := append(slices.Clone(settings[name]), value)
				if extended := with(settings, name, values...); Check(extended) == nil {
					settings = extended
				} else {
					rejected = append(rejected, value)
				}
			}
			pending[name] = rejected
		}
	}

	// names has the settings of the first run, so the other settings in rest belong to the second run. Try to add them.
	bothRuns := without(rest, names...)
	maps.Copy(bothRuns, settings)
	if Check(bothRuns) == nil {
		return bothRuns
	}
	return settings
}
