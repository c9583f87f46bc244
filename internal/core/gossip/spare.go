package gossip

import (
	"iter"
	"maps"
	"slices"
)

// KeepSpare makes sure that this node holds a message whose origin is a peer, so that the message survives if the
// origin fails. The packet must have passed Check. kept reports whether the node holds the message afterwards, and
// isNew whether it had to add a spare. The node refuses a message that is not authentic, or whose topic it does not
// subscribe to.
//
// If the node does not have the message yet, it keeps a spare: a copy that neither clients nor protocols see. So the
// message spreads exactly as it would without the spare. The spare is dropped when the protocol brings the message.
// It is delivered instead if the link to the origin goes down first, or if the subscription ends.
func (n *Node) KeepSpare(p Packet) (kept, isNew bool) {
	s := &n.store
	m := p.Message
	limits := &s.arena.admission
	if !n.Subscribes(m.Topic) || !n.IsAuthentic(m) {
		return false, false
	}

	if i, known := s.Find(m.Key); known {
		return s.record(i).Message.sameAs(m), false
	}
	if spare, known := limits.spares[m.Key]; known {
		return spare.Message.sameAs(m), false
	}

	isFromOrigin := p.Path.Len() == 1
	if !isFromOrigin || !s.Retains(m.Key) {
		return false, false
	}
	if !s.tryRoom(m.size()) {
		return false, false
	}

	if limits.spares == nil {
		limits.spares = make(map[Key]Packet)
	}
	p.Kind = Repair // a spare is delivered as if a reconciliation had brought it
	limits.spares[m.Key] = p
	s.ensureMore().bytes += spareSize(m)
	return true, true
}

// Spares yields the spares, in any order.
func (n *Node) Spares() iter.Seq[Packet] { return maps.Values(n.arena.admission.spares) }

// spareSize is the room that a spare reserves for its delivery.
func spareSize(m *Message) int64 { return recordBytes + m.size() + arrivalBytes + pathBytes }

// releaseSpare removes the spare of a message, if there is one, and returns its path.
func (s *Store) releaseSpare(m *Message) (path *Path, found bool) {
	if len(s.arena.admission.spares) == 0 {
		return nil, false
	}
	spare, found := s.arena.admission.spares[m.Key]
	if !found || !spare.Message.sameAs(m) {
		return nil, false
	}

	delete(s.arena.admission.spares, m.Key)
	s.more.bytes -= spareSize(spare.Message)
	return spare.Path, true
}

// allOrigins makes deliverSpares deliver all spares.
const allOrigins = noNode

// deliverSpares delivers the spares of an origin as if a reconciliation had brought them.
func (n *Node) deliverSpares(origin NodeID) {
	n.deliverSparesIf(func(m *Message) bool { return m.Origin == origin || origin == allOrigins })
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
		n.store.releaseSpare(due[i].Message) // after a conflict, receive has not released the spare
	}
}
