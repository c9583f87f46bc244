package observe

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/model/flags"
	"gossip/internal/model/spread"
	"gossip/internal/real/client"
)

// Spread says how many nodes have a message. For several messages, it counts the nodes that have all of them.
type Spread struct {
	Reached  int      `json:"reached"`
	Nodes    int      `json:"nodes"` // the number of live nodes; with a topic, of its live subscribers
	Coverage float64  `json:"coverage"`
	TookMS   *float64 `json:"took_ms"` // null if too few nodes were reached

	Byzantine []int `json:"byzantine,omitempty"` // live nodes that misbehave; not counted

	topic string // the topic of the message; "" if it has none
}

// WriteText writes how many nodes were reached. It writes nothing if too few nodes were reached.
func (s *Spread) WriteText(p text.Page) error {
	if s == nil || s.TookMS == nil {
		return nil
	}

	took := time.Duration(*s.TookMS * float64(time.Millisecond))
	p.Printf("Reached %d of %s (%s) in %s\n", s.Reached, text.Amount(s.Nodes, s.noun()),
		text.Percent(s.Reached, s.Nodes), text.ShortTime(took))
	return nil
}

func (s *Spread) noun() string { return countedNoun(len(s.Byzantine), s.topic) }

// WaitOptions say when a wait ends.
type WaitOptions struct {
	Coverage flags.Fraction // the fraction of the live nodes that must have the message
	Timeout  time.Duration

	// Patient says that Timeout is only a default, which the wait adapts to the network:
	//   - If messages can wait for timers, Timeout counts from the last time that a node had messages pending; see
	//     wire.Status.Pending.
	//   - If the protocol repairs losses only at long intervals, Timeout is extended by one such interval.
	//   - Timeout is extended by the LatencyAllowance.
	Patient bool
	// AwaitsHeal keeps the wait going while any fault leaves nodes without a path, since another command may heal
	// the fault. Without AwaitsHeal, only a fault with an end time keeps the wait going.
	AwaitsHeal bool

	Progress func(reached, live int) // called several times a second; required
}

// Waiter waits until enough of the live nodes have a message. It connects to the nodes before the message is
// published.
type Waiter struct {
	WaitOptions
	topic   string // if set, only the topic's subscribers count
	network *cluster.Network
	clients []nodeClient // the connections to the live honest nodes
	clocks  *cluster.Clocks
	note    func(note.Note) // see OriginOptions.Note

	byzantine []int // the live Byzantine nodes, which are not among the clients
	dead      []int // the nodes that were dead before the wait

	// awaitsTimers says that Timeout counts from the last time that a node had messages pending.
	awaitsTimers bool
}

func newWaiter(ctx context.Context, network *cluster.Network, origin int, o OriginOptions) (*Waiter, error) {
	clients, dead, err := openClients(ctx, network, o.Topic)
	if err != nil {
		return nil, err
	}
	if len(dead) > 0 {
		o.Note(deadNote(dead))
	}

	w := &Waiter{
		WaitOptions: *o.Wait,
		topic:       o.Topic,
		network:     network,
		clocks:      network.Clocks(ctx),
		note:        o.Note,
		dead:        dead,
	}
	rec := network.Record()
	if w.Patient {
		w.adaptTimeout(rec)
		w.Timeout += LatencyAllowance(rec, origin)
	}

	for _, c := range clients {
		if rec.Conduct(c.node) == gossip.Honest {
			w.clients = append(w.clients, c)
		} else {
			w.byzantine = append(w.byzantine, c.node)
			closeClients([]nodeClient{c}) // the wait does not ask this node
		}
	}

	if len(w.clients) == 0 && len(w.byzantine) > 0 {
		return nil, problem.Usagef("all live %[1]ss are Byzantine, so there is no honest %[1]s to wait for",
			nodeNoun(o.Topic)).
			Offer("to clear the faults", "heal")
	}
	if len(w.byzantine) > 0 {
		o.Note(note.Newf("%s Byzantine and not counted", text.NodesAre(w.byzantine)))
	}

	corrupts := func(id int) bool { return rec.Conduct(id).Forwarding() == gossip.Corrupts }
	if !rec.NodeSettings().Signed && slices.ContainsFunc(w.byzantine, corrupts) {
		o.Note(note.Newf("without --signed, a node with a changed text counts as reached; trace lists them"))
	}
	return w, nil
}

// deadNote names the nodes that a result leaves out because their processes have ended.
func deadNote(dead []int) note.Note { return note.Newf("%s dead and not counted", text.NodesAre(dead)) }

