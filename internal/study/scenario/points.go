package scenario

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/fault"
	"gossip/internal/model/netmodel"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/topology"
)

// Point is one point of a sweep.
type Point struct {
	Values   Combination
	Settings []Setting // everything that is set, also by default
	Setup    *Setup    // makes its runs
	Edges    float64   // of its graph; an estimate for a random one
}

func (p Point) Aggregates() bool { return p.Setup.Protocol.Info().Aggregates() }

func (p Point) spreads() bool { return p.Setup.Protocol.Info().SpreadsMessages() }

// Setting is a quantity and its value.
type Setting struct {
	Name  string
	Value Value
	Owner string // "topology", "protocol" or "membership" for their parameters, else ""

	IsMinor bool // the text of a report leaves it out
}

// newPoint makes one point from the inputs that all points share. Its error is a usage error.
func (s *Scenario) newPoint(p Combination, inputs Setup) (Point, error) {
	setup := &inputs
	for _, set := range []func(*Setup, Combination) error{
		s.setTopology, s.setProtocol, s.setUntil, s.setQuantities, s.setNetwork, s.setOrigin,
		s.setFaults, s.setWrites, s.checkFileWeights,
	} {
		if err := set(setup, p); err != nil {
			return Point{}, err
		}
	}
	return Point{Values: p, Settings: s.settings(p, setup), Setup: setup}, nil
}

func (s *Scenario) setTopology(setup *Setup, p Combination) error {
	kind, _ := topology.Lookup(p["topology"].Text) // topologyAxes has checked it
	spec := topology.Spec{Kind: kind.Name, N: p["num_nodes"].Int(), Path: p["path"].Text,
		File: s.graphOptions, Values: make(map[string]float64)}
	if err := CheckGraphFlags(kind.Name, spec.File); err != nil {
		return err
	}
	for _, param := range kind.Params {
		if v := p[topologyParamName(param.Name)]; v.Numeric() {
			spec.Values[param.Name] = v.Number
		}
	}
	for _, q := range s.topologyParams {
		if s.IsGiven(q.flag) {
			if err := kind.CheckFlag(q.topologyParam, q.flag); err != nil {
				return problem.AsUsage(err)
			}
		}
	}
	var err error
	if kind.Name != topology.File {
		if setup.placement, err = s.network.Place(&spec, topology.FileInfo{}); err != nil {
			return err
		}
	}
	if setup.Topology, err = spec.Resolved(); err != nil || kind.Name != topology.File {
		return TopologyError(err, s.Topology)
	}
	if !s.merging {
		graph, err := setup.Graphs.Generate(setup.Topology)
		if err != nil {
			return problem.AsUsage(err)
		}
		file := graph.FileInfo()
		s.graph = fileGraph{Nodes: graph.Len(), Edges: graph.EdgeCount(), IDs: file.IDs, Names: file.Names,
			Remark: file.Remark, KeptIDs: file.KeptIDs, HasNumbers: netmodel.HasEdgeNumbers(graph)}
	}
	n := s.graph.Nodes
	if s.IsGiven("num-nodes") && n != spec.N {
		return problem.Usagef("the topology file has %s, but -n is %d", text.Amount(n, "node"), spec.N).
			WithHint("omit -n")
	}
	setup.Topology.N = n
	setup.placement, err = s.network.Place(&setup.Topology, topology.FileInfo{IDs: s.graph.IDs, Names: s.graph.Names})
	return err
}

