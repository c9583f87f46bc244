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

// Event is an event that a node reported, or a change of the node's own state, which the watch has noticed.
type Event struct {
	wire.Event
	State string `json:"state,omitempty"` // the node's new state; only set in a nodeEvent

	Name     string `json:"node_name,omitempty"`  // the name of the node; see nodename.Table.Name
	IDInFile string `json:"id_in_file,omitempty"` // see nodename.Table.IDInFile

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
		return e.deliveryText(p)
	case wire.LinkEvent:
		return fmt.Sprintf("link to %s %s", p.Node(e.Peer), text.Printable(e.Link))
	case wire.MemberEvent:
		reason := Why(e.Node, wire.Member{ID: e.Peer, State: e.Member, By: e.From, Cause: e.Cause})
		return fmt.Sprintf("member %s %s (%s)", p.Node(e.Peer), text.Printable(e.Member), reason)
	case wire.ViewEvent:
		if len(e.Peers) == 0 {
			return "has no peers"
		}
		return "has peers " + p.NodeList(e.Peers)
	case wire.StateEvent:
		entry := text.Printable(text.KeyValue(e.Key, e.Kind, e.Value))
		if e.From == 0 { // a client wrote the value
			return entry + ", written here"
		}
		return entry + ", from " + p.Node(e.From)
	case wire.TagEvent:
		return fmt.Sprintf("tag %s of %s %s", text.Printable(e.Tag), p.Node(e.Peer), text.Printable(e.Change))
	case wire.EstimateEvent:
		return fmt.Sprintf("estimates %.6g", valueOrNaN(e.Estimate))
	case wire.ModelEvent:
		return fmt.Sprintf("has a test error of %.4f", valueOrNaN(e.TestError))
	case wire.MissedEvent:
		if e.Missed == 0 {
			return "missed an unknown number of events: the connection to the node was lost"
		}
		return fmt.Sprintf("missed %s: the watcher could not keep up", text.Count(e.Missed, "event"))
	case nodeEvent:
		return e.stateText()
	}
	return text.Printable(e.Event.Event)
}

func (e Event) stateText() string {
	switch e.State {
	case nodeBack:
		return "is back"
	case nodeEnded:
		return "exited"
	}
	return e.State
}

func (e Event) deliveryText(p text.Page) string {
	messageText, _, err := gossip.ParseID(e.ID)
	if err != nil {
		messageText = e.ID
	}
	excerpt := text.Printable(text.Excerpt(messageText, 24))
	message := `"` + excerpt + `"` + text.MessageSuffix(e.Topic, e.Urgent)
	if e.From == 0 { // a client sent the message
		return "accepted " + message
	}

	byRepair := ""
	if e.Repair {
		byRepair = ", by repair"
	}
	return fmt.Sprintf("received %s from %s, hop %d%s", message, p.Node(e.From), e.Hops, byRepair)
}

func valueOrNaN(value *float64) float64 {
	if value == nil {
		return math.NaN()
	}
	return *value
}

// Why says in words why a node believes a member to be in its current state.
func Why(node int, m wire.Member) string {
	reportedItself := m.By == m.ID
	switch {
	case m.By == 0: // no node has reported the state
		words := map[string]string{"contact": "initial contact", "itself": "this node"}
		return cmp.Or(words[m.Cause], text.Printable(m.Cause))
	case reportedItself && m.State == gossip.Dead.String():
		return "it has shut down"
	case reportedItself:
		return "heard from it"
	case m.By == node && m.State == gossip.Left.String():
		return "evicted here"
	}
	return fmt.Sprintf("reported by %d", m.By)
}

// WatchOptions say what is watched, and who gets the events. The callbacks are never called concurrently.
type WatchOptions struct {
	Query wire.WatchRequest

	// Begun is called once, with the number of watched nodes and the IDs of the nodes that do not reply. The
	// watched nodes report all events that happen after this call.
	Begun func(nodes int, unreachable []int)
	// Tell is called with events that are ordered by time. An error ends the watch.
	Tell func(events []Event) error
	// Over is called when the network has been stopped.
	Over func()
}

// Watch reports the events of a network until ctx ends or somebody stops the network.
func Watch(ctx context.Context, network *cluster.Network, o WatchOptions) error {
	ctx, cancel := context.WithCancel(ctx)
	w := &watcher{WatchOptions: o, events: make(chan Event, 1024), createdNS: network.Record().CreatedNS}
	defer w.tasks.Wait()
	defer cancel()

	w.network.Store(network)
	clients, dead := askAll(network, func(id int) (*client.Client, error) { return w.subscribe(ctx, id) })
	if ctx.Err() != nil {
		closeClients(clients)
		return nil
	}

	w.clocks.Store(network.Clocks(ctx))
	w.tasks.Go(func() {
		for wait.Sleep(ctx, 10*time.Second) { // clocks drift, and silent hosts come back
			w.clocks.Store(w.network.Load().Clocks(ctx))
		}
	})

	var unreachable []int
	for _, c := range clients {
		if c.err != nil {
			unreachable = append(unreachable, c.node)
		}
		w.tasks.Go(func() { w.follow(ctx, c.node, c.value, nodeBack) })
	}
	for _, id := range dead { // a dead node may be restarted
		w.tasks.Go(func() { w.follow(ctx, id, nil, nodeBack) })
	}

	o.Begun(len(clients)-len(unreachable), unreachable)
	return w.run(ctx)
}

