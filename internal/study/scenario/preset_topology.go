package scenario

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// SetTopology returns the arguments TOPOLOGY [PARAM]: the given ones, or else those of the preset. If the kind is
// that of the preset, it also sets the preset's flags of that kind. It adapts what comes from the preset, so that the
// graph is possible with each of the numbers of nodes.
func (u *PresetUse) SetTopology(args []string, sizes []int) ([]string, error) {
	own := SplitTopology(u.Topology)
	if len(own) == 0 || len(args) > 0 && spellTopology(args[0]) != own[0] {
		return args, nil
	}
	kind, err := topology.Lookup(own[0])
	if err != nil {
		return nil, err
	}
	search := graphSearch{kind: kind, sizes: sizes, given: make(map[string][]settings.Value)}
	wanted := search.read(u, args, own)
	found, isPossible := search.nearest(wanted)
	if len(args) == 0 {
		u.applied = append(u.applied, topologyKey)
	}
	if !isPossible && len(args) == 0 && len(search.given) == 0 {
		u.note("using the topology full, because %s is impossible with %s", u.Topology, search.sizesText())
		return []string{topology.Full}, nil
	}
	if len(args) == 0 {
		args = own
	}
	if isPossible && !maps.Equal(found, wanted) {
		u.note("using %s, because %s is impossible with %s", search.describe(args, found),
			search.describe(args, wanted), search.sizesText())
	}
	for _, p := range kind.Params {
		if value, isOwn := found[p.Name]; isOwn && p.Positional() {
			args = []string{kind.Name, settings.Decimal.Format(value)}
		} else if isOwn {
			err = cmp.Or(err, u.set(param.Setting{Name: p.Flag, Value: settings.Decimal.Format(value)}))
		}
	}
	return args, err
}

// graphSearch looks for values of the parameters of a topology with which all points of a sweep are possible.
type graphSearch struct {
	kind  topology.Kind
	sizes []int
	given map[string][]settings.Value // by the user, by the name of the parameter
}

// read notes the values that the user has given, and returns those of the preset for the other parameters. Invalid
// values count as none: the command reports them.
func (g *graphSearch) read(u *PresetUse, args, own []string) map[string]float64 {
	wanted := make(map[string]float64)
	for _, p := range g.kind.Params {
		given, preset := strings.Join(u.given(p.Flag), ","), u.Flag(p.Flag)
		if p.Positional() && len(args) > 0 {
			given = strings.Join(args[1:], " ")
		} else if p.Positional() {
			preset = strings.Join(own[1:], " ")
		}
		if given != "" {
			g.given[p.Name], _ = topologyParamDomain(p).Parse(given)
		} else if value, err := text.ParseShare(preset); err == nil {
			wanted[p.Name] = value
		}
	}
	return wanted
}

// nearest returns the possible values that are closest to the wanted ones, or else these. It first moves the
// parameters that have flags towards their defaults, and then lowers the positional one, which is a degree.
func (g *graphSearch) nearest(wanted map[string]float64) (_ map[string]float64, isPossible bool) {
	const steps = 100
	for lower := 0.0; ; lower++ {
		hasDegree, hasFlag := false, false
		for step := 0.0; step == 0 || hasFlag && step <= steps; step++ {
			values := maps.Clone(wanted)
			for _, p := range g.kind.Params {
				value, isOwn := wanted[p.Name]
				fallback, err := strconv.ParseFloat(p.Default, 64)
				if isOwn && p.Positional() {
					values[p.Name], hasDegree = value-lower, value-lower > 1
				} else if isOwn && err == nil {
					hasFlag = true
					if step > 0 {
						values[p.Name] = math.Round((value+(fallback-value)*step/steps)*steps) / steps
					}
				}
			}
			if g.allows(values) {
				return values, true
			}
		}
		if !hasDegree {
			return wanted, false
		}
	}
}

// allows reports whether the values are possible with all numbers of nodes and all given values.
func (g *graphSearch) allows(values map[string]float64) bool {
	var axes []Axis
	for name, given := range g.given {
		axes = append(axes, Axis{name, given})
	}
	points, _ := Combinations(axes) // the command reports a sweep that is too large
	for _, point := range points {
		spec := topology.Spec{Kind: g.kind.Name, Values: maps.Clone(values)}
		for name, v := range point {
			spec.Values[name] = v.Number
		}
		for _, spec.N = range g.sizes {
			// Unlike Resolved, this accepts too many edges, for which a lower degree would be no remedy.
			if _, err := topology.EstimateEdges(spec); err != nil {
				return false
			}
		}
	}
	return true
}

// describe writes a topology with some of its values as on a command line.
func (g *graphSearch) describe(args []string, values map[string]float64) string {
	words := slices.Clone(args)
	for _, p := range g.kind.Params {
		if value, has := values[p.Name]; has && p.Positional() {
			words[1] = settings.Decimal.Format(value)
		} else if has {
			words = append(words, "--"+p.Flag, settings.Decimal.Format(value))
		}
	}
	return strings.Join(words, " ")
}

func (g *graphSearch) sizesText() string { return text.Count(slices.Min(g.sizes), "node") }

// presetTopology lets the preset choose the topology, once the numbers of nodes are known.
func (s *Scenario) presetTopology() (err error) {
	var sizes []int
	for _, n := range s.sizes() {
		sizes = append(sizes, n.Int())
	}
	s.Topology, err = s.Preset.SetTopology(s.Topology, sizes)
	return err
}
