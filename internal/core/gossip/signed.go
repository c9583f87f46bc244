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
	// Verify reports whether the origin has signed the key, topic, urgency and text of a message.
	Verify(m *Message) bool
}

// ErrNotAuthentic is the error for a message for which Node.IsAuthentic is false.
var ErrNotAuthentic = errors.New("the network is signed, and the message has no valid signature of its origin")

// IsAuthentic reports whether the node may use a message: either the node has no Signer, or the origin has signed the
// message. The node checks every copy that it receives, but skips the verification for an exact copy of a stored
// message or of a spare. IsAuthentic changes nothing, so a driver may call it between two Steps.
func (n *Node) IsAuthentic(m *Message) bool { return n.arena.cfg.Signer == nil || n.verify(m) }

func (n *Node) verify(m *Message) bool {
	if held := n.heldMessage(m.Key); held != nil && *held == *m {
		return true
	}
	return n.arena.cfg.Signer.Verify(m)
}

// IsForgery reports whether a message has a forged text (see IsForged) that is not authentic. The message may have only
// a Piece of that text. Only measurements may ask, because a node cannot tell in general whether a part is authentic.
func (n *Node) IsForgery(m *Message) bool {
	if n.arena.cfg.Signer == nil {
		return false
	}

	f := &n.arena.forger
	forged := m.withText(f.textOf(m.TextSize()))
	if !m.HasTextOf(forged) {
		return false
	}

	// A client may have published such a text. Verify it once, and not for each of its parts.
	if *forged != f.unsigned && n.verify(forged) {
		return false
	}
	f.unsigned = *forged
	return true
}

// reject handles a copy that is not authentic. The copy leaves no trace in the store, so the node still accepts the
// true message from any peer.
func (n *Node) reject(from NodeID, p *Packet) {
	n.Paths().dropUncharged()
	n.addAction(Reject, from).Packet.Set(p)
	if p.Kind == Repair {
		n.ensureSessions().forgers.add(from)
	}
	n.behavior.Refused(n.env(), from, p.Message.Key, protocol.BadSignature)
}

// forgers lists the peers that have sent a forged repair since their last Sync packet. The node rejects such a repair,
// and so still lacks the message. Without this list, a reconciliation would ask the forger for it again and again.
type forgers []NodeID

// maxForgers bounds the list of forgers, in case they never send another Sync packet.
const maxForgers = 1024

func (f *forgers) add(peer NodeID) {
	if slices.Contains(*f, peer) {
		return
	}

	excess := max(len(*f)+1-maxForgers, 0) // the oldest entries make room
	*f = append((*f)[excess:], peer)
}

// remove takes a peer off the list, and reports whether it was listed.
func (f *forgers) remove(peer NodeID) bool {
	i := slices.Index(*f, peer)
	if i >= 0 {
		*f = slices.Delete(*f, i, i+1)
	}
	return i >= 0
}
