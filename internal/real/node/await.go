package node

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// storeWaiter is the state of an /AWAIT request: a client waits for messages to appear in the store.
type storeWaiter struct {
	wanted wire.AwaitRequest
	text   string // the text of the wanted message, if the request names the message by ID
	seen   int    // the store position up to which messages were checked; used only for a time range or an ID

	// keys holds the keys (origin and time) of the stored messages that have the time of the wanted ID. It also holds a
	// key whose message has the wrong text, because the store may later replace that text with the wanted one.
	keys []gossip.Key

	wire.AwaitReply // the reply so far
}

// newStoreWaiter validates a request, and converts the message IDs in it to times.
func newStoreWaiter(wanted wire.AwaitRequest) (*storeWaiter, error) {
	if wanted.ID != "" && wanted.Messages != 0 {
		return nil, errors.New("/AWAIT takes either id for one message, or messages for a count")
	}
	if wanted.FromID != "" && wanted.ToID == "" && wanted.ToNS == 0 {
		return nil, errors.New("/AWAIT needs to_id with from_id")
	}

	w := new(storeWaiter)
	idFields := []struct {
		name, id string // the name and the value of a field with a message ID
		timeName string // the name of the time field that a client can give instead of the ID
		ns       *int64 // that time field, which receives the time of the ID
	}{
		{"id", string(wanted.ID), "time_ns", &wanted.TimeNS},
		{"from_id", string(wanted.FromID), "from_ns", &wanted.FromNS},
		{"to_id", string(wanted.ToID), "to_ns", &wanted.ToNS},
	}
	for _, f := range idFields {
		if f.id == "" {
			continue
		}
		if *f.ns != 0 {
			return nil, fmt.Errorf("/AWAIT takes either %s or %s, not both", f.name, f.timeName)
		}
		text, ns, err := gossip.ParseID(f.id)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f.name, err)
		}
		*f.ns = ns
		if f.name == "id" {
			w.text = text
		}
	}

	if wanted.Topic != "" && !hasSpan(wanted) {
		return nil, errors.New("/AWAIT takes a topic only with a time range")
	}
	w.wanted = wanted
	return w, checkAwait(wanted)
}

// satisfied updates the reply, and reports whether the store has what the client waits for.
func (w *storeWaiter) satisfied(store *gossip.Store) bool {
	switch {
	case w.wanted.ID != "":
		return w.holdsID(store)
	case hasSpan(w.wanted):
		return w.holdsSpan(store)
	case w.wanted.TimeNS != 0:
		return w.holdsKey(store)
	}

	// The request asks only for a number of messages.
	w.Messages = store.End()
	w.Held = w.Messages >= w.wanted.Messages
	return w.Held
}

// holdsKey implements satisfied for a request that names one message by its origin and time.
func (w *storeWaiter) holdsKey(store *gossip.Store) bool {
	at, found := store.Find(gossip.Key{Origin: gossip.NodeID(w.wanted.Origin), Time: w.wanted.TimeNS})
	w.Messages = store.End()
	w.Held = found
	if found {
		w.ReceivedNS = int64(store.At(at).Arrivals[0].At)
	}
	return w.Held
}

// holdsSpan implements satisfied for a request that counts the messages in a time range. It resumes where the last
// call stopped, so that a wait costs little per delivery.
func (w *storeWaiter) holdsSpan(store *gossip.Store) bool {
	origin := gossip.NodeID(w.wanted.Origin)
	for _, r := range store.From(w.seen) {
		inSpan := r.Message.Time >= w.wanted.FromNS && r.Message.Time <= w.wanted.ToNS
		if r.Message.Origin != origin || !inSpan || r.Message.Topic != w.wanted.Topic {
			continue
		}
		w.Messages++
		if w.Messages == w.wanted.Messages {
			w.ReceivedNS = int64(r.Arrivals[0].At)
		}
	}

	w.seen = store.End()
	w.Held = w.Messages >= w.wanted.Messages
	return w.Held
}

