package render

import (
	"math"

	"gossip/topology"
)

const (
	relaxRounds = 300

	// relaxReach is the largest distance at which a node repels another node or an edge.
	relaxReach = nodeRange * 2 * maxClearance

	nodeRange = 1.35 // two nodes repel each other up to this multiple of the sum of their clearances
	edgeRange = 1.5  // a node and an edge repel each other up to this multiple of the node's clearance
	spokeGap  = 0.8  // the least mean distance between the far ends of the edges of a hub

	// The strengths of the forces, as the distance that they move a node in one round.
	repulsion  = 0.25 // at half of the range
	attraction = 0.08 // between the ends of an edge
	gravity    = 0.04 // toward the origin, at the border of the drawing

	maxStep = 0.35 // the longest move in one round
)

// A relaxation is a simulation of forces that keeps a drawing free of crossings, after Bertault (A Force-Directed
// Algorithm that Preserves Edge-Crossing Properties, 2000).
type relaxation struct {
	graph     *topology.Graph
	points    []point
	clearance []float64 // see clearances

	// The state of one round.
	heat  float64 // falls from 1 to 0; it scales the steps, the attraction and the gravity
	grid  *pointGrid
	force []point   // force[i] is the move that the forces ask of node i
	limit []float64 // limit[i] is the longest move of node i that cannot cause a crossing
}

// relax spaces the nodes of a drawing without crossings evenly around the origin, and shortens its edges. No node
// passes over an edge, so the result has no crossings either.
func relax(g *topology.Graph, points []point) {
	r := relaxation{
		graph:     g,
		points:    points,
		clearance: clearances(g),
		force:     make([]point, len(points)),
		limit:     make([]float64, len(points)),
	}
	for round := range relaxRounds {
		r.heat = 1 - float64(round)/relaxRounds
		r.step()
	}
}

// step moves every node along the sum of its forces.
func (r *relaxation) step() {
	r.grid = newPointGrid(r.points, relaxReach)
	borderRadius := math.Sqrt(float64(len(r.points)))
	for i, p := range r.points {
		r.force[i] = p.times(-r.heat * gravity / borderRadius)
		r.limit[i] = r.heat * maxStep
	}

	for i := range r.points {
		r.repelFromNodes(i)
		for j := range r.graph.Neighbors(i).All() {
			if j > i {
				r.attract(i, j)
				r.repelFromEdge(i, j)
			}
		}
	}

	for i, force := range r.force {
		if length := force.length(); length > r.limit[i] {
			force = force.times(r.limit[i] / length)
		}
		r.points[i] = r.points[i].plus(force)
	}
}

// repelFromNodes pushes node i away from the nodes near it.
func (r *relaxation) repelFromNodes(i int) {
	r.grid.near(r.points[i], func(j int) {
		if j != i {
			apart := r.points[i].minus(r.points[j])
			reach := nodeRange * (r.clearance[i] + r.clearance[j])
			r.force[i] = r.force[i].plus(repel(apart, reach))
		}
	})
}

// attract pulls the ends of the edge between a and b toward each other. It pushes them apart if the edge is so short
// that the neighbors of a hub would not fit between its edges.
func (r *relaxation) attract(a, b int) {
	degree := max(r.graph.Degree(a), r.graph.Degree(b))
	minLength := spokeGap * float64(degree) / (2 * math.Pi)

	along := r.points[b].minus(r.points[a])
	length := along.length()
	strength := attraction * min(r.heat, length-minLength)
	pull := along.times(strength / length)
	r.force[a] = r.force[a].plus(pull)
	r.force[b] = r.force[b].minus(pull)
}

// repelFromEdge pushes the edge between a and b and the nodes near it apart. It limits the moves of such a node and
// of both ends to a third of the gap, so they cannot meet.
func (r *relaxation) repelFromEdge(a, b int) {
	from, to := r.points[a], r.points[b]
	r.grid.nearSegment(from, to, edgeRange*maxClearance, func(i int) {
		if i == a || i == b {
			return
		}

		apart, t := r.points[i].offsetFromSegment(from, to)
		reach := edgeRange * r.clearance[i]
		gapSquared := apart.dot(apart)
		isOutOfReach := gapSquared >= reach*reach
		if isOutOfReach { // the gap exceeds 2*maxStep, so they cannot meet in this round
			return
		}

		push := repel(apart, reach)
		r.force[i] = r.force[i].plus(push)
		r.force[a] = r.force[a].minus(push.times(1 - t))
		r.force[b] = r.force[b].minus(push.times(t))

		safeMove := math.Sqrt(gapSquared) / 3
		for _, node := range [...]int{i, a, b} {
			r.limit[node] = min(r.limit[node], safeMove)
		}
	})
}

// repel returns a force in the direction of apart. It is 0 if apart is longer than reach, and grows without bound as
// apart gets shorter.
func repel(apart point, reach float64) point {
	squared := apart.dot(apart)
	if squared >= reach*reach || squared == 0 {
		return point{}
	}

	distance := math.Sqrt(squared)
	strength := repulsion * (reach/distance - 1)
	return apart.times(strength / distance)
}
