package cli

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/files/outfile"
	"gossip/internal/files/textfile"
	"gossip/internal/study/render"
	"gossip/topology"
)

// drawingEndings lists the file extensions for drawings.
func drawingEndings() []string { return []string{"svg", "png", "pdf"} }

// graphFileEndings lists the file extensions for drawings and exports of a network.
func graphFileEndings() []string {
	return append(drawingEndings(), "csv", "tsv", "txt", "dot", "gexf", "gml", "graphml", "json")
}

// graphFile is a file to which a network is drawn or exported. The zero value means no file.
type graphFile struct {
	path    string
	render  render.Format   // the format of a drawing
	export  topology.Format // the format of an export; empty if the file is a drawing
	gzipped bool            // the export is compressed
}

// newGraphFile returns the graphFile for a path, whose extension chooses the format. It fails if the file cannot be
// written.
func newGraphFile(path string) (f graphFile, err error) {
	f.path = path
	if f.render, err = render.FormatFromPath(path); err == nil {
		return f, outfile.Check("the plot", path)
	}

	// The file is not a drawing, so it must be an export.
	var withoutGzip string
	withoutGzip, f.gzipped = strings.CutSuffix(strings.ToLower(path), textfile.GzipSuffix)
	if f.export, err = topology.FormatFromPath(withoutGzip); err != nil {
		return f, problem.Usagef("cannot plot to %q: unsupported file extension", path).
			WithHint("use .svg, .png or .pdf for a plot, or .csv, .tsv, .txt, .dot, .gexf, .gml, .graphml " +
				"or .json to export the graph, with .gz added to compress it")
	}
	return f, outfile.Check("the plot", path)
}

// save draws or exports the graph of a network. o applies only to a drawing.
func (f graphFile) save(c *cli, rec record.Network, graph *topology.Graph, o render.Options) error {
	if f.path == "" {
		return nil
	}

	export := func(w io.Writer) error { return topology.Write(w, graph, f.export, exportOptions(rec)) }
	return c.save("the graph", f.path, func(w io.Writer) error {
		switch {
		case f.gzipped:
			return outfile.WriteGzip(w, export)
		case f.export != "":
			return export(w)
		}
		return render.Draw(w, graph, f.render, drawingOptions(rec, graph, o))
	})
}

// drawingOptions completes the options of a drawing from the record of the network.
func drawingOptions(rec record.Network, graph *topology.Graph, o render.Options) render.Options {
	o.Kind = rec.Topology.Kind
	o.Seed = rec.Topology.Seed
	o.Title = cmp.Or(o.Title, fmt.Sprintf("Gossip network %q: %s", rec.Network, o.Kind))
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
			Color: render.Color(colorGroup(id, rec)).String(),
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
