package render

import (
	"fmt"
	"io"
	"math"
	"path/filepath"
	"strings"

	"gossip/topology"
)

// Options say how to draw a network. The zero value is valid.
type Options struct {
	Title  string   // the text above the picture; empty means "Gossip network"
	Kind   string   // the topology kind, which selects the layout; if empty, the shape of the graph selects it
	Groups []int    // the partition of each node, by index; nil if there are none; see topology.Groups
	Hollow []int    // the IDs of the nodes that are down; they are drawn as rings, and their edges faintly
	Names  []string // the printable names to write beside the nodes, by index; "" for no name; may be nil
	Seed   uint64   // selects one of several equally good pictures

	Subtitle   string           // the text below the title; empty means the numbers of nodes and edges
	Deliveries map[int]Delivery // how a message reached each node, by node ID; nil shows only the network

	Warn WarnFunc
}

// A Format is a file format of a drawing. Its value is the file extension, without the dot.
type Format string

// The formats that Draw and DrawChart write. All three show the same picture.
const (
	SVG Format = "svg" // real SVG: one element per node and edge, with ids, titles and classes
	PNG Format = "png" // two pixels per unit, unless a chart has a Size
	PDF Format = "pdf" // vectors, one page
)

// FormatFromPath returns the format for the extension of path, in upper or lower case.
func FormatFromPath(path string) (Format, error) {
	extension := strings.TrimPrefix(filepath.Ext(path), ".")
	switch f := Format(strings.ToLower(extension)); f {
	case SVG, PNG, PDF:
		return f, nil
	}
	return "", fmt.Errorf("cannot draw to %q: the file extension must be .svg, .png or .pdf", path)
}

// maxNodes limits the nodes in a drawing. With more nodes, each would be smaller than a pixel.
const maxNodes = 20_000

// Draw writes a drawing of the graph. The same graph and options give the same bytes. If there are more
// than 20,000 edges, it draws a random sample and says so in the picture.
func Draw(w io.Writer, g *topology.Graph, format Format, opts Options) error {
	if err := check(g, opts); err != nil {
		return err
	}

	s := newScene(input{g, opts})
	err := s.placeNames()
	if err != nil {
		return err
	}

	if format == SVG {
		err = s.writeSVG(w)
	} else {
		f := s.figure()
		f.warn = opts.Warn
		err = f.write(w, format)
	}
	if err != nil {
		return fmt.Errorf("draw network as %s: %w", format, err)
	}
	return nil
}

// check reports an error if the graph cannot be drawn with these options.
func check(g *topology.Graph, opts Options) error {
	n := g.Len()
	switch {
	case n == 0:
		return fmt.Errorf("cannot draw a network without nodes")
	case n > maxNodes:
		return fmt.Errorf("cannot draw %d nodes: with more than %d, each would be smaller than a pixel; "+
			"export the graph as .gexf or .json and open it in a tool for large graphs", n, maxNodes)
	case opts.Groups != nil && len(opts.Groups) != n:
		return fmt.Errorf("cannot draw %d nodes: the list of groups has length %d", n, len(opts.Groups))
	case opts.Names != nil && len(opts.Names) != n:
		return fmt.Errorf("cannot draw %d nodes: the list of names has length %d", n, len(opts.Names))
	}
	return nil
}

// Positions returns where Draw puts the nodes, by index, in a square of the given size around 0.
func Positions(g *topology.Graph, opts Options, size float64) (x, y []float64, err error) {
	if err := check(g, opts); err != nil {
		return nil, nil, err
	}

	in := input{g, opts}
	points := choose(in).place(in)
	low, high := bounds(points)
	center := low.plus(high).times(0.5)
	extent := high.minus(low)
	scale := size / max(extent.x, extent.y, 1e-9) // a single node has no extent

	for _, p := range points {
		p = p.minus(center).times(scale)
		x = append(x, math.Round(p.x))
		y = append(y, math.Round(p.y))
	}
	return x, y, nil
}