// adaptTimeout adapts the default timeout to the protocol of a network; see WaitOptions.Patient.
func (w *Waiter) adaptTimeout(rec record.Network) {
	// A node that missed the message may have to wait a whole interval for its repair. So add one interval, unless the
	// timeout already spans at least two intervals.
	if interval := rec.RepairInterval(); interval > w.Timeout/2 {
		w.Timeout += interval
	}
	w.awaitsTimers = rec.ProtocolInfo().Waits
}

// Close closes the connections. A nil Waiter has none.
func (w *Waiter) Close() {
	if w != nil {
		closeClients(w.clients)
	}
}

// errNodeEnded means that a node has ended during the wait.
var errNodeEnded = errors.New("the node has exited")

// errUnreachable means that the host of a node does not respond. That can last long, so the wait gives up on the node.
var errUnreachable = errors.New("the node is unreachable")

const (
	// progressInterval is the time between two reports of progress.
	progressInterval = 200 * time.Millisecond
	// pathCheckDelay is how long a wait lasts before it looks for nodes without a path. So a short wait avoids the
	// requests for that check.
	pathCheckDelay = progressInterval
	// countingTime is how long a wait continues after its goal has become unattainable, to count the nodes that
	// still get the message.
	countingTime = time.Second
)

// A tally is what a wait has found out so far.
type tally struct {
	live        int             // the number of live nodes that count
	awaited     []int           // the nodes whose result is not known yet, ascending
	reached     []int           // the nodes that have the messages
	times       []time.Duration // how long each of the reached nodes took
	lacking     []int           // the nodes that lacked messages at the end of the wait
	ended       []int           // the nodes that have ended before they reported the messages
	unreachable []int           // the nodes whose host does not respond

	cutOff         []int          // the nodes that had no path when paths were checked
	cutOffAdvice   problem.Advice // how these nodes can get a path
	hasTooFewPaths bool           // the goal cannot be met, because too many nodes will stay without a path
}

// add records the result of Waiter.await for one node.
func (t *tally) add(r reply[time.Duration]) {
	t.awaited = slices.DeleteFunc(t.awaited, func(id int) bool { return id == r.node })
	switch r.err {
	case nil:
		t.reached = append(t.reached, r.node)
		t.times = append(t.times, r.value)
	case errNodeEnded:
		t.live--
		t.ended = append(t.ended, r.node)
	case errUnreachable:
		t.unreachable = append(t.unreachable, r.node)
	default: // the wait has ended
		t.lacking = append(t.lacking, r.node)
	}
}

// Wait returns when enough nodes have the wanted messages: a single message, or all messages of a time span.
// TookMS counts from the acceptance of the last message. If ctx ends, the Spread is nil, because nothing is known.
func (w *Waiter) Wait(ctx context.Context, wanted wire.AwaitRequest) (*Spread, error) {
	t := w.collect(ctx, wanted)
	reached := len(t.reached)

	// Dead nodes lower the goal, but not if the whole network has ended.
	all := len(w.clients) + len(w.dead)
	if reached < w.Coverage.Of(all) {
		if err := w.network.CheckRunning(); err != nil {
			result := w.newSpread(reached, len(w.clients))
			return result, problem.Wrap(err, "reached only %d of %s", reached, text.Amount(result.Nodes, result.noun()))
		}
	}
	if len(t.ended) > 0 {
		slices.Sort(t.ended)
		w.note(deadNote(t.ended))
	}

	result := w.newSpread(reached, t.live)
	enough := w.Coverage.Of(t.live)
	switch {
	case t.live > 0 && reached >= enough:
		slices.Sort(t.times)
		result.TookMS = new(text.Milliseconds(t.times[enough-1])) // the time of the node that completed the goal
		return result, nil
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case t.live == 0:
		return result, &problem.Error{
			Kind: problem.NotRunning,
			Text: "all " + nodeNoun(w.topic) + "s exited while the command was waiting",
		}
	case len(t.unreachable) > 0:
		slices.Sort(t.unreachable)
		return result, w.unattainableError(result, text.NodesAre(t.unreachable)+" unreachable",
			problem.Offer("to see the hosts and, once they are reachable, each node's message count", "list-nodes"))
	case t.hasTooFewPaths:
		return result, w.unattainableError(result, noPathText(t.cutOff, wanted.Origin), t.cutOffAdvice)
	}
	return result, w.timeoutError(ctx, result, t, wanted)
}

func (w *Waiter) newSpread(reached, nodes int) *Spread {
	return &Spread{
		Reached:   reached,
		Nodes:     nodes,
		Coverage:  spread.Coverage(reached, nodes),
		Byzantine: w.byzantine,
		topic:     w.topic,
	}
}

