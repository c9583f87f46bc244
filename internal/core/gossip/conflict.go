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

// resolveConflict handles a copy whose text or topic differs from the stored message at position i. It sends the
// winner to every peer that may have the loser.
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

// replace gives the message at position i another text. Its arrivals stay.
func (s *Store) replace(i int, m *Message) {
	r := s.record(i)
	if !r.IsReplaced {
		r.firstHash = uint16(r.Message.textHash())
	}

	keys := s.sortedKeys()
	s.charge(i, m.size()-r.Message.size())
	s.more.countTopic(r.Message.Topic, -1)
	s.more.countTopic(m.Topic, 1)
	s.more.dropViews()
	r.Message = m
	r.IsReplaced = true

	at := keys.rank(m.Key)
	keys[at].textHash = m.textHash()
	keys.sumFrom(at)
}

// WasForgedFrom reports whether the given text was delivered, and a forgery of it has replaced it since. It compares
// only a 16-bit hash, so it wrongly accepts one in 65,536 other texts of the same length.
func (r *Record) WasForgedFrom(text string) bool {
	if !r.IsReplaced || len(r.Message.Text) != forgedLength(text) || !IsForged(r.Message.Text) {
		return false
	}
	original := Message{Text: text}
	return r.firstHash == uint16(original.textHash())
}

// ErrConflict is returned by Node.Unverified if the node already has another text under the key of the message.
var ErrConflict = errors.New("a stored message has the same origin and time")

// Unverified makes a relay from an untrusted sender safe, and returns the packet to receive in its place. The relay
// must have passed Check. The returned packet cannot replace any text at this node. At other nodes, it cannot replace
// a text that was published after since (Unix ns).
//
// A message that this node lacks may be stored elsewhere. So if its origin could have issued its key, the message
// gets another origin: the peer at the end of its path or, if that peer is the origin, this node. The message ID
// stays the same. Of messages with arbitrary times, at most one in ArenaConfig.MaxNodes is affected.
//
// With a Signer, the signature proves the origin, so the packet is returned unchanged.
func (n *Node) Unverified(p Packet, since int64) (Packet, error) {
	m, arena := p.Message, n.arena
	if arena.cfg.Signer != nil {
		return p, nil
	}

	mayExistElsewhere := n.lookUp(m.Key) == nil && m.Time >= since && arena.couldIssue(m.Key)
	if mayExistElsewhere {
		path := []NodeID{p.Path.Last()}
		if path[0] == m.Origin {
			path = []NodeID{n.id, m.Origin}
		}
		m = &Message{Key: Key{Origin: path[0], Time: m.Time}, Text: m.Text, Topic: m.Topic, IsUrgent: m.IsUrgent}
		p.Message = m
		p.Path = n.Paths().New(path)
	}

	if stored := n.lookUp(m.Key); stored != nil && !stored.sameAs(m) {
		return Packet{}, ErrConflict
	}
	return p, nil
}

// lookUp returns the stored message or the spare with this key, or nil.
func (n *Node) lookUp(key Key) *Message {
	if i, known := n.store.Find(key); known {
		return n.store.record(i).Message
	}
	return n.arena.admission.spares[key].Message
}

// couldIssue reports whether a node of this network could have published a message with this key, see messageClock.
func (a *Arena) couldIssue(key Key) bool {
	return int(key.Origin) <= a.cfg.MaxNodes && key.Time%a.modulus == int64(key.Origin)%a.modulus
}
