package explain

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/judge/history"
)

// TestARetryIsBlamedOnlyIfItsNewDeltasDoNotExplainTheJump has a retry with a known delta of 3 and a new delta of 2.
func TestARetryIsBlamedOnlyIfItsNewDeltasDoNotExplainTheJump(t *testing.T) {
	arrivals := []*history.Packet{
		{From: 1, EndedAt: time.Second, Body: `{"deltas": [[7, 3]]}`},
		{From: 1, EndedAt: 2 * time.Second, Body: `{"deltas": [[7, 3], [8, 2]]}`},
	}
	repeats := findRepeats(arrivals)

	assert.Nil(t, findCounted(arrivals[1:], repeats, 2))
	assert.Nil(t, findCounted(arrivals, repeats, 5), "the first message is no repeat")
	if r := findCounted(arrivals[1:], repeats, 5); assert.NotNil(t, r) {
		assert.Equal(t, time.Second, r.originalAt)
	}
}
