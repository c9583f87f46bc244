package explain

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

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
			history.Packet{From: 1, To: 2, SentAt: at - 1, EndedAt: at, NamedValues: history.NewSet(int32(i))})
	}
	h.Packets = append(h.Packets,
		history.Packet{From: 2, To: 1, Type: 1, SentAt: crashAt - 1, NamedValues: history.NewSet(3)})
	for index, arrivals := range []int{1, 1, 0, 1} {
		assert.Len(t, New(h).Spread(index).Arrivals, arrivals, "value %d", index)
	}
}

// twoLostValues returns a history in which node 1 sends three values at once. The third is dropped. Node 2 answers the
// others in the opposite order. Node 1 gets a fourth value just before these answers, and never sends it.
func twoLostValues() *history.History {
	const ms = time.Millisecond
	h := &history.History{Nodes: 2, FirstValue: history.MinFollowedValue,
		Types: map[uint16]*history.PacketType{0: {Name: "gossip", NamesValues: true}, 1: {Name: "gossip_ok"}}}
	for node, values := range []history.Set{history.NewSet(0, 1, 2, 3), history.NewSet(0, 1)} {
		h.Operations = append(h.Operations, &history.Operation{Node: node + 1, Type: "read", Outcome: history.OK,
			Purpose: history.FinalRead, BeganAt: 9000 * ms, EndedAt: 9001 * ms, Values: values})
	}
	for i := range 3 {
		h.Adds = append(h.Adds, &history.Operation{Node: 1, BeganAt: ms, Argument: i})
		h.Packets = append(h.Packets, history.Packet{From: 1, To: 2, SentAt: 2 * ms, EndedAt: 100 * ms,
			NamedValues: history.NewSet(int32(i)), Body: fmt.Sprintf(`{"msg_id": %d}`, i)})
	}
	h.Packets[2].Cause, h.DropCauses = 1, []string{"loss 1%"}
	h.Adds = append(h.Adds, &history.Operation{Node: 1, BeganAt: 300 * ms, Argument: 3})
	for i, id := range []int{1, 0} {
		h.Packets = append(h.Packets, history.Packet{From: 2, To: 1, Type: 1, SentAt: 101 * ms,
			EndedAt: time.Duration(301+i) * ms, Body: fmt.Sprintf(`{"in_reply_to":%d}`, id)})
	}
	return h
}

// addPacket lets node 1 send values to node 2, long after the losses of twoLostValues.
func addPacket(h *history.History, indexes ...int32) {
	h.Packets = append(h.Packets, history.Packet{From: 1, To: 2, SentAt: 5 * time.Second, EndedAt: 6 * time.Second,
		NamedValues: history.NewSet(indexes...)})
}

func TestAcksOfAValue(t *testing.T) {
	h := twoLostValues()
	addPacket(h, 0, 1) // the packet shows that the program has retries and batches

	for index, answered := range []int{0, 1, 1, 1} {
		spread, want := New(h).Spread(index), fmt.Sprintf(`{"in_reply_to":%d}`, answered)
		require.Len(t, spread.Acks, 1, "value %d", index)
		assert.Equal(t, want, spread.Acks[0].Body, "value %d", index)
		assert.Equal(t, "gossip_ok", spread.Acks[0].Type)
		for _, reason := range spread.Missing {
			assert.Contains(t, reason.Text, want, "it is listed because the reason quotes it")
		}
	}
}

func TestAcksAreBlamedOnlyForWhatTheProgramDoes(t *testing.T) {
	const dropped, neverSent = 2, 3
	reason := func(h *history.History, index int) string { return New(h).Spread(index).Missing[0].Text }
	const withoutGuess = "never sent: n0 had it, but left it out of all messages to this node"

	h := twoLostValues()
	assert.NotContains(t, reason(h, dropped), "retries", "each value is sent once")
	assert.Equal(t, withoutGuess, reason(h, neverSent), "each value is sent on its own")

	h.Adds = append(h.Adds, &history.Operation{Node: 1, BeganAt: 4 * time.Second, Argument: 4})
	addPacket(h, 0, 1, 4)
	assert.NotContains(t, reason(h, dropped), "retries", "old values are repeated only along with a new one")
	assert.Contains(t, reason(h, neverSent), "removed it from what was to be sent")

	// A third node is the origin of the value, and node 1 forwards no value of that node.
	h.Nodes = 3
	h.Adds[neverSent].Node = 3
	h.Packets = append(h.Packets, history.Packet{From: 3, To: 1, SentAt: 300 * time.Millisecond,
		EndedAt: 301 * time.Millisecond, NamedValues: history.NewSet(neverSent)})
	assert.Equal(t, withoutGuess, reason(h, neverSent))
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
				NamedValues: value})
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
