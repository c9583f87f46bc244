package gossip

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestImpossibleEventsAreRefused: they return an error and change nothing.
func TestImpossibleEventsAreRefused(t *testing.T) {
	for name, c := range map[string]struct {
		ev   Event
		want string
	}{
		"no relays": {Event{Kind: Publish, Text: "x"}, "relay limit 0 is not between 1 and 64"},
		"too many relays": {Event{Kind: Publish, Text: "x", Relays: 65},
			"relay limit 65 is not between 1 and 64"},
		"an empty text":   {Event{Kind: Publish, Relays: 1}, "the text is empty"},
		"half a letter":   {Event{Kind: Publish, Text: "\xc3", Relays: 1}, "the text is not valid UTF-8"},
		"no packet":       {Event{Kind: Receive, Peer: 2}, "receive event has no packet"},
		"no peer":         {Event{Kind: LinkUp}, "link event has no peer"},
		"no kind":         {Event{}, "unknown event kind 0"},
		"an unknown kind": {Event{Kind: 200}, "unknown event kind 200"},
	} {
		t.Run(name, func(t *testing.T) {
			n := newTestNode(t, 2)
			before := []Action{{Kind: SetTimer}}
			actions, err := n.Step(time.Second, c.ev, before)
			require.EqualError(t, err, c.want)
			assert.Equal(t, before, actions)
			assert.Zero(t, n.Store().Len())
		})
	}
	n := newTestNode(t, 2)
	empty := Packet{Kind: Relay, Relays: 1, Path: NewPath([]NodeID{2}), Message: &Message{Key: Key{Origin: 2, Time: 1}}}
	assert.EqualError(t, n.Check(2, empty), "the text is empty")
}

func TestTimersComeInOrder(t *testing.T) {
	const first, second, third, late Timer = 7, 3, 1, 2
	var q Timers
	_, waits := q.Next()
	assert.False(t, waits)
	assert.True(t, q.Set(5, second), "it is the first")
	assert.False(t, q.Set(9, late))
	assert.False(t, q.Set(5, third), "of two at the same time, that which was set first")
	assert.True(t, q.Set(3, first))
	_, due := q.Due(2)
	assert.False(t, due)
	var fired []Timer
	for timer, due := q.Due(5); due; timer, due = q.Due(5) {
		fired = append(fired, timer)
	}
	assert.Equal(t, []Timer{first, second, third}, fired)
	at, waits := q.Next()
	assert.True(t, waits)
	assert.Equal(t, time.Duration(9), at)
}
