package load

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/real/client"
)

const (
	// redialInterval is the time between two attempts to connect.
	redialInterval = 100 * time.Millisecond
	// deathGrace is how long a node may seem dead. A restart may end just after the record was read.
	deathGrace = time.Second
	// linkTimeout limits the wait for the links of a new process. A link to a dead peer never comes up.
	linkTimeout = 3 * time.Second
	// maxWriteAttempts is how often a batch is sent to a node that keeps closing the connection.
	maxWriteAttempts = 5
)

// An Origin is the node that takes a long input. Its process may be replaced meanwhile.
type Origin struct {
	Network *cluster.Network
	Node    int

	pid int // the process of the last connection; 0 before the first
}

// Set applies writes of the kind crdt.Set. If the node ends the connection, Set sends them again, which is safe only
// for this kind.
func (o *Origin) Set(ctx context.Context, writes []crdt.Write) (wire.WriteReply, error) {
	for attempt := 1; ; attempt++ {
		c, err := o.dial(ctx)
		if err != nil {
			return wire.WriteReply{}, err
		}

		writing, cancel := context.WithTimeout(ctx, observe.Timeout)
		reply, err := c.Write(writing, writes)
		cancel()
		_ = c.Close()
		if err == nil {
			return reply, nil
		}

		_, wasClosed := errors.AsType[*client.ClosedError](err)
		mayRetry := wasClosed || client.NeedsNewConnection(err)
		if !mayRetry || attempt == maxWriteAttempts {
			return reply, fmt.Errorf("query node %d: %w", o.Node, err)
		}
	}
}

// dial connects to the node. Only the first connection fails at once if the node does not reply.
func (o *Origin) dial(ctx context.Context) (*client.Client, error) {
	if o.pid != 0 {
		return o.redial(ctx)
	}

	c, err := o.Network.Dial(ctx, o.Node)
	if err == nil {
		o.pid = c.Identity().PID
	}
	return c, err
}

// errHandingOver means that the process of a node is stopping.
var errHandingOver = errors.New("the node is handing over its messages")

// redial connects to the current process of the node. It waits for a handover however long that takes, and up to
// observe.Timeout for a node that does not reply. It fails if the node is dead or removed, or the network has ended.
func (o *Origin) redial(ctx context.Context) (*client.Client, error) {
	repliedAt := time.Now()
	aliveAt := repliedAt
	for {
		network, err := o.currentNetwork()
		if err != nil {
			return nil, err
		}

		c, err := o.dialReady(ctx, network)
		if err == nil {
			return c, nil
		}

		// During a restart, a connection may also reach the new process, which is silent until the old one has ended.
		if err == errHandingOver || network.IsBeingChanged() {
			repliedAt = time.Now()
		}
		if network.Alive(o.Node) || network.IsBeingChanged() {
			aliveAt = time.Now()
		}
		if time.Since(aliveAt) > deathGrace || time.Since(repliedAt) > observe.Timeout {
			return nil, err
		}
		if !wait.Sleep(ctx, redialInterval) {
			return nil, ctx.Err()
		}
	}
}

// currentNetwork returns the network with its current record. It fails if the node cannot come back.
func (o *Origin) currentNetwork() (*cluster.Network, error) {
	network, err := o.Network.Reload()
	if err != nil {
		if hasEnded, _ := o.Network.HasEnded(err); hasEnded {
			return nil, err
		}
		return o.Network, nil // its only node may be restarting
	}

	if err := network.CheckNode(o.Node); err != nil {
		return nil, problem.Newf(problem.KindOf(err), "node %d was removed from the network", o.Node).
			WithHint("send the remaining lines to another node").WithCommand(text.ListNodes())
	}
	return network, nil
}

// dialReady makes one attempt to connect to a process that accepts input.
func (o *Origin) dialReady(ctx context.Context, network *cluster.Network) (*client.Client, error) {
	c, err := network.Dial(ctx, o.Node)
	if err != nil {
		return nil, err
	}
	if err := o.checkReady(ctx, c); err != nil {
		_ = c.Close()
		return nil, err
	}
	return c, nil
}

// checkReady fails if the process is stopping. It waits for the links of a new process, without which no peer could
// confirm the input.
func (o *Origin) checkReady(ctx context.Context, c *client.Client) error {
	asking, cancel := context.WithTimeout(ctx, observe.Timeout)
	defer cancel()
	status, err := c.Status(asking)
	switch {
	case err != nil:
		return err
	case status.Draining:
		return errHandingOver
	case status.PID == o.pid:
		return nil
	}

	o.pid = status.PID
	linking, cancel := context.WithTimeout(ctx, linkTimeout)
	defer cancel()
	_, err = c.Ready(linking)
	return err
}
