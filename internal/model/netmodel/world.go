package netmodel

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// The one-way latency between two cities is a constant plus a multiple of the time that light in a fiber takes
// along the great circle. Both are rounded from a line that was fitted to measured round trips by least absolute
// deviations: 8.25 ms + 0.01628 ms per km. doc/reference/validation.md has the errors of the rounded constants.
//
// The data is in cmd/latencygen/latencies of github.com/relab/hotstuff, and has no dates:
//
//   - The fit uses the first 48 rows and columns of wonderproxy.csv (commit e517711), from Melbourne to Buenos Aires,
//     and each pair of cities once. "Mexico" is Mexico City, and "Malaysia" is Kuala Lumpur.
//   - The check uses aws.csv (commit edc0f39), with the mean of both directions for each pair of regions. The regions
//     in North America are at Ashburn, Columbus, San Jose, Boardman and Montreal.
//
// The distances are between the city centers, on a sphere with a radius of 6,371 km.
const (
	cityLatency  = 4 * time.Millisecond // the constant, which is also the latency within a city
	routePercent = 163                  // the multiple, in percent
)

// WorldSource is the link.Table.Source of --latency world.
const WorldSource = "latency " + string(settings.FromWorld)

// worldTable returns the latencies between the cities. It has no nodes until PlaceInCities adds them.
func (in *Inputs) worldTable(r Request) (*link.Table, string, error) {
	switch {
	case r.HasBetween:
		return nil, "", problem.Usagef("--latency world cannot be used with --latency-between").
			WithHint("the cities of the nodes give the latency of every link; omit one of the two")
	case in.unit != 0 && r.Graph == nil:
		// The unit is refused only without a graph file. With one, a sweep such as --latency world,edges may need it.
		return nil, "", unusedUnitError()
	}

	table := &link.Table{Source: WorldSource, Regions: &link.RegionTimes{Times: timesBetween(cities())}}
	for _, row := range table.Regions.Times {
		table.Longest = max(table.Longest, slices.Max(row))
	}

	return table, fmt.Sprintf("--latency world: the seed places the nodes in %d cities; links take %s one way",
		len(table.Regions.Times), spanText(cityLatency, table.Longest)), nil
}

// timesBetween returns the one-way latencies. They are the same on all machines, because link.Points rounds its
// times, and the rest is integer arithmetic.
func timesBetween(cities []City) [][]time.Duration {
	points := make(link.Points, len(cities))
	for i, c := range cities {
		points[i] = link.Point(pointOf(topology.Position{Latitude: c.Latitude, Longitude: c.Longitude}))
	}

	times := make([][]time.Duration, len(cities))
	for from := range cities {
		for to := range cities {
			route := points.Between(from, to) * routePercent / 100
			times[from] = append(times[from], cityLatency+route.Round(time.Microsecond))
		}
	}
	return times
}

// IsWorld reports whether a table comes from --latency world. The table may be nil.
func IsWorld(table *link.Table) bool { return table != nil && table.Source == WorldSource }

// cityDraws selects the random stream for the cities, so that they are independent of the rest of a run.
const cityDraws = 0x636974696573

// PlaceInCities returns a copy of the table of --latency world in which each of n nodes has a city, drawn
// independently by the seed. Any other table, including nil, is returned as it is.
func PlaceInCities(table *link.Table, n int, seed uint64) *link.Table {
	if !IsWorld(table) {
		return table
	}

	placed := *table
	placed.Regions = &link.RegionTimes{RowOf: drawCities(n, seed), Times: table.Regions.Times}
	return &placed
}

// CitiesOf returns the city that PlaceInCities gives each of n nodes.
func CitiesOf(n int, seed uint64) []City {
	all := cities()
	byNode := make([]City, n)
	for i, row := range drawCities(n, seed) {
		byNode[i] = all[row]
	}
	return byNode
}

// drawCities returns an index in cities for each of n nodes.
func drawCities(n int, seed uint64) []int32 {
	// A city with 3% of the nodes appears three times in rowByPercent, so a uniform draw follows the percentages.
	var rowByPercent []int32
	for row, c := range cities() {
		rowByPercent = append(rowByPercent, slices.Repeat([]int32{int32(row)}, c.percent)...)
	}

	random := rand.New(rand.NewPCG(seed, cityDraws))
	rowOf := make([]int32, n)
	for i := range rowOf {
		rowOf[i] = rowByPercent[random.IntN(len(rowByPercent))]
	}
	return rowOf
}
