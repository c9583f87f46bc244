package gossipsub_test

import (
	"math/rand/v2"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
)

// testNode is node 1 with the peers 2 to n. It has dialed those with even IDs.
type testNode struct {
	*gossiptest.SingleNode
	sequence int64
}

type evenOutbound struct{ gossip.PeerList }

func (*evenOutbound) Dialed(peer gossip.NodeID) (dialed, known bool) { return peer%2 == 0, true }

func newNode(t *testing.T, params string, n gossip.NodeID, topics ...string) *testNode {
	protocol := gossiptest.NewProtocol(t, row, params)
	s := gossiptest.NewSingleNode(t, protocol)
	var err error
	s.Node, err = gossip.New(gossip.Config{
		ID: 1, Peers: &evenOutbound{ids(2, n)}, Protocol: protocol, Rand: rand.New(rand.NewPCG(1, 2)),
		Topics: topics, IsByzantine: func(id gossip.NodeID) bool { return id == 2 },
	})
	require.NoError(t, err)
	return &testNode{SingleNode: s}
}

// startedNode has had its first heartbeat with the given mesh, which must be large enough to stay as it is.
func startedNode(t *testing.T, params string, n gossip.NodeID, mesh ...gossip.NodeID) *testNode {
	node := newNode(t, params, n)
	node.Do(gossip.Event{Kind: gossip.Start})
	node.graftedBy("", mesh...)
	node.beat()
	if mesh != nil {
		require.ElementsMatch(t, mesh, node.mesh(""))
	}
	return node
}

func ids(first, last gossip.NodeID) (list []gossip.NodeID) {
	for id := first; id <= last; id++ {
		list = append(list, id)
	}
	return list
}

func (n *testNode) state(path string) reflect.Value { return gossiptest.State(n.Node, path) }

func (n *testNode) mesh(topic string) []gossip.NodeID {
	peers, _ := n.SplitPeers(topic)
	return peers
}

func (n *testNode) beat() []gossip.Action { return n.FireWhenDue(timerHeartbeat) }

func (n *testNode) body(from gossip.NodeID, kind *gossip.PacketKind, text string) []gossip.Action {
	body, err := kind.Parse([]byte(text))
	if err != nil {
		panic(err)
	}
	return n.Receive(from, gossip.Packet{Kind: kind, Control: &gossip.Control{Body: body}})
}

func (n *testNode) graftedBy(topic string, peers ...gossip.NodeID) (sent []gossip.Action) {
	for _, peer := range peers {
		sent = append(sent, n.body(peer, Graft, topic)...)
	}
	return sent
}

func (n *testNode) notices(from gossip.NodeID, kind *gossip.PacketKind, keys ...gossip.Key) []gossip.Action {
	control := new(gossip.Control)
	for _, key := range keys {
		control.Notices = append(control.Notices, gossip.Notice{Key: key})
	}
	return n.Receive(from, gossip.Packet{Kind: kind, Control: control})
}

// newMessage returns a message that the node has not seen.
func (n *testNode) newMessage(origin gossip.NodeID, text string) *gossip.Message {
	n.sequence++
	return &gossip.Message{Key: gossip.Key{Origin: origin, Time: n.sequence}, Text: text}
}

func relay(from gossip.NodeID, m *gossip.Message) gossip.Packet {
	p := gossiptest.MessagePacket(gossip.Relay, m.Text, m.Time, m.Origin, from)
	p.Message = m
	return p
}

func (n *testNode) relayedBy(from gossip.NodeID, m *gossip.Message) []gossip.Action {
	return n.Receive(from, relay(from, m))
}

// counters returns a peer's counts of first and of timely deliveries, and its penalty P3b.
func (n *testNode) counters(peer gossip.NodeID) []float64 {
	c := n.state("scores.byPeer").MapIndex(reflect.ValueOf(peer)).Elem().FieldByName("topics").Index(0)
	return []float64{c.FieldByName("first").Float(), c.FieldByName("timely").Float(), c.FieldByName("failure").Float()}
}

var to = gossiptest.Receivers

const second = time.Second
