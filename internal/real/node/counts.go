package node

import (
	"math"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// countReceived counts a packet from a peer, before the core handles it.
func (d *driver) countReceived(p *gossip.Packet) {
	switch {
	case p.Kind.CarriesPart():
		d.traffic.RelaysReceived++
		d.countReceivedPart(p)
	case p.Kind.Payload():
		d.traffic.RelaysReceived++
		d.countNeedless(p.Message, 1)
	case !p.Kind.OfMembership():
		d.traffic.ControlReceived++
	}
}

// countRejected counts a text that the core has rejected, and takes it out of the duplicates.
func (d *driver) countRejected(ev *gossip.Event, rejected *gossip.Action) {
	m := rejected.Packet.Message
	switch {
	case !d.isRebuilt(ev, rejected):
		d.counts.Rejected++
		d.countNeedless(m, -1)
	case !d.core.IsForgery(m): // countReceivedPart has counted the parts of a forgery already
		d.counts.Rejected++
		d.countRebuilt(ev, rejected) // wire.PartTraffic keeps its parts, because a counter must not decrease
	}
}

// countNeedless counts copies of a message that the node did not need, because it already stores the message or does
// not subscribe to the topic. copies is 1 when a copy arrives, and -1 to undo the count if the core rejects the copy.
func (d *driver) countNeedless(m *gossip.Message, copies int64) {
	if _, isStored := d.core.Store().Find(m.Key); isStored {
		d.counts.Duplicates += copies
	} else if d.isOfOtherTopic(m) {
		d.traffic.OtherTopics += copies
	}
}

func (d *driver) isOfOtherTopic(m *gossip.Message) bool {
	return !d.core.Subscribes(m.Topic) && m.Origin != d.core.ID()
}

// countDelay adds a message from a peer to the histogram of delays. delay is the message's age at its first arrival.
func (d *driver) countDelay(delay time.Duration) {
	bucket := 0 // the last bucket has no bound
	for bucket < len(wire.DelayBounds) && delay > wire.DelayBounds[bucket] {
		bucket++
	}
	d.traffic.Delays[bucket]++

	// The sum saturates, because a million messages that are three hours old would overflow it.
	d.traffic.DelaySum += min(delay, math.MaxInt64-d.traffic.DelaySum)
	d.counts.DelaySeconds += delay.Seconds()
}

// topicCounter counts the stored messages by topic. That needs an index of the store, whose memory a node saves until
// it has a message with a topic.
type topicCounter struct {
	searched  int  // the store position up to which the messages were searched for a topic
	hasTopics bool // a message with a topic was found
}

func (c *topicCounter) count(store *gossip.Store) map[string]int {
	for _, r := range store.From(c.searched) {
		c.hasTopics = c.hasTopics || r.Message.Topic != ""
	}
	c.searched = store.End()

	if !c.hasTopics {
		return nil
	}
	return store.TopicCounts()
}
