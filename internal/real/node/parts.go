package node

import (
	"maps"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// unusedParts counts, for each message, the parts that have arrived and have not led to a rebuilt text. The store
// cannot count them, because it lacks a message until enough parts have arrived, and perhaps for ever. Node.mu guards
// the counts.
type unusedParts struct {
	byTime  map[int64]unusedCount // the key is a message's time; the map is nil unless the protocol sends parts
	pruneAt int                   // the size of byTime at which add removes the messages that are not stored
}

type unusedCount struct {
	origin gossip.NodeID
	copies float64
}

// minPruneAt is the number of messages up to which unusedParts forgets nothing.
const minPruneAt = 1 << 16

func newUnusedParts(protocol gossip.ProtocolInfo) unusedParts {
	if !protocol.SendsParts() {
		return unusedParts{}
	}
	return unusedParts{byTime: make(map[int64]unusedCount), pruneAt: minPruneAt}
}

func (u *unusedParts) areCounted() bool { return u.byTime != nil }

// add changes the count of a message by a number of copies, which may be negative.
func (u *unusedParts) add(key gossip.Key, copies float64, store *gossip.Store) {
	if !u.areCounted() {
		return // a peer has sent a part of another protocol, which the core ignores
	}

	if len(u.byTime) >= u.pruneAt {
		maps.DeleteFunc(u.byTime, func(ns int64, count unusedCount) bool {
			_, isStored := store.Find(gossip.Key{Origin: count.origin, Time: ns})
			return !isStored
		})
		u.pruneAt = max(2*len(u.byTime), minPruneAt)
	}

	const roundingError = 1e-9 // the k parts that rebuild a text must leave nothing, although 1/k is not exact
	sum := u.byTime[key.Time].copies + copies
	if sum < roundingError {
		sum = 0
	}
	u.byTime[key.Time] = unusedCount{key.Origin, sum}
}

// countReceivedPart counts a part from a peer, before the core handles it.
func (d *driver) countReceivedPart(p *gossip.Packet) {
	if d.core.IsForgery(p.Message) {
		d.traffic.Parts.Received++
		d.traffic.Parts.RejectedCopies += p.Copies()
		return
	}

	store := d.core.Store()
	_, isStored := store.Find(p.Message.Key)
	if !isStored && d.isOfOtherTopic(p.Message) {
		d.traffic.OtherTopics++
		return
	}

	d.traffic.Parts.Received++
	d.traffic.Parts.ReceivedCopies += p.Copies()
	if isStored {
		d.traffic.Parts.DuplicateCopies += p.Copies()
	}
	d.unusedParts.add(p.Message.Key, p.Copies(), store)
}

// countRebuilt counts the parts of a text as used, if the action says that the node has rebuilt the text.
func (d *driver) countRebuilt(ev *gossip.Event, a *gossip.Action) {
	if d.isRebuilt(ev, a) {
		d.unusedParts.add(a.Packet.Message.Key, -1, d.core.Store())
	}
}

// isRebuilt reports whether an action that delivers, rejects or compares a text is about a text that the node has
// rebuilt from parts. The core takes the same actions for a whole copy, so only the event tells the two apart.
func (d *driver) isRebuilt(ev *gossip.Event, a *gossip.Action) bool {
	if !d.unusedParts.areCounted() || a.Peer == 0 {
		return false
	}

	isRepair := a.Kind == gossip.Deliver && a.Packet.Kind == gossip.Repair // a spare is delivered without a packet
	hasWholeCopy := ev.Kind == gossip.Receive && ev.Packet.Kind.Content == gossip.MessageContent
	isThatCopy := hasWholeCopy && ev.Packet.Message.Key == a.Packet.Message.Key
	return !isRepair && !isThatCopy
}

// tracedParts returns wire.TraceReply.Parts. found has the messages of the reply, and ns is the time in the requested
// ID, or 0.
func (d *driver) tracedParts(found []gossip.Record, ns int64) (parts []wire.TracedParts) {
	if !d.unusedParts.areCounted() {
		return nil
	}

	partsOf := func(ns int64) wire.TracedParts {
		return wire.TracedParts{TimeNS: ns, Unused: d.unusedParts.byTime[ns].copies}
	}
	if ns != 0 {
		return []wire.TracedParts{partsOf(ns)}
	}
	for _, r := range found {
		parts = append(parts, partsOf(r.Message.Time))
	}
	return parts
}
