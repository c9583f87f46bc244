package bimodal

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/protocol"
)

func TestTheLedgerIsBounded(t *testing.T) {
	var l ledger
	for origin := range protocol.NodeID(maxStreams + 5) {
		l.compare(tally{streamID: streamID{origin: origin + 1}, upTo: 1, count: maxCount})
	}
	assert.Equal(t, int64(maxStreams*maxCount), l.missed())
	assert.Equal(t, protocol.NodeID(3), l.stream(streamID{origin: 3}).origin)
}
