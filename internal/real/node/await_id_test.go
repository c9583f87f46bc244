package node

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

func TestAwaitByID(t *testing.T) {
	t.Parallel()
	const ns, id = 1700000000000000017, "a_b_1700000000000000017" // a float64 cannot hold this time
	for _, origin := range []bool{false, true} {
		d, _ := threePeers(t, "dedup")
		peer, other := d.peers[0].id, d.peers[1].id
		wanted := wire.AwaitRequest{ID: id}
		if origin {
			wanted.Origin = int(peer)
		}
		w, err := newStoreWaiter(wanted)
		require.NoError(t, err)
		holds := func(from gossip.NodeID, text string, ns int64) bool {
			require.NoError(t, d.receivePacket(from, relayFrom(from, text, ns)))
			return w.satisfied(d.core.Store())
		}
		assert.False(t, holds(peer, "a_b", ns+1), "another time")
		assert.False(t, holds(other, "b", ns), "another text")
		assert.True(t, holds(peer, "a_b", ns))
		assert.Equal(t, wire.AwaitReply{Held: true, ReceivedNS: w.ReceivedNS, Messages: 3}, w.AwaitReply)
		assert.Positive(t, w.ReceivedNS)
	}
}

func TestAwaitIDsOverTheWire(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		var ids []wire.OptionalID
		for _, text := range []string{"one", "two", "three", "four"} {
			accepted, err := nw.client(1).Publish(ctx(t), text, 1)
			require.NoError(t, err)
			ids = append(ids, wire.OptionalID(accepted.ID))
		}
		c, timeout := nw.client(2), testTimeout.Milliseconds()
		a, err := c.Await(ctx(t), wire.AwaitRequest{ID: ids[3], TimeoutMS: timeout})
		require.NoError(t, err)
		assert.True(t, a.Held)
		a, err = c.Await(ctx(t), wire.AwaitRequest{ID: "five_1"})
		require.NoError(t, err)
		assert.False(t, a.Held)
		a, err = c.Await(ctx(t), wire.AwaitRequest{Origin: 1, FromID: ids[1], ToID: ids[2], Messages: 2,
			TimeoutMS: timeout})
		require.NoError(t, err)
		assert.True(t, a.Held)
		assert.Equal(t, 2, a.Messages)

		for bad, want := range map[wire.AwaitRequest]string{
			{ID: "one"}:                                     "id: message ID has no underscore",
			{Origin: 1, ToID: "one_-1"}:                     "to_id: message ID has the invalid time",
			{Origin: 1, FromID: ids[0]}:                     "needs to_id",
			{ID: ids[0], TimeNS: 1}:                         "either id or time_ns",
			{ID: ids[0], Messages: 1}:                       "either id for one message",
			{Origin: 1, ID: ids[0], ToID: ids[1]}:           "restrict the count",
			{Origin: 1, FromID: ids[1], ToID: ids[0]}:       "restrict the count",
			{Origin: 1, FromID: ids[0], FromNS: 1, ToNS: 2}: "either from_id or from_ns",
		} {
			_, err := c.Await(ctx(t), bad)
			assert.ErrorContains(t, err, want)
		}
	})
}

func TestAnEmptyIDIsNotAWaitForNothing(t *testing.T) {
	for _, payload := range []string{`{"id":""}`, `{"id":null}`, `{"id":7}`, `{"to_id":""}`} {
		assert.ErrorContains(t, wire.ParseJSON([]byte(payload), new(wire.AwaitRequest)), "not empty", payload)
	}
}
