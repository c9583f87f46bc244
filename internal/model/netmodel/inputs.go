package netmodel

import (
	"cmp"
	"os"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/files/table"
	"gossip/internal/model/flags"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// Inputs are the flags that place the nodes in regions and name the file with the measured times between the regions.
// Call Read, then Place for each topology, and then Table.
type Inputs struct {
	Matrix *Matrix // set by Read; nil if no flag names one

	// Columns chooses the columns of the file, if it is a list. Set it before Read. Its flags are not among the Rows,
	// because they also serve graph files.
	Columns Columns

	latencyPath, rttPath string        // the values of --latency-matrix and --rtt-matrix
	unit                 time.Duration // the value of --latency-unit; 0 if it is not given
	zoneSizes            ZoneSizes
}

// The names of the flags that name files.
const (
	LatencyMatrixFlag = "latency-matrix"
	RTTMatrixFlag     = "rtt-matrix"
)

// Rows returns the settings that fill the inputs.
func (in *Inputs) Rows() []settings.Row {
	const fileNoun = "the name of a file"
	const commands = settings.AllDrivers | settings.Advise
	continuousTime := []*settings.Need{settings.ContinuousTime}

	rows := settings.InSection(settings.LinkSection, []settings.Row{
		{
			Name: LatencyMatrixFlag,
			Help: "`file` with a table of one-way latencies between nodes or regions; " +
				"see gossip help network-model",
			Var:     flags.Text(&in.latencyPath, "", fileNoun),
			Domain:  settings.File(fileNoun),
			Example: "matrix.csv",
			For:     commands,
			Needs:   continuousTime,
		},
		{
			Name:    RTTMatrixFlag,
			Help:    "`file` with a table of round-trip times, of which each direction takes half",
			Var:     flags.Text(&in.rttPath, "", fileNoun),
			Domain:  settings.File(fileNoun),
			Example: "matrix.csv",
			For:     commands,
			Needs:   continuousTime,
		},
		{
			Name:    "latency-unit",
			Help:    "`unit` of the plain numbers in a matrix or on the edges: s, ms, us or ns (default ms)",
			Var:     flags.New(&in.unit, 0, "unit", parseUnit, table.UnitName),
			Example: "us",
			For:     commands,
			In: []settings.Override{
				{
					For:  settings.Advise,
					Help: "`unit` of the plain numbers in a matrix: s, ms, us or ns (default ms)",
				},
			},
		},
	})

	return append(rows, settings.Row{
		Name:    "zone-sizes",
		Section: settings.TopologySection,
		Help: "`sizes` of the zones or regions, like 150,100,50 or 50%,30%,20%\n" +
			"with a latency matrix, names choose its regions, as in fra=150,iad=100",
		Var:     flags.New(&in.zoneSizes, ZoneSizes{}, "sizes", ParseZoneSizes, ZoneSizes.String),
		Example: "25%,75%",
		For:     commands | settings.DescribeTopology,
	})
}

// Setting is a flag that was given, and its value.
type Setting struct{ Flag, Value string }

// Settings lists the flags that were given.
func (in *Inputs) Settings() (given []Setting) {
	all := []Setting{
		{LatencyMatrixFlag, in.latencyPath},
		{RTTMatrixFlag, in.rttPath},
		{"node-columns", in.Columns.Places},
		{"edge-column", in.Columns.Time},
		{"latency-unit", table.UnitName(in.unit)},
		{"zone-sizes", in.zoneSizes.text},
	}

	for _, s := range all {
		if s.Value != "" {
			given = append(given, s)
		}
	}
	return given
}

// HasFile reports whether a flag names a file with times.
func (in *Inputs) HasFile() bool { return in.latencyPath != "" || in.rttPath != "" }

// matrixFlag returns the flag that names the matrix file, and the path of the file. The path is "" without a matrix.
func (in *Inputs) matrixFlag() (flag, path string) {
	if in.rttPath != "" {
		return RTTMatrixFlag, in.rttPath
	}
	return LatencyMatrixFlag, in.latencyPath
}

// matrixError returns a usage error about the matrix.
func (in *Inputs) matrixError(hint, format string, args ...any) error {
	flag, path := in.matrixFlag()
	args = append([]any{flag, path}, args...)
	return problem.Usagef("--%s %s: "+format, args...).WithHint(hint)
}

// Read reads the matrix, if a flag names one. It does so only once, because the file may be a pipe.
func (in *Inputs) Read() error {
	flag, path := in.matrixFlag()
	switch {
	case in.latencyPath != "" && in.rttPath != "":
		return problem.Usagef("--latency-matrix cannot be used with --rtt-matrix").
			WithHint("use the first for one-way times, and the second for round trips")
	case path == "" && in.zoneSizes.names != nil:
		return problem.Usagef("the names in --zone-sizes %s choose rows of a matrix, but there is none",
			in.zoneSizes).WithHint("add --rtt-matrix FILE, or give only the sizes")
	case path == "" || in.Matrix != nil:
		return nil
	}

	const hint = "gossip help network-model shows the format"
	file, err := os.Open(path)
	if err != nil {
		return problem.Usagef("--%s: %v", flag, err).WithHint(hint)
	}
	defer file.Close()

	if in.Matrix, err = ReadMatrix(file, in.unit, in.Columns); err != nil {
		return in.matrixError(cmp.Or(problem.HintOf(err), hint), "%v", err)
	}
	return nil
}

// Nodes returns the number of nodes that the inputs imply for a kind of topology, or 0 if they imply none. The rows of
// a matrix stand for single nodes, unless they have names or the network has zones.
func (in *Inputs) Nodes(kind string) int {
	switch {
	case kind == topology.File:
		return 0
	case in.zoneSizes.sizes != nil:
		return in.zoneSizes.total()
	case in.Matrix != nil && !in.Matrix.hasNames() && kind != topology.Zones:
		return in.Matrix.Size
	}
	return 0
}

// Request describes the network for which Table makes the latencies.
type Request struct {
	Placement Placement
	Graph     *topology.Graph // only needed for edges and geo; nil if the topology is not from a file
	Source    settings.LatencySource

	HasLatency    bool // --latency is given
	HasBetween    bool // --latency-between is given
	HasJitter     bool // --latency-jitter is given
	HasMembership bool // the network has a membership protocol, so any two nodes may become peers
}

// Table returns the table of latencies, and a note that describes it for the user. The table is nil if all latencies
// are drawn from distributions. Each run must pass the table through PlaceInCities.
func (in *Inputs) Table(r Request) (table *link.Table, note string, err error) {
	switch {
	case r.Source != "" && in.Matrix != nil:
		flag, _ := in.matrixFlag()
		return nil, "", problem.Usagef("--latency %s cannot be used with --%s", r.Source, flag).
			WithHint("both give the latency of each link; omit one")
	case r.Source == settings.FromWorld:
		return in.worldTable(r)
	case r.Source != "":
		return in.graphTable(r)
	case in.unit != 0 && in.Matrix == nil:
		return nil, "", unusedUnitError()
	case in.Matrix != nil:
		return in.matrixTable(r)
	case r.HasJitter:
		return nil, "", problem.Usagef("--latency-jitter needs a matrix, or --latency world, geo or edges").
			WithHint("to vary a latency for all links, write --latency 10ms+exp:2ms or --latency 10ms..15ms")
	}
	return nil, "", nil
}

func unusedUnitError() error {
	return problem.Usagef("--latency-unit applies only to a matrix and to --latency edges").
		WithHint("omit it; other times have their own units, as in --latency 10ms")
}

// graphTable takes the latencies from the graph file. With a membership, nodes without an edge between them can become
// peers. So Table.Longest must then be an upper bound for all pairs of nodes, not only for the edges.
func (in *Inputs) graphTable(r Request) (table *link.Table, note string, err error) {
	switch {
	case r.Graph == nil:
		return nil, "", problem.Usagef("--latency %s needs a graph from a file", r.Source).
			WithHint("use the topology file PATH, --latency world, or a latency such as 10ms")
	case r.HasBetween:
		return nil, "", problem.Usagef("--latency %s cannot be used with --latency-between", r.Source).
			WithHint("the graph file gives the latency of every link; omit one of the two")
	case r.Source == settings.FromGeo:
		table, note, err = geoTable(r.Graph)
		if err == nil && r.HasMembership {
			table.Longest = table.Points.LongestDistance()
		}
	case r.HasMembership && r.Graph.Len() > MaxRows:
		return nil, "", problem.Usagef("--latency edges with a membership needs the routes between all nodes, "+
			"and is limited to %d nodes", MaxRows).WithHint("use a smaller graph, or a matrix of regions")
	default: // settings.FromEdges
		table, note, err = edgeTable(r.Graph, in.unit)
		if err == nil && r.HasMembership {
			table.Longest = max(table.Longest, table.Edges.LongestRoute())
			note += "; other pairs of nodes take the shortest route along the edges"
		}
	}

	if err != nil || note == "" {
		return table, "", err
	}
	return table, "--latency " + string(r.Source) + ": " + note, nil
}
