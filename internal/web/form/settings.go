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

// RightPrefix is the prefix of the names of the second run's settings.
const RightPrefix = "right."

// Sides returns the flags of the first run and, if there is one, of the second run. The second run inherits the flags
// of the first. A setting with RightPrefix replaces an inherited flag, or removes it if the value is empty.
func Sides(settings url.Values) []url.Values {
	left, overrides := make(url.Values), make(url.Values)
	for name, values := range settings {
		if flag, isRight := strings.CutPrefix(name, RightPrefix); isRight {
			// An empty value leaves the flag without any values, which has the effect of removing it.
			overrides[flag] = slices.DeleteFunc(slices.Clone(values), func(value string) bool { return value == "" })
		} else {
			left[name] = values
		}
	}
	if len(overrides) == 0 {
		return []url.Values{left}
	}

	right := maps.Clone(left)
	maps.Copy(right, overrides)
	dropObserverParams(right)
	return []url.Values{left, right}
}

// UsesProcesses reports whether the flags of a run ask for real processes instead of the simulator.
func UsesProcesses(side url.Values) bool { return side.Get("processes") == "true" }

// Words returns the flags of a run as arguments of gossip simulate.
func Words(side url.Values) []string {
	side = withExplicitLatency(side)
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
	names := slices.Sorted(maps.Keys(side))
	return slices.DeleteFunc(names, func(name string) bool {
		// The page always sends num-nodes, but a graph file determines the number of nodes itself.
		isIgnoredSize := name == "num-nodes" && readsFile
		return name == "topology" || name == "processes" || isIgnoredSize
	})
}

// Design checks the flags of one run, and returns its design.
func Design(side url.Values) (*experiment.Design, error) {
	command := settings.Simulate
	if UsesProcesses(side) {
		command = settings.Run
	}

	sweep, err := scenario.ParseFor(command, graphsFor(side), Words(side)...)
	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok { // replace pflag's wording with ours
		flag := invalid.GetFlag()
		explained := flags.ExplainError(flag, errors.Unwrap(invalid))
		err = fmt.Errorf("%s: %w", flag.Name, explained)
	}
	if err != nil {
		return nil, problem.AsUsage(err)
	}

	if len(sweep.Points) > 1 {
		return nil, problem.Usagef("the web UI shows one run, but the settings define %d points", len(sweep.Points)).
			WithHint("give each setting one value; to compare a second value, enter it for the second run")
	}
	return experiment.NewDesign(sweep)
}

// with returns a copy of the settings in which name has the given values. Without values, it removes the name.
func with(settings url.Values, name string, values ...string) url.Values {
	changed := without(settings, name)
	if len(values) > 0 {
		changed[name] = values
	}
	return changed
}

// without returns a copy of the settings without the given names.
func without(settings url.Values, names ...string) url.Values {
	rest := make(url.Values, len(settings))
	for name, values := range settings {
		if !slices.Contains(names, name) {
			rest[name] = slices.Clip(values) // an append to the copy must not write into the original's array
		}
	}
	return rest
}

// areEqual reports whether two settings have the same names and values.
func areEqual(a, b url.Values) bool { return maps.EqualFunc(a, b, slices.Equal) }

// leftOnly returns a copy of the settings without the second run.
func leftOnly(settings url.Values) url.Values { return Sides(settings)[0] }
