package explain

import (
	"cmp"
	"fmt"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// Reasons says for each of some values, by index, why the nodes that lack it do so.
func (e *Explainer) Reasons(values history.Set) map[int][]Reason {
	reasons := make(map[int][]Reason)
	for i, n := range e.nodes {
		if n.final == nil {
			continue
		}
		missing := values.Without(n.final.Values)
		facts := e.gather(i+1, missing)
		for index := range missing.All() {
			reason := e.reason(facts[index])
			reason.Node, reason.ack = i+1, facts[index].ack
			reasons[index] = append(reasons[index], reason)
		}
	}
	return reasons
}

// facts is what happened at a node to a value that its final read lacks.
type facts struct {
	node, index int

	crash    history.Crash // the last one while it had the value; zero if there is none
	addedAt  time.Duration // by a client, since the last crash
	readAt   time.Duration // of the last read that returned it since then
	received *history.Packet
	isOffer  bool // all packets that it received since then only offer values
	isHeld   bool // as far as reads and packets show

	late    *history.Packet
	dropped *history.Packet // the last one
	drops   int
	// tries counts the dropped copies from the sender of the last one. retryInterval is the time between its last two,
	// or 0.
	tries         int
	retryInterval time.Duration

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
	type sender struct {
		node  int16
		index int
	}
	type copies struct {
		count  int
		lastAt time.Duration
	}
	dropped := make(map[sender]copies)
	for _, i := range n.inbound {
		p := &e.h.Packets[i]
		// A node may ask its peers for their values before it answers a read.
		if p.SentAt > n.final.EndedAt || p.HasArrived() && p.EndedAt < n.final.BeganAt {
			continue
		}
		for index := range p.Names.Within(missing).All() {
			if f := all[index]; p.Cause > 0 {
				f.dropped, f.drops = p, f.drops+1
				before := dropped[sender{p.From, index}]
				f.tries, f.retryInterval = before.count+1, p.SentAt-cmp.Or(before.lastAt, p.SentAt)
				dropped[sender{p.From, index}] = copies{f.tries, p.SentAt}
			} else if f.late == nil {
				f.late = p
			}
		}
	}
	return all
}

func (e *Explainer) apply(node int, event event, missing history.Set, all map[int]*facts) {
	switch event.kind {
	case clientAdds:
		if f := all[event.op.Argument]; f != nil {
			f.addedAt, f.isHeld = event.at, true
		}
	case packetArrives:
		p, isOffer := &e.h.Packets[event.packet], e.onlyOffers(event.packet)
		for index := range p.Names.Within(missing).All() {
			if f := all[index]; f.received == nil || f.isOffer && !isOffer {
				f.received, f.isOffer = p, isOffer
			}
			all[index].isHeld = all[index].isHeld || !isOffer
		}
	case readBegins:
		for index, f := range all {
			if f.isHeld = event.op.Values.Has(index); f.isHeld {
				f.readAt = event.at
			}
		}
	case nodeCrashes:
		crash, _ := e.h.NextCrash(node, event.at-1)
		for _, f := range all {
			if f.isHeld {
				*f = facts{node: node, index: f.index, crash: crash}
			}
		}
	}
}

// reason returns the first reason that fits.
func (e *Explainer) reason(f *facts) Reason {
	switch {
	case f.crash.Node > 0 && (f.received == nil || f.isOffer) && f.readAt == 0:
		return Reason{Kind: Crashed, At: f.crash.At, Fault: f.crash.Fault,
			Text: fmt.Sprintf("lost in a crash at %s (%s)%s", history.Time(f.crash.At), f.crash.Fault,
				e.describeRestart(f))}
	case f.readAt > 0:
		return Reason{Kind: NotKept, At: f.readAt,
			Text: "had it at " + history.Time(f.readAt) + ", and did not keep it"}
	case f.addedAt > 0:
		return Reason{Kind: NotKept, At: f.addedAt,
			Text: "received and not kept: its client sent it at " + history.Time(f.addedAt)}
	case f.received != nil && !f.isOffer:
		r := e.aboutPacket(NotKept, f.received, f.received.EndedAt, "received and not kept: from %s at %s")
		r.Text += e.describeReceipt(f)
		return r
	case !e.isRecorded(e.nodes[f.node-1].final.BeganAt):
		return Reason{Kind: Unknown,
			Text: "unknown: the record of messages was full at " + history.Time(e.h.TruncatedAt)}
	case f.late != nil:
		return e.aboutPacket(Late, f.late, f.late.SentAt, "still in flight: %s sent it at %s")
	case f.dropped != nil:
		return Reason{Kind: Dropped, From: max(0, int(f.dropped.From)), At: f.dropped.EndedAt,
			Fault: e.h.DroppedBy(f.dropped), Text: e.describeDrops(f)}
	case f.received != nil:
		return e.aboutPacket(NotKept, f.received, f.received.EndedAt,
			"only offered: %s named it at %s, in a type of message that never delivers a value")
	case !e.h.CanFollow():
		return Reason{Kind: Unknown, Text: fmt.Sprintf("unknown: values below %s cannot be distinguished "+
			"from other numbers in messages", text.Thousands(history.MinFollowedValue))}
	case e.hidesValues:
		return Reason{Kind: Unknown,
			Text: "unknown: no incoming message named the value, but this program also sends values in other forms"}
	}
	return Reason{Kind: NeverSent, Text: "never sent: " + e.describeSilence(f)}
}

// aboutPacket returns a reason whose format has the sender of a packet and a time.
func (e *Explainer) aboutPacket(kind ReasonKind, p *history.Packet, at time.Duration, format string) Reason {
	sender := e.h.Service(p)
	if sender == "" {
		sender = e.h.Names.Name(int(p.From))
	}
	return Reason{Kind: kind, From: max(0, int(p.From)), At: at,
		Text: fmt.Sprintf(format, sender, history.Time(at))}
}
