package gossip

import (
	"cmp"
	"errors"
)

// beats reports whether m wins a conflict with another message that has the same key. All nodes keep the winner.
// The shorter text wins, so the winner always fits where the loser was. Ties are broken by the byte order of the
// texts, and then of the topics.
func (m *Message) beats(other *Message) bool {
	order := cmp.Or(
		cmp.Compare(len(m.Text), len(other.Text)),
		cmp.Compare(m.Text, other.Text),
		cmp.Compare(m.Topic, other.Topic),
	)
	return order < 0
}

// resolveConflict handles other, a copy whose text or topic differs from the stored message at position i. If the copy
// wins, it replaces the stored message and goes to all other peers. If it loses, its sender gets the stored message.
func (n *Node) resolveConflict(from NodeID, i int, other *Message) {
	n.store.countArrival(i)
	if other.beats(n.store.record(i).Message) {
		n.store.replace(i, other)
		n.addAction(Replace, from).Packet = n.packetFor(Repair, i)
		n.sendToPeers(n.packetFor(Repair, i), from)
		return
	}

	n.addAction(Conflict, from).Packet = n.packetFor(Repair, i)
	n.send(from, n.packetFor(Repair, i))
}

// replace puts m in place of the message at position i, which has the same key. The arrivals stay.
func (s *Store) replace(i int, m *Message) {
	r := s.record(i)
	if !r.IsReplaced {
		r.firstHash = uint16(r.Message.textHash())
	}

	keys := s.sortedKeys() // this also creates s.more, and brings its counts of the topics up to date
	s.charge(i, m.size()-r.Message.size())
	s.more.countTopic(r.Message.Topic, -1)
	s.more.countTopic(m.Topic, 1)
	s.more.dropViews()
	r.Message = m
	r.IsReplaced = true

	// The new text changes the fingerprints from this key on.
	at := keys.rank(m.Key)
	keys[at].textHash = m.textHash()
	keys.sumFrom(at)
}

// WasForgedFrom reports whether the node first delivered the given text, and later replaced it with a forgery. It
// compares only a 16-bit hash, so it wrongly accepts one in 65,536 other texts of the same length.
func (r *Record) WasForgedFrom(text string) bool {
	if !r.IsReplaced || len(r.Message.Text) != forgedLength(len(text)) || !IsForged(r.Message.Text) {
		return false
	}
	original := Message{Text: text}
	return r.firstHash == uint16(original.textHash())
}

// ErrConflict is returned by Node.Unverified if the node already has another text under the key of the message.
var ErrConflict = errors.New("a stored message has the same origin and time")

// Unverified makes a relay from an untrusted sender safe, and returns the packet to receive in its place. The relay
// must have passed Check. The returned packet cannot replace any text at this node. At other nodes, it cannot replace a
// text that was published after the time since (Unix ns).
//
// If this node has another text under the same key, Unverified returns ErrConflict.
//
// If this node lacks the key, another node may still have it, provided that the claimed origin could have issued the
// key. Unverified then gives the message another origin, and so another key; the message ID stays the same. The new
// origin is the sender, or this node if the sender is the claimed origin. A message with an arbitrary time rarely gets
// a new origin: the chance that its origin could have issued that time is at most 1/ArenaConfig.MaxNodes.
//
// With a Signer, the signature proves the origin, so the packet is returned unchanged.
func (n *Node) Unverified(p Packet, since int64) (Packet, error) {
	m, arena := p.Message, n.arena
	if arena.cfg.Signer != nil {
		return p, nil
	}

	mayExistElsewhere := n.heldMessage(m.Key) == nil && m.Time >= since && arena.couldIssue(m.Key)
	if mayExistElsewhere {
		sender := p.Path.Last()
		path := []NodeID{sender}
		if sender == m.Origin {
			path = []NodeID{n.id, sender}
		}

		newKey := Key{Origin: path[0], Time: m.Time}
		m = &Message{Key: newKey, Text: m.Text, Topic: m.Topic, IsUrgent: m.IsUrgent}
		p.Message = m
		p.Path = n.Paths().New(path)
	}

	if n.Conflicts(m) {
		return Packet{}, ErrConflict
	}
	return p, nil
}

// Conflicts reports whether the node holds another text or topic under the key of a message.
func (n *Node) Conflicts(m *Message) bool {
	held := n.heldMessage(m.Key)
	return held != nil && !held.sameAs(m)
}

// heldMessage returns the stored message or the spare (see KeepSpare) with this key, or nil.
func (n *Node) heldMessage(key Key) *Message {
	if i, known := n.store.Find(key); known {
		return n.store.record(i).Message
	}
	return n.arena.admission.spares[key].Message
}

// couldIssue reports whether a node of this network could have published a message with this key, see messageClock.
func (a *Arena) couldIssue(key Key) bool {
	return int(key.Origin) <= a.cfg.MaxNodes && key.Time%a.modulus == int64(key.Origin)%a.modulus
}
