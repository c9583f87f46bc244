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
	namedCanvas = 1.35 // the factor by which the canvas is wider than usual
	namedRadius = 14.0 // the radius that replaces maxRadius
	nameMargin  = 30.0 // the additional margin at the left and at the right

	maxNameWidth = 14.0 // a multiple of the font size; a longer name is cut
	maxNamed     = 1000 // a drawing with more nodes shows no names, because few would fit

	minNameSize, maxNameSize = 9.0, 14.0 // the bounds of the font size
)

// A placedName is the name of a node, and the area that it covers.
type placedName struct {
	line
	area rectangle
}

type rectangle struct{ low, high point }

func (r rectangle) overlaps(other rectangle) bool {
	overlapsInX := r.low.x < other.high.x && other.low.x < r.high.x
	overlapsInY := r.low.y < other.high.y && other.low.y < r.high.y
	return overlapsInX && overlapsInY
}

// distance returns how far a point is from the rectangle; 0 if it is inside.
func (r rectangle) distance(p point) float64 {
	dx := max(r.low.x-p.x, 0, p.x-r.high.x)
	dy := max(r.low.y-p.y, 0, p.y-r.high.y)
	return math.Hypot(dx, dy)
}

// withName appends a node's name in parentheses to the word for that node, if the node has a name.
func withName(word, name string) string {
	if name == "" {
		return word
	}
	return word + " (" + name + ")"
}

// placeNames puts the names beside their nodes, in the largest font size with which all of them fit. If some names do
// not fit even in the smallest size, the subtitle says so.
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
	if len(s.nodes) <= maxNamed {
		// Use the largest font size in which all names fit, or else the smallest size.
		for size := maxNameSize; size >= minNameSize; size-- {
			s.placeNamesInSize(m, named, size)
			if len(s.names) == len(named) {
				break
			}
		}
	}

	if omitted := len(named) - len(s.names); omitted > 0 {
		s.subtitle += "; " + text.Amount(omitted, "name") + " omitted for lack of space"
	}
	return nil
}

// placeNamesInSize sets s.names. It places the names one after another, so early names can take the place that a later
// name needs. If some names do not fit, but at least half of them do, it starts over with the unplaced names first.
func (s *scene) placeNamesInSize(m textMeasurer, named []node, size float64) {
	const attempts = 3
	for range attempts {
		s.names = nil
		var placed, unplaced []node
		for _, n := range named {
			if name, ok := s.bestPlace(m, n, size); ok {
				s.names = append(s.names, name)
				placed = append(placed, n)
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

// bestPlace tries 16 places around a node for its name, and returns the free place that is easiest to read.
func (s *scene) bestPlace(m textMeasurer, n node, size float64) (best placedName, found bool) {
	// The directions from the node, in sixteenths of a turn clockwise from the right. Earlier ones are preferred:
	// below, above, right, left, and then the directions between them.
	directions := []float64{4, 12, 0, 8, 2, 6, 14, 10, 1, 7, 15, 9, 3, 5, 13, 11}

	l := m.cut(line{text: n.name, anchor: middle, size: size, color: titleColor()}, maxNameWidth*size)
	halfSize := point{m.width(l) / 2, 0.6 * size}
	lowestCost := math.Inf(1)
	for rank, sixteenths := range directions {
		area, center := areaBeside(n, sixteenths*math.Pi/8, halfSize)
		if !s.isFree(area) {
			continue
		}

		cost := s.clutter(area, n) + 0.05*float64(rank)
		if cost < lowestCost {
			l.at = center.plus(point{0, digitHeight / 2 * size})
			best = placedName{line: l, area: area}
			lowestCost = cost
			found = true
		}
	}
	return best, found
}

// areaBeside returns a rectangle just outside a node, in the direction of the angle, and the center of the rectangle.
func areaBeside(n node, angle float64, halfSize point) (area rectangle, center point) {
	down, right := math.Sincos(angle)
	contact := n.at.plus(point{right, down}.times(n.radius + 2))

	// Shift the center away from contact, so that contact lies on the border of the rectangle. outward returns the
	// shift along one axis in half sizes, from -1 to 1. At any angle, |right| or |down| is at least 0.5, so the shift
	// along at least one axis is a full half size.
	outward := func(x float64) float64 { return max(-1, min(1, 2*x)) }
	center = contact.plus(point{outward(right) * halfSize.x, outward(down) * halfSize.y})
	return rectangle{center.minus(halfSize), center.plus(halfSize)}, center
}

// isFree reports whether an area is on the canvas, below the header, and covers no node and no name.
func (s *scene) isFree(area rectangle) bool {
	const border = 4
	if area.low.x < border || area.high.x > s.width-border || area.high.y > s.height-border {
		return false
	}
	if slices.ContainsFunc(s.nodes, func(n node) bool { return area.distance(n.at) < n.radius }) {
		return false
	}
	if slices.ContainsFunc(s.names, func(other placedName) bool { return area.overlaps(other.area) }) {
		return false
	}
	return area.low.y > s.headerBottom()+border
}

// clutter returns the cost of writing the name of a node in a free area. Edges through the area make the name hard to
// read, and the name could seem to belong to another node nearby.
func (s *scene) clutter(area rectangle, named node) (cost float64) {
	const (
		near            = 12  // another node counts if it is closer to the area than this
		maxCheckedEdges = 500 // with more edges, some edge crosses every place
	)

	for _, n := range s.nodes {
		gap := area.distance(n.at) - n.radius
		if n.id != named.id && gap < near {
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
	aroundLine := rectangle{
		low:  point{min(a.x, b.x), min(a.y, b.y)},
		high: point{max(a.x, b.x), max(a.y, b.y)},
	}
	if !r.overlaps(aroundLine) {
		return false
	}

	// The line passes through the rectangle if some corners are on one side of the line, and some on the other.
	onOneSide := 0
	for _, c := range r.corners() {
		if (b.x-a.x)*(c.y-a.y) > (b.y-a.y)*(c.x-a.x) { // the sign of the cross product
			onOneSide++
		}
	}
	return onOneSide > 0 && onOneSide < 4
}

func (r rectangle) corners() []point {
	return []point{r.low, {r.high.x, r.low.y}, r.high, {r.low.x, r.high.y}}
}

// nameShapes returns the names, and the pale backgrounds that keep them readable over edges.
func (s *scene) nameShapes() (backgrounds []shape, names []line) {
	for _, name := range s.names {
		backgrounds = append(backgrounds, shape{
			class:  "name-background",
			paths:  [][]point{name.area.corners()},
			closed: true,
			fill:   paint{white(), 0.7},
		})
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
