package fault

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func planWithJoins(t *testing.T, texts ...string) (plan Plan) {
	for _, text := range texts {
		f, err := Parse(text, Clock{})
		require.NoError(t, err)
		plan = append(plan, f)
	}
	return plan
}

func TestOtherFaultsSkipAbsentNodes(t *testing.T) {
	plan := planWithJoins(t, "crash 50% at 1s", "restart 50% at 2s", "restart all at 3s", "join 5..12 at 4s",
		"crash 50% at 5s")
	for seed := range uint64(20) {
		line, err := plan.Timeline(12, seed)
		require.NoError(t, err)

		var sizes []int
		for _, c := range line {
			sizes = append(sizes, len(c.Nodes))
		}
		require.Equal(t, []int{2, 1, 1, 8, 6}, sizes)
		assert.LessOrEqual(t, slices.Max(line[0].Nodes), 4)
		assert.Equal(t, line[0].Nodes, slices.Sorted(slices.Values(slices.Concat(line[1].Nodes, line[2].Nodes))))
	}
}

func TestJoinsChooseDifferentNodesAndSpareTheOrigin(t *testing.T) {
	plan := planWithJoins(t, "join 50% at 2s", "join 20% at 1s", "join 2,3 at 3s")
	for seed := range uint64(20) {
		line, err := plan.Timeline(10, seed, 7)
		require.NoError(t, err)

		assert.Equal(t, []int{1, 2, 3, 4, 5, 6, 8, 9, 10}, line.Newcomers())
		assert.Len(t, line[0].Nodes, 2)
		assert.Equal(t, Span{Change: line[1], Until: 2 * time.Second}, line.Spans(time.Hour)[1])
	}
}

func TestImpossibleJoinsAreRefused(t *testing.T) {
	for want, texts := range map[string][]string{
		"node 3 cannot join twice":              {"join 2..4", "join 3 at 1s"},
		"no node would be there from the start": {"join 50%", "join 5 nodes at 1s"},
		"node 3 has not joined by 2s":           {"crash 1", "restart 3 at 2s", "join 3 at 5s"},
	} {
		assert.ErrorContains(t, planWithJoins(t, texts...).Validate(10), want)
	}
}

func TestIdleFaultsBesideAJoin(t *testing.T) {
	plan := planWithJoins(t, "join 3 at 2s", "crash 3 at 1s", "join 4 at 1h")
	line, err := plan.Timeline(5, 1)
	require.NoError(t, err)

	var watch Watch
	const isLate = true
	watch.Apply(&line[0], isLate)
	assert.Equal(t, map[int]Idleness{1: NoneLive, 2: NeverJoins}, plan.WhyIdle(line, Scene{}, watch.Idle(line)))
}
