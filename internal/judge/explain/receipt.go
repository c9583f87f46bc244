package explain

import (
	"cmp"
	"fmt"
	"sync"

	"gossip/internal/judge/history"
)

// This file describes a value that a node received and did not keep.

// describeReceipt continues the text about f.received, a packet whose value the node did not keep. It says whether a
// newer packet had overtaken that packet, and what the node answered. If the text quotes an acknowledgement, it sets
// f.ack.
func (e *Explainer) describeReceipt(f *facts) (words string) {
	received := f.received
	if received.IsFromService() {
		return ""
	}

	newer := e.findOvertaker(received, f.index)
	if newer != nil && !e.keepsOvertaken(received.Type) {
		words += fmt.Sprintf(", in %s; a newer message had arrived first, at %s: %s", received.Body,
			history.Time(newer.EndedAt), newer.Body)
	}

	if ack := e.answerTo(received); ack != nil {
		f.ack = ack
		words += "; it acknowledged with " + ack.Body
	}
	return words
}

// keepsOvertaken reports whether some node has kept a value that reached it only in an overtaken packet of a type. The
// order of the packets then does not explain why another value was not kept. It caches the result.
func (e *Explainer) keepsOvertaken(packetType uint16) bool {
	keeps, isKnown := e.keepsOvertakenOf[packetType]
	if isKnown {
		return keeps
	}

	for node := 1; node <= e.h.Nodes && !keeps; node++ {
		keeps = e.hasKeptOvertaken(node, packetType)
	}
	e.keepsOvertakenOf[packetType] = keeps
	return keeps
}

func (e *Explainer) hasKeptOvertaken(node int, packetType uint16) bool {
	n := &e.nodes[node-1]
	if n.final == nil {
		return false
	}

	var named, namedAgain history.Set
	for _, i := range n.arrived {
		values := e.h.Packets[i].NamedValues
		namedAgain = namedAgain.Union(named.Intersect(values))
		named = named.Union(values)
	}
	keptFromOne := named.Without(namedAgain).Intersect(n.final.Values)

	for _, i := range n.arrived {
		p := &e.h.Packets[i]
		if p.Type != packetType || !p.IsFromNode() {
			continue
		}
		for index := range p.NamedValues.Intersect(keptFromOne).All() {
			if e.h.Adds[index].Node != node && e.findOvertaker(p, index) != nil {
				return true
			}
		}
	}
	return false
}

// findOvertaker returns a packet that is newer than a received one but arrived before it, or nil. That packet has the
// same sender and type, and does not name the value with the given index.
func (e *Explainer) findOvertaker(received *history.Packet, index int) *history.Packet {
	sender, receiver := int(received.From), int(received.To)
	namesValue := func(p *history.Packet) bool { return p.NamedValues.Has(index) }

	// The received packet may be a retry, whose content is as old as the first try. So every packet that was sent
	// after the first try counts as newer, unless it only repeats values that had been sent before.
	firstTry := cmp.Or(e.firstOn(sender, receiver, 0, namesValue), received)
	older := sync.OnceValue(func() history.Set { return e.namedUntil(firstTry) })
	return e.firstOn(sender, receiver, firstTry.SentAt, func(p *history.Packet) bool {
		arrivedEarlier := p.HasArrived() && p.EndedAt < received.EndedAt
		if !arrivedEarlier || p.Type != received.Type || namesValue(p) {
			return false
		}

		isRetryOfOlder := len(p.NamedValues) > 0 && len(p.NamedValues.Without(older())) == 0
		return !isRetryOfOlder
	})
}

// namedUntil returns the values that the packets on the link of last have named, up to that packet.
func (e *Explainer) namedUntil(last *history.Packet) (named history.Set) {
	for _, p := range e.links[link{last.From, last.To}] {
		if p.SentAt > last.SentAt {
			break
		}
		named = named.Union(p.NamedValues)
	}
	return named
}
