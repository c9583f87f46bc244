package scenario

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/plugin/catalog"
	"gossip/topology"
)

// Axis is a quantity and its values, at least one.
type Axis struct {
	Name   string
	Values []Value
}

// NewAxis reads the values of a quantity.
func NewAxis(name, text string, d Domain) (Axis, error) {
	values, err := d.Parse(text)
	return Axis{name, values}, err
}

// Swept reports whether the axis has several values.
func (a Axis) Swept() bool { return len(a.Values) > 1 }

// Combination is one combination of values, by the names of the axes.
type Combination map[string]Value

// Combinations returns all combinations of the values of the axes. The first axis changes slowest.
func Combinations(axes []Axis) ([]Combination, error) {
	count := 1
	for _, axis := range axes {
		if count *= len(axis.Values); count > MaxPoints {
			return nil, problem.Usagef("the sweep has more than %d combinations of values", MaxPoints).
				WithHint("sweep over fewer values, or over fewer flags at once")
		}
	}
	points := make([]Combination, count)
	for i := range points {
		points[i] = make(Combination)
		rest := i
		for _, axis := range slices.Backward(axes) {
			points[i][axis.Name] = axis.Values[rest%len(axis.Values)]
			rest /= len(axis.Values)
		}
	}
	return points, nil
}

// axes returns all quantities that are set: first those of the command line, in its order, then the defaults.
func (s *Scenario) axes() ([]Axis, error) {
	axes, err := s.topologyAxes()
	if err != nil {
		return nil, err
	}
	s.completeProtocol()
	protocols, err := s.protocolAxis()
	if err != nil {
		return nil, err
	}
	params, err := s.paramAxes()
	if err != nil {
		return nil, err
	}
	faults, err := s.readFaultAxes()
	if err != nil {
		return nil, err
	}
	add := func(f *pflag.Flag) {
		switch q, ok := f.Value.(*quantity); {
		case f.Name == "protocol":
			axes = append(axes, protocols)
		case f.Name == "param":
			axes = append(axes, params...)
		case f.Name == "fault":
			axes = append(axes, faults...)
		case ok && q.values != nil && !(q.model == asynchronous && s.Synchronous):
			axes = append(axes, q.axis())
		}
	}
	s.flags.Visit(add) // in the order of the command line
	s.flags.VisitAll(func(f *pflag.Flag) {
		if !f.Changed {
			add(f)
		}
	})
	return axes, nil
}

// topologyParamName returns the name of a parameter in results, with a prefix if a protocol has one of that
// name.
func topologyParamName(name string) string {
	if catalog.ProtocolsWith(name) != nil {
		return "topology_" + name
	}
	return name
}

// topologyAxes returns the kinds of topologies and, if given, the positional parameter. Without a topology it
// is that of start-network, or with --synchronous that of the papers.
func (s *Scenario) topologyAxes() ([]Axis, error) {
	name := topology.Random
	if s.Synchronous {
		name = topology.Full
	}
	if len(s.Topology) > 0 {
		name = s.Topology[0]
	}
	if name == "" {
		_, err := topology.Lookup(name)
		return nil, problem.AsUsage(err)
	}
	kinds, err := NewAxis("topology", name, Words("a topology"))
	if err != nil {
		return nil, problem.Usagef("TOPOLOGY: %v", err).
			WithHint("give one topology, like random, or a comma-separated list, like line,full")
	}
	var kind topology.Kind
	for _, v := range kinds.Values {
		if kind, err = topology.Lookup(v.Text); err != nil {
			return nil, ExplainMisplaced(problem.AsUsage(err), s.Topology)
		}
	}
	if len(s.Topology) < 2 {
		return []Axis{kinds}, nil
	}
	if kinds.Swept() {
		return nil, problem.Usagef("the topology parameter %q cannot be used with several topologies: %s",
			s.Topology[1], name).WithHint("omit the parameter, or simulate one topology at a time")
	}
	argument, err := argumentAxis(kind, s.Topology)
	return []Axis{kinds, argument}, ExplainMisplaced(err, s.Topology)
}

// TopologyError makes a usage error of what is wrong with a topology. If no arguments named it, the hint says
// which one it is.
func TopologyError(err error, args []string) error {
	if err != nil && len(args) == 0 {
		err = problem.WithHint(err,
			problem.HintOf(err)+"\nthe default topology is random 3; choose another, like full")
	}
	return problem.AsUsage(err)
}

// ExplainMisplaced replaces the hint of an error about the arguments TOPOLOGY [PARAM] if the first one is a
// number of nodes or a scenario file instead, or the last one is the value of a switch.
func ExplainMisplaced(err error, args []string) error {
	if err == nil || len(args) == 0 {
		return err
	}
	if _, notNumbers := DomainOf(Whole).Parse(args[0]); notNumbers == nil {
		return problem.WithHint(err, "to set the number of nodes, write -n "+args[0])
	}
	if _, notBooleans := DomainOf(BoolValue).Parse(args[len(args)-1]); notBooleans == nil {
		return problem.WithHint(err, fmt.Sprintf("the value of a switch follows an equals sign, as in --signed=%s "+
			"or --compress=%[1]s", args[len(args)-1]))
	}
	if strings.HasSuffix(args[0], ".toml") {
		return problem.WithHint(err,
			"to simulate a scenario file, run gossip simulate --scenario "+text.ShellWord(args[0]))
	}
	return err
}

