package realrun

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/live/observe"
)

func TestCountsThatDifferAreNamed(t *testing.T) {
	side := func(reached int, missing ...int) outcome {
		return outcome{messages: []observe.Traced{{Summary: observe.Summary{Reached: reached, Missing: missing}}}}
	}
	assert.Equal(t, countCheck{Name: "deliveries", Real: 2, Simulated: 3, Of: new(3),
		Differences: []string{"real: message 1 did not reach node 3"}}, checkDeliveries(3, side(2, 3), side(3)))

	pair := messagePair{Real: messageSpread{Arrivals: []int{1, 2}},
		Simulated: messageSpread{Arrivals: []int{2, 1}}}
	c := checkArrivals([]messagePair{pair, pair, pair, pair, pair, pair})
	assert.False(t, c.Equal, "although the sums are equal")
	assert.Equal(t, []int{18, 18}, []int{c.Real, c.Simulated})
	require.Len(t, c.Differences, 10)
	assert.Equal(t, "message 1 arrived 1 time at node 1, but 2 times in the simulator", c.Differences[0])
	assert.Equal(t, "and more", c.Differences[9])
}

func TestCountsThatAreLeftToChanceNeedNotBeEqual(t *testing.T) {
	for verdict, want := range map[verdict]string{
		equal: "messages accepted,deliveries,arrivals,payload relays", inside: "messages accepted",
	} {
		r := Compared{Protocol: "flood", Metrics: []comparedMetric{
			{Name: "coverage", Verdict: verdict}, {Name: "payload_messages", Verdict: verdict}}}
		var names []string
		for _, c := range r.checkCounts(outcome{}, outcome{}) {
			names = append(names, c.Name)
		}
		assert.Equal(t, want, strings.Join(names, ","))
	}
	lossy := Compared{Protocol: "plumtree", Loss: 1, Metrics: []comparedMetric{{Name: "coverage", Verdict: equal}}}
	assert.Len(t, lossy.checkCounts(outcome{}, outcome{}), 1, "no delivery is promised")
}
