package ui

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/web/recording"
)

// reportValue lets a node report a value of the key color, and advances the virtual clock of synctest by a millisecond.
// from is 0 for a write.
func reportValue(l *liveKeys, node, from int, value string) {
	l.add([]observe.Event{{Event: wire.Event{Event: wire.StateEvent, Node: node, From: from, Key: "color",
		Kind: "register", Value: value, TimeNS: time.Now().UnixNano()}}})
	time.Sleep(time.Millisecond)
}

// recordKeys returns the recording of the changes in a network of three nodes.
func recordKeys(t *testing.T, l *liveKeys) recording.Recording {
	t.Helper()
	network := func([]observe.Event) recording.Recording { return recording.Recording{IDs: []int{1, 2, 3}} }
	_, hasChanges := l.takeChanges(network, 0)
	require.False(t, hasChanges, "further changes may come")

	time.Sleep(time.Second)
	r, hasChanges := l.takeChanges(network, 0)
	require.True(t, hasChanges)
	return r
}

// holders returns the values of the key that changed last, each with its nodes.
func holders(t *testing.T, l *liveKeys) (values []string) {
	t.Helper()
	keys, ok := l.current()
	require.True(t, ok)
	for _, v := range keys[0].Values {
		values = append(values, fmt.Sprint(v.Value, v.IDs))
	}
	return values
}

func TestOnlyANewWriteHasAnOrigin(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var l liveKeys
		reportValue(&l, 1, 0, "red")
		reportValue(&l, 2, 1, "red")
		reportValue(&l, 3, 2, "red")
		assert.Equal(t, []recording.Message{{Text: "color = red", Origin: 0, At: 0, Key: "color"}},
			recordKeys(t, &l).Messages)

		reportValue(&l, 3, 0, "green") // at a node that is cut off
		r := recordKeys(t, &l)
		assert.Equal(t,
			[]recording.Message{{Text: "color = red", Origin: -1, At: -1, Key: "color"},
				{Text: "color = green", Origin: 2, At: 0, Key: "color"}},
			r.Messages)
		assert.Equal(t, []int64{0, 0, 0, 0}, r.Deliveries.At, "the writer has the value from the start")
		assert.Equal(t, []string{"red[1 2]", "green[3]"}, holders(t, &l))

		reportValue(&l, 2, 3, "green") // after the partition has healed
		reportValue(&l, 1, 2, "green")
		r = recordKeys(t, &l)
		assert.Equal(t,
			[]recording.Message{{Text: "color = red", Origin: -1, At: -1, Key: "color"},
				{Text: "color = green", Origin: -1, At: -1, Key: "color"}},
			r.Messages)
		assert.Equal(t, recording.Deliveries{Node: []int{0, 1, 2, 1, 0}, From: []int{-1, -1, -1, 2, 1},
			At: []int64{0, 0, 0, 100, 1100}, Hop: []int{0, 0, 0, 1, 2}, Message: []int{0, 0, 1, 1, 1}}, r.Deliveries)
		assert.Equal(t, []string{"green[1 2 3]"}, holders(t, &l))

		l.forgetGoneNodes([]cluster.NodeInfo{{ID: 1, State: cluster.NodeStalled}, {ID: 2, State: cluster.NodeDead}})
		assert.Equal(t, []string{"green[1]"}, holders(t, &l), "node 2 has crashed, and node 3 was removed")
	})
}

func TestAValueLeavesANodeAfterItHasArrivedThere(t *testing.T) {
	change := func(ms time.Duration, node, from int) observe.Event {
		at := int64(ms * time.Millisecond)
		return observe.Event{Event: wire.Event{Node: node, From: from, Key: "k", Value: "v", TimeNS: at}}
	}
	events := []observe.Event{change(0, 1, 0), change(40, 2, 1), change(45, 3, 2), change(48, 4, 1)}

	r := recording.Recording{IDs: []int{1, 2, 3, 4}}
	const longestLatency = 50 * time.Millisecond
	addValueChanges(&r, make(recording.HeldValues), events, longestLatency)
	assert.Equal(t, []int{1, 3, 2}, r.Packets.To)
	assert.Equal(t, []int64{0, 0, 40_000}, r.Packets.Start)
}

func TestAWriteIsShownAlthoughItsValueWasReadFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var l liveKeys
		l.setValues(cluster.NodeInfo{ID: 2}, map[string]string{"color": "red"})
		reportValue(&l, 2, 0, "red")
		assert.Equal(t, []recording.Message{{Text: "color = red", Origin: 1, At: 0, Key: "color"}},
			recordKeys(t, &l).Messages)
	})
}

func TestHoldersAreReportedUnderConstantWrites(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var l liveKeys
		for i := range 25 {
			reportValue(&l, 1, 0, fmt.Sprint(i))
			_, ok := l.current()
			assert.Equal(t, i >= 20, ok, "after %d writes", i+1)
			time.Sleep(100 * time.Millisecond)
		}
		assert.Equal(t, []string{"24[1]"}, holders(t, &l))
	})
}
