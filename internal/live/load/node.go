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
	// Await only has to wait for a number of messages.
	Await(ctx context.Context, wanted wire.AwaitRequest) (wire.AwaitReply, error)
	Deliveries(ctx context.Context, from int) ([]wire.Delivery, error)
	Close() error
}

// A Network can be loaded.
type Network interface {
	Record() record.Network
	Nodes(ctx context.Context) ([]cluster.NodeInfo, error)
	ProcessorTimes() map[int]time.Duration // by node
	Clocks(ctx context.Context) *cluster.Clocks
	Dial(ctx context.Context, id int) (Node, error) // several goroutines may call it at once
}

// ClusterNetwork is a running network of this program.
type ClusterNetwork struct{ *cluster.Network }

// Nodes fails if the network has ended, even if nobody stopped it.
func (n ClusterNetwork) Nodes(ctx context.Context) ([]cluster.NodeInfo, error) {
	now, err := n.Reload()
	if err != nil {
		return nil, err
	}
	return now.Nodes(ctx)
}

// ProcessorTimes includes nodes that were restarted since the network was opened.
func (n ClusterNetwork) ProcessorTimes() map[int]time.Duration {
	now, err := n.Reload()
	if err != nil {
		return nil
	}
	return now.ProcessorTimes()
}

// Dial also finds a node that was restarted since the network was opened.
func (n ClusterNetwork) Dial(ctx context.Context, id int) (Node, error) {
	node, err := n.Network.Dial(ctx, id)
	if err != nil {
		if now, reloading := n.Reload(); reloading == nil {
			node, err = now.Dial(ctx, id)
		}
	}
	return node, err
}

// A target is a node of a run.
type target struct {
	id, pid int
	err     error         // why it does not reply any more
	cpu     time.Duration // used before the load; 0 where unknown
	traffic wire.Traffic  // before the load
	fetched int           // deliveries that were there before the load, or were fetched since
	lastNS  int64         // the time of the last of these messages
	missing int           // messages of the run that are not among them

	countedPID int // the process whose deliveries have been counted; 0 if there is none

	// For nodes at which messages are published:
	accepted   []message
	refused    int
	refusal    error         // the first one
	unanswered int           // messages without a reply, which it may have accepted
	behind     time.Duration // the longest delay behind the plan
	broken     error         // why it can get no more messages
}

// publish publishes messages at the node.
func (n *target) publish(ctx context.Context, node Node, p Plan, messages Source, begin time.Time) {
	s := Stream{Window: p.Window, ReplyTimeout: replyTimeout}
	s.Answered = func(sent client.PublishRequest, a wire.PostReply, err error) {
		m := message{Key: gossip.Key{Origin: gossip.NodeID(a.Node)}}
		if p.Rate > 0 {
			due := begin.Add(p.due(sent.Number))
			m.planned, n.behind = due.UnixNano(), max(n.behind, sent.Sent.Sub(due))
		}
		if err == nil {
			_, m.Time, err = gossip.ParseIDBytes([]byte(a.ID))
		}
		if err == nil {
			n.accepted = append(n.accepted, m)
			return
		}
		n.refused++
		n.refusal = cmp.Or(n.refusal, err)
	}
	n.broken = s.Run(ctx, node, messages)
	n.unanswered = s.Unanswered()
}

// await returns when the node has the missing messages, or at the deadline.
func (n *target) await(ctx context.Context, network Network, deadline time.Time) {
	left := time.Until(deadline)
	if n.missing == 0 || left <= 0 || ctx.Err() != nil {
		return
	}
	const replyMargin = 2 * time.Second // for the reply that the wait timed out
	await := func(ctx context.Context, node Node) error {
		_, err := node.Await(ctx, wire.AwaitRequest{
			Messages: n.fetched + n.missing, TimeoutMS: left.Milliseconds()})
		return err
	}
	n.ask(ctx, network, left+replyMargin, "wait for the messages of node %d", await)
	if ctx.Err() != nil { // the user interrupted it
		n.err = nil
	}
}

// fetch asks the node for its new deliveries. They have the times of this machine.
func (n *target) fetch(ctx context.Context, network Network, clocks *cluster.Clocks) (
	arrived []wire.Delivery) {
	fetch := func(ctx context.Context, node Node) (err error) {
		arrived, err = node.Deliveries(ctx, n.fetched)
		n.fetched += len(arrived)
		// If the node forgets messages, that count falls behind, and some deliveries come again.
		isLast := func(d wire.Delivery) bool { return d[1] == n.lastNS }
		if arrived = arrived[slices.IndexFunc(arrived, isLast)+1:]; len(arrived) > 0 {
			n.lastNS = arrived[len(arrived)-1][1]
		}
		return err
	}
	n.ask(ctx, network, observe.Timeout, "fetch the deliveries of node %d", fetch)
	for i, d := range arrived {
		arrived[i][2] = clocks.Convert(n.id, d[2])
	}
	return arrived
}

// ask connects to the node and calls request. what describes the request, as a format for the node's id.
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
	if pid := node.Identity().PID; pid != n.pid { // it was restarted, and counts from 0
		n.pid, n.cpu, n.traffic, n.fetched, n.lastNS = pid, 0, wire.Traffic{}, 0, 0
	}
	if err := request(ctx, node); err != nil {
		n.err = fmt.Errorf(what+": %w", n.id, err)
	}
}
