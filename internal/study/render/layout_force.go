package render

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
)

// placeForce draws any connected graph so that distances in the picture are similar to distances in hops,
// see stress.go. The seed selects one of several equally good pictures.
func placeForce(in input) []point {
	n := in.graph.Len()
	if n == 2 {
		return []point{{0, 0}, {1.5, 0}}
	}

	rng := rand.New(rand.NewPCG(in.Seed, uint64(n)))
	points := make([]point, n)
	side := math.Sqrt(float64(n))
	for i := range points {
		points[i] = point{side * rng.Float64(), side * rng.Float64()}
	}

	minimizeStress(points, stressTerms(in.graph, rng), rng)
	alignToX(points)
	separate(points, clearances(in.graph), meanEdge(in, points))
	return points
}

// meanEdge returns the mean length of an edge.
func meanEdge(in input, points []point) float64 {
	sum := 0.0
	for i, p := range points {
		for j := range in.graph.Neighbors(i).All() {
			sum += p.distance(points[j])
		}
	}
	return sum / float64(2*in.graph.EdgeCount()) // the sum has each edge twice, once from each end
}

// alignToX rotates the points about their center until they extend most along the x axis. Then it mirrors them so
// that the first point is in the upper left quarter.
func alignToX(points []point) {
	var center point
	for _, p := range points {
		center = center.plus(p.times(1 / float64(len(points))))
	}

	// The covariances of the centered points give the angle of their principal axis.
	var xx, xy, yy float64
	for i, p := range points {
		p = p.minus(center)
		points[i] = p
		xx += p.x * p.x
		xy += p.x * p.y
		yy += p.y * p.y
	}
	sin, cos := math.Sincos(-0.5 * math.Atan2(2*xy, xx-yy))
	for i, p := range points {
		points[i] = point{cos*p.x - sin*p.y, sin*p.x + cos*p.y}
	}

	flip := point{1, 1}
	if points[0].x > 0 {
		flip.x = -1
	}
	if points[0].y > 0 {
		flip.y = -1
	}
	for i, p := range points {
		points[i] = point{flip.x * p.x, flip.y * p.y}
	}
}

const (
	// separation is the least distance that separate leaves between two points, as a fraction of the mean spacing or of
	// the edge length, whichever is less. To get the mean spacing, divide the area into one square per node, and take
	// the side of a square.
	separation = 0.7

	// separateRounds bounds the loop in separate, which normally ends much earlier.
	separateRounds = 100
)

// separate pushes points apart that are too close to draw two circles, because the stress model may put two leaves
// of one hub in the same place. Points with a larger clearance get more room. Then it scales all points so that the
// closest two are one unit apart.
func separate(points []point, clearance []float64, edgeLength float64) {
	low, high := bounds(points)
	size := high.minus(low)

	// A long thin graph has hardly any area, so its mean spacing would be tiny, and no points would be pushed apart.
	// Each side therefore counts as at least a quarter of the longer side.
	minSide := max(size.x, size.y) / 4
	area := max(size.x, minSide) * max(size.y, minSide)
	meanSpacing := math.Sqrt(area / float64(len(points)))
	want := separation * min(edgeLength, meanSpacing)
	if want == 0 {
		want = 1 // all points are equal
	}

	widenCore(points, clearance, want)
	for range separateRounds {
		if !pushApart(points, clearance, want) {
			break
		}
	}

	scale := 1 / minDistance(points)
	for i := range points {
		points[i] = points[i].times(scale)
	}
}

// widenCore moves points away from the origin until no circle around the origin is overcrowded. The stress model packs
// the core of a large graph with hubs so densely that pushApart alone would need thousands of rounds. unit is the
// length of a clearance of 1.
func widenCore(points []point, clearance []float64, unit float64) {
	const maxDensity = 0.55 // the fraction of a circle that the clearances of its points may cover

	distance := mapped(points, point.length)
	order := make([]int, len(points))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(distance[a], distance[b]) })

	covered := 0.0 // the sum of the squared clearances of the points nearer to the origin
	for _, i := range order {
		minRadius := unit * math.Sqrt(covered/maxDensity)
		if 0 < distance[i] && distance[i] < minRadius {
			points[i] = points[i].times(minRadius / distance[i])
		}
		covered += clearance[i] * clearance[i]
	}
}

// pushApart moves every two points that are closer than the sum of their clearances to that distance, one pair after
// the other. unit is the length of a clearance of 1. It reports whether there was such a pair.
func pushApart(points []point, clearance []float64, unit float64) (moved bool) {
	grid := newPointGrid(points, 2*slices.Max(clearance)*unit)
	for i := range points {
		grid.near(points[i], func(j int) {
			if j <= i {
				return
			}

			want := unit * (clearance[i] + clearance[j])
			apart := points[i].minus(points[j])
			length := apart.length()
			if length >= want*0.999 { // a pair that was just moved must not count again because of rounding
				return
			}

			moved = true
			tiny := want * 1e-6
			if length < tiny { // the points are equal, so give each such pair its own direction
				apart = polar(tiny, float64(i)+2*float64(j))
				length = tiny
			}
			shift := apart.times((want - length) / (2 * length)) // each point moves half of the missing distance
			points[i] = points[i].plus(shift)
			points[j] = points[j].minus(shift)
		})
	}
	return moved
}
