package render

import "math"

// maxBentEdges is the largest number of edges that are bent around nodes. In a denser picture nobody
// follows a single line, and curves are only noise.
const maxBentEdges = 600

// bendEdges bends every edge that would pass under a node that is not its end, because it would look like
// two edges. Examples are the closing edges of a torus, or three nodes in a row.
func (s *scene) bendEdges(points []point) {
	if len(points) < 3 {
		return
	}
	widest := 0.0
	for _, n := range s.nodes {
		widest = max(widest, n.radius)
	}
	grid := newPointGrid(points, widest+2*s.edgeWidth)
	var blocked []int
	for k, e := range s.edges {
		if s.countNodesUnder(grid, e, 0.9) > 0 {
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

// bendAround returns the edge with the smallest bend that avoids all nodes. If there is none, it returns
// the bend that passes under the fewest nodes, if it is better than the straight line. Of two equal bends
// it prefers the one toward the middle of the picture. unit is the distance between neighbors.
func (s *scene) bendAround(grid *pointGrid, straight edge, unit float64) edge {
	best, fewest := straight, s.countNodesUnder(grid, straight, 0.9)
	for _, amount := range [...]float64{0.3, -0.3, 0.5, -0.5, 0.75, -0.75, 1.05, -1.05, 1.4, -1.4} {
		bent, ok := s.bend(straight, amount*unit)
		if !ok {
			continue
		}
		if met := s.countNodesUnder(grid, bent, 1.15); met < fewest {
			best, fewest = bent, met
		}
		if fewest == 0 {
			break
		}
	}
	return best
}

// bend returns the edge as a curve that passes the middle of the straight line at the given distance:
// toward the middle of the picture, or away from it if the distance is negative. It fails if the distance
// is more than three tenths of the edge's length, or if the curve would leave the picture.
func (s *scene) bend(e edge, amount float64) (bent edge, ok bool) {
	a, b := s.nodes[e.a].at, s.nodes[e.b].at
	along := b.minus(a)
	if math.Abs(amount) > 0.3*along.length() {
		return e, false
	}
	aside, middle := point{-along.y, along.x}.times(1/along.length()), a.between(b)
	if aside.dot(point{s.width / 2, s.height / 2}.minus(middle)) < -1e-6 {
		aside = aside.times(-1)
	}
	top := middle.plus(aside.times(amount))
	if min(top.x, top.y, s.width-top.x, s.height-top.y) < margin/2 {
		return e, false
	}
	e.bent, e.control = true, middle.plus(aside.times(2*amount))
	return e, true
}

// countNodesUnder returns how many nodes the edge passes under, besides its ends. A node counts if the edge
// comes closer to its center than the given share of the radius.
func (s *scene) countNodesUnder(grid *pointGrid, e edge, share float64) int {
	a, b := s.nodes[e.a].at, s.nodes[e.b].at
	steps := int(math.Ceil(a.distance(b) / (0.5 * grid.cell)))
	met, last := 0, -1
	for k := 1; k < steps; k++ {
		p := e.point(a, b, float64(k)/float64(steps))
		grid.near(p, func(i int) {
			clear := share*s.nodes[i].radius + 0.5*s.edgeWidth
			if i != e.a && i != e.b && i != last && p.distance(s.nodes[i].at) < clear {
				met++
				last = i
			}
		})
	}
	return met
}

// point returns the point of the edge at t, 0 at node a and 1 at node b.
func (e edge) point(a, b point, t float64) point {
	if !e.bent {
		return a.times(1 - t).plus(b.times(t))
	}
	return a.times((1 - t) * (1 - t)).plus(e.control.times(2 * t * (1 - t))).plus(b.times(t * t))
}
