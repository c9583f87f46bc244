package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// This file writes the texts of the reasons why a node lacks a value. Most texts describe the behavior of the value's
// holders, which are the nodes whose final read has the value.

const (
	// usualRetry is how soon a node is expected to repeat a packet, if it has not shown its own interval.
	usualRetry = time.Second
	// A node counts as still retrying until it has been silent for backoffMargin times its retry interval. The margin
	// allows for a node that doubles its interval.
	backoffMargin = 3
	// minTriesForLimit is the lowest number of tries that suggests a limit in the program, rather than chance.
	minTriesForLimit = 3
)

// holds reports whether the final read of a node has a value.
func (e *Explainer) holds(node, index int) bool {
	final := e.nodes[node-1].final
	return final != nil && final.Values.Has(index)
}

// holdersNear returns the peers of a node that hold a value, in ascending order.
func (e *Explainer) holdersNear(node, index int) []int {
	peers := slices.Clone(e.nodes[node-1].peers)
	return slices.DeleteFunc(peers, func(peer int) bool { return !e.holds(peer, index) })
}

// gotAt returns when a client or a packet first gave a value to a node. It returns false if that never happened.
func (e *Explainer) gotAt(node, index int) (time.Duration, bool) {
	if add := e.h.Adds[index]; add.Node == node {
		return add.BeganAt, true
	}

	events := e.nodes[node-1].events
	submittedAt := e.h.Adds[index].BeganAt
	first, _ := slices.BinarySearchFunc(events, submittedAt, func(ev event, at time.Duration) int {
		return cmp.Compare(ev.at, at)
	})
	for _, ev := range events[first:] {
		if ev.kind == packetArrives && e.h.Packets[ev.packet].NamedValues.Has(index) && !e.onlyOffers(ev.packet) {
			return ev.at, true
		}
	}
	return 0, false
}

// channel is the packets of one type on one link.
type channel struct {
	link
	packetType uint16
}

// mostTries returns the largest number of packets on a channel that name the same value. It caches the result.
func (e *Explainer) mostTries(c channel) int {
	if e.tries[c] > 0 {
		return e.tries[c]
	}

	// Packets name ranges of values, so count by differences: changes[i] is the number of packets that name value i,
	// minus the number that name value i-1. The running sum of changes is then the number of packets for each value.
	changes := make([]int, len(e.h.Adds)+1)
	for _, p := range e.links[c.link] {
		if p.Type != c.packetType {
			continue
		}
		for _, r := range p.NamedValues {
			changes[r.From]++
			changes[r.To]--
		}
	}

	count := 0
	for _, change := range changes {
		count += change
		e.tries[c] = max(e.tries[c], count)
	}
	return e.tries[c]
}

// describeDrops says which copies were dropped, and whether their sender gave up. If the text quotes an
// acknowledgement, it sets f.ack.
func (e *Explainer) describeDrops(f *facts) string {
	last := f.dropped
	drops := e.describeDroppedCopies(f)
	if last.IsFromService() {
		return drops + ", on its way from " + e.h.Service(last)
	}

	// The sender has given up only if it kept the value and stopped retrying before the final read.
	sender := int(last.From)
	name := e.h.Names.Name(sender)
	finalAt := e.nodes[f.node-1].final.BeganAt
	isRetrying := finalAt-last.SentAt < backoffMargin*f.retryInterval
	if isRetrying || !e.holds(sender, f.index) {
		return drops + ", on its way from " + name
	}

	gaveUp := name + " had it, but never sent it again after " + history.Time(last.SentAt)
	if backAt := e.h.LinkBackAt(sender, f.node, last.EndedAt); backAt > last.EndedAt {
		gaveUp += ", although the link was back at " + history.Time(backAt)
	}
	clauses := []string{gaveUp, drops}
	if guess := e.guessWhySenderGaveUp(f); guess != "" {
		clauses = append(clauses, guess)
	}
	return strings.Join(clauses, "; ")
}

// describeDroppedCopies says how many copies were dropped, and when and by which fault the last one was.
func (e *Explainer) describeDroppedCopies(f *facts) string {
	lastDrop := fmt.Sprintf("at %s by %s", history.Time(f.dropped.EndedAt), e.h.DroppedBy(f.dropped))
	switch f.drops {
	case 1:
		return "the only copy was dropped " + lastDrop
	case 2:
		return "both copies were dropped, the last " + lastDrop
	}
	return "all " + text.Thousands(f.drops) + " copies were dropped, the last " + lastDrop
}

