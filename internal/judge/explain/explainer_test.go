package explain

import (
	"testing"
	"time"

	"gossip/internal/judge/history"
)

// BenchmarkDeafNode examines a node that is sent every value and keeps every second one, so that its reads have
// many gaps.
func BenchmarkDeafNode(b *testing.B) {
	h := &history.History{Nodes: 2, FirstValue: history.MinFollowedValue}
	var kept history.Set
	for i := range int32(5000) {
		at, value := time.Duration(i)*time.Second, history.NewSet(i)
		h.Adds = append(h.Adds, &history.Operation{Node: 1, BeganAt: at, Argument: int(i)})
		for range 10 {
			h.Packets = append(h.Packets, history.Packet{From: 1, To: 2, SentAt: at + 1, EndedAt: at + 2, Names: value})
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
