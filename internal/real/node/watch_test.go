package node

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

// watcherConn opens a connection and subscribes to all events.
func watcherConn(t *testing.T, addr string) (halfCloser, *bufio.Reader) {
	t.Helper()
	conn := connect(t, addr)
	_, err := io.WriteString(conn, "/OPEN:{}\n"+`/WATCH:{"deliveries":true,"links":true}`+"\n")
	require.NoError(t, err)
	in := bufio.NewReader(conn)
	_, err = in.ReadString('\n') // identity
	require.NoError(t, err)
	line, err := in.ReadString('\n')
	require.NoError(t, err)
	require.JSONEq(t, `{"node":1,"watching":true}`, line)
	return conn, in
}

// overflowing is a number of 100 kB messages that makes a slow watcher miss some. The node holds at most
// watcherLimit bytes in the queue, and as many in the blocked write.
const overflowing = 30

func event(t *testing.T, in *bufio.Reader) (e wire.Event) {
	t.Helper()
	line, err := in.ReadBytes('\n')
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(line, &e), "%q", line)
	return e
}

// watching waits until a node has the wanted number of watchers.
func (r *running) watching(t *testing.T, want int) {
	t.Helper()
	testenv.Until(t, func() error {
		var have int
		r.node.do(func(d *driver) { have = len(d.watchers) })
		if have != want {
			return fmt.Errorf("%d watchers, not %d", have, want)
		}
		return nil
	})
}

func TestAWatcherIsToldOfDeliveriesAndLinks(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		_, in := watcherConn(t, nw.nodes[1].addr)
		here, err := nw.client(1).Publish(ctx(t), "from here", 1)
		require.NoError(t, err)
		e := event(t, in)
		assert.Positive(t, e.TimeNS)
		e.TimeNS = 0
		assert.Equal(t, wire.Event{Event: wire.DeliveryEvent, Node: 1, ID: here.ID, Text: "from here", Origin: 1}, e)

		there, err := nw.client(2).Publish(ctx(t), "from there", 1)
		require.NoError(t, err)
		e = event(t, in)
		e.TimeNS = 0
		assert.Equal(t, wire.Event{
			Event: wire.DeliveryEvent, Node: 1, ID: there.ID, Text: "from there", Origin: 2, From: 2, Hops: 1,
		}, e)

		nw.nodes[2].stop()
		e = event(t, in)
		assert.Equal(t, []any{wire.LinkEvent, 2, wire.LinkDown}, []any{e.Event, e.Peer, e.Link})
	})
}

func TestAWatcherIsToldWhatItAskedFor(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		watch, stop := context.WithCancel(ctx(t))
		var events []wire.Event
		ended := make(chan error, 1)
		c := nw.client(1)
		require.NoError(t, c.StartWatch(watch, wire.WatchRequest{Links: true}))
		go func() {
			ended <- c.ReadEvents(watch, func(e wire.Event) {
				events = append(events, e)
				stop()
			})
		}()
		nw.nodes[1].watching(t, 1)
		_, err := nw.client(1).Publish(ctx(t), "no link", 1)
		require.NoError(t, err)
		nw.nodes[2].stop()
		require.ErrorIs(t, <-ended, context.Canceled)
		require.Len(t, events, 1)
		assert.Equal(t, wire.LinkEvent, events[0].Event)
		require.NoError(t, c.Close())
		nw.nodes[1].watching(t, 0)
	})
}

func TestAWatcherThatDoesNotReadSlowsNobodyAndIsToldHowMuchItMissed(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		_, in := watcherConn(t, nw.nodes[1].addr)
		c := nw.client(1)
		for i := range overflowing {
			_, err := c.Publish(ctx(t), fmt.Sprint(i, strings.Repeat("x", 100_000)), 1)
			require.NoError(t, err)
		}
		nw.holds(overflowing)
		<-time.After(3 * DefaultConfig().RequestTimeout) // the watcher pauses for longer than any other client may
		told, missed := tally(t, in)
		assert.Equal(t, overflowing, told+missed, "without any further event")
		assert.Positive(t, told)

		accepted, err := c.Publish(ctx(t), "small", 1)
		require.NoError(t, err)
		id := accepted.ID
		assert.Equal(t, id, event(t, in).ID, "what was missed is told once")
	})
}

// tally reads events until one says that some were missed. It returns the number of deliveries and of missed
// events.
func tally(t *testing.T, in *bufio.Reader) (told, missed int) {
	t.Helper()
	for {
		switch e := event(t, in); e.Event {
		case wire.MissedEvent:
			return told, e.Missed
		case wire.DeliveryEvent:
			told++
		}
	}
}

