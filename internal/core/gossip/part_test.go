package gossip_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/erasure"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/test/gossiptest"
	"gossip/protocol"
)

var pieceKind = &protocol.Kind{Name: "piece", Part: true}

// collector passes all parts that it has ever received to Env.Deliver, and notes what happens.
type collector struct {
	protocol.Base
	parts     []protocol.Part
	position  int
	isNew     bool
	refusals  []protocol.Refusal
	callbacks int // the calls of Delivered and Duplicate
}

func (c *collector) Receive(e protocol.Env, _ protocol.NodeID, p protocol.Packet) {
	c.parts = append(c.parts, p.Part)
	c.position, c.isNew = e.Deliver(c.parts...)
}

func (c *collector) Refused(_ protocol.Env, _ protocol.NodeID, _ protocol.Key, why protocol.Refusal) {
	c.refusals = append(c.refusals, why)
}

func (c *collector) Delivered(protocol.Env, protocol.NodeID, int) { c.callbacks++ }
func (c *collector) Duplicate(protocol.Env, protocol.NodeID, int) { c.callbacks++ }

// collectingNode is node 1, with the peers 2 and 3.
type collectingNode struct {
	*gossiptest.SingleNode
	*collector
	t    *testing.T
	kind *gossip.PacketKind
}

func newCollectingNode(t *testing.T) *collectingNode {
	row := gossiptest.Row(protocol.Protocol{
		Name: "collector", Kinds: []*protocol.Kind{pieceKind}, New: func() protocol.Behavior { return new(collector) },
	})
	row.Packets[0].Code = erasure.ReedSolomon{}
	node := gossiptest.NewSingleNode(t, gossiptest.NewProtocol(t, row, ""), 2, 3)
	return &collectingNode{SingleNode: node, collector: node.Behavior().(*collector), t: t, kind: row.Packets[0]}
}

// part returns a part of a message of node 9, as it arrives over the wire at the end of the path.
func (n *collectingNode) part(text, topic string, index, needed int, path ...gossip.NodeID) gossip.Packet {
	p := gossiptest.MessagePacket(n.kind, text, 1000, append([]gossip.NodeID{9}, path...)...)
	p.Message.Topic = topic
	p.Number = gossip.PartNumber(index, needed)
	read, err := wire.Decode(wire.AppendPacket(nil, p), p.Path.Last(), n.Node)
	require.NoError(n.t, err)
	return *read
}

func (n *collectingNode) get(p gossip.Packet) (sent []gossip.Action) {
	return n.SingleNode.Receive(p.Path.Last(), p)
}

func TestDeliverNeedsEnoughDifferentPartsOfOneText(t *testing.T) {
	n := newCollectingNode(t)
	for _, p := range []gossip.Packet{
		n.part("the text", "", 7, 2, 2),
		n.part("the text", "", 7, 2, 3), // the same part again
		n.part("the text", "", 8, 3, 2), // cut in another way
		n.part("any text", "", 9, 2, 2), // of another text
	} {
		n.get(p)
		assert.Equal(t, -1, n.position)
		assert.False(t, n.isNew)
	}

	n.get(n.part("the text", "", 200, 2, 5, 3))
	require.Equal(t, 0, n.position)
	assert.True(t, n.isNew)
	stored := n.Store().At(0)
	assert.Equal(t, gossip.Message{Key: gossip.Key{Origin: 9, Time: 1000}, Text: "the text"}, *stored.Message)
	assert.Equal(t, []gossip.NodeID{9, 5, 3, 1}, stored.Arrivals[0].Path.AppendIDs(nil), "the path of the last part")

	n.get(n.part("the text", "", 201, 2, 2))
	assert.Equal(t, 0, n.position)
	assert.False(t, n.isNew)
	assert.Zero(t, n.callbacks)
}

func TestADamagedPieceRebuildsNothing(t *testing.T) {
	n := newCollectingNode(t)
	damaged := n.part("the text", "", 0, 2, 2)
	damaged.Message.Piece.Data[0] = 'T'
	n.get(damaged)
	n.get(n.part("the text", "", 1, 2, 2))
	assert.Zero(t, n.Store().Len())

	n.parts = nil
	n.get(n.part("the text", "", 2, 2, 3))
	n.get(n.part("the text", "", 3, 2, 3))
	assert.True(t, n.isNew, "other parts still do")
}

func TestAPartOfAnotherTopicIsRefused(t *testing.T) {
	n := newCollectingNode(t)
	n.get(n.part("the text", "news", 0, 1, 2))
	assert.Empty(t, n.parts)
	assert.Equal(t, []protocol.Refusal{protocol.OtherTopic}, n.refusals)

	n.Do(gossip.Event{Kind: gossip.Subscribe, Topic: "news"})
	n.get(n.part("the text", "news", 0, 2, 2))
	n.get(n.part("the text", "news", 1, 2, 2))
	assert.Equal(t, "news", n.Store().At(0).Message.Topic)
}

func TestARebuiltTextSettlesAConflictOnce(t *testing.T) {
	n := newCollectingNode(t)
	n.get(n.part("the text", "", 0, 1, 2))

	n.get(n.part("a longer text", "", 0, 2, 3))
	sent := n.get(n.part("a longer text", "", 1, 2, 3))
	assert.Equal(t, []gossip.NodeID{3}, gossiptest.Receivers(sent, gossip.Repair), "the sender gets the winner")
	assert.Empty(t, n.get(n.part("a longer text", "", 2, 2, 3)))

	sent = n.get(n.part("short", "", 0, 1, 3))
	assert.Equal(t, []gossip.NodeID{2}, gossiptest.Receivers(sent, gossip.Repair), "the others get the winner")
	assert.Equal(t, "short", n.Store().At(0).Message.Text)
	assert.False(t, n.isNew)
}
