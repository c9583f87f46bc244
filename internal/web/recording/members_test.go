package recording

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestProbesAreNoPacketsAndLostLinksNoChanges(t *testing.T) {
	r := recordQuery(t, "num-nodes=8&seed=1&membership=swim&fault=crash+3+at+1s&until=60s")
	assert.Less(t, len(r.Packets.Kind), 7*60, "7 nodes probe once a second")
	assert.Equal(t, []int{-1}, r.Changes.Peer, "only the crash")
	assert.Subset(t, r.Members.What, []string{NewPeers, forgetsAll, "suspect", "dead"})
}
