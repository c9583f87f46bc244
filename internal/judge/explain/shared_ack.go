package explain

import (
	"time"

	"gossip/internal/judge/history"
)

// This file recognizes a program in which the acknowledgement of one peer ends the retries to all peers.

// sentValue is a value that a node has sent to its peers.
type sentValue struct {
	sender int16
	index  int // the index of the value
}

// ackOfOtherPeer returns another peer's acknowledgement of a value that may have ended the retries of a dropped copy,
// or nil. It is the first acknowledgement of that value, and arrived after the copy was sent and before the time until.
func (e *Explainer) ackOfOtherPeer(dropped *history.Packet, index int, until time.Duration) *history.Packet {
	ack := e.firstAck(sentValue{sender: dropped.From, index: index})
	if ack == nil || ack.From == dropped.To {
		return nil
	}

	isInTime := dropped.SentAt-raceTime < ack.EndedAt && ack.EndedAt < until
	if !isInTime || e.retriesAfterAck() {
		return nil
	}
	return ack
}

// firstAck returns the first acknowledgement of a value that has reached its sender, or nil. It caches the result.
func (e *Explainer) firstAck(v sentValue) *history.Packet {
	first, isKnown := e.firstAcks[v]
	if isKnown {
		return first
	}

	for _, peer := range e.nodes[v.sender-1].peers {
		for _, p := range e.links[link{from: v.sender, to: int16(peer)}] {
			if first != nil && p.SentAt > first.EndedAt {
				break
			}
			if !p.NamedValues.Has(v.index) || !p.HasArrived() || e.isAck[p.Type] {
				continue
			}

			ack := e.answerTo(p)
			if ack != nil && ack.HasArrived() && (first == nil || ack.EndedAt < first.EndedAt) {
				first = ack
			}
		}
	}
	e.firstAcks[v] = first
	return first
}

// findRetryAfterAck reports whether some node has repeated a value on a link well after any peer had acknowledged that
// value. Such a program keeps track of each peer, so the acknowledgements of other peers do not explain a loss.
func (e *Explainer) findRetryAfterAck() bool {
	const margin = 4 * raceTime // a busy node may retry before it handles an acknowledgement that has arrived

	for l, packets := range e.links {
		sent := make(map[uint16]history.Set) // the values on this link so far, by the type of their packets
		for _, p := range packets {
			if e.isAck[p.Type] {
				continue
			}

			for index := range p.NamedValues.Intersect(sent[p.Type]).All() {
				ack := e.firstAck(sentValue{sender: l.from, index: index})
				if ack != nil && p.SentAt > ack.EndedAt+margin {
					return true
				}
			}
			sent[p.Type] = sent[p.Type].Union(p.NamedValues)
		}
	}
	return false
}
