package gossip

import (
	"iter"
	"maps"
	"slices"
)

// KeepSpare makes sure that a message survives its origin, which is a peer, and reports whether it could, and
// whether that took a new spare. The packet must have passed Check. A message that is not authentic is
// not kept.
//
// A node that does not subscribe to the topic of the message refuses. If the node does not have the message yet,
// it keeps a spare: a copy that neither clients nor protocols see. So the message spreads exactly as it would
// without. The spare goes when the protocol brings the message. If the link to the origin goes down before, or
// the subscription ends, the spare is delivered.
func (n *Node) KeepSpare(p Packet) (kept, isNew bool) {
	s, m := &n.store, p.Message
	l := &s.arena.admission
	if !n.Subscribes(m.Topic) || !n.IsAuthentic(m) {
		return false, false
	}
	if i, known := s.Find(m.Key); known {
		return s.record(i).Message.sameAs(m), false
	}
	if spare, known := l.spares[m.Key]; known {
		return spare.Message.sameAs(m), false
	}
	if p.Path.Len() != 1 || !s.retains(m.Key) || !s.tryRoom(m.size()) {
		return false, false
	}
	if l.spares == nil {
		l.spares = make(map[Key]Packet)
	}
	p.Kind = Repair
	l.spares[m.Key] = p
	s.moreRecords().bytes += spareSize(m)
	return true, true
}

// Spares yields the spares, in any order.
func (n *Node) Spares() iter.Seq[Packet] { return maps.Values(n.arena.admission.spares) }

// spareSize is the room that a spare reserves for its delivery.
func spareSize(m *Message) int64 { return recordBytes + m.size() + arrivalBytes + pathBytes }

// releaseSpare removes the spare of a message, if there is one, and returns its path.
func (s *Store) releaseSpare(m *Message) (path *Path, kept bool) {
	if len(s.arena.admission.spares) == 0 {
		return nil, false
	}
	spare, kept := s.arena.admission.spares[m.Key]
	if !kept || !spare.Message.sameAs(m) {
		return nil, false
	}
	delete(s.arena.admission.spares, m.Key)
	s.more.bytes -= spareSize(spare.Message)
	return spare.Path, true
}

// deliverSpares delivers the spares of an origin, or with 0 all, as if a reconciliation had brought them.
func (n *Node) deliverSpares(origin NodeID) {
	n.deliverSparesIf(func(m *Message) bool { return m.Origin == origin || origin == 0 })
}

func (n *Node) deliverSparesIf(isDue func(*Message) bool) {
	var due []Packet
	for _, spare := range n.arena.admission.spares {
		if isDue(spare.Message) {
			due = append(due, spare)
		}
	}
	slices.SortFunc(due, func(a, b Packet) int { return compareKeys(a.Message.Key, b.Message.Key) })
	for i := range due {
		n.receive(due[i].Message.Origin, &due[i])
		n.store.releaseSpare(due[i].Message) // it is still there after a conflict
	}
}