func (s *Scenario) setProtocol(setup *Setup, p Combination) error {
	info, _ := catalog.LookupProtocol(p["protocol"].Text) // protocolAxis has checked it
	params := make(map[string]string)
	for _, param := range s.Params {
		params[param.Name] = p[param.Name].Text
	}
	for _, other := range s.protocols() { // in a sweep each takes only its own parameters
		for _, declared := range other.Params {
			if !param.Has(info.Params, declared.Name) {
				delete(params, declared.Name)
			}
		}
	}
	membership := p["membership"].Text
	for _, other := range s.memberships() { // likewise
		for _, param := range other.FullParams() {
			if other.Name != membership {
				delete(params, param.Name)
			}
		}
	}
	s.dropUnneeded(info, params)
	if s.Synchronous {
		if err := zeroPaceParams(info, params); err != nil {
			return err
		}
	}
	protocol, err := catalog.NewProtocolOver(membership, info.Name, s.Preset.AddParams(membership, info.Name, params))
	if err != nil {
		return problem.AsUsage(err)
	}
	if pairing := protocol.Pairing(); pairing != gossip.NoPairing && !s.Synchronous {
		return problem.Usagef("protocol %s with pairing=%s needs synchronous rounds, "+
			"because the pairs are chosen centrally", info.Name, pairing).WithHint("add --synchronous")
	}
	if protocol.Linger() > 0 && s.Synchronous {
		return problem.Usagef("linger cannot be used with --synchronous").
			WithHint("the packets of a round are already sent together; omit linger or --synchronous")
	}
	setup.Protocol = protocol
	return s.checkProtocol(protocol)
}

// dropUnneeded removes the parameters that apply only at other points of a sweep, see param.Param.Needs.
func (s *Scenario) dropUnneeded(info gossip.ProtocolInfo, params map[string]string) {
	for _, given := range s.Params {
		for _, p := range info.Params {
			if p.Needs.Name != given.Name || params[given.Name] == p.Needs.Value {
				continue
			}
			values, _ := paramDomain(info.Params[param.Index(info.Params, given.Name)]).Parse(given.Value)
			if slices.ContainsFunc(values, func(v Value) bool { return v.Text == p.Needs.Value }) {
				delete(params, p.Name)
			}
		}
	}
}

// zeroPaceParams sets the parameters to 0 that would keep nodes from acting in every round, unless they are
// given. It refuses those that must be 0.
func zeroPaceParams(info gossip.ProtocolInfo, params map[string]string) error {
	for _, p := range info.Params {
		name := p.Name
		value, given := params[name]
		switch {
		case p.InRounds == param.Unchanged:
		case !given:
			params[name] = "0"
		case p.InRounds == param.AlwaysZero && value != "0":
			return problem.Usagef("%s=%s cannot be used with --synchronous: all nodes act in every round",
				name, value).WithHint("omit " + name + "; it defaults to 0 with --synchronous")
		}
	}
	return nil
}

// setQuantities applies the values of the quantities, and checks whether they go together.
func (s *Scenario) setQuantities(setup *Setup, p Combination) error {
	aggregates, spreads := setup.Protocol.Info().Aggregates(), setup.Protocol.Info().SpreadsMessages()
	setup.Rounds.Synchronous, setup.Links.Datagrams = s.Synchronous, s.datagrams
	if aggregates {
		setup.Error = 1e-6
	} else if spreads {
		setup.Load = Load{Count: 1, Node: 1}
	}
	for _, q := range s.quantities {
		if v, ok := p[q.axis().Name]; ok && q.apply != nil {
			q.apply(setup, v)
		}
	}
	setup.chooseEntropy()
	nodes, load := setup.Topology.N, setup.Load
	switch listed := len(setup.Values.Listed); {
	case s.IsGiven("latency-between") && !setup.Topology.HasZones():
		return fault.NoZonesError(setup.Topology.Kind, "--latency-between")
	case setup.Rounds.Hunt > 0 && setup.Rounds.ConnectionLimit == 0:
		return problem.Usagef("--hunt needs a connection limit: without one, no contact is rejected").
			WithHint("add --connection-limit 1, or omit --hunt")
	case aggregates && listed > 0 && listed != nodes:
		hint := "give one number per line and node, starting with node 1"
		nodesFromFile := setup.Topology.Kind == topology.File
		if !s.IsGiven("num-nodes") && !nodesFromFile {
			hint = fmt.Sprintf("add -n %d, or %s", listed, hint)
		}
		return problem.Usagef("%s has %s for %s",
			s.Values, text.Amount(listed, "value"), text.Amount(nodes, "node")).WithHint(hint)
	case !spreads:
		return nil
	case load.Warmup > 0 && load.Warmup >= load.Count:
		return problem.Usagef("--warmup %d leaves none of %s to measure",
			load.Warmup, text.Count(load.Count, "message")).
			WithHint(fmt.Sprintf("add --messages %d", load.Warmup+1))
	case load.Node > nodes:
		return problem.Usagef("--from %d: node IDs range from 1 to %d", load.Node, nodes).
			WithHint("use a node ID in that range, all, or random")
	}
	if err := s.checkArrivals(load); err != nil {
		return err
	}
	return s.setRate(setup, p["rate"])
}