// holdsID implements satisfied for a request that names one message by its ID. An ID does not include the origin, so
// holdsID searches the store unless the request gives the origin too.
func (w *storeWaiter) holdsID(store *gossip.Store) bool {
	if w.wanted.Origin != 0 {
		w.keys = append(w.keys[:0], gossip.Key{Origin: gossip.NodeID(w.wanted.Origin), Time: w.wanted.TimeNS})
	} else {
		w.searchKeys(store)
	}

	w.Messages = store.End()
	for _, key := range w.keys {
		if at, found := store.Find(key); found && store.At(at).Message.Text == w.text {
			w.Held = true
			w.ReceivedNS = int64(store.At(at).Arrivals[0].At)
		}
	}
	return w.Held
}

// searchKeys adds to w.keys the keys that have the wanted time. It checks only the messages stored since the last
// call, and the newest first, because clients mostly ask for a recent message.
func (w *storeWaiter) searchKeys(store *gossip.Store) {
	for i := store.End() - 1; i >= max(w.seen, store.Start()); i-- {
		if !store.Has(i) {
			continue
		}
		if m := store.At(i).Message; m.Time == w.wanted.TimeNS {
			w.keys = append(w.keys, m.Key)
			if m.Text == w.text {
				break
			}
		}
	}
	w.seen = store.End()
}

// hasSpan reports whether a request has a time range.
func hasSpan(wanted wire.AwaitRequest) bool { return wanted.FromNS != 0 || wanted.ToNS != 0 }

func checkAwait(wanted wire.AwaitRequest) error {
	hasNegative := min(wanted.TimeNS, wanted.FromNS, wanted.ToNS) < 0 || wanted.Messages < 0 || wanted.Origin < 0
	isValidSpan := wanted.TimeNS == 0 && wanted.Origin > 0 && wanted.FromNS <= wanted.ToNS
	hasInvalidSpan := hasSpan(wanted) && !isValidSpan
	if hasNegative || wanted.Origin > gossip.MaxNodeID || hasInvalidSpan {
		return errors.New("/AWAIT takes origin and time_ns for one message, or messages for a count; " +
			"origin, from_ns and to_ns restrict the count to a time range; no value may be negative; " +
			"id, from_id and to_id can replace the times")
	}
	return nil
}

// awaitMessages waits until the node has the wanted messages, or ctx ends.
func (n *Node) awaitMessages(ctx context.Context, w *storeWaiter) wire.AwaitReply {
	w.Node = n.cfg.ID
	satisfied := func(d *driver) bool { return w.satisfied(d.core.Store()) }
	if !n.await(ctx, satisfied) {
		n.do(func(d *driver) { satisfied(d) }) // brings the reply up to date
	}
	return w.AwaitReply
}

// maxWaitMS is the longest timeout that a request may have, in milliseconds.
const maxWaitMS = 10 * 60 * 1000

// waitContext returns a context that ends after a request's timeout of ms milliseconds.
func waitContext(ctx context.Context, ms int64) (_ context.Context, cancel context.CancelFunc, _ error) {
	if ms < 0 || ms > maxWaitMS {
		return nil, nil, invalid(fmt.Errorf("timeout_ms must be between 0 and %d", maxWaitMS))
	}
	ctx, cancel = context.WithTimeout(ctx, time.Duration(ms)*time.Millisecond)
	return ctx, cancel, nil
}

// requestContext returns the context for a request that may block. The context ends when the node stops or the
// connection is evicted. The connection counts as silent during the request, so it can be evicted. Call the returned
// function before reading from the connection again.
//
// On a persistent connection, in is the connection's reader, and the context also ends when the client hangs up. On a
// one-shot connection, in is nil, because the client may close its side and still wait for the reply.
func (n *Node) requestContext(c *connection, in *wire.Reader) (context.Context, func()) {
	ctx, cancel := context.WithCancel(n.ctx)
	c.cancelRequest.Store(&cancel)
	c.silentSince.Store(time.Now().UnixNano())
	_ = c.SetReadDeadline(time.Time{})
	if c.evicted.Load() { // evict may have run before cancelRequest was set
		cancel()
	}

	var listening sync.WaitGroup
	if in != nil {
		listening.Go(func() {
			if in.Wait() != nil {
				cancel()
			}
		})
	}

	return ctx, func() {
		c.silentSince.Store(0)
		c.cancelRequest.Store(nil)
		_ = c.SetReadDeadline(longAgo) // interrupts in.Wait
		listening.Wait()
		cancel()
	}
}
