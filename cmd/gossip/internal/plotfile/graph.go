package plotfile

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/files/outfile"
	"gossip/internal/files/textfile"
	"gossip/internal/study/render"
	"gossip/topology"
)

// DrawingEndings lists the file extensions for drawings.
func DrawingEndings() []string { return []string{"svg", "png", "pdf"} }

// GraphEndings lists the file extensions for drawings and exports of a network.
func GraphEndings() []string {
	return append(DrawingEndings(), "csv", "tsv", "txt", "dot", "gexf", "gml", "graphml", "json")
}

// Graph is a file to which a network is drawn or exported. The zero value means no file.
type Graph struct {
	Path    string
	render  render.Format   // the format of a drawing
	Export  topology.Format // the format of an export; empty if the file is a drawing
	gzipped bool            // the export is compressed
}

// newGraph returns the File for a path, whose extension chooses the format. It fails if the file cannot be
// written.
func newGraph(path string) (f Graph, err error) {
	f.Path = path
	if f.render, err = render.FormatFromPath(path); err == nil {
		return f, outfile.Check("the plot", path)
	}

	// The file is not a drawing, so it must be an export.
	var withoutGzip string
	withoutGzip, f.gzipped = strings.CutSuffix(strings.ToLower(path), textfile.GzipSuffix)
	if f.Export, err = topology.FormatFromPath(withoutGzip); err != nil {
		return f, problem.Usagef("cannot plot to %q: unsupported file extension", path).
			WithHint("use .svg, .png or .pdf for a plot, or .csv, .tsv, .txt, .dot, .gexf, .gml, .graphml " +
				"or .json to export the graph, with .gz added to compress it")
	}
	return f, outfile.Check("the plot", path)
}

// Save draws or exports the graph of a network. o applies only to a drawing.
func (f Graph) Save(c *running.Command, rec record.Network, graph *topology.Graph, o render.Options) error {
	if f.Path == "" {
		return nil
	}

	export := func(w io.Writer) error { return topology.Write(w, graph, f.Export, exportOptions(rec)) }
	return c.Save("the graph", f.Path, func(w io.Writer) error {
		switch {
		case f.gzipped:
			return outfile.WriteGzip(w, export)
		case f.Export != "":
			return export(w)
		}
		return render.Draw(w, graph, f.render, drawingOptions(rec, graph, o))
	})
}

// drawingOptions completes the options of a drawing from the record of the network.
func drawingOptions(rec record.Network, graph *topology.Graph, o render.Options) render.Options {
	o.Kind = rec.Topology.Kind
	o.Seed = rec.Topology.Seed
	o.Title = cmp.Or(o.Title, fmt.Sprintf("Gossip network %q: %s", rec.Network, topology.UsualName(o.Kind)))
	o.Names = rec.File.Labels(slices.Collect(graph.IDs()))

	if hasGroups(rec) {
		for id := range graph.IDs() {
			o.Groups = append(o.Groups, rec.Group(id))
		}
	}
	return o
}

// exportOptions returns what an export has besides nodes and edges: how the network was made, and the name,
// color and partition of each node.
func exportOptions(rec record.Network) topology.WriteOptions {
	facts := map[string]any{"kind": rec.Topology.Kind}
	if kind, err := topology.Lookup(rec.Topology.Kind); err == nil && kind.Random {
		facts["seed"] = rec.Topology.Seed
	}
	for name, value := range rec.Topology.Params {
		if number, ok := value.(float64); ok {
			facts[name] = number
		}
	}

	grouped := hasGroups(rec)
	describeNode := func(id int) topology.NodeInfo {
		info := topology.NodeInfo{
			Label: cmp.Or(rec.File.Name(id), fmt.Sprint(text.NodePrefix, id)),
			Color: render.Color(running.ColorGroup(rec, id)).String(),
		}
		if grouped {
			info.Group = rec.Group(id)
		}
		return info
	}
	return topology.WriteOptions{Name: rec.Network, Facts: facts, Node: describeNode}
}

// hasGroups reports whether the topology divides the nodes into groups, as a Turán graph does with its partitions.
func hasGroups(rec record.Network) bool {
	return slices.ContainsFunc(rec.Nodes, func(n record.Node) bool {
		return n.Group != record.NoGroup
	})
}
