package observe

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

// Event is an event that a node reported, or a change of the node's own state.
type Event struct {
	wire.Event
	State string `json:"state,omitempty"` // of a nodeEvent

	Name string `json:"node_name,omitempty"` // of Node, see nodename.Table.Name

	// SinceAccepted is how long a delivery came after its message was accepted.
	SinceAccepted time.Duration `json:"-"`
}

// nodeEvent is the kind of events about the state of a node.
const nodeEvent = "node"

// The states of a node.
const (
	nodeJoined      = "joined"
	nodeBack        = "back"
	nodeEnded       = "ended"
	nodeUnreachable = string(cluster.NodeUnreachable)
)

func nodeChanged(id int, state string) Event {
	return Event{Event: wire.Event{Event: nodeEvent, Node: id, TimeNS: time.Now().UnixNano()}, State: state}
}

// WriteText writes the event as a line.
func (e Event) WriteText(p text.Page) error {
	_, err := fmt.Fprintf(p, "%s  %s  %s\n", clock(e.TimeNS), p.FullName(e.Node), e.text(p))
	return err
}

func (e Event) text(p text.Page) string {
	switch e.Event.Event {
	case wire.DeliveryEvent:
		excerpt, _, err := gossip.ParseID(e.ID)
		if err != nil {
			excerpt = e.ID
		}
		excerpt = `"` + text.Printable(text.Excerpt(excerpt, 24)) + `"` + MessageSuffix(e.Topic, e.Urgent)
		if e.From == 0 {
			return "accepted " + excerpt
		}
		by := ""
		if e.Repair {
			by = ", by repair"
		}
		return fmt.Sprintf("received %s from %s, hop %d%s", excerpt, p.Node(e.From), e.Hops, by)
	case wire.LinkEvent:
		return fmt.Sprintf("link to %s %s", p.Node(e.Peer), text.Printable(e.Link))
	case wire.MemberEvent:
		return fmt.Sprintf("member %s %s (%s)", p.Node(e.Peer), text.Printable(e.Member),
			Why(e.Node, wire.Member{ID: e.Peer, State: e.Member, By: e.From, Cause: e.Cause}))
	case wire.ViewEvent:
		if len(e.Peers) == 0 {
			return "has no peers"
		}
		return "has peers " + p.NodeList(e.Peers)
	case wire.StateEvent:
		if e.From == 0 {
			return text.Printable(text.KeyValue(e.Key, e.Kind, e.Value)) + ", written here"
		}
		return text.Printable(text.KeyValue(e.Key, e.Kind, e.Value)) + ", from " + p.Node(e.From)
	case wire.TagEvent:
		return fmt.Sprintf("tag %s of %s %s", text.Printable(e.Tag), p.Node(e.Peer), text.Printable(e.Change))
	case wire.EstimateEvent:
		return fmt.Sprintf("estimates %.6g", *cmp.Or(e.Estimate, new(math.NaN())))
	case wire.ModelEvent:
		return fmt.Sprintf("has a test error of %.4f", *cmp.Or(e.TestError, new(math.NaN())))
	case wire.MissedEvent:
		return fmt.Sprintf("missed %s: the watcher could not keep up", text.Count(e.Missed, "event"))
	case nodeEvent:
		return cmp.Or(map[string]string{nodeBack: "is back", nodeEnded: "exited"}[e.State], e.State)
	}
	return text.Printable(e.Event.Event)
}

// Why says in words why a node thinks something of a member.
func Why(node int, m wire.Member) string {
	switch {
	case m.By == 0:
	case m.By == m.ID && m.State == gossip.Dead.String():
		return "it has shut down"
	case m.By == m.ID:
		return "heard from it"
	case m.By == node && m.State == gossip.Left.String():
		return "evicted here"
	default:
		return fmt.Sprintf("reported by %d", m.By)
	}
	words := map[string]string{"contact": "initial contact", "itself": "this node"}
	return cmp.Or(words[m.Cause], text.Printable(m.Cause))
}

// WatchOptions say what is watched, and who gets the events. Only one function is called at a time.
type WatchOptions struct {
	Query wire.WatchRequest
	Begun func(nodes int, unreachable []int) // how many nodes are watched, and which ones do not reply
	Tell  func(events []Event) error         // in the order of time; an error ends the watch
	Over  func()                             // the network was stopped
}

