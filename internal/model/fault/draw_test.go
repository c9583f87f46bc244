package fault

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// firstChange returns how a fault begins in a network of 10 nodes.
func firstChange(t *testing.T, text string, seed uint64, spared ...int) Change {
	t.Helper()
	line, err := plan(t, text, Clock{}).Timeline(10, seed, spared...)
	require.NoError(t, err)
	return line[0]
}

func TestSparedNodesInCutsAndPartitions(t *testing.T) {
	for seed := range uint64(30) {
		assert.NotContains(t, firstChange(t, "cut 1 -> 80%", seed, 4).Others, 4)
		assert.Contains(t, firstChange(t, "cut 50% -> rest", seed, 4).Others, 4, "the rest is not drawn")
		assert.NotContains(t, firstChange(t, "partition 90%", seed, 4).Groups[0], 4)
		assert.NotContains(t, slices.Concat(firstChange(t, "partition 40% | 40%", seed, 4).Groups...), 4)
		for _, text := range []string{"partition 50% | 50%", "partition 30% | 30% | 30%"} {
			assert.Equal(t, firstChange(t, text, seed), firstChange(t, text, seed, 4), "it would be alone")
		}
	}
}

func TestSeveralSparedNodesAreDrawnLast(t *testing.T) {
	for seed := range uint64(30) {
		assert.Equal(t, []int{4, 5, 6, 7, 8, 9, 10}, firstChange(t, "crash 70%", seed, 1, 2, 3).Nodes)
		crashed := firstChange(t, "crash 80%", seed, 1, 2, 3).Nodes
		assert.Equal(t, []int{4, 5, 6, 7, 8, 9, 10}, crashed[1:])
		assert.Equal(t, firstChange(t, "crash 50%", seed),
			firstChange(t, "crash 50%", seed, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10))
	}
}

func TestSparingKeepsDrawsThatMissTheSpared(t *testing.T) {
	for seed := range uint64(30) {
		if c := firstChange(t, "cut 30% -> all", seed); !slices.Contains(c.Nodes, 4) {
			assert.Equal(t, c, firstChange(t, "cut 30% -> all", seed, 4))
		}
	}
}

func TestLargerDrawsContainSmallerOnes(t *testing.T) {
	for _, format := range []string{"crash %d%%", "pause %d%%", "cut %d%% -> all", "slow %d%% by 2",
		"reset %d%%", "partition %d%%", "churn %d%% every 1s"} {
		for _, spared := range [][]int{nil, {4}, {2, 4, 6}} {
			var smaller []int
			for percent := 10; percent <= 90; percent += 10 {
				c := firstChange(t, fmt.Sprintf(format, percent), 1, spared...)
				drawn := slices.Concat(c.Nodes, slices.Concat(c.Groups...))
				require.Len(t, drawn, percent/10, format)
				assert.Subset(t, drawn, smaller, format)
				smaller = drawn
			}
		}
	}
}