// guessWhySenderGaveUp suggests why the sender of the last dropped copy did not try again: it took the acknowledgement
// of another peer or of another message for the right one, or it has a limit on its tries. If none of these seems
// likely, or if the program has never retried, the result is "". If the text quotes an acknowledgement, it sets f.ack.
func (e *Explainer) guessWhySenderGaveUp(f *facts) string {
	if !e.hasRetried() {
		return ""
	}

	last := f.dropped
	sender := int(last.From)
	retryDueAt := last.SentAt + max(f.retryInterval, usualRetry)
	if ack := e.ackOfOtherPeer(last, f.index, retryDueAt); ack != nil {
		f.ack = ack
		return fmt.Sprintf("check whether the acknowledgement of this value by %s, at %s, ended the retries to all "+
			"peers: %s", e.h.SenderName(ack), history.Time(ack.EndedAt), ack.Body)
	}

	if f.tries >= minTriesForLimit && f.tries >= e.mostTries(channel{link{last.From, last.To}, last.Type}) {
		return fmt.Sprintf("%s sent no value here more than %d times", e.h.Names.Name(sender), f.tries)
	}

	ack := e.ackNear(f.node, sender, last.SentAt, retryDueAt)
	if ack == nil {
		return ""
	}
	f.ack = ack
	return fmt.Sprintf("check whether this acknowledgement of another message, at %s, ended the retries: %s",
		history.Time(ack.EndedAt), ack.Body)
}

// describeSilence says which peers could have sent a value to a node, when no packet to the node named the value. If
// the text quotes an acknowledgement, it sets f.ack.
func (e *Explainer) describeSilence(f *facts) string {
	holders := e.holdersNear(f.node, f.index)
	if len(holders) == 0 {
		origin := e.h.Adds[f.index].Node
		if len(e.nodes[f.node-1].peers) == 0 && e.holds(origin, f.index) {
			return e.h.Names.Name(origin) + " had it, but no node sent any message here"
		}
		return "no node that it exchanges messages with has the value"
	}
	words := e.h.Names.List(holders...) + " had it, but left it out of all messages to this node"

	// A holder may have cleared its queue for this node because of an unrelated acknowledgement. Look for one that
	// arrived after the holder got the value, and before the holder next sent values to this node.
	const maxExamined = 3
	for _, holder := range holders[:min(len(holders), maxExamined)] {
		at, isKnown := e.gotAt(holder, f.index)
		if !isKnown || !e.queuesSimilar(holder, f.node, f.index) {
			continue
		}

		until := at + usualRetry
		hasValues := func(p *history.Packet) bool { return len(p.NamedValues) > 0 && !e.isAck[p.Type] }
		if next := e.firstOn(holder, f.node, at, hasValues); next != nil {
			until = min(until, next.SentAt)
		}
		if ack := e.ackNear(f.node, holder, at, until); ack != nil {
			f.ack = ack
			return words + fmt.Sprintf("; %s got it at %s; check whether this acknowledgement, at %s, removed it from "+
				"what was to be sent: %s", e.h.Names.Name(holder), history.Time(at), history.Time(ack.EndedAt),
				ack.Body)
		}
	}
	return words
}

// describeRestart continues the text about a crash. It names the holders that could have restored the value. It returns
// "" if the value was sent again, or may have been sent in a packet that does not name its values.
func (e *Explainer) describeRestart(f *facts) string {
	holders := e.holdersNear(f.node, f.index)
	wasSentAgain := f.late != nil || (f.dropped != nil && f.dropped.SentAt > f.crash.At)
	if len(holders) == 0 || wasSentAgain || e.hidesValues {
		return ""
	}
	return "; " + e.h.Names.List(holders...) + " had it, but did not deliver it again after the restart"
}

// Exchange says what a node that lacks a value still exchanged with a holder at the end of the run, when the last value
// had long been submitted. Such messages were meant to repair losses, or show that the link worked. It returns "" if
// there are none, or if no holder could have delivered the value.
func (e *Explainer) Exchange(reason Reason) string {
	if reason.Holder == 0 || e.h.TruncatedAt > 0 {
		return ""
	}

	finalAt := e.nodes[reason.Node-1].final.BeganAt
	lastAddAt := e.h.Adds[len(e.h.Adds)-1].BeganAt
	since := (max(lastAddAt, reason.At) + finalAt) / 2

	node, holder := int16(reason.Node), int16(reason.Holder)
	packets := findPackets(e.h, func(p *history.Packet) bool {
		isBetween := (p.From == node && p.To == holder) || (p.From == holder && p.To == node)
		return isBetween && p.HasArrived() && p.SentAt > since
	})
	if len(packets) == 0 {
		return ""
	}

	return fmt.Sprintf("%s and %s still exchanged messages after %s (%s), the last %s", e.h.Names.Name(reason.Holder),
		e.h.Names.Name(reason.Node), history.Time(since), describeTypes(e.h, packets),
		quoteArrival(e.h, packets[len(packets)-1]))
}
