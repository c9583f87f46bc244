package load

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/real/client"
)

// A Node accepts messages, and reports their deliveries, like a *client.Client.
type Node interface {
	Identity() wire.Identity
	PublishStream(ctx context.Context, messages <-chan client.PublishRequest, window int,
		answered func(client.PublishRequest, wire.PostReply, error)) error
	// Await only needs to support requests for a number of messages.
	Await(ctx context.Context, wanted wire.AwaitRequest) (wire.AwaitReply, error)
	Deliveries(ctx context.Context, from int) ([]wire.Delivery, error)
	Close() error
}

// A Network is a running network that Run can measure.
type Network interface {
	Record() record.Network
	Nodes(ctx context.Context) ([]cluster.NodeInfo, error)
	ProcessorTimes() map[int]time.Duration // the CPU time used so far, by node ID
	Clocks(ctx context.Context) *cluster.Clocks
	Dial(ctx context.Context, id int) (Node, error) // several goroutines may call it at once
}

// ClusterNetwork is a running network of this program.
type ClusterNetwork struct{ *cluster.Network }

// Nodes returns the state of the nodes. It fails if the network was stopped or has ended by itself.
func (n ClusterNetwork) Nodes(ctx context.Context) ([]cluster.NodeInfo, error) {
	current, err := n.Reload()
	if err != nil {
		return nil, err
	}
	return current.Nodes(ctx)
}

// ProcessorTimes returns the CPU time of each node, including nodes that were restarted since the network was opened.
func (n ClusterNetwork) ProcessorTimes() map[int]time.Duration {
	current, err := n.Reload()
	if err != nil {
		return nil
	}
	return current.ProcessorTimes()
}

// Dial connects to a node, even if the node was restarted since the network was opened.
func (n ClusterNetwork) Dial(ctx context.Context, id int) (Node, error) {
	node, err := n.Network.Dial(ctx, id)
	if err != nil {
		if current, reloadErr := n.Reload(); reloadErr == nil {
			node, err = current.Dial(ctx, id)
		}
	}
	return node, err
}

// The indexes of the values in a wire.Delivery. Times are Unix ns.
const (
	deliveryOrigin    = 0 // the node that accepted the message
	deliveryOriginNS  = 1 // when the origin accepted the message
	deliveryArrivalNS = 2 // when the message first arrived at the reporting node
)

// A target is a node that takes part in a run.
type target struct {
	id, pid int
	err     error // why the node has stopped replying; nil while it replies

	cpuBefore     time.Duration // the CPU time that the node had used before the load; 0 if unknown
	trafficBefore wire.Traffic  // the node's counters before the load

	// fetched is the position in the node's list of deliveries at which the next fetch begins. It starts after
	// the deliveries that preceded the load.
	fetched int
	// lastFetchedNS is the deliveryOriginNS of the last fetched delivery. It serves as the ID of that message.
	lastFetchedNS int64

	missing    int // the number of the run's messages whose delivery has not been fetched
	countedPID int // the process whose deliveries have been counted; 0 if there is none

	// The remaining fields are only used if messages are published at the node.
	accepted   []message
	refused    int
	refusal    error         // the error of the first refused message
	unanswered int           // the number of messages without a reply; the node may have accepted them
	behind     time.Duration // the longest time by which a message was sent later than planned
	broken     error         // why no more messages can be sent to the node
}

// publish publishes messages at the node, and records its replies. begin is the time from which the plan counts.
func (n *target) publish(ctx context.Context, network Network, node Node, p Plan, messages Source, begin time.Time) {
	s := Stream{Window: p.Window, ReplyTimeout: replyTimeout}
	s.IsBusy = func(ctx context.Context) bool { return n.acceptsConnections(ctx, network) }
	s.Answered = func(request client.PublishRequest, reply wire.PostReply, err error) {
		var plannedNS int64
		if p.Rate > 0 {
			due := begin.Add(p.due(request.Number))
			plannedNS = due.UnixNano()
			n.behind = max(n.behind, request.Sent.Sub(due))
		}

		var acceptedNS int64
		if err == nil { // a reply with an invalid ID counts as a refusal too
			_, acceptedNS, err = gossip.ParseIDBytes([]byte(reply.ID))
		}
		if err != nil {
			n.refused++
			n.refusal = cmp.Or(n.refusal, err)
			return
		}

		key := gossip.Key{Origin: gossip.NodeID(reply.Node), Time: acceptedNS}
		n.accepted = append(n.accepted, message{Key: key, planned: plannedNS})
	}

	n.broken = s.Run(ctx, node, messages)
	n.unanswered = s.Unanswered()
}

// acceptsConnections reports whether the node answers on a new connection. A stalled node does not.
func (n *target) acceptsConnections(ctx context.Context, network Network) bool {
	node, err := network.Dial(ctx, n.id)
	if err != nil {
		return false
	}
	_ = node.Close()
	return true
}

// await returns when the node has the missing messages, or at the deadline.
func (n *target) await(ctx context.Context, network Network, deadline time.Time) {
	left := time.Until(deadline)
	if n.missing == 0 || left <= 0 || ctx.Err() != nil {
		return
	}

	await := func(ctx context.Context, node Node) error {
		wanted := wire.AwaitRequest{Messages: n.fetched + n.missing, TimeoutMS: left.Milliseconds()}
		_, err := node.Await(ctx, wanted)
		return err
	}
	n.ask(ctx, network, left, "wait for the messages of node %d", await)

	// The node is not at fault if the wait was interrupted or has timed out. The next fetch finds a stalled node.
	isTimedOut := !time.Now().Before(deadline)
	if ctx.Err() != nil || isTimedOut {
		n.err = nil
	}
}

// fetch asks the node for its new deliveries, and converts their arrival times to the clock of this machine.
func (n *target) fetch(ctx context.Context, network Network, clocks *cluster.Clocks) (
	arrived []wire.Delivery) {
	fetch := func(ctx context.Context, node Node) (err error) {
		arrived, err = node.Deliveries(ctx, n.fetched)
		n.fetched += len(arrived)

		// A node that forgets messages may repeat deliveries from the previous fetch. Skip them.
		isLastFetched := func(d wire.Delivery) bool { return d[deliveryOriginNS] == n.lastFetchedNS }
		if i := slices.IndexFunc(arrived, isLastFetched); i >= 0 {
			arrived = arrived[i+1:]
		}
		if len(arrived) > 0 {
			n.lastFetchedNS = arrived[len(arrived)-1][deliveryOriginNS]
		}
		return err
	}
	n.ask(ctx, network, observe.Timeout, "fetch the deliveries of node %d", fetch)

	for i, d := range arrived {
		arrived[i][deliveryArrivalNS] = clocks.Convert(n.id, d[deliveryArrivalNS])
	}
	return arrived
}

// ask connects to the node and calls request. A failure is recorded in n.err. The argument what describes the
// request in that error; it is a format string that takes the node's ID.
func (n *target) ask(ctx context.Context, network Network, within time.Duration, what string,
	request func(context.Context, Node) error) {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()

	node, err := network.Dial(ctx, n.id)
	if err != nil {
		n.err = err
		return
	}
	defer node.Close()

	if pid := node.Identity().PID; pid != n.pid { // the node was restarted, so its counters start from 0
		n.pid = pid
		n.cpuBefore = 0
		n.trafficBefore = wire.Traffic{}
		n.fetched = 0
		n.lastFetchedNS = 0
	}

	if err := request(ctx, node); err != nil {
		n.err = fmt.Errorf(what+": %w", n.id, err)
	}
}
