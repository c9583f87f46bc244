package explain

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// Reasons explains why final reads lack the given values. The result has, for the index of each value, one reason
// per node that lacks it.
func (e *Explainer) Reasons(values history.Set) map[int][]Reason {
	reasons := make(map[int][]Reason)
	for i, n := range e.nodes {
		if n.final == nil {
			continue
		}

		node := i + 1
		missing := values.Without(n.final.Values)
		all := e.gather(node, missing)
		for index := range missing.All() {
			f := all[index]
			reason := e.reason(f)
			reason.Node = node
			reason.Holder = e.chooseHolder(reason, index)
			reason.ack = f.ack
			reasons[index] = append(reasons[index], reason)
		}
	}
	return reasons
}

// chooseHolder returns the value for Reason.Holder.
func (e *Explainer) chooseHolder(reason Reason, index int) int {
	holders := e.holdersNear(reason.Node, index)
	if len(holders) == 0 {
		return 0
	}
	if slices.Contains(holders, reason.From) {
		return reason.From
	}
	return holders[0]
}

// facts is what happened at a node to a value that its final read lacks. A copy is a packet to the node that names the
// value.
type facts struct {
	node, index int // the ID of the node, and the index of the value

	// crash is the last crash in which the node lost the value. Its Node is 0 if there was no such crash.
	crash history.Crash

	// These fields describe only the time after that crash.
	addedAt  time.Duration   // when a client gave the value to the node, or 0
	readAt   time.Duration   // when the last read that returned the value began, or 0
	received *history.Packet // the first packet that delivered the value, or else the first that offered it
	isOffer  bool            // the packet in received did not deliver the value, but only offered it

	isHeld bool // the node has the value, according to the events so far

	late    *history.Packet // the first copy that had not arrived when the final read began
	dropped *history.Packet // the last copy that was dropped
	drops   int             // the number of dropped copies

	// These fields describe the dropped copies from one sender: the sender of the packet in dropped.
	tries         int           // the number of these copies
	retryInterval time.Duration // the time between the last two of these copies; 0 if there is only one

	ack *history.Packet // the acknowledgement that the reason quotes
}

// gather returns the facts about the values that a node is missing, by index.
func (e *Explainer) gather(node int, missing history.Set) map[int]*facts {
	all := make(map[int]*facts)
	for index := range missing.All() {
		all[index] = &facts{node: node, index: index}
	}
	if len(all) == 0 {
		return all
	}

	n := &e.nodes[node-1]
	for _, event := range n.events {
		if event.at < n.final.BeganAt {
			e.apply(node, event, missing, all)
		}
	}
	e.gatherUndelivered(n, missing, all)
	return all
}

// gatherUndelivered adds the facts about the copies of missing values that were dropped or came too late.
func (e *Explainer) gatherUndelivered(n *nodeRecord, missing history.Set, all map[int]*facts) {
	type source struct {
		sender int16
		index  int // the index of the value
	}
	type copies struct {
		count      int
		lastSentAt time.Duration
	}
	dropped := make(map[source]copies)

	for _, i := range n.inbound {
		p := &e.h.Packets[i]
		// Packets that were sent during the final read count, because a node may ask its peers for their values
		// before it answers a read.
		isAfterFinalRead := p.SentAt > n.final.EndedAt
		hasArrivedInTime := p.HasArrived() && p.EndedAt < n.final.BeganAt
		if isAfterFinalRead || hasArrivedInTime {
			continue
		}

		for index := range p.NamedValues.Intersect(missing).All() {
			f := all[index]
			if !p.IsDropped() {
				f.late = cmp.Or(f.late, p)
				continue
			}

			key := source{sender: p.From, index: index}
			earlier := dropped[key]
			f.dropped = p
			f.drops++
			f.tries = earlier.count + 1
			f.retryInterval = 0
			if earlier.lastSentAt != 0 {
				f.retryInterval = p.SentAt - earlier.lastSentAt
			}
			dropped[key] = copies{count: f.tries, lastSentAt: p.SentAt}
		}
	}
}

