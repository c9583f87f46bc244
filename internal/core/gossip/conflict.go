package gossip

import (
	"cmp"
	"errors"
)

// beats says which of two texts with the same key all nodes keep: the shorter one, else the first in the
// order of bytes. So the winning text always fits where the loser was. Of equal texts, the first topic wins.
func (m *Message) beats(other *Message) bool {
	return cmp.Or(cmp.Compare(len(m.Text), len(other.Text)), cmp.Compare(m.Text, other.Text),
		cmp.Compare(m.Topic, other.Topic)) < 0
}

// resolveConflict handles another text for the message at position i. Whoever may have the loser gets the
// winner.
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
	r.Message, r.IsReplaced = m, true
	at := keys.rank(m.Key)
	keys[at].textHash = m.textHash()
	keys.sumFrom(at)
}

// WasForgedFrom reports whether a forged text has replaced this one. Of the other texts with the same length, it
// mistakes one in 65,536.
func (r *Record) WasForgedFrom(text string) bool {
	return r.IsReplaced && len(r.Message.Text) == forgedLength(text) && IsForged(r.Message.Text) &&
		r.firstHash == uint16((&Message{Text: text}).textHash())
}

// ErrConflict is the error of Node.Unverified for a message whose key the node has with another text.
var ErrConflict = errors.New("a stored message has the same origin and time")

// Unverified returns the packet to receive in place of a relay that anybody may have sent. That packet
// replaces no text at this node, and at other nodes none that was published after since (Unix ns). The relay
// must have passed Check.
//
// A message that this node lacks may be stored elsewhere. So if its origin could have given out its time, it
// gets another origin: the peer at the end of its path, or else this node. Its id stays the same. Of arbitrary
// times, this affects one in ArenaConfig.MaxNodes or fewer.
//
// With a Signer the signature proves the origin, so the packet stays as it is.
func (n *Node) Unverified(p Packet, since int64) (Packet, error) {
	m, arena := p.Message, n.arena
	if arena.cfg.Signer != nil {
		return p, nil
	}
	if n.lookUp(m.Key) == nil && m.Time >= since && arena.couldIssue(m.Key) {
		path := []NodeID{p.Path.Last()}
		if path[0] == m.Origin {
			path = []NodeID{n.id, m.Origin}
		}
		m = &Message{Key: Key{Origin: path[0], Time: m.Time}, Text: m.Text, Topic: m.Topic, IsUrgent: m.IsUrgent}
		p.Message, p.Path = m, n.Paths().New(path)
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

// couldIssue reports whether a node of this network could have published a message with this key.
func (a *Arena) couldIssue(key Key) bool {
	return int(key.Origin) <= a.cfg.MaxNodes && key.Time%a.modulus == int64(key.Origin)%a.modulus
}
