package explain

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/judge/history"
)

// Spread returns how the value with an index spread.
func (e *Explainer) Spread(index int) Spread {
	add, value := e.h.Adds[index], history.NewSet(int32(index))
	s := Spread{Value: e.h.Value(index), Origin: add.Node, At: add.BeganAt, Missing: e.Reasons(value)[index]}
	positions := make(map[int]int) // in s.Packets, by index in the history
	var naming []*history.Packet
	for i := range e.h.Packets {
		if p := &e.h.Packets[i]; p.From > 0 && p.To > 0 && p.From != p.To && p.Names.Has(index) {
			positions[i] = len(s.Packets)
			s.Packets = append(s.Packets, e.describePacket(p))
			naming = append(naming, p)
		}
	}
	s.Acks = e.acksOf(index, naming, s.Missing)
	for node := 1; node <= e.h.Nodes; node++ {
		e.scan(node, value, func(ev *evidence) {
			if cause := e.cause(ev); cause >= 0 {
				p := s.Packets[positions[cause]]
				s.Arrivals = append(s.Arrivals, Arrival{Node: node, At: p.EndedAt, From: p.From,
					Packet: positions[cause]})
			} else {
				s.Arrivals = append(s.Arrivals, e.unexplained(ev))
			}
		})
	}
	e.narrowTimes(&s)
	slices.SortStableFunc(s.Arrivals, func(a, b Arrival) int { return cmp.Compare(a.At, b.At) })
	e.countHops(&s)
	return s
}

func (e *Explainer) describePacket(p *history.Packet) Packet {
	described := Packet{From: int(p.From), To: int(p.To), SentAt: p.SentAt, EndedAt: p.EndedAt,
		DroppedBy: e.h.DroppedBy(p)}
	if t := e.h.Types[p.Type]; t != nil {
		described.Type = t.Name
	}
	return described
}

// unexplained returns an arrival whose sender is unknown.
func (e *Explainer) unexplained(ev *evidence) Arrival {
	a := Arrival{Node: ev.node, After: ev.lackedAt, At: ev.hadAt, Packet: -1}
	rest := ev.packets[ev.contradicted:]
	if a.At == 0 { // it crashed before the next read
		a.At = e.h.Packets[rest[slices.IndexFunc(rest, e.delivers)]].EndedAt
	}
	if len(rest) > 0 {
		a.Service = e.h.Service(&e.h.Packets[rest[0]])
	}
	return a
}

// narrowTimes moves an unexplained arrival before the packets with which its node passed the value on.
func (e *Explainer) narrowTimes(s *Spread) {
	for i := range s.Arrivals {
		a := &s.Arrivals[i]
		for _, child := range s.Arrivals {
			if a.From == 0 && child.From == a.Node && s.Packets[child.Packet].SentAt > a.After {
				a.At = min(a.At, s.Packets[child.Packet].SentAt)
			}
		}
	}
}

// countHops sets the hop count of each arrival whose whole path is known.
func (e *Explainer) countHops(s *Spread) {
	type holder struct {
		hop   int
		since time.Duration
	}
	holders := map[int][]holder{s.Origin: {{0, s.At}}}
	for i := range s.Arrivals {
		a := &s.Arrivals[i]
		for _, parent := range holders[a.From] {
			sentAt := s.Packets[a.Packet].SentAt
			if crash, ok := e.h.NextCrash(a.From, parent.since); parent.since <= sentAt &&
				(!ok || crash.At > sentAt) {
				a.Hop = parent.hop + 1
			}
		}
		if a.Hop > 0 {
			holders[a.Node] = append(holders[a.Node], holder{a.Hop, a.At})
		}
	}
}
