package gossip

import (
	"errors"
	"slices"

	"gossip/protocol"
)

// Signer makes and checks the signatures of messages. Package signing implements it with Ed25519. Its results
// must depend only on the message.
type Signer interface {
	// Sign returns the Signature for a message that its origin is publishing.
	Sign(m *Message) string
	// Verify reports whether the origin of a message has signed its key, topic, urgency and text.
	Verify(m *Message) bool
}

// ErrNotAuthentic is the error for a message for which Node.IsAuthentic is false.
var ErrNotAuthentic = errors.New("the network is signed, and the message has no valid signature of its origin")

// IsAuthentic reports whether the node may use a message: the node has no Signer, or the origin has signed the
// message. A copy of a stored message or of a spare needs no verification. It changes nothing, so a driver may
// call it between two Steps. The node calls it for every copy that it receives.
func (n *Node) IsAuthentic(m *Message) bool { return n.arena.cfg.Signer == nil || n.verify(m) }

func (n *Node) verify(m *Message) bool {
	if held := n.lookUp(m.Key); held != nil && *held == *m {
		return true
	}
	return n.arena.cfg.Signer.Verify(m)
}

// reject handles a copy that is not authentic. The store does not learn of it, so the node
// still takes the true message from any peer.
func (n *Node) reject(from NodeID, p *Packet) {
	n.Paths().discard()
	n.addAction(Reject, from).Packet.Set(p)
	if p.Kind == Repair {
		n.ensureSessions().forgers.add(from)
	}
	n.behavior.Refused(n.env(), from, p.Message.Key, protocol.BadSignature)
}

// forgers are the peers whose repairs were rejected since their last Sync packet. The node still lacks those
// messages, so the reconciliation would ask the same peer for them again and again.
type forgers []NodeID

// maxForgers bounds the list if its peers send no more Sync packets.
const maxForgers = 1024

func (f *forgers) add(peer NodeID) {
	if !slices.Contains(*f, peer) {
		*f = append((*f)[max(len(*f)+1-maxForgers, 0):], peer)
	}
}

// remove reports whether the peer was in the list.
func (f *forgers) remove(peer NodeID) bool {
	i := slices.Index(*f, peer)
	if i >= 0 {
		*f = slices.Delete(*f, i, i+1)
	}
	return i >= 0
}
