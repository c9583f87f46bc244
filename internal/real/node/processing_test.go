package node

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
)

func TestMessagesWaitForTheProcessingDelay(t *testing.T) {
	t.Parallel()
	d, links := threePeers(t, "dedup")
	d.alarm, d.processing.alarm = time.NewTimer(time.Hour), time.NewTimer(time.Hour)
	start := d.clock.now
	relay := func(from int, delay string) {
		d.peers[from-1].setConditions(wire.Conditions{Processing: delay})
		line := fmt.Sprintf(`/RELAY:1|["%s_%d",[%d]]`, delay, start+time.Duration(len(d.processing.waiting)), from)
		require.NoError(t, d.handleLine(links[from-1], []byte(line)))
	}
	storedAt := func(at time.Duration) int {
		d.clock.now = start + at
		d.finishProcessing()
		return d.core.Store().Len()
	}
	relay(1, "100ms")
	relay(1, "10ms") // behind the first one
	relay(2, "50ms")
	relay(3, "1h")
	assert.Equal(t, 0, storedAt(50*ms-1))
	assert.Equal(t, 1, storedAt(50*ms))
	d.detach(links[0])
	assert.Equal(t, 1, storedAt(100*ms-1))
	assert.Equal(t, 3, storedAt(100*ms), "what has arrived outlasts its link")
	d.leave(true)
	assert.Equal(t, 4, d.core.Store().Len(), "a node that stops has all messages")
	assert.Zero(t, d.processing.bytes)
}
