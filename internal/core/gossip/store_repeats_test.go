package gossip

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestBytesWithoutRepeats(t *testing.T) {
	n, err := New(Config{ID: 1, Protocol: testProtocol(), Peers: &PeerList{2}, Rand: testRand(),
		Limits: Limits{Retain: time.Minute}})
	require.NoError(t, err)
	n.mustStep(time.Hour, Event{Kind: Start}, nil)
	const message, arrival = recordBytes + 1, arrivalBytes + pathBytes
	// All have the same path, which takes memory only once.
	for _, relays := range []uint8{4, 1, 8} {
		n.mustStep(time.Hour, Event{Kind: Publish, Text: "x", Relays: relays}, nil)
	}
	assert.EqualValues(t, 3*message+arrival+2*arrivalBytes, n.Store().Bytes())
	assert.EqualValues(t, 3*message+arrival/4+arrivalBytes+arrivalBytes/8, n.Store().BytesWithoutRepeats())

	n.mustStep(2*time.Hour, Event{Kind: TimerFired, Timer: timerForget}, nil)
	assert.Zero(t, n.Store().BytesWithoutRepeats())
}