// setRate sets the interval of messages, if a rate is given.
func (s *Scenario) setRate(setup *Setup, rate Value) error {
	if !rate.Numeric() {
		return nil
	}
	unit, until := time.Second, time.Duration(sim.DefaultUntil)
	if s.Synchronous {
		unit = sim.RoundLength(setup.Protocol)
		until, setup.Load.Round = sim.DefaultRounds*unit, unit
	}
	if setup.Until > 0 {
		until = setup.Until
	}
	interval := float64(unit) / rate.Number
	gaps := float64(setup.Load.Count - 1)
	if setup.Load.IsPoisson && gaps > 0 {
		gaps += float64(4 * math.Sqrt(gaps)) // standard deviations of their sum
	}
	if last := interval * gaps; last >= float64(until) {
		take := "take"
		if setup.Load.IsPoisson {
			take = "may take"
		}
		return problem.Usagef("%s messages at a rate of %s %s longer than the run",
			text.Thousands(setup.Load.Count), rate.Text, take).
			WithHint("raise --rate or --until, or lower --messages")
	}
	setup.Load.Interval = interval
	return nil
}

// clock says how the times of faults and writes are written.
func (s *Scenario) clock(setup *Setup) fault.Clock {
	clock := fault.Clock{End: setup.Until}
	if s.Synchronous {
		clock.Round = sim.RoundLength(setup.Protocol)
	}
	return clock
}

// settings lists everything that is set for a point, given or by default.
func (s *Scenario) settings(p Combination, setup *Setup) []Setting {
	var all []Setting
	add := func(name string, v Value) {
		v.Text = s.asWritten(v.Text)
		all = append(all, Setting{Name: name, Value: v})
	}
	number := func(x float64) Value { return Value{Text: Decimal.format(x), Kind: Decimal, Number: x} }
	spec, info := setup.Topology, setup.Protocol.Info()
	if s.Preset.Name != "" {
		add("preset", Value{Text: s.Preset.Name})
	}
	add("num_nodes", number(float64(spec.N)))
	add("topology", Value{Text: spec.Kind})
	for _, name := range slices.Sorted(maps.Keys(spec.Values)) {
		v, given := p[topologyParamName(name)]
		if !given {
			v = number(spec.Values[name])
		}
		all = append(all, Setting{Name: topologyParamName(name), Value: v, Owner: "topology"})
	}
	if spec.Path != "" {
		add("path", Value{Text: spec.Path})
	}
	for _, option := range spec.File.Settings() {
		add(option.Name, Value{Text: option.Value})
	}
	add("protocol", Value{Text: info.Name})
	declared := setup.Protocol.Params()
	indexOf := func(name string) int { return param.Index(declared, name) }
	for _, param := range setup.Protocol.Settings() {
		i := indexOf(param.Name)
		if _, given := p[param.Name]; param.Name == "linger" && !given {
			continue // all protocols have it, so it would fill a column of every table
		}
		values, err := paramDomain(declared[i]).Parse(param.Value)
		if err != nil { // Settings may show a value in a form that Parse does not read
			values = []Value{{Text: param.Value}}
		}
		owner := "protocol"
		if i >= len(info.AllParams()) {
			owner = "membership"
		}
		isMinor := declared[i].Minor && !s.Params.Has(param.Name) && declared[i].IsDefault(param.Value)
		all = append(all, Setting{Name: param.Name, Value: values[0], Owner: owner, IsMinor: isMinor})
	}
	for _, q := range s.quantities[1:] {
		if v, ok := p[q.axis().Name]; ok && (q.flag != "latency" || s.showsLatency(setup)) {
			add(q.axis().Name, v)
		}
	}
	for _, given := range s.network.Settings() {
		add(strings.ReplaceAll(given.Flag, "-", "_"), Value{Text: given.Value})
	}
	for _, axis := range s.FaultAxes {
		add(axis.Name, p[axis.Name])
	}
	if s.until != "" {
		kind := DurationValue
		if s.Synchronous {
			kind = Whole
		}
		until, _ := DomainOf(kind).parseValue(s.until) // setUntil has checked it
		add("until", until)
	}
	if s.Synchronous {
		add("synchronous", Value{Text: "true", Kind: BoolValue})
	}
	if s.datagrams {
		add("datagrams", Value{Text: "true", Kind: BoolValue})
	}
	if len(s.writes) > 0 {
		add("writes", Value{Text: strings.Join(s.writes, "; ")})
	}
	if info.Aggregates() {
		add("values", Value{Text: s.Values})
	}
	if info.Learns() {
		add("data", Value{Text: cmp.Or(s.dataFlags.Path, "synthetic")})
	}
	if s.dataFlags.Label != "" {
		add("label", Value{Text: s.dataFlags.Label})
	}
	return all
}

