package explain

import (
	"cmp"
	"slices"
	"time"

	"github.com/tidwall/gjson"

	"gossip/internal/base/lazyre"
	"gossip/internal/judge/history"
)

// link is one direction between two nodes.
type link struct{ from, to int16 }

// ackName matches the usual types of acknowledgements: those with a word that begins with "ack", or whose last word
// is "ok". The second alternative finds such words in camel case, as in "gossipAck".
var ackName = lazyre.New(`(?i:(^|[^a-z])(ack|ok$))|[a-z](Ack|Ok$)`)

// ackFraction applies to packet types that ackName does not match. Such a type counts as an acknowledgement only if
// more than this fraction of its packets are answers; see countAnswers.
const ackFraction = 0.75

func areMostlyAnswers(answers, sent int) bool { return float64(answers) > ackFraction*float64(sent) }

// findAcks decides which packet types are acknowledgements. A type is an acknowledgement if ackName matches it, or if
// its packets contain no values and most of them are answers.
func (e *Explainer) findAcks() {
	sent, answers := e.countAnswers()
	for number, t := range e.h.Types {
		isMostlyAnswers := areMostlyAnswers(answers[number], sent[number])
		e.isAck[number] = ackName().MatchString(t.Name) || (!t.NamesValues && isMostlyAnswers)
	}
}

// countAnswers returns for each type how many packets were sent between nodes, and how many of them are answers.
// A packet from A to B is compared with the latest packet with values that A had received from B. It is an answer if it
// has another type than that packet, and was sent less than raceTime after that packet arrived.
func (e *Explainer) countAnswers() (sent, answers map[uint16]int) {
	sent, answers = make(map[uint16]int), make(map[uint16]int)
	for l, packets := range e.links {
		// Go through the packets of the link together with those that came in from the opposite direction.
		incoming := e.nodes[l.from-1].arrivedFrom[l.to]
		var last *history.Packet // the last incoming packet with values that arrived before p was sent
		for _, p := range packets {
			for len(incoming) > 0 && incoming[0].EndedAt <= p.SentAt {
				if len(incoming[0].NamedValues) > 0 {
					last = incoming[0]
				}
				incoming = incoming[1:]
			}

			sent[p.Type]++
			if last != nil && last.Type != p.Type && p.SentAt-last.EndedAt < raceTime {
				answers[p.Type]++
			}
		}
	}
	return sent, answers
}

// ackNear returns the acknowledgement from one node to another whose arrival is closest to the time at, or nil. Only
// arrivals between at-handlingDelay and until count. The window begins early because a node handles its input with a
// delay.
func (e *Explainer) ackNear(from, to int, at, until time.Duration) (nearest *history.Packet) {
	const handlingDelay = 10 * time.Millisecond
	distance := func(p *history.Packet) time.Duration { return (p.EndedAt - at).Abs() }

	for _, p := range e.nodes[to-1].arrivedFrom[int16(from)] {
		if p.EndedAt >= until {
			break
		}
		if !e.isAck[p.Type] || p.EndedAt <= at-handlingDelay {
			continue
		}
		if nearest == nil || distance(p) < distance(nearest) {
			nearest = p
		}
	}
	return nearest
}

// firstOn returns the first packet on a link that was sent after the given time and satisfies match, or nil.
func (e *Explainer) firstOn(from, to int, after time.Duration, match func(*history.Packet) bool) *history.Packet {
	for _, p := range e.links[link{int16(from), int16(to)}] {
		if p.SentAt > after && match(p) {
			return p
		}
	}
	return nil
}

// acksOf returns the acknowledgements that belong to the spread of the value with the given index. The argument naming
// holds the packets that name the value. The result has the answers to these packets, and the acknowledgements that the
// reasons quote. It omits an acknowledgement that itself names the value, because Spread.Packets already has it.
func (e *Explainer) acksOf(index int, naming []*history.Packet, reasons []Reason) (acks []Packet) {
	isListed := make(map[*history.Packet]bool)
	add := func(ack *history.Packet) {
		if ack == nil || isListed[ack] || ack.NamedValues.Has(index) {
			return
		}
		described := e.describePacket(ack)
		described.Body = ack.Body
		acks = append(acks, described)
		isListed[ack] = true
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

// answerTo returns the acknowledgement that the receiver of a packet sent back for it within usualRetry, or nil if the
// record does not show one.
func (e *Explainer) answerTo(p *history.Packet) *history.Packet {
	back := e.links[link{from: p.To, to: p.From}]
	first, _ := slices.BinarySearchFunc(back, p.EndedAt, func(q *history.Packet, at time.Duration) int {
		return cmp.Compare(q.SentAt, at)
	})

	for _, q := range back[first:] {
		if q.SentAt-p.EndedAt >= usualRetry {
			break
		}
		if e.isAck[q.Type] && e.answers(q, p) {
			return q
		}
	}
	return nil
}

// answers reports whether an acknowledgement belongs to a packet that arrived before it was sent. The first kind of
// evidence that the acknowledgement has decides: its in_reply_to, the values that it names, a field that both bodies
// have, or else the absence of another packet that it could answer.
func (e *Explainer) answers(ack, p *history.Packet) bool {
	if id := gjson.Get(ack.Body, "in_reply_to"); id.Exists() {
		return id.Raw == gjson.Get(p.Body, "msg_id").Raw
	}
	if len(ack.NamedValues) > 0 {
		return len(ack.NamedValues.Intersect(p.NamedValues)) > 0
	}
	if isEqual, hasShared := compareSharedFields(ack.Body, p.Body); hasShared {
		return isEqual
	}

	hasRival := slices.ContainsFunc(e.nodes[p.To-1].arrivedFrom[p.From], func(other *history.Packet) bool {
		isNear := p.EndedAt-raceTime < other.EndedAt && other.EndedAt < ack.SentAt
		return other != p && isNear && !e.isAck[other.Type]
	})
	return !hasRival && ack.SentAt-p.EndedAt < raceTime
}

// compareSharedFields compares the numbers and strings that two bodies have under the same name, such as the number of
// a batch. The type and the msg_id of a message are its own, so they do not count.
func compareSharedFields(a, b string) (areEqual, hasShared bool) {
	areEqual = true
	others := gjson.Parse(b).Map()
	gjson.Parse(a).ForEach(func(key, value gjson.Result) bool {
		other, isShared := others[key.Str]
		isScalar := value.Type == gjson.Number || value.Type == gjson.String
		if isShared && isScalar && key.Str != "type" && key.Str != "msg_id" {
			hasShared = true
			areEqual = areEqual && value.Raw == other.Raw
		}
		return true
	})
	return areEqual, hasShared
}
