package fault

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A change is written as its fault is, so that Parse reads it again.
func TestChangeString(t *testing.T) {
	for _, text := range []string{"crash 1..4,6,8,9", "pause 1", "partition 1..3 | 7", "cut 3 -> 1,2",
		"slow 3..5 by 2.5", "reset 1..10"} {
		line, err := plan(t, text, Clock{}).Timeline(10, 7)
		require.NoError(t, err)
		require.Len(t, line, 1)
		assert.Equal(t, text, line[0].String())
	}
	assert.Equal(t, "restart 3,4", Change{Kind: Up, Nodes: []int{3, 4}}.String())
}