// argumentAxis returns the positional parameter of a topology.
func argumentAxis(kind topology.Kind, args []string) (Axis, error) {
	i := slices.IndexFunc(kind.Params, topology.Param.Positional)
	if i < 0 || len(args) > 2 || kind.Params[i].Type == topology.Path {
		spec := topology.Spec{Values: make(map[string]float64)}
		err := problem.AsUsage(spec.SetArgument(kind, args)) // its error says what is wrong
		return Axis{Name: "path", Values: []Value{{Text: spec.Path}}}, err
	}
	param := kind.Params[i]
	axis, err := NewAxis(topologyParamName(param.Name), args[1], topologyParamDomain(param))
	if err != nil {
		return axis, problem.Usagef("%s: %s: %v", kind.Name, text.Words(param.Name), err).
			WithHint(fmt.Sprintf("%s: %s, %s", text.Words(param.Name), param.Doc, param.Bounds))
	}
	return axis, nil
}

// memberships returns those of --membership, or the default.
func (s *Scenario) memberships() (rows []gossip.MembershipInfo) {
	for name := range strings.SplitSeq(s.flags.Lookup("membership").Value.String(), ",") {
		row, _ := catalog.LookupMembership(name) // the flag has checked it
		rows = append(rows, row)
	}
	return rows
}

// completeProtocol gives the parameters of memberships their full names. If no protocol is given, it chooses
// one that runs over all memberships.
func (s *Scenario) completeProtocol() {
	named, _, _ := strings.Cut(s.protocol, ",")
	for _, m := range s.memberships() {
		settings := []map[string]string{nil}
		for i, param := range s.Params {
			s.Params[i].Name = catalog.FullParamName(m, named, param.Name)
			for _, text := range strings.Split(strings.ReplaceAll(param.Value, "..", ","), ",") {
				settings = append(settings, map[string]string{s.Params[i].Name: text})
			}
		}
		for _, params := range settings {
			p, err := catalog.NewProtocolOver(m.Name, "", params)
			if err == nil && !p.StandingLinks() && !s.IsGiven("protocol") {
				s.protocol = p.Info().Name
			}
		}
	}
}

func (s *Scenario) protocolAxis() (Axis, error) {
	if s.protocol == "" {
		_, err := catalog.ParseProtocol("")
		return Axis{}, err
	}
	axis, err := NewAxis("protocol", s.protocol, Words("a protocol"))
	if err != nil {
		return axis, problem.Usagef("--protocol: %v", err)
	}
	for _, v := range axis.Values {
		if _, err := catalog.ParseProtocol(v.Text); err != nil {
			return axis, err
		}
	}
	return axis, nil
}

// protocols returns the rows of the protocols that are named. It skips what protocolAxis refuses.
func (s *Scenario) protocols() (rows []gossip.ProtocolInfo) {
	for _, name := range splitList(s.protocol) {
		if info, err := catalog.LookupProtocol(strings.TrimSpace(name)); err == nil {
			rows = append(rows, info)
		}
	}
	return rows
}

// paramAxes returns the parameters that are given. Each must belong to a protocol or a membership of the sweep.
func (s *Scenario) paramAxes() ([]Axis, error) {
	if twice := s.Params.Repeated(); twice != "" {
		return nil, problem.Usagef("--param: %s is given twice", twice).
			WithHint(fmt.Sprintf("give several values at once: --param %s=A,B", twice))
	}
	protocols, memberships := s.protocols(), s.memberships()
	var axes []Axis
	for _, given := range s.Params {
		hasIt := func(info gossip.ProtocolInfo) bool { return info.HasParam(given.Name) }
		info := protocols[max(slices.IndexFunc(protocols, hasIt), 0)]
		declared, owner := info.AllParams(), "protocol "+info.Name
		for _, m := range memberships {
			declared = append(declared, m.FullParams()...)
			if param.Has(m.FullParams(), given.Name) {
				owner = "membership " + m.Name
			}
		}
		i := param.Index(declared, given.Name)
		if i < 0 {
			_, err := catalog.NewProtocolOver(memberships[0].Name, info.Name,
				map[string]string{given.Name: given.Value})
			return nil, problem.AsUsage(err)
		}
		if declared[i].Unit == "percent" { // lists of whole numbers have no place for the sign
			given.Value = strings.ReplaceAll(given.Value, "%", "")
		}
		axis, err := NewAxis(given.Name, given.Value, paramDomain(declared[i]))
		if err != nil {
			return nil, problem.Usagef("--param %s: %v", given.Name, err).
				WithHint(given.Name + " of " + owner + " is " + declared[i].Bounds())
		}
		axes = append(axes, axis)
	}
	return axes, nil
}

func (a Axis) IsNumeric() bool {
	return !slices.ContainsFunc(a.Values, func(v Value) bool { return !v.Numeric() })
}
