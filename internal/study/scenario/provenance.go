package scenario

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// Provenance is the part of the results from which --scenario repeats them.
type Provenance struct {
	Version  string      `json:"version"` // see version.Source
	Command  string      `json:"command"` // simulate or run
	Scenario text.Object `json:"scenario"`
	Inputs   []Input     `json:"inputs"`
}

// Provenance describes the sweep for its results. runs is the number of runs per point.
func (w *Sweep) Provenance(runs int) Provenance {
	p := Provenance{Version: w.Version, Command: w.Scenario.Command.String(), Inputs: text.OrEmpty(w.Inputs)}
	for _, g := range w.canonical(w.repeatingFlags(runs), w.axesOfFlag) {
		switch {
		case g.name == "param":
			var params text.Object
			for _, param := range w.canonical(g.values, w.axesOfParam) {
				params.Add(param.name, param.values[0])
			}
			p.Scenario.Add(paramsKey, params)
		case g.name == "fault", g.name == "write", g.name == topologyKey && takesPath(g.values[0]):
			p.Scenario.Add(g.name, g.values)
		default:
			p.Scenario.Add(g.name, strings.Join(g.values, " "))
		}
	}
	return p
}

// A flagGroup has all values of a flag or a parameter.
type flagGroup struct {
	name   string
	values []string
	rank   int
}

// canonical groups NAME=VALUE texts by name, and normalizes their order and spelling. The topology comes first, then the
// swept settings in the order of their axes, and then the others alphabetically.
func (w *Sweep) canonical(texts []string, axesOf func(name string) []string) (groups []flagGroup) {
	for _, each := range texts {
		name, value, _ := strings.Cut(each, "=")
		if i := slices.IndexFunc(groups, func(g flagGroup) bool { return g.name == name }); i >= 0 {
			groups[i].values = append(groups[i].values, value)
			continue
		}
		g := flagGroup{name: name, values: []string{value}, rank: len(w.axes)}
		for i, axis := range w.axes {
			if !slices.Contains(axesOf(name), axis.Name) {
				continue
			}
			if axis.Swept() {
				g.rank = min(g.rank, i)
			}
			if name != "param" && name != "fault" && slices.ContainsFunc(axis.Values, isRespelledWord) {
				g.values[0] = strings.Join(axis.texts(), ",")
			}
		}
		if name == topologyKey {
			g.rank = -1
		}
		groups = append(groups, g)
	}
	slices.SortFunc(groups, func(a, b flagGroup) int { return cmp.Or(a.rank-b.rank, strings.Compare(a.name, b.name)) })
	return groups
}

func isRespelledWord(v settings.Value) bool { return !v.Numeric() && v.Typed != "" }

// axesOfFlag names the axes that have their values from a flag.
func (w *Sweep) axesOfFlag(flag string) (names []string) {
	switch s := w.Scenario; flag {
	case topologyKey: // its axes always come first
	case "param":
		for _, param := range s.Params {
			names = append(names, param.Name)
		}
	case "fault":
		for _, axis := range s.FaultAxes {
			names = append(names, axis.Name)
		}
	default:
		names = append(names, axisOf(s.Flag(flag)).Name)
	}
	return names
}

// axesOfParam names the axis of a parameter, which has its full name.
func (w *Sweep) axesOfParam(typed string) []string {
	return slices.DeleteFunc(w.axesOfFlag("param"), func(name string) bool {
		return name != typed && !strings.EqualFold(w.Scenario.AsTyped(name), typed)
	})
}

// repeatingFlags returns the flags that repeat the sweep, as NAME=VALUE: the given ones, the seed, the number of runs,
// and the defaults that differ between commands. It omits those that the preset sets again.
func (w *Sweep) repeatingFlags(runs int) []string {
	s, first := w.Scenario, w.Points[0]
	flags := slices.DeleteFunc(slices.Clone(w.given.Settings), func(flag string) bool {
		name, value, _ := strings.Cut(flag, "=")
		return value != "" && value == s.Preset.Flag(name) && !isTopologyFlag(name)
	})
	if len(s.Topology) == 0 {
		args := first.Values[topologyKey].Text
		for _, setting := range first.Settings {
			if setting.Owner == topologyKey {
				args += " " + setting.Value.Text
			}
		}
		flags = slices.Insert(flags, 0, topologyKey+"="+args)
	}
	addUnlessGiven := func(applies bool, name, value string) {
		if applies && !s.IsGiven(name) {
			flags = append(flags, name+"="+value)
		}
	}
	addUnlessGiven(first.Setup.Topology.Kind != topology.File, nodesFlag, s.Text(nodesFlag))
	addUnlessGiven(!s.IsGiven("membership"), "protocol", s.protocol)
	addUnlessGiven(!s.IsSynchronous() && s.network.Matrix == nil, "latency", s.Text("latency"))
	addUnlessGiven(true, "runs", strconv.Itoa(runs))
	addUnlessGiven(true, "seed", strconv.FormatUint(s.Seed.Value, 10))
	for _, name := range tableFlags() {
		if s.IsGiven(name) {
			flags = append(flags, name+"="+s.Text(name))
		}
	}
	return flags
}
