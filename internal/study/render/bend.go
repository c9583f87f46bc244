package render

import "math"

// maxBentEdges limits the edges that are bent around nodes. If more edges need a bend, none is bent: the picture is
// then too dense to follow individual lines, and curves would only add noise.
const maxBentEdges = 600

// An edge passes under a node if it comes closer to the node's center than a multiple of the radius, the clearance.
// Straight and bent edges have different clearances.
const (
	straightClearance = 0.9
	bentClearance     = 1.15
)

// bendEdges bends every edge that would pass under a node other than its ends, because such an edge would look like
// two edges. This happens to the closing edges of a torus, and to an edge that skips a node in a row.
func (s *scene) bendEdges(points []point) {
	if len(points) < 3 {
		return
	}

	largestRadius := 0.0
	for _, n := range s.nodes {
		largestRadius = max(largestRadius, n.radius)
	}
	grid := newPointGrid(points, largestRadius+2*s.edgeWidth)

	var blocked []int
	for k, e := range s.edges {
		if s.countNodesUnder(grid, e, straightClearance) > 0 {
			blocked = append(blocked, k)
		}
		if len(blocked) > maxBentEdges {
			return
		}
	}

	unit := minDistance(points)
	for _, k := range blocked {
		s.edges[k] = s.bendAround(grid, s.edges[k], unit)
	}
}

// bendAround returns the edge with the smallest bend that avoids all nodes. If every bend passes under some node, it
// returns the version of the edge that passes under the fewest, which may be the straight edge. Of two equal bends, it
// prefers the bend toward the middle of the picture. The bends are multiples of unit, the smallest distance between
// two nodes.
func (s *scene) bendAround(grid *pointGrid, straight edge, unit float64) edge {
	best := straight
	fewest := s.countNodesUnder(grid, straight, straightClearance)
	for _, amount := range [...]float64{0.3, -0.3, 0.5, -0.5, 0.75, -0.75, 1.05, -1.05, 1.4, -1.4} {
		bent, ok := s.bend(straight, amount*unit)
		if !ok {
			continue
		}
		if count := s.countNodesUnder(grid, bent, bentClearance); count < fewest {
			best, fewest = bent, count
		}
		if fewest == 0 {
			break
		}
	}
	return best
}

// bend returns the edge as a curve whose apex is the given amount away from the straight line. A positive amount
// bends it toward the middle of the picture, and a negative amount away from the middle. bend fails if the amount
// exceeds 30 % of the edge's length, or if the curve would leave the picture.
func (s *scene) bend(e edge, amount float64) (bent edge, ok bool) {
	a, b := s.nodes[e.a].at, s.nodes[e.b].at
	along := b.minus(a)
	if math.Abs(amount) > 0.3*along.length() {
		return e, false
	}

	// normal is the unit vector at a right angle to the edge, on the side of the picture's center.
	middle := a.between(b)
	toCenter := point{s.width / 2, s.height / 2}.minus(middle)
	normal := point{-along.y, along.x}.times(1 / along.length())
	if normal.dot(toCenter) < -1e-6 { // for an edge through the center, a rounding error must not choose the side
		normal = normal.times(-1)
	}

	apex := middle.plus(normal.times(amount))
	toBorder := min(apex.x, apex.y, s.width-apex.x, s.height-apex.y)
	if toBorder < margin/2 {
		return e, false
	}

	e.bent = true
	e.control = middle.plus(normal.times(2 * amount)) // a quadratic curve gets halfway to its control point
	return e, true
}

// countNodesUnder returns how many nodes the edge passes under, besides its ends. A node counts if the edge comes
// closer to its center than clearance times its radius.
func (s *scene) countNodesUnder(grid *pointGrid, e edge, clearance float64) int {
	a, b := s.nodes[e.a].at, s.nodes[e.b].at
	stepLength := 0.5 * grid.cell // the edge is tested at points that are about this far apart
	steps := int(math.Ceil(a.distance(b) / stepLength))

	count := 0
	lastCounted := -1 // several consecutive steps can be under the same node
	for k := 1; k < steps; k++ {
		p := e.point(a, b, float64(k)/float64(steps))
		grid.near(p, func(i int) {
			if i == e.a || i == e.b || i == lastCounted {
				return
			}
			minGap := clearance*s.nodes[i].radius + 0.5*s.edgeWidth
			if p.distance(s.nodes[i].at) < minGap {
				count++
				lastCounted = i
			}
		})
	}
	return count
}

// point returns the point of the edge at t, which runs from 0 at a to 1 at b.
func (e edge) point(a, b point, t float64) point {
	if !e.bent {
		return a.times(1 - t).plus(b.times(t))
	}

	weightA := (1 - t) * (1 - t)
	weightControl := 2 * t * (1 - t)
	weightB := t * t
	return a.times(weightA).plus(e.control.times(weightControl)).plus(b.times(weightB))
}
