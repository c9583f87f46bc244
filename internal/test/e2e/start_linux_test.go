package e2e

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Aggregating nodes send at once, so they must have the faults of their links from their start.
func TestNoPacketEscapesTheLossAtTheStart(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	l.start("line -n 4 --protocol averaging --param interval=1ms --loss 1")
	for id := 1; id <= 4; id++ {
		require.EqualValues(t, id, *l.status(id).Estimate)
	}
}
