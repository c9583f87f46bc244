package gossip

import "cmp"

// beats says which of two texts with the same key all nodes keep: the shorter one, else the first in the
// order of bytes. So the winner always fits where the loser was.
func (m *Message) beats(other *Message) bool {
	return cmp.Or(cmp.Compare(len(m.Text), len(other.Text)), cmp.Compare(m.Text, other.Text)) < 0
}

// resolveConflict handles another text for the message at position i. Whoever may have the loser gets the
// winner.
func (n *Node) resolveConflict(from NodeID, i int, other *Message) {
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
	s.charge(i, int64(len(m.Text)-len(r.Message.Text)))
	r.Message = m
	keys := s.sortedKeys()
	at := keys.rank(m.Key)
	keys[at].textHash = m.textHash()
	keys.sumFrom(at)
}
