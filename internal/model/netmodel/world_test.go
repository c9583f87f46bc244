package netmodel

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/link"
	"gossip/internal/model/settings"
)

func newWorld(t *testing.T) *link.Table {
	t.Helper()
	table, _, err := new(Inputs).Table(Request{Source: settings.FromWorld})
	require.NoError(t, err)
	return table
}

// The expected times were computed separately, with the haversine formula.
func TestTimesBetweenCities(t *testing.T) {
	world := newWorld(t)
	between := func(from, to string) time.Duration {
		rowOf := func(name string) int {
			return slices.IndexFunc(cities(), func(c City) bool { return c.Name == name })
		}
		return world.Regions.Times[rowOf(from)][rowOf(to)]
	}
	assert.Equal(t, 4*time.Millisecond, between("Paris", "Paris"))
	assert.Equal(t, 49_399*time.Microsecond, between("London", "New York"), "5,570 km")
	assert.Equal(t, 87_606*time.Microsecond, between("Singapore", "Frankfurt"), "10,258 km")
	assert.Equal(t, 155_298*time.Microsecond, world.Longest, "Shanghai to São Paulo")

	var sum time.Duration
	for _, latency := range slices.Concat(world.Regions.Times...) {
		sum += latency
	}
	assert.Equal(t, 76_680_532*time.Microsecond, sum, "all times must be the same on every machine")
}

func TestCitiesGetTheirPercentageOfTheNodes(t *testing.T) {
	const n = 1_000_000
	placed := PlaceInCities(newWorld(t), n, 1)
	require.NoError(t, placed.Validate())
	counts, rowOf, besideEqual := make([]int, len(cities())), placed.Regions.RowOf, 0
	for i, row := range rowOf {
		counts[row]++
		if row == rowOf[(i+1)%n] {
			besideEqual++
		}
	}
	total, sumOfSquares := 0, 0
	for row, c := range cities() {
		assert.InEpsilon(t, c.percent*n/100, counts[row], 0.04, c.Name)
		total, sumOfSquares = total+c.percent, sumOfSquares+c.percent*c.percent
	}
	assert.Equal(t, 100, total)
	assert.InEpsilon(t, sumOfSquares*n/10_000, besideEqual, 0.02, "consecutive nodes share a city only by chance")
}

func TestTheSeedChoosesTheCities(t *testing.T) {
	world := newWorld(t)
	assert.Equal(t, PlaceInCities(world, 100, 7), PlaceInCities(world, 100, 7))
	citiesOfFirst := make(map[int32]bool)
	for seed := range uint64(1000) {
		citiesOfFirst[PlaceInCities(world, 1, seed).Regions.RowOf[0]] = true
	}
	assert.Len(t, citiesOfFirst, len(cities()), "node 1 may be anywhere")
	assert.Empty(t, world.Regions.RowOf, "concurrent runs share the table")
}

func TestOtherTablesGetNoCities(t *testing.T) {
	matrix := &link.Table{Source: "rtt-matrix world", Regions: &link.RegionTimes{RowOf: []int32{0}}}
	assert.Same(t, matrix, PlaceInCities(matrix, 5, 1))
	assert.Nil(t, PlaceInCities(nil, 5, 1))
}
