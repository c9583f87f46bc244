package ui

import (
	"math"
	"slices"
	"sync"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/live/observe"
)

// maxTraced is how many messages of a burst are shown: more cannot be told apart.
const maxTraced = 8

// burst has the messages that nodes get at about the same time: new ones, or old ones that come late, as when
// a partition heals. It is over when no more deliveries come, so under a constant load it goes on.
type burst struct {
	mu      sync.Mutex
	start   int64          // Unix ns; just before the earliest delivery
	last    time.Time      // when the last delivery was reported
	latest  []burstMessage // at most maxTraced
	slowest time.Duration  // from the acceptance of a message to a delivery, since the last look

	subscribers map[string][]int // by topic
}

type burstMessage struct {
	id    string // "": the latest one that the network has
	topic string
	nodes int // that got it; with a topic only its subscribers
}

// newBurst has the latest message, which may have come just before the page. Others take its place.
func newBurst() burst { return burst{latest: []burstMessage{{nodes: math.MaxInt}}} }

// add takes the deliveries that nodes report.
func (b *burst) add(events []observe.Event) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, e := range events {
		if e.ID == "" {
			continue // it is no delivery
		}
		if len(b.latest) == 0 || b.latest[0].id == "" {
			b.latest, b.start = nil, math.MaxInt64
		}
		// Nodes report independently, so the earliest delivery need not be the first that is reported. The
		// millisecond before it shows its packet arriving.
		b.start = min(b.start, e.TimeNS-int64(time.Millisecond))
		b.last, b.slowest = time.Now(), max(b.slowest, e.SinceAccepted)
		i := slices.IndexFunc(b.latest, func(m burstMessage) bool { return isSameMessage(m.id, e.ID) })
		if i < 0 {
			b.latest = append(b.latest[max(len(b.latest)+1-maxTraced, 0):], burstMessage{id: e.ID, topic: e.Topic})
			i = len(b.latest) - 1
		}
		if e.Topic == "" || slices.Contains(b.subscribers[e.Topic], e.Node) {
			b.latest[i].nodes++
		}
	}
	return nil
}

// isSameMessage reports whether two IDs are equal, or differ only in that one has a forged text.
func isSameMessage(a, b string) bool {
	textA, timeA, errA := gossip.ParseID(a)
	textB, timeB, errB := gossip.ParseID(b)
	isForged := gossip.IsForged(textA) || gossip.IsForged(textB)
	return a == b || errA == nil && errB == nil && timeA == timeB && isForged
}

func (b *burst) setSubscribers(byTopic map[string][]int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.subscribers = byTopic
}

// settled returns the latest messages if the burst is over. The next delivery begins another one.
func (b *burst) settled(running int, latency time.Duration) (messages []burstMessage, start int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	quiet := 200*time.Millisecond + 2*latency // further copies may be on their way
	isIncomplete := func(m burstMessage) bool {
		return m.nodes < running && (m.topic == "" || m.nodes < len(b.subscribers[m.topic]))
	}
	if slices.ContainsFunc(b.latest, isIncomplete) {
		quiet += 2 * time.Second // nodes may wait for their next cycle
	}
	if time.Since(b.last) >= quiet {
		messages, b.latest = b.latest, nil
	}
	return messages, b.start
}

// takeSlowest returns the longest way of a message to a node since the last call, in ms.
func (b *burst) takeSlowest() int64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	slowest := b.slowest
	b.slowest = 0
	return slowest.Milliseconds()
}
