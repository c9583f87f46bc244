package gossip

import (
	"math/rand/v2"
	"slices"
	"testing"
	"unsafe"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestANodeIsSmall: a simulation has millions of nodes, and each event uses a random one.
func TestANodeIsSmall(t *testing.T) {
	sizeByWord := map[uintptr]uintptr{8: 128, 4: 80}
	assert.Equal(t, sizeByWord[unsafe.Sizeof(0)], unsafe.Sizeof(Node{}))
}

// TestWhoContactsPeers compares ContactsPeers with what a node does with a message of its own and one of a
// peer, until its tenth timer.
func TestWhoContactsPeers(t *testing.T) {
	protocols := map[string]*Protocol{}
	for _, row := range Protocols() {
		protocol, err := NewProtocol(row.Name, nil)
		require.NoError(t, err)
		protocols[row.Name] = protocol
	}
	matched, err := NewProtocol("averaging", map[string]string{"pairing": "matching"})
	require.NoError(t, err)
	protocols["averaging of matched pairs"] = matched
	for name, protocol := range protocols {
		t.Run(name, func(t *testing.T) {
			contacts := 0
			accept := func(NodeID) bool { contacts++; return true }
			shared, err := NewShared(SharedConfig{Protocol: protocol, Rand: rand.New(rand.NewPCG(1, 1)),
				AcceptsContact: accept})
			require.NoError(t, err)
			var node Node
			require.NoError(t, shared.Init(&node, NodeConfig{ID: 1, Peers: &PeerList{2, 3, 4}}))
			relay := Packet{Kind: Relay, Relays: 1,
				Message: &Message{Key: Key{Origin: 2, Time: 5}, Text: "a"}, Path: NewPath([]NodeID{2})}
			actions := node.mustStep(0, Event{Kind: Start}, nil)
			actions = node.mustStep(1, Event{Kind: Publish, Relays: 1, Text: "b"}, actions)
			if !protocol.Info().Aggregates {
				actions = node.mustStep(2, Event{Kind: Receive, Peer: 2, Packet: &relay}, actions)
			}
			for range 10 {
				i := slices.IndexFunc(actions, func(a Action) bool { return a.Kind == SetTimer })
				if i < 0 {
					break
				}
				due := actions[i]
				actions = node.mustStep(due.At, Event{Kind: TimerFired, Timer: due.Timer}, actions[i+1:])
			}
			assert.Equal(t, protocol.ContactsPeers(), contacts > 0)
		})
	}
}
