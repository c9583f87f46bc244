package render

import (
	"cmp"
	"math"
	"slices"

	"gossip/topology"
)

// A layout is one way to place the nodes of a graph. It is a pure function: the same input gives the same
// points. They come in the order of the node indexes, in any unit, all finite and no two equal.
type layout struct {
	name       string
	kinds      []string            // the topology kinds that it is for
	fits       func(in input) bool // whether it suits the graph, which may have lost nodes; nil: always
	recognizes func(in input) bool // whether it suits a graph of another kind; nil: never
	place      func(in input) []point
	sized      bool // a node's area grows with its degree
}

// input is what a layout can use. With byComponent, it is one component, and the only option is the seed.
type input struct {
	graph *topology.Graph
	Options
}

// layouts returns the table of all layouts. choose takes the first row that names the kind and fits. If
// there is none, it takes the first row that recognizes the graph, or else the last row.
func layouts() []layout {
	return []layout{
		{name: "circle", kinds: []string{"circular", "full"}, recognizes: isCircle, place: placeCircle},
		{name: "circle", kinds: []string{"smallworld"}, fits: isSmall, place: placeCircle},
		{name: "shells", kinds: []string{"powerlaw"}, place: placeShells, sized: true},
		{name: "columns", kinds: []string{"turan"}, fits: hasColumns, place: placeColumns},
		{name: "grid", kinds: []string{"grid", "torus", "imp2d"}, fits: isLattice, place: placeGrid},
		{name: "line", kinds: []string{"line"}, fits: arePaths, recognizes: arePaths,
			place: byComponent(placeLine)},
		{name: "star", kinds: []string{"star"}, recognizes: isStar, place: byComponent(placeStar)},
		{name: "tree", kinds: []string{"tree"}, fits: areTrees, recognizes: areTrees,
			place: byComponent(placeTree)},
		{name: "force", place: byComponent(placeForce)},
	}
}

func choose(in input) layout {
	table := layouts()
	for _, l := range table {
		if slices.Contains(l.kinds, in.Kind) && (l.fits == nil || l.fits(in)) {
			return l
		}
	}
	for _, l := range table {
		if l.recognizes != nil && l.recognizes(in) {
			return l
		}
	}
	return table[len(table)-1]
}

// packGap is the space between two components. In the unit of the layouts, neighbors are about 1 apart.
const packGap = 1.2

// A box is a component that has been placed by itself.
type box struct {
	part      []int // the node indexes
	points    []point
	low, size point
	at        point // where the upper left corner goes
}

// byComponent turns a layout for connected graphs into one for all graphs: it places every component by
// itself, and then the components side by side.
func byComponent(place func(in input) []point) func(in input) []point {
	return func(in input) []point {
		parts := components(in.graph)
		if len(parts) == 1 {
			return place(in)
		}
		boxes := make([]box, len(parts))
		for c, part := range parts {
			placed := []point{{}}
			if len(part) > 1 {
				placed = place(input{graph: subgraph(in.graph, part), Options: Options{Seed: in.Seed}})
			}
			low, high := bounds(placed)
			boxes[c] = box{part: part, points: placed, low: low, size: high.minus(low)}
		}
		pack(boxes)
		points := make([]point, in.graph.Len())
		for _, b := range boxes {
			for k, i := range b.part {
				points[i] = b.points[k].minus(b.low).plus(b.at)
			}
		}
		return points
	}
}

// pack places the boxes in centered rows, the tallest first. So a large component is above the small ones
// that lost their connection to it.
func pack(boxes []box) {
	slices.SortStableFunc(boxes, func(a, b box) int {
		return cmp.Or(cmp.Compare(b.size.y, a.size.y), cmp.Compare(b.size.x, a.size.x))
	})
	area, width := 0.0, 0.0
	for _, b := range boxes {
		area += (b.size.x + packGap) * (b.size.y + packGap)
		width = max(width, b.size.x+packGap)
	}
	width = max(width, math.Sqrt(area*1.2))

	y := 0.0
	for first := 0; first < len(boxes); {
		end, x, height := first, 0.0, 0.0
		for end < len(boxes) && (end == first || x+boxes[end].size.x+packGap <= width) {
			boxes[end].at.x = x
			x += boxes[end].size.x + packGap
			height = max(height, boxes[end].size.y)
			end++
		}
		for b := first; b < end; b++ {
			boxes[b].at.x += (width - x) / 2
			boxes[b].at.y = y + (height-boxes[b].size.y)/2
		}
		y += height + packGap
		first = end
	}
}
