package cli

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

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

	FileIDs   []int    `json:"file_ids,omitempty"` // see topology.FileInfo
	FileNames []string `json:"file_names,omitempty"`
	FileNote  string   `json:"file_note,omitempty"` // the note that text output prints
}

type componentSummary struct {
	Nodes    int             `json:"nodes"`
	Edges    int             `json:"edges"`
	Diameter topology.Figure `json:"diameter"`
}

func newDescribeTopologyCommand(c *cli) *cobra.Command {
	var given topologyArgs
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

` + exitStatus(),
		Example: `  gossip describe-topology random-regular 3 -n 16
  gossip describe-topology power-law -n 100000 --seed 1
  gossip describe-topology file edges.txt -o json
  gossip describe-topology file Abilene.gml --largest-component`,
		Args: wantsTopology("a topology: " + text.Or(kindNames())),
		PreRunE: func(_ *cobra.Command, args []string) (err error) {
			spec, err = given.spec(args)
			return err
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			c.noteEach(given.InputNotes...)
			given.noteSeed(c)

			r, err := parallel.Interruptible(cmd.Context(), func() (*describeTopologyResult, error) {
				return measureGraph(spec, exact)
			})
			if err != nil {
				return err
			}
			if !c.wantsJSON() { // JSON has the field file_note
				c.printNotes(note.Of(note.Graph, r.FileNote))
			}
			return c.print(r)
		},
		ValidArgsFunction: completeTopology,
	}

	fs := cmd.Flags()
	given.addTo(cmd, settings.DescribeTopology)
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
	t.Row("topology", topologyText(r.Topology))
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

// topologyText describes a topology in words, such as "random, degree 3, seed 7". A parameter that is a number appears
// with its name. A parameter that is a text, such as the path of a file, appears alone.
func topologyText(t record.Topology) string {
	parts := []string{t.Kind}
	kind, _ := topology.Lookup(t.Kind) // the kind is known to exist
	for _, param := range kind.Params {
		switch value := t.Params[param.Name].(type) {
		case float64:
			parts = append(parts, text.Words(param.Name)+" "+strconv.FormatFloat(value, 'g', 6, 64))
		case string:
			parts = append(parts, text.Printable(value))
		}
	}

	if sizes, ok := t.Params["zone_sizes"].(string); ok {
		parts = append(parts, "zone sizes "+sizes)
	}
	if kind.Random {
		parts = append(parts, fmt.Sprintf("seed %d", t.Seed))
	}
	return strings.Join(parts, ", ")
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
