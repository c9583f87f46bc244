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

// geoTable takes the latencies from the distances between the nodes.
func geoTable(g *topology.Graph) (*link.Table, string, error) {
	vectors := make([]r3.Vec, g.Len())
	var missing []int
	for i := range vectors {
		at, ok := g.Position(i)
		if !ok {
			missing = append(missing, i)
			continue
		}
		if !(math.Abs(at.Latitude) <= 90 && math.Abs(at.Longitude) <= 360) {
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
	table, shortest := &link.Table{Source: "latency " + string(settings.FromGeo), Points: points},
		time.Duration(math.MaxInt64)
	for a, b := range g.Pairs() {
		latency := points.Between(a-1, b-1)
		shortest, table.Longest = min(shortest, latency), max(table.Longest, latency)
	}
	note := fmt.Sprintf("at %g km per ms, the edges take %s one way", link.FiberSpeed,
		spanText(min(shortest, table.Longest), table.Longest))
	if len(missing) > 0 {
		note += fmt.Sprintf("; placed %s without coordinates among the neighbors: %s",
			text.Amount(len(missing), "node"), someNodes(g.FileInfo(), missing))
	}
	return table, note, nil
}

func pointOf(at topology.Position) r3.Vec {
	sinLat, cosLat := math.Sincos(at.Latitude * math.Pi / 180)
	sinLon, cosLon := math.Sincos(at.Longitude * math.Pi / 180)
	return r3.Vec{X: cosLat * cosLon, Y: cosLat * sinLon, Z: sinLat}
}

// placeAmongNeighbors puts each node without coordinates at the center of those of its neighbors that have a
// position. It goes outward from the nodes with coordinates, one hop at a time.
func placeAmongNeighbors(p []r3.Vec, g *topology.Graph, missing []int) {
	isPlaced := func(i int) bool { return p[i] != r3.Vec{} }
	for candidates := missing; len(candidates) > 0; {
		centers := make(map[int]r3.Vec)
		for _, i := range candidates {
			var sum, last r3.Vec
			for j := range g.Neighbors(i).All() {
				if isPlaced(j) {
					sum, last = r3.Add(sum, p[j]), p[j]
				}
			}
			if r3.Norm(sum) > 1e-9 {
				centers[i] = r3.Unit(sum)
			} else if last != (r3.Vec{}) { // points on opposite sides of the Earth have no center
				centers[i] = last
			}
		}
		candidates = nil
		for i, center := range centers {
			p[i], candidates = center, slices.AppendSeq(candidates, g.Neighbors(i).All())
		}
		slices.Sort(candidates)
		candidates = slices.DeleteFunc(slices.Compact(candidates), isPlaced)
	}
}
