package render

import (
	"math"

	"gossip/topology"
)

const (
	minHubRatio = 3   // a graph has hubs if its highest degree is at least this multiple of its median degree
	maxGrowth   = 2.4 // the largest radius of a hub, relative to the base radius
)

// growthFactors returns the radius of each node, by index, relative to the base radius. In a graph with hubs, the area
// of a node grows with its degree above the median. In any other graph, all factors are 1.
func growthFactors(g *topology.Graph) []float64 {
	order := byDegree(g)
	median := max(1, g.Degree(order[len(order)/2]))
	hasHubs := g.Degree(order[0]) >= minHubRatio*median

	factors := make([]float64, g.Len())
	for i := range factors {
		factors[i] = 1
		if hasHubs {
			factor := math.Sqrt(float64(g.Degree(i)) / float64(median))
			factors[i] = min(maxGrowth, max(1, factor))
		}
	}
	return factors
}

// maxClearance is the clearance of the largest hub.
const maxClearance = 0.5 + nodeShare*(maxGrowth-1)

// clearances returns the radius that a layout should keep free around each node, by index. It is 0.5 for an ordinary
// node, so that two of them are one unit apart. A hub gets as much more as its circle grows.
func clearances(g *topology.Graph) []float64 {
	return mapped(growthFactors(g), func(factor float64) float64 { return 0.5 + nodeShare*(factor-1) })
}

// growHubs enlarges the nodes by their growthFactors, as far as nearby nodes leave room.
func (s *scene) growHubs(g *topology.Graph, points []point) {
	const maxShare = 0.92 // the largest sum of two radii, relative to the distance between the nodes

	base := s.nodes[0].radius
	wanted := mapped(growthFactors(g), func(factor float64) float64 { return base * (factor - 1) })
	grid := newPointGrid(points, 2*maxGrowth*base/maxShare) // no node farther away limits a radius

	for i, p := range points {
		if wanted[i] == 0 {
			continue
		}

		// Two nodes share the space between them in proportion to the growth that they want.
		granted := 1.0
		grid.near(p, func(j int) {
			if j != i {
				space := max(0, maxShare*p.distance(points[j])-2*base)
				granted = min(granted, space/(wanted[i]+wanted[j]))
			}
		})
		s.nodes[i].radius += granted * wanted[i]
	}
}
