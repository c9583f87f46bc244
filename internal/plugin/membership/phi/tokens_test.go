package phi

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
)

func TestAnEvictionSupersedesAllEarlierProcesses(t *testing.T) {
	n := founder(t, "", 2, 3)
	n.Elapse(100 * second)
	now := int(n.Now / second)
	for _, id := range []gossip.NodeID{1, 2, 7} { // itself, a member, and a node that it has not heard of
		n.Do(gossip.Event{Kind: gossip.Evict, Peer: id})
	}
	n.tell(3, Ack2, fmt.Sprintf(";2:%d:9:0%s,7:%[1]d:9:0%[2]s", now, oneToken))
	assert.Equal(t, []gossip.NodeID{1, 3}, slices.Collect(n.TokenOwners()))
	assert.Equal(t, "left", n.state(2))
	assert.False(t, n.IsPeer(2))

	n.tell(3, Ack2, fmt.Sprintf(";2:%d:1:0%s", now+2, oneToken))
	assert.Equal(t, []gossip.NodeID{1, 2, 3}, slices.Collect(n.TokenOwners()), "it has started again")
}
