package explain

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/judge/history"
)

// TestArrivalJustBeforeACrash: node 2 keeps value 0, and crashes at 10s. Values 1 to 3 arrive after its last read,
// 2 and 3 only a moment before the crash. It acknowledges 3.
func TestArrivalJustBeforeACrash(t *testing.T) {
	const crashAt, moment = 10 * time.Second, time.Millisecond
	h := &history.History{Nodes: 2, FirstValue: history.MinFollowedValue,
		Crashes: []history.Crash{{Node: 2, At: crashAt}},
		Operations: []*history.Operation{{Node: 2, Type: "read", Outcome: history.OK,
			BeganAt: 2 * time.Second, EndedAt: 2*time.Second + moment, Values: history.NewSet(0)}}}
	for i, at := range []time.Duration{time.Second, 3 * time.Second, crashAt - moment, crashAt - moment} {
		h.Adds = append(h.Adds, &history.Operation{Node: 1, BeganAt: at - 2, Argument: i})
		h.Packets = append(h.Packets,
			history.Packet{From: 1, To: 2, SentAt: at - 1, EndedAt: at, Names: history.NewSet(int32(i))})
	}
	h.Packets = append(h.Packets,
		history.Packet{From: 2, To: 1, Type: 1, SentAt: crashAt - 1, Names: history.NewSet(3)})
	for index, arrivals := range []int{1, 1, 0, 1} {
		assert.Len(t, New(h).Spread(index).Arrivals, arrivals, "value %d", index)
	}
}

// BenchmarkDeafNode examines a node that is sent every value and keeps every second one, so that its reads have
// many gaps.
func BenchmarkDeafNode(b *testing.B) {
	h := &history.History{Nodes: 2, FirstValue: history.MinFollowedValue}
	var kept history.Set
	for i := range int32(5000) {
		at, value := time.Duration(i)*time.Second, history.NewSet(i)
		h.Adds = append(h.Adds, &history.Operation{Node: 1, BeganAt: at, Argument: int(i)})
		for range 10 {
			h.Packets = append(h.Packets, history.Packet{From: 1, To: 2, SentAt: at + 1, EndedAt: at + 2,
				Names: value})
		}
		if i%2 == 0 {
			kept = append(kept, value...)
		}
		h.Operations = append(h.Operations, &history.Operation{Node: 2, Type: "read", Outcome: history.OK,
			BeganAt: at + 3, EndedAt: at + 4, Values: kept})
	}
	for b.Loop() {
		if share := New(h).Share; share != (Share{Arrivals: 2500, Explained: 2500}) {
			b.Fatal(share)
		}
	}
}
