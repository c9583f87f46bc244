package ui

import (
	"math"
	"slices"
	"sync"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/live/observe"
	"gossip/internal/model/filler"
)

// maxTraced is how many messages of a burst, or keys of the shared state, are shown. The user could not tell more of
// them apart.
const maxTraced = 8

// A burst holds the messages that are delivered at about the same time. They may be new messages, or old messages
// that arrive late, as when a partition heals. A burst ends when the deliveries stop, so under a constant load it
// never ends.
type burst struct {
	mu         sync.Mutex
	start      int64          // a time just before the earliest delivery, in Unix ns
	lastReport time.Time      // when the last delivery was reported
	latest     []burstMessage // the latest messages, at most maxTraced
	slowest    time.Duration  // the longest time from acceptance to delivery since the last call of takeSlowest

	subscribers map[string][]int // the IDs of the subscribers, by topic
}

type burstMessage struct {
	id    string
	topic string
	nodes int // the number of nodes that got the message; with a topic, only its subscribers count
}

// add records the deliveries among the events.
func (b *burst) add(events []observe.Event) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, e := range events {
		if e.ID == "" {
			continue // the event is not a delivery
		}
		b.slowest = max(b.slowest, e.SinceAccepted)
		if text, _, _ := gossip.ParseID(e.ID); filler.IsBench(text) {
			continue // the charts show a load, and it gets no replay
		}

		if len(b.latest) == 0 { // the delivery begins a burst
			b.start = math.MaxInt64
		}

		// Nodes report independently, so the earliest delivery need not be reported first. The burst starts a
		// millisecond before that delivery, so that the page can show its packet arriving.
		b.start = min(b.start, e.TimeNS-int64(time.Millisecond))
		b.lastReport = time.Now()

		i := slices.IndexFunc(b.latest, func(m burstMessage) bool { return isSameMessage(m.id, e.ID) })
		if i < 0 {
			if len(b.latest) >= maxTraced {
				b.latest = b.latest[1:]
			}
			b.latest = append(b.latest, burstMessage{id: e.ID, topic: e.Topic})
			i = len(b.latest) - 1
		}
		if e.Topic == "" || slices.Contains(b.subscribers[e.Topic], e.Node) {
			b.latest[i].nodes++
		}
	}
	return nil
}

// isSameMessage reports whether two IDs are equal, or have the same time and at least one forged text.
func isSameMessage(a, b string) bool {
	if a == b {
		return true
	}

	textA, timeA, errA := gossip.ParseID(a)
	textB, timeB, errB := gossip.ParseID(b)
	if errA != nil || errB != nil {
		return false
	}
	return timeA == timeB && (gossip.IsForged(textA) || gossip.IsForged(textB))
}

func (b *burst) setSubscribers(byTopic map[string][]int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.subscribers = byTopic
}

// takeIfEnded returns the latest messages and the start of the burst if the burst has ended; the next delivery then
// begins a new burst. Otherwise it returns no messages. running is the number of running nodes.
func (b *burst) takeIfEnded(running int, latency time.Duration) (messages []burstMessage, start int64) {
	b.mu.Lock()
	defer b.mu.Unlock()

	isIncomplete := func(m burstMessage) bool {
		reachedAll := m.nodes >= running
		reachedSubscribers := m.topic != "" && m.nodes >= len(b.subscribers[m.topic])
		return !reachedAll && !reachedSubscribers
	}
	isComplete := !slices.ContainsFunc(b.latest, isIncomplete)

	if time.Since(b.lastReport) >= observe.LongestPause(latency, isComplete) {
		messages = b.latest
		b.latest = nil
	}
	return messages, b.start
}

// takeSlowest returns the longest time from acceptance to delivery since the last call, in ms.
func (b *burst) takeSlowest() int64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	slowest := b.slowest
	b.slowest = 0
	return slowest.Milliseconds()
}

// preferNew returns the messages of a burst without those that were sent before it, unless it has no others. A catch-up
// and a new message would share a clock that suits neither. startNS is the start of the burst, in Unix ns.
func preferNew(messages []observe.Traced, startNS int64) []observe.Traced {
	margin := observe.LongestPause(0, true) // the origin reports a moment after it accepts
	isOld := func(m observe.Traced) bool { return m.AcceptedNS < startNS-int64(margin) }

	fresh := slices.DeleteFunc(slices.Clone(messages), isOld)
	if len(fresh) == 0 {
		return messages
	}
	return fresh
}
