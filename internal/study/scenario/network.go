package scenario

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/model/link"
	"gossip/internal/model/netmodel"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// networkInputs holds the latency matrix and the zones of a scenario, and the latency tables that its points share.
type networkInputs struct {
	netmodel.Inputs
	tables     map[string]*link.Table // the tables, keyed by the settings that they depend on
	madeTables []*link.Table          // the same tables, in the order of the points
	notes      []string
}

// readNetwork reads the matrix. Without -n, the matrix or the sizes of the zones decide the number of nodes.
func (s *Scenario) readNetwork() error {
	kind := ""
	if len(s.Topology) > 0 {
		kind = spellTopology(s.Topology[0])
	}

	// The column flags apply to the topology file if there is one, and otherwise to the file with the latencies.
	if kind != topology.File && s.network.HasFile() {
		s.network.Columns = netmodel.Columns{Places: s.graphOptions.NodeColumns, Time: s.graphOptions.EdgeColumn}
	}
	if !s.merging {
		if err := s.network.Read(); err != nil {
			return err
		}
	}

	if n := s.network.Nodes(kind); n > 0 {
		s.SetDefaultNodes(n)
	}
	return nil
}

// SetDefaultNodes sets the number of nodes for a scenario without -n.
func (s *Scenario) SetDefaultNodes(n int) {
	if !s.IsGiven("num-nodes") {
		s.Flag(nodesFlag).Values = []settings.Value{{Text: strconv.Itoa(n), Kind: settings.Whole, Number: float64(n)}}
	}
}

// setNetwork checks the upload classes of a point, and gives the point its latency table.
func (s *Scenario) setNetwork(setup *Setup, values Combination) (err error) {
	if setup.Upload, err = setup.Upload.ResolveNames(s.names()); err != nil {
		return err
	}
	if _, err := setup.Upload.Assign(setup.Topology.N, nil, 0); err != nil { // a trial; each run assigns again
		return err
	}
	if s.merging {
		return nil // only runs need a table
	}

	latency, _ := settings.ParseLatency(values["latency"].Text) // the text is either empty or was checked by the flag
	request := netmodel.Request{
		Placement:  setup.placement,
		Source:     latency.Source,
		HasLatency: s.IsGiven("latency"),
		HasBetween: setup.Links.Between.Longest() > 0,

		// Table refuses jitter unless the point has a matrix or a source. If a sweep has a source at some points, the
		// jitter is meant for those points, so hide it from that check.
		HasJitter: setup.Links.Jitter.Longest() > 0 && !s.hasLatencySource(),

		// A nil protocol means that the nodes run a user's program. Like a membership, it may send to any node.
		HasMembership: setup.Protocol == nil || setup.Protocol.HasMembership(),
	}

	key := fmt.Sprint(setup.Topology.N, setup.Topology.GroupSizes(), request.Source, request.HasBetween,
		request.HasMembership)
	if table, known := s.network.tables[key]; known {
		setup.Links.Table = table
		return nil
	}

	if setup.Topology.Kind == topology.File {
		request.Graph, _ = setup.Graphs.Generate(setup.Topology) // cannot fail: setTopology has read the same graph
	}
	if latency.Source == "" && s.hasLatencySource() {
		// This point needs no table. Table would refuse --latency-unit, which is meant for the points with a source.
		return nil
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
		return p.Setup.usesWeights() || p.Values["latency"].Text == string(settings.FromEdges)
	}
	if w.Scenario.graph.HasNumbers && !w.AnyPoint(usesNumbers) {
		w.addNote(netmodel.UnusedNumbersNote)
	}
}

// hasLatencySource reports whether some value of --latency is a source (world, geo or edges), and not a distribution.
func (s *Scenario) hasLatencySource() bool {
	return slices.ContainsFunc(s.Flag("latency").Values, func(v settings.Value) bool {
		latency, _ := settings.ParseLatency(v.Text)
		return latency.Source != ""
	})
}

// add stores a table, so that other points can reuse it. Only the first table from each source adds its note, so that a
// sweep over the number of nodes does not get a note for each size.
func (n *networkInputs) add(key string, table *link.Table, note string) {
	isSameSource := func(made *link.Table) bool { return made.Source == table.Source }
	if note != "" && !slices.ContainsFunc(n.madeTables, isSameSource) {
		n.notes = append(n.notes, note)
	}

	if n.tables == nil {
		n.tables = make(map[string]*link.Table)
	}
	n.tables[key] = table
	n.madeTables = append(n.madeTables, table)
}

// showsLatency reports whether the settings of a point list --latency. The flag is omitted only if the user has not
// given it, and a matrix has the latencies between all nodes.
func (s *Scenario) showsLatency(setup *Setup) bool {
	return s.IsGiven("latency") || s.network.Matrix == nil || s.network.Matrix.LacksTimeWithin(setup.placement)
}

// joinUploads joins the values of an array in a scenario file with semicolons. That is how --upload writes a sweep
// whose values have classes.
func joinUploads(list []any) string {
	texts := make([]string, len(list))
	for i, value := range list {
		texts[i], _ = scenarioValue(value) // the caller has checked it
	}
	return strings.Join(texts, ";")
}
