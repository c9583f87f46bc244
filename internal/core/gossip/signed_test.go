package gossip

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// plainSigner takes the message itself for its signature.
type plainSigner struct{ verified int }

func (*plainSigner) Sign(m *Message) string { return fmt.Sprint(m.Key, m.Topic, m.Text) }

func (s *plainSigner) Verify(m *Message) bool {
	s.verified++
	return m.Signature == s.Sign(m)
}

func signedNode(t *testing.T, id NodeID, limits Limits) (*Node, *plainSigner) {
	signer := new(plainSigner)
	n, err := New(Config{ID: id, Protocol: testProtocol(), Peers: &PeerList{3 - id, 3}, Rand: testRand(),
		Signer: signer, Limits: limits})
	require.NoError(t, err)
	return n, signer
}

func signedMessage(time int64, text string) Message {
	m := Message{Key: Key{Origin: 3, Time: time}, Text: text}
	m.Signature = new(plainSigner).Sign(&m)
	return m
}

func TestAForgedCopyChangesNothing(t *testing.T) {
	original := signedMessage(1, "original")
	shorter, unsigned := original, original
	shorter.Text, unsigned.Signature = "lie", ""
	packet := func(kind *PacketKind, m Message) *Packet {
		return &Packet{Kind: kind, Message: &m, Path: NewPath([]NodeID{3}), Relays: 1}
	}
	requireRejected := func(n *Node) {
		for _, m := range []Message{shorter, unsigned} {
			for _, kind := range []*PacketKind{Relay, Repair} {
				actions, err := n.Step(2, Event{Kind: Receive, Peer: 3, Packet: packet(kind, m)}, nil)
				require.NoError(t, err)
				require.Len(t, actions, 1)
				require.Equal(t, Reject, actions[0].Kind)
			}
			kept, _ := n.KeepSpare(*packet(Relay, m))
			require.False(t, kept)
		}
	}
	full, _ := signedNode(t, 1, Limits{Store: 1})
	requireRejected(full) // it would pass on what it has no room for

	n, signer := signedNode(t, 1, Limits{})
	requireRejected(n)
	_, err := n.Step(2, Event{Kind: Receive, Peer: 3, Packet: packet(Repair, original)}, nil)
	require.NoError(t, err)
	requireRejected(n)
	assert.Equal(t, original, *n.Store().At(0).Message)

	signer.verified = 0
	assert.True(t, n.IsAuthentic(packet(Relay, original).Message))
	assert.Zero(t, signer.verified, "a copy of a stored message needs no verification")
}

// The messages of node 2 are more than one packet can request, and node 1 never gets them.
func TestAReconciliationWithAForgerEnds(t *testing.T) {
	for _, c := range []struct {
		starter NodeID
		session session
	}{
		{1, session{pull: true, isCatchUp: true}}, {1, session{push: true, pull: true}},
		{2, session{push: true, isLeave: true}}, {2, session{push: true, pull: true}},
	} {
		honest, _ := signedNode(t, 1, Limits{})
		forger, _ := signedNode(t, 2, Limits{})
		nodes := map[NodeID]*Node{1: honest, 2: forger}
		for time := range int64(3 * maxRepairs) {
			m := signedMessage(time+1, "original")
			m.Text = "lie"
			forger.Restore(&m, 1, Arrival{Path: NewPath([]NodeID{3, 2})})
		}
		starter := nodes[c.starter]
		c.session.peer = 3 - c.starter
		starter.ensureSessions().start(starter, c.session)
		repairs := 0
		for queue := starter.arena.actions; len(queue) > 0; queue = queue[1:] {
			if a := queue[0]; a.Kind == Send {
				actions, err := nodes[a.Peer].Step(2, Event{Kind: Receive, Peer: 3 - a.Peer, Packet: &a.Packet}, nil)
				require.NoError(t, err)
				queue = append(queue, actions...)
				if a.Packet.Kind == Repair {
					repairs++
				}
				require.LessOrEqual(t, repairs, forger.Store().Len(), "%+v", c)
			}
		}
		assert.Positive(t, repairs)
		assert.Zero(t, honest.Store().Len())
		assert.Zero(t, starter.ActiveSessions())
		assert.False(t, forger.HandedOn())
	}
}