// Watch reports the events of a network until ctx ends or somebody stops the network.
func Watch(ctx context.Context, network *cluster.Network, o WatchOptions) error {
	ctx, cancel := context.WithCancel(ctx)
	w := &watcher{WatchOptions: o, events: make(chan Event, 1024)}
	defer w.nodes.Wait()
	defer cancel()
	clients, dead, err := openClients(ctx, network, "")
	if err != nil {
		return nil // the context has ended
	}
	w.network.Store(network)
	w.clocks.Store(network.Clocks(ctx))
	w.nodes.Go(func() {
		for wait.Sleep(ctx, 10*time.Second) { // clocks drift, and silent hosts come back
			w.clocks.Store(w.network.Load().Clocks(ctx))
		}
	})
	var unreachable []int
	for _, c := range clients {
		if c.err != nil {
			unreachable = append(unreachable, c.node)
		}
		w.nodes.Go(func() { w.follow(ctx, c.node, c.value, nodeBack) })
	}
	for _, id := range dead {
		w.nodes.Go(func() { w.follow(ctx, id, nil, nodeBack) })
	}
	o.Begun(len(clients)-len(unreachable), unreachable)
	return w.run(ctx)
}

// watcher watches all nodes of a network. Each node has a goroutine, which only sends events.
type watcher struct {
	WatchOptions
	network atomic.Pointer[cluster.Network] // with its current nodes
	clocks  atomic.Pointer[cluster.Clocks]
	nodes   sync.WaitGroup
	events  chan Event
}

// run passes events to Tell until ctx ends, the network ends, or Tell fails.
func (w *watcher) run(ctx context.Context) error {
	for tick := time.Tick(time.Second); ; {
		select {
		case <-ctx.Done():
			return nil
		case e := <-w.events:
			if err := w.Tell(w.collect(e)); err != nil {
				return err
			}
		case <-tick:
			if ended, err := w.refresh(ctx); ended {
				return err
			}
		}
	}
}

// collect returns an event and those that come soon after it, in the order of time: those of different
// nodes may come in the wrong order. The delay is too short to be noticed.
func (w *watcher) collect(first Event) []Event {
	events := []Event{first}
	for settled := time.After(20 * time.Millisecond); ; {
		select {
		case e := <-w.events:
			events = append(events, e)
		case <-settled:
			slices.SortStableFunc(events, func(a, b Event) int { return cmp.Compare(a.TimeNS, b.TimeNS) })
			return events
		}
	}
}

// refresh starts to follow new nodes, and reports whether the network has ended.
func (w *watcher) refresh(ctx context.Context) (ended bool, err error) {
	before := w.network.Load()
	now, err := before.Reload()
	if err != nil {
		ended, err = before.HasEnded(err)
		if ended && err == nil {
			w.Over()
		}
		return ended, err
	}
	w.network.Store(now)
	for _, node := range now.Record().Nodes {
		if before.CheckNode(node.ID) != nil {
			w.nodes.Go(func() { w.follow(ctx, node.ID, nil, nodeJoined) })
		}
	}
	return false, nil
}

// follow passes on the events of one node until ctx ends. If c is nil, it connects to the node as soon as
// this replies, and then reports state.
func (w *watcher) follow(ctx context.Context, id int, c *client.Client, state string) {
	for {
		if c != nil {
			_ = c.Watch(ctx, w.Query, func(e wire.Event) { w.send(ctx, w.convert(e)) })
			_ = c.Close()
			if state = nodeEnded; w.network.Load().Unreachable(id) {
				state = nodeUnreachable
			}
			w.send(ctx, nodeChanged(id, state))
			state = nodeBack
		}
		if !wait.Sleep(ctx, retryAfter) {
			return
		}
		if c, _ = w.network.Load().Dial(ctx, id); c != nil {
			w.send(ctx, nodeChanged(id, state))
		}
	}
}

// convert gives an event the time of this machine.
func (w *watcher) convert(e wire.Event) Event {
	clocks, converted := w.clocks.Load(), Event{Event: e}
	converted.TimeNS = clocks.Convert(e.Node, e.TimeNS)
	if _, accepted, err := gossip.ParseID(e.ID); err == nil {
		converted.SinceAccepted = time.Duration(converted.TimeNS - clocks.Convert(e.Origin, accepted))
	}
	return converted
}

// send passes an event on, unless the watch has ended: a connection that ends then does not mean that its
// node has ended.
func (w *watcher) send(ctx context.Context, e Event) {
	if ctx.Err() != nil {
		return
	}
	select {
	case w.events <- e:
	case <-ctx.Done():
	}
}

// AwaitEnd waits until the network or ctx ends. It is an error if the network ended although nobody
// stopped it.
func AwaitEnd(ctx context.Context, network *cluster.Network) (ended bool, err error) {
	for wait.Sleep(ctx, 500*time.Millisecond) {
		if _, err = network.Reload(); err != nil {
			if ended, err = network.HasEnded(err); ended {
				return true, err
			}
		}
	}
	return false, nil
}
