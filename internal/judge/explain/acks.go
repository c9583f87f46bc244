package explain

import (
	"time"

	"gossip/internal/base/lazyre"
	"gossip/internal/judge/history"
)

// link is one direction between two nodes.
type link struct{ from, to int16 }

// ackName matches the usual types of acknowledgements.
var ackName = lazyre.New(`(?i:(^|[^a-z])(ack|ok$))|[a-z](Ack|Ok$)`)

// ackFraction is the part of the packets of a type that must be answers, if its name does not show that.
const ackFraction = 0.75

// findAcks decides which types of packets are acknowledgements. A packet is an answer if a node sends it within
// raceTime after a packet of another type has brought values from its receiver.
func (e *Explainer) findAcks() {
	sent, answers := make(map[uint16]int), make(map[uint16]int)
	for l, packets := range e.links {
		var last *history.Packet
		arrived := e.nodes[l.from-1].arrivedFrom[l.to]
		for _, p := range packets {
			for ; len(arrived) > 0 && arrived[0].EndedAt <= p.SentAt; arrived = arrived[1:] {
				if len(arrived[0].Names) > 0 {
					last = arrived[0]
				}
			}
			if sent[p.Type]++; last != nil && last.Type != p.Type && p.SentAt-last.EndedAt < raceTime {
				answers[p.Type]++
			}
		}
	}
	for number, t := range e.h.Types {
		e.isAck[number] = ackName().MatchString(t.Name) ||
			!t.NamesValues && float64(answers[number]) > ackFraction*float64(sent[number])
	}
}

// ackNear returns the acknowledgement from one node to another that arrived closest to a time, and before until. It may
// have arrived a moment earlier, because a node handles its input with a delay. It returns nil if there is none.
func (e *Explainer) ackNear(from, to int, at, until time.Duration) (nearest *history.Packet) {
	const moment = 10 * time.Millisecond
	for _, p := range e.nodes[to-1].arrivedFrom[int16(from)] {
		if p.EndedAt >= until {
			break
		}
		if e.isAck[p.Type] && p.EndedAt > at-moment &&
			(nearest == nil || (p.EndedAt-at).Abs() < (nearest.EndedAt-at).Abs()) {
			nearest = p
		}
	}
	return nearest
}

// firstOn returns the first packet on a link that was sent after a time and fits, or nil.
func (e *Explainer) firstOn(from, to int, after time.Duration, fits func(*history.Packet) bool) *history.Packet {
	for _, p := range e.links[link{int16(from), int16(to)}] {
		if p.SentAt > after && fits(p) {
			return p
		}
	}
	return nil
}
