package study

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/netspec"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/layout"
	"gossip/internal/cluster/record"
	"gossip/internal/model/settings"
	"gossip/topology"
)

type describeTopologyResult struct {
	Topology record.Topology `json:"topology"`
	topology.Description
	Largest *componentSummary `json:"largest,omitempty"` // the largest component; nil if the graph is connected

	FileIDs     []int    `json:"file_ids,omitempty"` // see topology.FileInfo
	FileNames   []string `json:"file_names,omitempty"`
	FileTextIDs []string `json:"file_text_ids,omitempty"`
	FileNote    string   `json:"file_note,omitempty"` // the note that text output prints
}

type componentSummary struct {
	Nodes    int             `json:"nodes"`
	Edges    int             `json:"edges"`
	Diameter topology.Figure `json:"diameter"`
}

// NewDescribeTopology returns the command describe-topology.
func NewDescribeTopology(c *running.Command) *cobra.Command {
	var given netspec.TopologyArgs
	var spec topology.Spec
	var exact bool
	cmd := &cobra.Command{
		Use:   "describe-topology TOPOLOGY [PARAM]",
		Short: "Measure a topology without starting a network",
		Long: `
Generate a topology and print its graph metrics: nodes, edges, degrees, diameter, mean path length,
clustering, transitivity, connectivity and spectral gap. Connectivity is the minimum number of nodes that must
fail to disconnect the rest. No network is started. gossip help topologies lists the kinds of topology and
their parameters.

If the graph in a file is not connected, the output also has the number of components, and the size and
diameter of the largest one. With --largest-component, all metrics describe that component.

The graph can have a million nodes or more. A metric that would take too long to compute exactly is estimated
and marked with "about", unless you pass --exact.

` + exit.Status(),
		Example: `  gossip describe-topology random-regular 3 -n 16
  gossip describe-topology power-law -n 100000 --seed 1
  gossip describe-topology file edges.txt -o json
  gossip describe-topology file Abilene.gml --largest-component`,
		Args: netspec.WantsTopology("a topology: " + text.Or(netspec.TopologyNames())),
		PreRunE: func(_ *cobra.Command, args []string) (err error) {
			spec, err = given.GraphSpec(args)
			return err
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			c.PrintNotes(note.Of(note.General, given.InputNotes...)...)
			given.NoteSeed(c)

			r, err := parallel.Interruptible(cmd.Context(), func() (*describeTopologyResult, error) {
				return measureGraph(spec, exact)
			})
			if err != nil {
				return err
			}
			if !c.WantsJSON() { // JSON has the field file_note
				c.PrintNotes(note.Of(note.Graph, r.FileNote)...)
			}
			return c.Print(r)
		},
		ValidArgsFunction: complete.Topology,
	}

	fs := cmd.Flags()
	given.AddTo(cmd, settings.DescribeTopology)
	fs.BoolVar(&exact, "exact", false, "compute every metric exactly, however long it takes")
	return cmd
}

// measureGraph generates the graph and describes it, which can take minutes.
func measureGraph(spec topology.Spec, exact bool) (*describeTopologyResult, error) {
	generate := topology.Generate
	if spec.Kind == topology.File { // unlike Generate, Load accepts a graph that is not connected
		generate = func(s topology.Spec) (*topology.Graph, error) { return topology.Load(s.Path, s.File) }
	}

	graph, err := generate(spec)
	if err != nil {
		return nil, problem.AsUsage(err)
	}
	if graph.EdgeCount() == math.MaxInt { // the count does not fit into an int
		return nil, problem.Usagef("the graph has too many edges for a 32-bit program to count").
			WithHint("use at most 65536 nodes, or a 64-bit build")
	}

	file := graph.FileInfo()
	r := &describeTopologyResult{
		Topology:    layout.TopologyOf(spec),
		Description: topology.Describe(graph, exact),
		FileIDs:     file.IDs,
		FileNames:   file.Names,
		FileTextIDs: file.TextIDs,
		FileNote:    file.Note(),
	}
	if r.Components > 1 {
		largest := topology.LargestComponent(graph)
		r.Largest = &componentSummary{
			Nodes:    largest.Len(),
			Edges:    largest.EdgeCount(),
			Diameter: topology.Diameter(largest, exact),
		}
	}
	return r, nil
}

func (r *describeTopologyResult) WriteText(p text.Page) error {
	var t text.Table
	t.Row("topology", netprint.TopologyText(r.Topology))
	t.Row("nodes", strconv.Itoa(r.Nodes))
	t.Row("edges", strconv.Itoa(r.Edges))
	t.Row("degree", degreeText(r.Degree))
	if r.Largest != nil {
		t.Row("components", strconv.Itoa(r.Components))
		t.Row("largest component", fmt.Sprintf("%s, %s, diameter %s", text.Amount(r.Largest.Nodes, "node"),
			text.Amount(r.Largest.Edges, "edge"), figureText(r.Largest.Diameter)))
	}

	t.Row("diameter", figureText(r.Diameter))
	t.Row("mean path length", figureText(r.MeanPathLength))
	t.Row("clustering", figureText(r.Clustering))
	t.Row("transitivity", figureText(r.Transitivity))
	t.Row("connectivity", figureText(r.Connectivity))
	t.Row("spectral gap", figureText(r.SpectralGap))
	return t.Write(p)
}

// degreeText describes a degree distribution in one line.
func degreeText(d topology.DegreeSummary) string {
	const maxListed = 8 // more degrees than this are only counted
	if len(d.Counts) == 1 {
		return fmt.Sprintf("%d at every node", d.Min)
	}

	summary := fmt.Sprintf("%d to %d, mean %s", d.Min, d.Max, text.Number(d.Mean))
	if len(d.Counts) > maxListed {
		return summary + fmt.Sprintf(" (%d different degrees)", len(d.Counts))
	}

	var counts []string
	for _, count := range d.Counts {
		counts = append(counts, fmt.Sprintf("%d of degree %d", count.Nodes, count.Degree))
	}
	return summary + " (" + strings.Join(counts, ", ") + ")"
}

// figureText formats the value of a graph metric. An estimate is marked with "about". The method that found the value
// follows in parentheses, if the figure names a method.
func figureText(f topology.Figure) string {
	formatted := text.Number(f.Value)
	if !f.Exact {
		formatted = "about " + formatted
	}
	if f.How != "" {
		formatted += " (" + f.How + ")"
	}
	return formatted
}
