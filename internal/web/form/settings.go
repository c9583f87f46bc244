package form

import (
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// RightPrefix begins the names of the settings of the second run.
const RightPrefix = "right."

// Sides returns the flags of the first run, and of the second one if there is any. The second has the flags of
// the first, except those that it replaces or, with an empty value, removes.
func Sides(settings url.Values) []url.Values {
	left, changes := make(url.Values), make(url.Values)
	for name, values := range settings {
		if own, isRight := strings.CutPrefix(name, RightPrefix); isRight {
			changes[own] = slices.DeleteFunc(slices.Clone(values), func(value string) bool { return value == "" })
		} else {
			left[name] = values
		}
	}
	if len(changes) == 0 {
		return []url.Values{left}
	}
	right := maps.Clone(left)
	maps.Copy(right, changes)
	return []url.Values{left, right}
}

// UsesProcesses reports whether the flags of a run ask for real processes instead of the simulator.
func UsesProcesses(side url.Values) bool { return side.Get("processes") == "true" }

// Words writes the flags of a run as arguments of gossip simulate.
func Words(side url.Values) []string {
	words := scenario.SplitTopology(side.Get("topology"))
	for _, name := range flagNames(side) {
		for _, value := range side[name] {
			words = append(words, "--"+name+"="+value)
		}
	}
	return words
}

// flagNames returns the names of the settings that are flags, sorted.
func flagNames(side url.Values) []string {
	readsFile := strings.HasPrefix(side.Get("topology"), topology.File+" ")
	return slices.DeleteFunc(slices.Sorted(maps.Keys(side)), func(name string) bool {
		return name == "topology" || name == "processes" ||
			name == "num-nodes" && readsFile // the page always sends it, but the file decides
	})
}

// Design checks the flags of one run.
func Design(side url.Values) (*experiment.Design, error) {
	command := settings.Simulate
	if UsesProcesses(side) {
		command = settings.Run
	}
	sweep, err := scenario.ParseFor(command, graphsFor(side), Words(side)...)
	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		flag := invalid.GetFlag()
		err = fmt.Errorf("%s: %w", flag.Name, flags.ExplainError(flag, errors.Unwrap(invalid)))
	}
	if err != nil {
		return nil, problem.AsUsage(err)
	}
	if len(sweep.Points) > 1 {
		return nil, problem.Usagef("the web UI shows one run, but the settings define %d points",
			len(sweep.Points)).
			WithHint("give each setting one value; to compare a second value, enter it for the second run")
	}
	return experiment.NewDesign(sweep)
}

// with returns a copy of the settings in which a name has these values, or none.
func with(settings url.Values, name string, values ...string) url.Values {
	changed := without(settings, name)
	if len(values) > 0 {
		changed[name] = values
	}
	return changed
}

// without returns a copy of the settings without some names.
func without(settings url.Values, names ...string) url.Values {
	rest := make(url.Values, len(settings))
	for name, values := range settings {
		if !slices.Contains(names, name) {
			rest[name] = slices.Clip(values)
		}
	}
	return rest
}

// leftOnly returns a copy of the settings without the second run.
func leftOnly(settings url.Values) url.Values { return Sides(settings)[0] }