// apply updates the facts about the missing values with one event of their node.
func (e *Explainer) apply(node int, event event, missing history.Set, all map[int]*facts) {
	switch event.kind {
	case clientAdds:
		if f := all[event.op.Argument]; f != nil {
			f.addedAt = event.at
			f.isHeld = true
		}
	case packetArrives:
		p := &e.h.Packets[event.packet]
		isOffer := e.onlyOffers(event.packet)
		for index := range p.NamedValues.Intersect(missing).All() {
			f := all[index]
			if f.received == nil || (f.isOffer && !isOffer) {
				f.received = p
				f.isOffer = isOffer
			}
			if !isOffer {
				f.isHeld = true
			}
		}
	case readBegins:
		for index, f := range all {
			f.isHeld = event.op.Values.Has(index)
			if f.isHeld {
				f.readAt = event.at
			}
		}
	case nodeCrashes:
		// NextCrash looks strictly after a time, so begin 1 ns early to find the crash of this event.
		crash, _ := e.h.NextCrash(node, event.at-time.Nanosecond)
		for _, f := range all {
			if f.isHeld {
				*f = facts{node: node, index: f.index, crash: crash}
			}
		}
	}
}

// reason returns the first reason that applies.
func (e *Explainer) reason(f *facts) Reason {
	hasCrashed := f.crash.Node > 0
	wasDelivered := f.received != nil && !f.isOffer
	wasRead := f.readAt > 0
	switch {
	case hasCrashed && !wasDelivered && !wasRead: // the node never got the value back after the crash
		words := fmt.Sprintf("lost in a crash at %s (%s)", history.Time(f.crash.At), f.crash.Fault)
		return Reason{Kind: Crashed, Text: words + e.describeRestart(f), At: f.crash.At, Fault: f.crash.Fault}

	case wasRead:
		words := "had it at " + history.Time(f.readAt) + ", and did not keep it"
		return Reason{Kind: NotKept, Text: words, At: f.readAt}

	case f.addedAt > 0:
		words := "received and not kept: its client sent it at " + history.Time(f.addedAt)
		return Reason{Kind: NotKept, Text: words, At: f.addedAt}

	case wasDelivered:
		r := e.aboutPacket(NotKept, f.received, f.received.EndedAt, "received and not kept: from %s at %s")
		r.Text += e.describeReceipt(f)
		return r

	case !e.h.IsRecorded(e.nodes[f.node-1].final.BeganAt):
		words := "unknown: the record of messages was full at " + history.Time(e.h.TruncatedAt)
		return Reason{Kind: Unknown, Text: words}

	case f.late != nil:
		return e.aboutPacket(Late, f.late, f.late.SentAt, "still in flight: %s sent it at %s")

	case f.dropped != nil:
		return Reason{
			Kind:  Dropped,
			Text:  e.describeDrops(f),
			From:  senderNode(f.dropped),
			At:    f.dropped.EndedAt,
			Fault: e.h.DroppedBy(f.dropped),
		}

	case f.isOffer:
		return e.aboutPacket(NotKept, f.received, f.received.EndedAt,
			"only offered: %s named it at %s, in a type of message that never delivers a value")

	case !e.h.CanFollow():
		words := fmt.Sprintf("unknown: values below %s cannot be distinguished from other numbers in messages",
			text.Thousands(history.MinFollowedValue))
		return Reason{Kind: Unknown, Text: words}

	case e.hidesValues:
		words := "unknown: no incoming message named the value, but this program also sends values in other forms"
		return Reason{Kind: Unknown, Text: words}
	}
	return Reason{Kind: NeverSent, Text: "never sent: " + e.describeSilence(f)}
}

// aboutPacket returns a reason that mentions a packet. The format must have two %s verbs, for the name of the
// packet's sender and for the time at.
func (e *Explainer) aboutPacket(kind ReasonKind, p *history.Packet, at time.Duration, format string) Reason {
	words := fmt.Sprintf(format, e.h.SenderName(p), history.Time(at))
	return Reason{Kind: kind, Text: words, From: senderNode(p), At: at}
}

// senderNode returns the ID of the node that sent a packet, or 0 if a service sent it.
func senderNode(p *history.Packet) int {
	if p.IsFromService() {
		return 0
	}
	return int(p.From)
}