// setUntil reads --until: a time, or a number of rounds.
func (s *Scenario) setUntil(setup *Setup, _ Combination) error {
	const (
		maxRounds = 10_000_000
		year      = 8760 * time.Hour
	)
	if s.until == "" {
		if setup.Protocol.Info().Learns() {
			setup.Until = sim.DefaultLearningCycles * sim.RoundLength(setup.Protocol)
		}
		return nil
	}
	if !s.Synchronous {
		d, err := time.ParseDuration(s.until)
		if err != nil || d <= 0 || d > year {
			return problem.Usagef("--until %s: it must be a positive duration of at most a year, like 30s",
				s.until).WithHint("to give a number of rounds, add --synchronous")
		}
		setup.Until = d
		return nil
	}
	rounds, whole := Whole.parse(s.until)
	if !whole || rounds < 1 || rounds > maxRounds {
		return problem.Usagef("--until %s: with --synchronous it must be a number of rounds from 1 to %d",
			s.until, maxRounds)
	}
	round := sim.RoundLength(setup.Protocol)
	if time.Duration(rounds) > math.MaxInt64/4/round {
		return problem.Usagef("--until %s: %.0f rounds of %v overflow the simulated clock",
			s.until, rounds, round).WithHint("use fewer rounds or a shorter protocol interval")
	}
	setup.Until = time.Duration(rounds) * round
	return nil
}

func (p Point) Publishes() bool { return p.Setup.Load.Count > 0 }

func (p Point) Writes() bool { return len(p.Setup.Writes) > 0 }

func (p Point) HasMembership() bool { return p.Setup.Protocol.HasMembership() }

// DetectsCrashes reports whether the point has a membership, and a crash for it to detect.
func (p Point) DetectsCrashes() bool {
	return p.HasMembership() && p.Setup.Faults.Crashes(p.Setup.Topology.N)
}

// OnlyRunsMembership reports whether the point has a membership, and no other work.
func (p Point) OnlyRunsMembership() bool {
	return p.HasMembership() && !p.Publishes() && !p.Writes() && p.spreads()
}

// Expects reports whether runs of the point should have a metric. Without a crash, none is detected.
func (p Point) Expects(m sim.Metric) bool {
	return p.CanHave(m) && (!m.NeedsCrash() || p.DetectsCrashes())
}
