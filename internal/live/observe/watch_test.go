package observe

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/core/wire"
)

func TestEventsAreLines(t *testing.T) {
	at := time.Date(2026, time.November, 22, 12, 3, 4, 123456000, time.Local).UnixNano()
	tests := map[string]struct {
		event Event
		want  string
	}{
		"accepted": {Event{Event: wire.Event{Event: wire.DeliveryEvent, ID: "Hello_World_7"}},
			`accepted "Hello_World"`},
		"got": {Event{Event: wire.Event{Event: wire.DeliveryEvent, ID: "Hi_7", From: 3, Hops: 2}},
			`received "Hi" from 3, hop 2`},
		"repair": {Event{Event: wire.Event{Event: wire.DeliveryEvent, ID: "Hi_7", From: 3, Hops: 2,
			Repair: true}}, `received "Hi" from 3, hop 2, by repair`},
		"controls": {Event{Event: wire.Event{Event: wire.DeliveryEvent, ID: "a\n\x1b_7", From: 3}},
			`received "a\n\x1b" from 3, hop 0`},
		"no id": {Event{Event: wire.Event{Event: wire.DeliveryEvent, ID: "\x1b"}}, `accepted "\x1b"`},
		"link": {Event{Event: wire.Event{Event: wire.LinkEvent, Peer: 7, Link: wire.LinkUp}},
			"link to 7 up"},
		"missed": {Event{Event: wire.Event{Event: wire.MissedEvent, Missed: 1200}},
			"missed 1,200 events: the watcher could not keep up"},
		"one": {Event{Event: wire.Event{Event: wire.MissedEvent, Missed: 1}},
			"missed 1 event: the watcher could not keep up"},
		"lost connection": {Event{Event: wire.Event{Event: wire.MissedEvent}},
			"missed an unknown number of events: the connection to the node was lost"},
		"node":    {nodeChanged(4, nodeBack), "is back"},
		"exit":    {nodeChanged(4, nodeEnded), "exited"},
		"join":    {nodeChanged(4, nodeJoined), "joined"},
		"view":    {Event{Event: wire.Event{Event: wire.ViewEvent, Peers: []int{2, 7}}}, "has peers 2, 7"},
		"no view": {Event{Event: wire.Event{Event: wire.ViewEvent}}, "has no peers"},
		"contact": {Event{Event: wire.Event{Event: wire.MemberEvent, Peer: 7, Member: "alive",
			Cause: "contact"}}, "member 7 alive (initial contact)"},
		"told": {Event{Event: wire.Event{Event: wire.MemberEvent, Peer: 7, Member: "dead", From: 2,
			Cause: "told"}}, "member 7 dead (reported by 2)"},
		"told by the member": {Event{Event: wire.Event{Event: wire.MemberEvent, Peer: 7, Member: "alive", From: 7,
			Cause: "told"}}, "member 7 alive (heard from it)"},
		"evicted": {Event{Event: wire.Event{Event: wire.MemberEvent, Node: 4, Peer: 7, Member: "left", From: 4,
			Cause: "told"}}, "member 7 left (evicted here)"},
		"unknown": {Event{Event: wire.Event{Event: "new\x1b"}}, `new\x1b`},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			var line strings.Builder
			test.event.Node, test.event.TimeNS = 4, at
			require.NoError(t, test.event.WriteText(text.Page{Writer: &line}))
			assert.Equal(t, "12:03:04.123456  Gossip-Node-4  "+test.want+"\n", line.String())
		})
	}
}

// When a watch ends, its connections end. That must not be reported as the end of the nodes.
func TestEndOfWatchIsNoEvent(t *testing.T) {
	w := watcher{events: make(chan Event, 100)}
	over, cancel := context.WithCancel(t.Context())
	cancel()
	for range cap(w.events) + 10 { // more than the channel holds: send must not block
		w.send(over, nodeChanged(1, nodeEnded))
	}
	assert.Empty(t, w.events)
	w.send(t.Context(), nodeChanged(1, nodeEnded))
	assert.Len(t, w.events, 1)
}

func TestEventsAreToldInTheOrderOfTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var told []string
		ctx, cancel := context.WithCancel(t.Context())
		w := watcher{events: make(chan Event, 100)}
		w.Tell = func(events []Event) error {
			for _, e := range events {
				told = append(told, fmt.Sprint(e.Node, " ", e.State))
			}
			if len(told) == 3 {
				cancel()
			}
			return nil
		}
		for _, e := range []Event{nodeChanged(1, nodeEnded), nodeChanged(1, nodeBack),
			nodeChanged(2, nodeJoined)} {
			w.events <- e
		}
		early := <-w.events
		early.TimeNS--
		w.events <- early
		require.NoError(t, w.run(ctx))
		assert.Equal(t, []string{"1 ended", "1 back", "2 joined"}, told)
	})
}
