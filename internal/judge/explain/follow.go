package explain

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/judge/history"
)

// Spread returns the spread of the value that has the given index.
func (e *Explainer) Spread(index int) Spread {
	add := e.h.Adds[index]
	value := history.NewSet(int32(index))
	s := Spread{Value: e.h.Value(index), Origin: add.Node, At: add.BeganAt, Missing: e.Reasons(value)[index]}

	positions := make(map[int]int)  // maps an index in the history's packets to the index in s.Packets
	var originals []*history.Packet // originals[i] is the history's packet that s.Packets[i] describes
	for i := range e.h.Packets {
		if p := &e.h.Packets[i]; isBetweenNodes(p) && p.NamedValues.Has(index) {
			positions[i] = len(s.Packets)
			s.Packets = append(s.Packets, e.describePacket(p))
			originals = append(originals, p)
		}
	}
	s.Acks = e.acksOf(index, originals, s.Missing)

	for node := 1; node <= e.h.Nodes; node++ {
		e.scan(node, value, func(ev *evidence) {
			if cause := e.cause(ev); cause >= 0 {
				position := positions[cause]
				p := s.Packets[position]
				s.Arrivals = append(s.Arrivals, Arrival{Node: node, At: p.EndedAt, From: p.From, Packet: position})
			} else {
				s.Arrivals = append(s.Arrivals, e.unexplained(ev))
			}
		})
	}

	hasDuplicate := func(op *history.Operation) bool { return op.Repeated.Has(index) }
	if read := firstRead(e.h, hasDuplicate); read != nil {
		s.DuplicatedAt = read.EndedAt
	}

	e.narrowTimes(&s)
	slices.SortStableFunc(s.Arrivals, func(a, b Arrival) int { return cmp.Compare(a.At, b.At) })
	e.countHops(&s)
	return s
}

func (e *Explainer) describePacket(p *history.Packet) Packet {
	return Packet{
		From:      int(p.From),
		To:        int(p.To),
		SentAt:    p.SentAt,
		EndedAt:   p.EndedAt,
		DroppedBy: e.h.DroppedBy(p),
		Type:      e.h.TypeName(p),
	}
}

// unexplained returns an arrival whose sender is unknown.
func (e *Explainer) unexplained(ev *evidence) Arrival {
	a := Arrival{Node: ev.node, After: ev.lackedAt, At: ev.hadAt, Packet: -1}
	candidates := ev.uncontradicted() // the packets that may have brought the value
	if ev.hadAt == 0 {
		// The node crashed before a read returned the value, so take the time of the first packet that delivers. There
		// is such a packet, because scan reports this case only if hadValueAtCrash is true.
		i := slices.IndexFunc(candidates, e.delivers)
		a.At = e.h.Packets[candidates[i]].EndedAt
	}
	if len(candidates) > 0 {
		a.Service = e.h.Service(&e.h.Packets[candidates[0]])
	}
	return a
}

// narrowTimes tightens the upper bound on the time of each unexplained arrival: a node must have had the value when it
// sent a packet that delivered the value to another node.
func (e *Explainer) narrowTimes(s *Spread) {
	for i := range s.Arrivals {
		a := &s.Arrivals[i]
		if a.From != 0 { // the sender is known, and so the time is exact
			continue
		}

		for _, child := range s.Arrivals {
			if child.From != a.Node {
				continue
			}
			// A packet from before a.After says nothing about this arrival. The node sent it when it had the value an
			// earlier time.
			if sentAt := s.Packets[child.Packet].SentAt; sentAt > a.After {
				a.At = min(a.At, sentAt)
			}
		}
	}
}

// countHops sets the hop count of each arrival whose whole path is known.
func (e *Explainer) countHops(s *Spread) {
	// A holding is a period in which a node has the value, with a known hop count. It lasts until the node's next
	// crash, so a node that restarts can have several.
	type holding struct {
		hop   int
		since time.Duration
	}
	holdings := map[int][]holding{s.Origin: {{hop: 0, since: s.At}}} // by node

	for i := range s.Arrivals {
		a := &s.Arrivals[i]
		if a.From == 0 { // the sender is unknown
			continue
		}

		// The arrival is one hop beyond the holding during which the sender sent the packet.
		sentAt := s.Packets[a.Packet].SentAt
		for _, parent := range holdings[a.From] {
			crash, hasCrashed := e.h.NextCrash(a.From, parent.since)
			wasHeld := parent.since <= sentAt && (!hasCrashed || crash.At > sentAt)
			if wasHeld {
				a.Hop = parent.hop + 1
			}
		}
		if a.Hop > 0 {
			holdings[a.Node] = append(holdings[a.Node], holding{hop: a.Hop, since: a.At})
		}
	}
}