// collect gathers the replies of the nodes until enough nodes have the messages, the goal has become unattainable,
// or the wait times out.
func (w *Waiter) collect(ctx context.Context, wanted wire.AwaitRequest) *tally {
	var tasks sync.WaitGroup
	waiting, cancel := w.withTimeout(ctx, &tasks)
	defer tasks.Wait()
	defer cancel()

	t := &tally{live: len(w.clients)}
	replies := make(chan reply[time.Duration], len(w.clients)) // never full: sending does not block
	for _, c := range w.clients {
		t.awaited = append(t.awaited, c.node)
		tasks.Go(func() {
			took, err := w.await(waiting, c.node, c.value, wanted)
			replies <- reply[time.Duration]{c.node, took, err}
		})
	}

	// The paths are checked once, and again whenever a node has ended.
	pathRequests := make(chan struct{}, 1)
	defer close(pathRequests)
	pathRequests <- struct{}{}
	found := make(chan paths)
	tasks.Go(func() { w.findPathsLater(waiting, pathRequests, found) })

	// Canceling makes all remaining calls of await return, and their replies end the loop.
	cancelAfterCounting := sync.OnceFunc(func() { time.AfterFunc(countingTime, cancel) })
	tick := time.Tick(progressInterval)
	for len(t.awaited) > 0 && len(t.reached) < w.Coverage.Of(t.live) {
		select {
		case <-tick:
			w.Progress(len(t.reached), t.live)
		case r := <-replies:
			t.add(r)
			if r.err == errNodeEnded && len(pathRequests) == 0 {
				pathRequests <- struct{}{}
			}
		case p := <-found:
			w.checkPaths(t, p, wanted.Origin)
		}

		tooManyAreUnreachable := t.live-len(t.unreachable) < w.Coverage.Of(t.live)
		isUnattainable := t.hasTooFewPaths || tooManyAreUnreachable
		if !isUnattainable {
			continue
		}

		onlyCutOffRemain := t.hasTooFewPaths && len(t.awaited) <= len(t.cutOff)
		if onlyCutOffRemain {
			cancel() // no further node can get the messages, so there is nothing left to count
		} else {
			cancelAfterCounting()
		}
	}
	return t
}

// withTimeout returns a context that ends when the wait times out. With w.awaitsTimers, that moment depends on the
// nodes, so withTimeout adds a task that polls them until the context ends.
func (w *Waiter) withTimeout(ctx context.Context, tasks *sync.WaitGroup) (context.Context, context.CancelFunc) {
	if !w.awaitsTimers {
		return context.WithTimeout(ctx, w.Timeout)
	}

	ctx, cancel := context.WithTimeout(ctx, MaxPendingWait)
	tasks.Go(func() {
		defer cancel()
		// AwaitNonePending calls Network.Nodes, which modifies its receiver. Other goroutines read w.network, so this
		// one uses a copy.
		network := *w.network
		AwaitNonePending(ctx, &network, w.Timeout)
	})
	return ctx, cancel
}

// await waits until one node has the wanted messages, and returns the time from their acceptance to their arrival.
// If the connection breaks, or if c is nil because the node did not reply, await connects again.
func (w *Waiter) await(ctx context.Context, id int, c *client.Client,
	wanted wire.AwaitRequest) (time.Duration, error) {
	const maxWait = 10 * time.Minute // the longest wait that a node accepts
	deadline, _ := ctx.Deadline()
	lastNS := max(wanted.TimeNS, wanted.ToNS) // the time of a single message, or the end of a span; the other is 0
	accepted := w.clocks.Convert(wanted.Origin, lastNS)

	for {
		if c != nil {
			// The extra millisecond makes up for the rounding down to whole milliseconds.
			left := min(maxWait, time.Until(deadline)+time.Millisecond)
			wanted.TimeoutMS = max(left.Milliseconds(), 1)
			answer, err := c.Await(ctx, wanted)
			_ = c.Close()
			if err == nil && answer.Held {
				received := w.clocks.Convert(id, answer.ReceivedNS)
				return time.Duration(max(received-accepted, 0)), nil
			}
		}

		if !wait.Sleep(ctx, retryAfter) {
			return 0, ctx.Err()
		}
		network, err := w.network.Reload()
		switch {
		case errors.Is(err, problem.NotRunning):
			return 0, errNodeEnded
		case err != nil: // nothing is known about the node, for example because no file descriptor is free
			c = nil
		case !network.Alive(id):
			return 0, errNodeEnded
		case network.Unreachable(id):
			return 0, errUnreachable
		default:
			c, _ = network.Dial(ctx, id) // after an error, c is nil and the loop tries again
		}
	}
}
