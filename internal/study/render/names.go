package render

import (
	"bufio"
	"fmt"
	"math"
	"slices"

	"gossip/internal/base/text"
)

// A drawing with names needs more space between its nodes.
const (
	namedCanvas = 1.35 // times the usual width
	namedRadius = 14.0 // replaces maxRadius
	nameMargin  = 30.0 // added at the left and the right

	maxNameWidth = 14.0 // in the font size; a longer name is cut
	maxNamed     = 1000 // nodes; with more, few names would fit
)

// A placedName is the name of a node, and the area that it covers.
type placedName struct {
	line
	area rectangle
}

type rectangle struct{ low, high point }

func (r rectangle) overlaps(other rectangle) bool {
	return r.low.x < other.high.x && other.low.x < r.high.x && r.low.y < other.high.y && other.low.y < r.high.y
}

// distance returns how far a point is from the rectangle; 0 if it is inside.
func (r rectangle) distance(p point) float64 {
	return math.Hypot(max(r.low.x-p.x, 0, p.x-r.high.x), max(r.low.y-p.y, 0, p.y-r.high.y))
}

func withName(word, name string) string {
	if name == "" {
		return word
	}
	return word + " (" + name + ")"
}

// placeNames puts the names beside their nodes, in the largest font size with which all of them fit. If some do
// not fit even in the smallest, the subtitle says so.
func (s *scene) placeNames() error {
	var named []node
	for _, n := range s.nodes {
		if n.name != "" {
			named = append(named, n)
		}
	}
	if len(named) == 0 {
		return nil
	}
	m, err := newTextMeasurer()
	if err != nil {
		return err
	}
	for size := 14.0; size >= 9 && len(s.names) < len(named) && len(s.nodes) <= maxNamed; size-- {
		s.placeNamesInSize(m, named, size)
	}
	if left := len(named) - len(s.names); left > 0 {
		s.subtitle += "; " + text.Amount(left, "name") + " omitted for lack of space"
	}
	return nil
}

// placeNamesInSize places the names in turn. Names that do not fit come first in the next attempt.
func (s *scene) placeNamesInSize(m textMeasurer, named []node, size float64) {
	const attempts = 3
	for range attempts {
		s.names = nil
		var placed, unplaced []node
		for _, n := range named {
			if name, ok := s.bestPlace(m, n, size); ok {
				s.names, placed = append(s.names, name), append(placed, n)
			} else {
				unplaced = append(unplaced, n)
			}
		}
		if len(unplaced) == 0 || len(unplaced) > len(placed) {
			return
		}
		named = append(unplaced, placed...)
	}
}

// bestPlace tries places around a node, and returns the free one that is easiest to read.
func (s *scene) bestPlace(m textMeasurer, n node, size float64) (best placedName, found bool) {
	l := m.cut(line{text: n.name, anchor: middle, size: size, color: titleColor()}, maxNameWidth*size)
	half := point{m.width(l) / 2, 0.6 * size}
	lowest := math.Inf(1)
	for rank, sixteenths := range []float64{4, 12, 0, 8, 2, 6, 14, 10, 1, 7, 15, 9, 3, 5, 13, 11} {
		down, right := math.Sincos(sixteenths * math.Pi / 8)
		side := func(x float64) float64 { return max(-1, min(1, 2*x)) }
		center := n.at.plus(point{right, down}.times(n.radius + 2)).
			plus(point{side(right) * half.x, side(down) * half.y})
		area := rectangle{center.minus(half), center.plus(half)}
		if !s.isFree(area) {
			continue
		}
		if cost := s.clutter(area, n) + 0.05*float64(rank); cost < lowest {
			l.at = center.plus(point{0, digitHeight / 2 * size})
			best, lowest, found = placedName{l, area}, cost, true
		}
	}
	return best, found
}

// isFree reports whether an area is on the canvas, below the header, and covers no node and no name.
func (s *scene) isFree(area rectangle) bool {
	const border = 4
	if area.low.x < border || area.high.x > s.width-border || area.high.y > s.height-border ||
		slices.ContainsFunc(s.nodes, func(n node) bool { return area.distance(n.at) < n.radius }) ||
		slices.ContainsFunc(s.names, func(other placedName) bool { return area.overlaps(other.area) }) {
		return false
	}
	header := s.header()
	return area.low.y > header[len(header)-1].at.y+border
}

// clutter rates a free area for the name of a node: edges through it hinder reading, and other nodes near it
// could be taken for the named one.
func (s *scene) clutter(area rectangle, named node) (cost float64) {
	const near, maxCheckedEdges = 12, 500 // with more edges, every place has some
	for _, n := range s.nodes {
		if gap := area.distance(n.at) - n.radius; n.id != named.id && gap < near {
			cost += 3 * (1 - gap/near)
		}
	}
	if len(s.edges) > maxCheckedEdges {
		return cost
	}
	for _, e := range s.edges {
		if area.isCrossed(s.nodes[e.a].at, s.nodes[e.b].at) {
			cost++
		}
	}
	return cost
}

// isCrossed reports whether the straight line from a to b passes through the rectangle.
func (r rectangle) isCrossed(a, b point) bool {
	if !r.overlaps(rectangle{point{min(a.x, b.x), min(a.y, b.y)}, point{max(a.x, b.x), max(a.y, b.y)}}) {
		return false
	}
	left := 0 // corners on one side of the line
	for _, c := range r.corners() {
		if (b.x-a.x)*(c.y-a.y) > (b.y-a.y)*(c.x-a.x) {
			left++
		}
	}
	return left > 0 && left < 4
}

func (r rectangle) corners() []point {
	return []point{r.low, {r.high.x, r.low.y}, r.high, {r.low.x, r.high.y}}
}

// nameShapes returns the names, and the pale backgrounds that keep them readable over edges.
func (s *scene) nameShapes() (backgrounds []shape, names []line) {
	for _, name := range s.names {
		backgrounds = append(backgrounds, shape{class: "name-background", paths: [][]point{name.area.corners()},
			closed: true, fill: paint{RGB{0xFF, 0xFF, 0xFF}, 0.7}})
		names = append(names, name.line)
	}
	return backgrounds, names
}

func (s *scene) writeNames(out *bufio.Writer) {
	if len(s.names) == 0 {
		return
	}
	fmt.Fprintln(out, `<g class="names">`)
	backgrounds, names := s.nameShapes()
	for _, background := range backgrounds {
		background.writeSVG(out)
	}
	for _, name := range names {
		name.writeSVG(out)
	}
	fmt.Fprintln(out, "</g>")
}
