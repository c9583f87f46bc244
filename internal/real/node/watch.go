package node

import (
	"bufio"
	"fmt"
	"io"
	"math"
	"slices"
	"sync"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

const (
	watcherLimit = 2 << 20 // the maximum size of the events that wait for one watcher, in bytes
	maxWatchers  = 64      // watchers need their own limit because, unlike other clients, they are never evicted
)

// watcher is a client that has subscribed to events. It buffers the events until the client's connection accepts them.
type watcher struct {
	query wire.WatchRequest
	wake  chan struct{} // signals that events wait; has capacity 1, and is closed when no more events will come

	lastSent *float64 // the last estimate or test error that the client was sent; Node.mu guards it

	mu     sync.Mutex // guards lines and missed
	lines  []byte     // the encoded events that wait
	missed wire.Event // the MissedEvent that counts the events which did not fit after lines
}

// add queues an event. Once an event does not fit, add drops and counts all events until the next call of take.
func (w *watcher) add(e wire.Event) {
	line := wire.AppendReply(nil, e)
	w.mu.Lock()
	isFull := len(w.lines) > 0 && len(w.lines)+len(line) > watcherLimit
	if w.missed.Missed > 0 || isFull {
		missed := w.missed.Missed + 1
		w.missed = wire.Event{Event: wire.MissedEvent, Node: e.Node, TimeNS: e.TimeNS, Missed: missed}
	} else {
		w.lines = append(w.lines, line...)
	}
	w.mu.Unlock()

	select {
	case w.wake <- struct{}{}:
	default:
	}
}

// take removes and returns the waiting events. If events were missed, a final event says how many.
func (w *watcher) take() []byte {
	w.mu.Lock()
	defer w.mu.Unlock()

	lines := w.lines
	if w.missed.Missed > 0 {
		lines = wire.AppendReply(lines, w.missed)
	}
	w.lines = nil
	w.missed = wire.Event{}
	return lines
}

func (w *watcher) delivered(node int, now time.Duration, a *gossip.Action) {
	if !w.query.Deliveries {
		return
	}

	m := a.Packet.Message
	w.add(wire.Event{
		Event:  wire.DeliveryEvent,
		Node:   node,
		TimeNS: int64(now),
		ID:     m.ID(),
		Text:   m.Text,
		Topic:  m.Topic,
		Origin: int(m.Origin),
		From:   int(a.Peer),
		Hops:   a.Packet.Path.Len() - 1,
		Repair: a.Packet.Kind == gossip.Repair,
		Urgent: m.IsUrgent,
	})
}

func (d *driver) reportLink(peer gossip.NodeID, state string) {
	e := wire.Event{Event: wire.LinkEvent, Peer: int(peer), Link: state}
	d.report(e, func(q wire.WatchRequest) bool { return q.Links })
}

// reportEstimate sends the node's estimate to the watchers if it has changed in its first six digits.
func (d *driver) reportEstimate() {
	estimate, exists := d.core.Estimate()
	tolerance := 1e-6*math.Abs(estimate) + 1e-12 // the second term is for an estimate near 0
	for _, w := range d.watchers {
		isNew := w.lastSent == nil || math.Abs(estimate-*w.lastSent) > tolerance
		if exists && isNew && w.query.Estimates {
			w.lastSent = new(estimate)
			w.add(wire.Event{
				Event:    wire.EstimateEvent,
				Node:     d.cfg.ID,
				TimeNS:   int64(d.clock.now),
				Estimate: w.lastSent,
			})
		}
	}
}

// reportTestError sends the test error of the node's model to the watchers if it has changed. The model is evaluated
// only if a watcher wants the result.
func (d *driver) reportTestError() {
	for _, w := range d.watchers {
		if !w.query.Estimates {
			continue
		}

		testError, exists := d.core.TestError()
		isNew := w.lastSent == nil || testError != *w.lastSent
		if exists && isNew {
			w.lastSent = new(testError)
			w.add(wire.Event{
				Event:     wire.ModelEvent,
				Node:      d.cfg.ID,
				TimeNS:    int64(d.clock.now),
				TestError: w.lastSent,
			})
		}
	}
}

// report stamps an event with this node's ID and the current time, and passes it to the watchers that want it.
func (d *driver) report(e wire.Event, wants func(wire.WatchRequest) bool) {
	for _, w := range d.watchers {
		if wants(w.query) {
			e.Node = d.cfg.ID
			e.TimeNS = int64(d.clock.tick())
			w.add(e)
		}
	}
}

// watch sends events to a client until the client hangs up or the node stops.
func (n *Node) watch(c *connection, in *wire.Reader, out *bufio.Writer, payload []byte) error {
	// The reply is queued like an event, so that it is sent only after the subscription has begun.
	subscribed := wire.AppendReply(nil, wire.WatchReply{Node: n.cfg.ID, Watching: true})
	w := &watcher{wake: make(chan struct{}, 1), lines: subscribed}
	w.wake <- struct{}{}
	if err := wire.ParseJSON(payload, &w.query); err != nil {
		return invalid(err)
	}

	if out.Flush() != nil { // sends the replies to earlier requests
		return errDisconnected
	}

	var refused error
	n.do(func(d *driver) {
		refused = d.addWatcher(w)
		if refused == nil && w.query.Tags {
			n.startTagWatch(d)
		}
	})
	if refused != nil {
		return refused
	}

	// Clear the read deadline, because a watcher may stay silent forever. If the node is stopping, this may also clear
	// the deadline with which c.finish ends the read, so set that deadline again.
	_ = c.SetReadDeadline(time.Time{})
	if n.ctx.Err() != nil {
		_ = c.SetReadDeadline(longAgo)
	}

	var reading sync.WaitGroup
	reading.Go(func() {
		in.Release()
		_, _ = io.Copy(io.Discard, c.Conn) // until the client hangs up, or the node stops
		n.do(func(d *driver) { d.removeWatcher(w) })
		c.finish(n.cfg.StopTimeout) // the client may still read the last events
	})

	// A watcher may pause for any time, as a pager does. Meanwhile watcher.add counts the events that do not fit.
	c.allowWrite(time.Time{})
	for range w.wake {
		if _, err := c.Write(w.take()); err != nil {
			break
		}
	}
	_ = c.Close()
	reading.Wait()
	return errDisconnected
}

func (d *driver) addWatcher(w *watcher) error {
	if len(d.watchers) >= maxWatchers {
		return fmt.Errorf("node %d has reached the limit of %d watchers; stop one and try again",
			d.cfg.ID, maxWatchers)
	}

	d.watchers = append(d.watchers, w)
	d.reportEstimate()
	d.reportTestError()
	return nil
}

// removeWatcher ends a subscription. The watcher can still take the events that are already queued.
func (d *driver) removeWatcher(w *watcher) {
	d.watchers = slices.DeleteFunc(d.watchers, func(other *watcher) bool { return other == w })
	d.stopTagWatchIfUnused()
	close(w.wake)
}
