package netmodel

import (
	"fmt"
	"math"
	"slices"
	"time"

	"gonum.org/v1/gonum/spatial/r3"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// geoTable takes the latencies from the distances between the nodes. It also returns a note for the user.
func geoTable(g *topology.Graph) (*link.Table, string, error) {
	vectors := make([]r3.Vec, g.Len())
	var missing []int // the indexes of the nodes without coordinates
	for i := range vectors {
		at, ok := g.Position(i)
		if !ok {
			missing = append(missing, i)
			continue
		}
		isOnEarth := math.Abs(at.Latitude) <= 90 && math.Abs(at.Longitude) <= 360
		if !isOnEarth {
			return nil, "", problem.Usagef("--latency geo: node %s has the latitude %g and the longitude %g, "+
				"which is no place on the Earth", nodeLabel(g.FileInfo(), i), at.Latitude, at.Longitude).
				WithHint("give both in degrees, and check that they are not swapped")
		}
		vectors[i] = pointOf(at)
	}
	if len(missing) == len(vectors) {
		return nil, "", problem.Usagef("--latency geo needs a graph file whose nodes have coordinates").
			WithHint("give the nodes the attributes Latitude and Longitude, as the Topology Zoo does")
	}

	placeAmongNeighbors(vectors, g, missing)
	points := make(link.Points, len(vectors))
	for i, v := range vectors {
		points[i] = link.Point(v)
	}

	table := &link.Table{Source: "latency " + string(settings.FromGeo), Points: points}
	shortest := time.Duration(math.MaxInt64)
	for a, b := range g.Pairs() {
		latency := points.Between(a-1, b-1) // Pairs yields IDs, and Between takes indexes
		shortest = min(shortest, latency)
		table.Longest = max(table.Longest, latency)
	}
	shortest = min(shortest, table.Longest) // a graph without edges gets 0 instead of the initial value

	span := spanText(shortest, table.Longest)
	note := fmt.Sprintf("at %g km per ms, the edges take %s one way", link.FiberSpeed, span)
	if len(missing) > 0 {
		note += fmt.Sprintf("; placed %s without coordinates among the neighbors: %s",
			text.Amount(len(missing), "node"), someNodes(g.FileInfo(), missing))
	}
	return table, note, nil
}

// pointOf returns the point on the unit sphere that has the given coordinates.
func pointOf(at topology.Position) r3.Vec {
	sinLat, cosLat := math.Sincos(at.Latitude * math.Pi / 180)
	sinLon, cosLon := math.Sincos(at.Longitude * math.Pi / 180)
	return r3.Vec{X: cosLat * cosLon, Y: cosLat * sinLon, Z: sinLat}
}

// placeAmongNeighbors puts each node without coordinates at the center of its neighbors that have a position. It
// works outward from the nodes with coordinates, one hop at a time. A node without a position has the zero vector.
func placeAmongNeighbors(positions []r3.Vec, g *topology.Graph, missing []int) {
	isPlaced := func(i int) bool { return positions[i] != r3.Vec{} }

	candidates := missing
	for len(candidates) > 0 {
		centers := make(map[int]r3.Vec)
		for _, i := range candidates {
			if center, ok := centerOfNeighbors(positions, g, i); ok {
				centers[i] = center
			}
		}

		// The next candidates are the unplaced neighbors of the nodes that this round places.
		candidates = nil
		for i, center := range centers {
			positions[i] = center
			candidates = slices.AppendSeq(candidates, g.Neighbors(i).All())
		}
		slices.Sort(candidates)
		candidates = slices.DeleteFunc(slices.Compact(candidates), isPlaced)
	}
}

// centerOfNeighbors returns the center of those neighbors of node i that have a position. ok is false if none has one.
func centerOfNeighbors(positions []r3.Vec, g *topology.Graph, i int) (center r3.Vec, ok bool) {
	var sum, last r3.Vec
	for j := range g.Neighbors(i).All() {
		if positions[j] != (r3.Vec{}) {
			sum = r3.Add(sum, positions[j])
			last = positions[j]
			ok = true
		}
	}

	if r3.Norm(sum) > 1e-9 {
		return r3.Unit(sum), true
	}
	// Points on opposite sides of the Earth cancel out, and have no center. Use the last neighbor's position instead.
	return last, ok
}
