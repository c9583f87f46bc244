package gossip

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/protocol"
)

// relayOnce is the protocol of the tests inside this package, which cannot import the real ones. It relays the
// first copy of a message to all other peers.
type relayOnce struct{ protocol.Base }

func (relayOnce) Delivered(e protocol.Env, from NodeID, i int) { e.Flood(from, i) }

func testProtocol() *Protocol {
	p, err := NewProtocol(Selection{Protocol: ProtocolInfo{
		Packets: []*PacketKind{{Declared: noticeKind, Content: NoticesContent}},
		Protocol: protocol.Protocol{Name: "relayonce", Reliable: true, Prepare: func(protocol.Values) (protocol.Setup, error) {
			return protocol.Setup{New: func() protocol.Behavior { return relayOnce{} }}, nil
		}},
	}})
	if err != nil {
		panic(err)
	}
	return p
}

func testRand() *rand.Rand { return rand.New(rand.NewPCG(1, 2)) }

// newTestNode returns node 1, with testProtocol and without limits.
func newTestNode(t *testing.T, peers ...NodeID) *Node {
	t.Helper()
	n, err := New(Config{ID: 1, Protocol: testProtocol(), Peers: new(PeerList(peers)), Rand: testRand()})
	require.NoError(t, err)
	return n
}

// mustStep is Step for an event that must be accepted.
func (n *Node) mustStep(now time.Duration, ev Event, actions []Action) []Action {
	actions, err := n.Step(now, ev, actions)
	if err != nil {
		panic(err)
	}
	return actions
}
