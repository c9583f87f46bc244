package netmodel

import (
	"math/rand/v2"
	"slices"

	"gossip/internal/model/link"
)

// PlaceAddedNodes returns a copy of a table that covers n nodes. With --latency world, each further node gets a city,
// as in PlaceInCities. With a matrix of regions, it gets the region of a random node. Any other table, including nil,
// has measurements of individual nodes, and is returned as it is.
func PlaceAddedNodes(table *link.Table, n int, seed uint64) *link.Table {
	if table == nil || table.Regions == nil || n <= len(table.Regions.RowOf) {
		return table
	}

	rowOf := slices.Clone(table.Regions.RowOf)
	nodesShareRows := len(rowOf) > len(table.Regions.Times)
	switch {
	case IsWorld(table):
		rowOf = append(rowOf, drawCities(n, seed)[len(rowOf):]...)
	case nodesShareRows:
		random := rand.New(rand.NewPCG(seed, uint64(n)))
		for len(rowOf) < n {
			rowOf = append(rowOf, rowOf[random.IntN(len(rowOf))])
		}
	default:
		return table
	}

	placed := *table
	placed.Regions = &link.RegionTimes{RowOf: rowOf, Times: table.Regions.All()}
	return &placed
}
