package explain

import (
	"cmp"
	"slices"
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

// acksOf returns the acknowledgements that answer the packets that name a value, and those that the reasons for its
// loss quote.
func (e *Explainer) acksOf(index int, naming []*history.Packet, reasons []Reason) (acks []Packet) {
	isListed := map[*history.Packet]bool{nil: true}
	add := func(ack *history.Packet) {
		if !isListed[ack] && !ack.Names.Has(index) {
			described := e.describePacket(ack)
			described.Body = ack.Body
			isListed[ack], acks = true, append(acks, described)
		}
	}
	for _, p := range naming {
		if p.HasArrived() && !e.isAck[p.Type] {
			add(e.answerTo(p))
		}
	}
	for _, reason := range reasons {
		add(reason.ack)
	}
	slices.SortStableFunc(acks, func(a, b Packet) int { return cmp.Compare(a.SentAt, b.SentAt) })
	return acks
}

var (
	messageID = lazyre.New(`"msg_id": ?(\d+)[,} ]`)
	replyID   = lazyre.New(`"in_reply_to": ?(\d+)[,} ]`)
)

// answerTo returns the first acknowledgement that went back within raceTime after a packet had arrived, or nil. It
// skips one whose body shows that it answers another packet.
func (e *Explainer) answerTo(p *history.Packet) *history.Packet {
	back, id := e.links[link{p.To, p.From}], messageID().FindStringSubmatch(p.Body)
	first, _ := slices.BinarySearchFunc(back, p.EndedAt, func(q *history.Packet, at time.Duration) int {
		return cmp.Compare(q.SentAt, at)
	})
	for _, q := range back[first:] {
		if q.SentAt-p.EndedAt >= raceTime {
			break
		}
		if answered := replyID().FindStringSubmatch(q.Body); e.isAck[q.Type] &&
			(id == nil || answered == nil || answered[1] == id[1]) {
			return q
		}
	}
	return nil
}