// watcher watches all nodes of a network. Each node has a goroutine, which sends the node's events to one channel.
type watcher struct {
	WatchOptions
	network atomic.Pointer[cluster.Network] // reloaded every second, so that it includes new nodes
	clocks  atomic.Pointer[cluster.Clocks]
	tasks   sync.WaitGroup // the goroutines of the nodes, and the one that measures the clocks
	events  chan Event

	createdNS int64 // when the network was created, in Unix ns
}

// run passes events to Tell until ctx ends, the network ends, or Tell fails.
func (w *watcher) run(ctx context.Context) error {
	tick := time.Tick(time.Second)
	for {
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

// collect returns an event together with the events that follow it within a short delay. It sorts them by time,
// because the events of different nodes may arrive out of order. The delay is too short to be noticed.
func (w *watcher) collect(first Event) []Event {
	events := []Event{first}
	settled := time.After(20 * time.Millisecond)
	for {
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
	current, err := before.Reload()
	if err != nil {
		ended, err = before.HasEnded(err)
		if ended && err == nil {
			w.Over()
		}
		return ended, err
	}

	w.network.Store(current)
	for _, node := range current.Record().Nodes {
		isNew := before.CheckNode(node.ID) != nil
		if isNew {
			w.tasks.Go(func() { w.follow(ctx, node.ID, nil, nodeJoined) })
		}
	}
	return false, nil
}

// subscribe connects to a node, and returns when the node has begun to queue its events for that connection.
func (w *watcher) subscribe(ctx context.Context, id int) (*client.Client, error) {
	c, err := w.network.Load().Dial(ctx, id)
	if err != nil {
		return nil, err
	}

	const timeout = 10 * time.Second // the node has just answered, but may have been suspended since
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if err := c.StartWatch(ctx, w.Query); err != nil {
		_ = c.Close()
		return nil, err
	}
	return c, nil
}

// follow forwards the events of one node until ctx ends, and reconnects whenever the connection ends. c is nil if
// the node is not connected yet. In that case, follow reports stateOnConnect as soon as the node replies.
func (w *watcher) follow(ctx context.Context, id int, c *client.Client, stateOnConnect string) {
	for {
		for c != nil {
			_ = c.ReadEvents(ctx, func(e wire.Event) { w.send(ctx, w.convert(e)) }) // until the connection ends
			_ = c.Close()
			c = w.reconnect(ctx, id, c.Identity().PID)
			stateOnConnect = nodeBack
		}

		if !wait.Sleep(ctx, retryAfter) {
			return
		}
		c, _ = w.subscribe(ctx, id)
		if c != nil {
			w.send(ctx, nodeChanged(id, stateOnConnect))
		}
	}
}

// reconnect subscribes again after the connection to the process pid has ended, and reports what has happened to the
// node. It returns nil if the node does not reply.
func (w *watcher) reconnect(ctx context.Context, id, pid int) *client.Client {
	end := nodeChanged(id, nodeEnded)
	c, _ := w.subscribe(ctx, id)

	switch {
	case c == nil:
		if w.network.Load().Unreachable(id) {
			end.State = nodeUnreachable
		}
		w.send(ctx, end)
	case c.Identity().PID == pid: // only the connection was lost, and with it an unknown number of events
		w.send(ctx, Event{Event: wire.Event{Event: wire.MissedEvent, Node: id, TimeNS: end.TimeNS}})
	default:
		w.send(ctx, end)
		w.send(ctx, nodeChanged(id, nodeBack))
	}
	return c
}

// convert converts the time of an event to the clock of this machine, and sets SinceAccepted.
func (w *watcher) convert(e wire.Event) Event {
	clocks := w.clocks.Load()
	converted := Event{Event: e}
	converted.TimeNS = clocks.Convert(e.Node, e.TimeNS)
	if _, accepted, err := gossip.ParseID(e.ID); err == nil {
		sentNS := SentNS(w.createdNS, clocks.Convert(e.Origin, accepted), converted.TimeNS)
		converted.SinceAccepted = time.Duration(converted.TimeNS - sentNS)
	}
	return converted
}

// send queues an event, unless the watch has ended. The end of the watch closes all connections, and reconnect then
// reports the exit of each node. These false events must be dropped. The select alone would not ensure that, because it
// picks at random if both cases are ready.
func (w *watcher) send(ctx context.Context, e Event) {
	if ctx.Err() != nil {
		return
	}
	select {
	case w.events <- e:
	case <-ctx.Done():
	}
}

// AwaitEnd waits until the network or ctx ends, and reports whether the network has ended. If the network has ended
// although nobody stopped it, AwaitEnd also returns an error.
func AwaitEnd(ctx context.Context, network *cluster.Network) (ended bool, err error) {
	for wait.Sleep(ctx, 500*time.Millisecond) {
		_, openErr := network.Reload()
		if openErr == nil {
			continue
		}
		if ended, err = network.HasEnded(openErr); ended {
			return true, err
		}
	}
	return false, nil
}
