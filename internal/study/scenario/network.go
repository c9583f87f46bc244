package scenario

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/model/netmodel"
	"gossip/topology"
)

// networkInputs are the matrix and the zones of a scenario, and the tables that its points share.
type networkInputs struct {
	netmodel.Inputs
	tables     map[string]*netmodel.Table // by what they depend on
	madeTables []*netmodel.Table          // the same, in the order of the points
	notes      []string
}

// readNetwork reads the matrix. Without -n, the matrix or the sizes of the zones decide the number of nodes.
func (s *Scenario) readNetwork() error {
	if !s.merging {
		if err := s.network.Read(); err != nil {
			return err
		}
	}
	kind := ""
	if len(s.Topology) > 0 {
		kind = s.Topology[0]
	}
	if n := s.network.Nodes(kind); n > 0 {
		s.SetDefaultNodes(n)
	}
	return nil
}

// SetDefaultNodes sets the number of nodes for a scenario without -n.
func (s *Scenario) SetDefaultNodes(n int) {
	if !s.IsGiven("num-nodes") {
		s.quantities[0].values = []Value{{Text: strconv.Itoa(n), Kind: Whole, Number: float64(n)}}
	}
}

// setNetwork gives a point its table of latencies, and checks its classes of upload.
func (s *Scenario) setNetwork(setup *Setup, p Combination) (err error) {
	if setup.Upload, err = setup.Upload.ResolveNames(s.names()); err != nil {
		return err
	}
	if _, err := setup.Upload.Assign(setup.Topology.N, 0); err != nil || s.merging {
		return err
	}
	latency, _ := netmodel.ParseLatency(p["latency"].Text) // its flag has checked it, unless there is none
	request := netmodel.Request{Placement: setup.placement, Source: latency.Source,
		HasLatency: s.IsGiven("latency"), HasBetween: setup.Links.Between.Longest() > 0,
		HasJitter: s.IsGiven("latency-jitter") && !s.sweepsSource(), HasMembership: setup.Protocol.HasMembership()}
	key := fmt.Sprint(setup.Topology.N, setup.Topology.GroupSizes(), request.Source, request.HasBetween,
		request.HasMembership)
	if table, known := s.network.tables[key]; known {
		setup.Links.Table = table
		return nil
	}
	if setup.Topology.Kind == topology.File {
		request.Graph, _ = setup.Graphs.Generate(setup.Topology) // setTopology has returned the error
	}
	if latency.Source == "" && s.sweepsSource() {
		return nil // --latency-unit is for the other points
	}
	table, note, err := s.network.Table(request)
	if table != nil {
		s.network.add(key, table, note)
	}
	setup.Links.Table = table
	return problem.AsUsage(err)
}

// noteUnusedNumbers adds a note if no point uses the numbers on the edges of the graph file.
func (w *Sweep) noteUnusedNumbers() {
	usesNumbers := func(p Point) bool {
		return p.Setup.Protocol.UsesWeights() || p.Values["latency"].Text == string(netmodel.FromEdges)
	}
	if w.Scenario.graph.HasNumbers && !w.AnyPoint(usesNumbers) {
		w.addNote(netmodel.UnusedNumbersNote)
	}
}

// sweepsSource reports whether some point takes its latencies from the graph file.
func (s *Scenario) sweepsSource() bool {
	return slices.ContainsFunc(s.flags.Lookup("latency").Value.(*quantity).values, func(v Value) bool {
		latency, _ := netmodel.ParseLatency(v.Text)
		return latency.Source != ""
	})
}

// add keeps a table for other points. A sweep over the number of nodes gets only the note of its first point.
func (n *networkInputs) add(key string, table *netmodel.Table, note string) {
	isSameSource := func(made *netmodel.Table) bool { return made.Source == table.Source }
	if note != "" && !slices.ContainsFunc(n.madeTables, isSameSource) {
		n.notes = append(n.notes, note)
	}
	if n.tables == nil {
		n.tables = make(map[string]*netmodel.Table)
	}
	n.tables[key], n.madeTables = table, append(n.madeTables, table)
}

// showsLatency reports whether --latency is among the settings of a point. Its default is left out if a
// matrix replaces it for all nodes.
func (s *Scenario) showsLatency(setup *Setup) bool {
	return s.IsGiven("latency") || s.network.Matrix == nil || s.network.Matrix.LacksTimeWithin(setup.placement)
}

// canonicalLatencyOrSource is canonicalLatency that also takes edges and geo.
func canonicalLatencyOrSource(arg string) (string, error) {
	latency, err := netmodel.ParseLatency(arg)
	return latency.String(), err
}

// delayDomain returns the domain of distributions in which constant times are numbers, so that a sweep over
// them has an axis. A range with a step, such as 0s..20ms:5ms, is a sweep, and one without is a distribution.
func delayDomain(distributions Domain) Domain {
	return Domain{parseOwn: func(arg string) ([]Value, error) {
		isDistribution := func(piece string) bool {
			_, notConstant := time.ParseDuration(strings.TrimSpace(piece))
			return notConstant != nil && !(strings.Contains(piece, "..") && strings.Contains(piece, ":"))
		}
		if slices.ContainsFunc(splitList(arg), isDistribution) {
			return distributions.Parse(arg)
		}
		return Between(DurationValue, "0s", "1h").Parse(arg)
	}}
}

// parseUploads reads the values of --upload: rates, or settings with classes, which semicolons separate.
func parseUploads(arg string) ([]Value, error) {
	separator := ","
	if netmodel.HasClasses(arg) {
		separator = ";"
	} else if !slices.ContainsFunc(splitList(arg), netmodel.IsUnlimited) {
		return Between(Rate, "1", "1000GB").Parse(arg)
	}
	var values []Value
	for setting := range strings.SplitSeq(arg, separator) {
		setting = strings.TrimSpace(setting)
		if _, err := netmodel.ParseUpload(setting); err != nil {
			return nil, err
		}
		values = append(values, Value{Text: setting})
	}
	return values, Domain{}.checkDistinct(values)
}

// joinUploads writes the values of an array in a scenario file as a sweep over classes.
func joinUploads(list []any) string {
	settings := make([]string, len(list))
	for i, value := range list {
		settings[i], _ = scenarioValue(value) // the caller has checked it
	}
	return strings.Join(settings, ";")
}
