package recording

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/netmodel"
	"gossip/internal/test/testenv"
)

// estimatesAt returns the estimates of the nodes that have one at a time.
func estimatesAt(r Recording, at int64) (values []float64) {
	byNode := make([]*float64, len(r.IDs))
	for i, node := range r.Estimates.Node {
		if r.Estimates.At[i] <= at {
			byNode[node] = r.Estimates.Value[i]
		}
	}
	for _, value := range byNode {
		if value != nil {
			values = append(values, *value)
		}
	}
	return values
}

func TestTwoNodesAverageInOneRound(t *testing.T) {
	r := recordQuery(t, "topology=line&num-nodes=2&protocol=averaging&synchronous=true&seed=1")
	assert.Equal(t, []float64{1, 2}, estimatesAt(r, 0))
	assert.Equal(t, []float64{1.5, 1.5}, estimatesAt(r, r.Round))

	require.Len(t, r.Curves, 3)
	truth := r.Curves[2]
	assert.Equal(t, []string{"true_value", "estimate"}, []string{truth.Name, truth.Chart})
	assert.Equal(t, 1.5, *truth.Value[0])
}

// The nodes and the curves are read in different ways, so each checks the other.
func TestTheCurvesSpanTheEstimates(t *testing.T) {
	for _, query := range []string{
		"protocol=averaging&synchronous=true&fault=crash 3,16 at 2 for 3",
		"protocol=pushsum&param=weight=one&values=1&loss=0.1&until=2s",
		"protocol=median&membership=sampling&until=2s",
	} {
		r := recordQuery(t, "topology=random 3&num-nodes=16&seed=1&"+query)
		lowest, highest := r.Curves[0], r.Curves[1]
		require.Greater(t, len(lowest.At), 2, query)
		for i, at := range lowest.At {
			assert.Equal(t, *lowest.Value[i], slices.Min(estimatesAt(r, at)), "%s, at %d", query, at)
		}
		for i, at := range highest.At {
			assert.Equal(t, *highest.Value[i], slices.Max(estimatesAt(r, at)), "%s, at %d", query, at)
		}
	}
}

func TestLongARunThatIsCutHasCurves(t *testing.T) {
	testenv.Long(t)
	r := recordQuery(t, "topology=circular&num-nodes=1000&protocol=averaging&synchronous=true&seed=1")
	require.True(t, r.IsCut)
	require.Len(t, r.Curves, 3)
	assert.Equal(t, r.End, slices.Max(r.Curves[0].At))
}

func TestNamedMetricsAreCharted(t *testing.T) {
	const line = "topology=line&num-nodes=3&protocol=dedup&synchronous=true&seed=1"
	assert.Empty(t, recordQuery(t, line).Curves)

	r := recordQuery(t, line+"&metrics=residue,t_last")
	require.Len(t, r.Curves, 1)
	assert.Equal(t, "Residue", r.Curves[0].Title)
	assert.Equal(t, []int64{0, r.Round, 2 * r.Round}, r.Curves[0].At[:3])
	assert.InDelta(t, 1.0/3, *r.Curves[0].Value[1], 1e-9)
	assert.Contains(t, r.Note, "there is no chart of t_last")

	assert.Equal(t, "packets/round", recordQuery(t, line+"&metrics=messages").Curves[0].Unit, "a total becomes a rate")
}

func TestTheCitiesAreThoseOfTheLatencies(t *testing.T) {
	r := recordQuery(t, "topology=star&num-nodes=60&protocol=dedup&latency=world&seed=5")
	require.True(t, r.InCities)
	assert.Empty(t, r.Note)

	origin := netmodel.CitiesOf(60, 5)[0]
	assert.Equal(t, &[2]float64{origin.Latitude, origin.Longitude}, r.Coordinates[0])

	const withinACity = 4000 // µs
	neighbors := 0
	for i, node := range r.Deliveries.Node[1:] {
		isInCityOfOrigin := r.Names[node] == origin.Name
		assert.Equal(t, isInCityOfOrigin, r.Deliveries.At[i+1] == withinACity, r.Names[node])
		if isInCityOfOrigin {
			neighbors++
		}
	}
	assert.Positive(t, neighbors)
}