// The event about missed events comes in their place.
func TestAWatcherIsToldWhatItMissedBeforeTheNextEvent(t *testing.T) {
	t.Parallel()
	w := &watcher{wake: make(chan struct{}, 1)}
	long := strings.Repeat("x", watcherLimit)
	for ns := range int64(3) { // the first fits, since nothing waits
		w.add(wire.Event{Event: wire.DeliveryEvent, Node: 1, TimeNS: ns, ID: long})
	}
	<-w.wake
	told, missed, _ := strings.Cut(string(w.take()), "\n")
	assert.Contains(t, told, long)
	assert.Equal(t, `{"event":"missed","node":1,"time_ns":2,"missed":2}`+"\n", missed)
	w.add(wire.Event{Event: wire.LinkEvent, Node: 1, TimeNS: 7})
	<-w.wake
	assert.Equal(t, `{"event":"link","node":1,"time_ns":7}`+"\n", string(w.take()))
}

// The last event before the end of a node says what a slow watcher missed.
func TestAWatcherIsToldWhatItMissedWhenTheNodeEnds(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		alone := map[int][]int{1: nil} // the end of a link would be another event
		nw := start(t, alone, func(c *Config) { c.StopTimeout, c.RequestTimeout = testTimeout, testTimeout })
		conn, in := watcherConn(t, nw.nodes[1].addr)
		nw.publish(1, slices.Repeat([]string{strings.Repeat("x", 100_000)}, overflowing)...)
		nw.nodes[1].stop()
		require.NoError(t, conn.SetDeadline(time.Now().Add(testTimeout/2))) // the stream ends before StopTimeout
		told, missed := tally(t, in)
		assert.Equal(t, overflowing, told+missed)
		rest, err := io.ReadAll(in)
		require.NoError(t, err)
		assert.Empty(t, rest)
	})
}

func TestWatchNeedsASession(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		refused := talk(t, nw.nodes[1].addr, "/WATCH:{}\n")
		assert.Contains(t, failure(t, refused), "requires a persistent connection: send /OPEN first")
		answer := strings.Split(talk(t, nw.nodes[1].addr, "/OPEN:{}\n/WATCH:[]\n/PEERS:\n"), "\n")
		require.Len(t, answer, 4)
		assert.Contains(t, failure(t, answer[1]), "invalid JSON")
		assert.Contains(t, answer[2], "Gossip-Node-2", "the session goes on")
		nw.nodes[1].watching(t, 0)
	})
}

func TestANodeHasABoundedNumberOfWatchers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		var all []halfCloser
		for range maxWatchers {
			conn, _ := watcherConn(t, nw.nodes[1].addr)
			all = append(all, conn)
		}
		c := nw.client(1)
		err := c.StartWatch(ctx(t), wire.WatchRequest{Links: true})
		require.ErrorContains(t, err, "has reached the limit of 64 watchers")
		_, err = c.Status(ctx(t))
		require.NoError(t, err, "the session of the refused one goes on")
		for _, conn := range all {
			require.NoError(t, conn.Close())
		}
		nw.nodes[1].watching(t, 0)
		testenv.Until(t, func() error {
			cs := &nw.nodes[1].node.conns
			cs.mu.Lock()
			defer cs.mu.Unlock()
			if n := len(cs.all); n != 1 { // c's
				return fmt.Errorf("%d connections are left", n)
			}
			return nil
		})
	})
}

func TestANodeStopsThoughAWatcherDoesNotRead(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t, func(c *Config) { c.StopTimeout, c.RequestTimeout = 100*time.Millisecond, time.Hour })
		watcherConn(t, nw.nodes[1].addr)
		c := nw.client(1)
		for range overflowing {
			_, err := c.Publish(ctx(t), strings.Repeat("x", 100_000), 1)
			require.NoError(t, err)
		}
		require.NoError(t, c.Close()) // the node would also wait for this client; see stopLinger

		r := nw.nodes[1]
		began := time.Now()
		r.stop()
		select {
		case err := <-r.done:
			require.NoError(t, err)
			assert.Equal(t, r.node.cfg.StopTimeout, time.Since(began))
			r.done <- nil // for network.stop
		case <-time.After(testTimeout):
			require.Fail(t, "the node waits for its watcher")
		}
	})
}

// When a node ends, its watchers get all events, and then the end of the stream.
func TestAWatcherSeesTheEndOfTheNode(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		_, in := watcherConn(t, nw.nodes[1].addr)
		nw.nodes[1].stop()
		for {
			line, err := in.ReadString('\n')
			if errors.Is(err, io.EOF) {
				assert.Empty(t, line)
				return
			}
			require.NoError(t, err)
		}
	})
}
