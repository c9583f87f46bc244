package host

import (
	"context"
	"errors"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/model/fault"
	"gossip/internal/real/client"
	"gossip/internal/real/keytls"
)

// Dial connects to a node on a host, with the timeouts of RequestContext, and checks that the process that answers is
// the recorded node. key is nil without TLS.
func Dial(ctx context.Context, h Host, rec *record.Network, key *keytls.Key, node record.Node) (
	*client.Client, error) {
	status := h.Inspect(node)
	if status.Unreachable != nil {
		return nil, UnreachableError(node.ID, status.Unreachable)
	}
	if !status.Alive {
		return nil, deadError(rec, node.ID)
	}
	if status.Suspended {
		return nil, noReplyError(h, node, errors.New("its process is suspended"))
	}

	request, cancel := RequestContext(ctx, h, node)
	defer cancel()
	c, err := client.DialWithKey(request, node.Addr, key)
	if errors.Is(err, unix.ECONNREFUSED) {
		h.DiscardStatus() // the node has just ended, so a cached status that shows it alive is out of date
	}
	if err != nil {
		return nil, noReplyError(h, node, err)
	}

	if who := c.Identity(); who.StartID != rec.StartID || who.Node != node.ID {
		c.Close()
		return nil, problem.Newf(problem.Failed, "expected node %d at %s, but found %s of network %q",
			node.ID, node.Addr, who.Name, who.Network).WithCommand(text.ListNodes())
	}
	return c, nil
}

// deadError is the error for a node whose process has exited.
func deadError(rec *record.Network, id int) error {
	err := problem.Newf(problem.Failed, "node %d is dead: its process has exited", id)
	for _, f := range rec.Faults {
		if f.Kind == fault.Down && slices.Contains(f.Nodes, id) {
			return err.Offer("the fault "+f.Quoted()+" stopped it; to clear that fault", "heal", f.Name)
		}
	}
	return err.Offer("to restart it", "restart-node", id)
}

// noReplyError is the error for a node that seemed alive but did not reply.
func noReplyError(h Host, node record.Node, err error) error {
	status := h.Inspect(node)
	if status.Unreachable != nil {
		return UnreachableError(node.ID, status.Unreachable)
	}

	e := problem.Wrap(err, "node %d does not answer", node.ID)
	if e.Kind == problem.TimedOut || status.Suspended {
		e.Kind = problem.TimedOut
		return e.WithAdvice(problem.Offer("if a fault paused it", "heal")).
			Offer("to replace its process", "restart-node", node.ID)
	}
	return e
}

// busyTimeout limits a request to a node that keeps using processor time. It is long because nodes are slow on a busy
// machine.
const busyTimeout = 15 * time.Second

// RequestContext returns the context of one request to a node on a host. It ends when ctx ends, when the node has
// used no processor time for statedir.StallTimeout, or after busyTimeout. Only Linux reports the processor time of a
// node, so on other systems a busy node gets no more time than a stalled one.
func RequestContext(ctx context.Context, h Host, node record.Node) (context.Context, context.CancelFunc) {
	return requestContext(ctx, func() uint64 { return h.Inspect(node).CPUTicks })
}

// requestContext implements RequestContext. cpuTicks returns the processor time that the node has used.
func requestContext(ctx context.Context, cpuTicks func() uint64) (context.Context, context.CancelFunc) {
	bounded, release := context.WithTimeout(ctx, busyTimeout)
	request, end := context.WithCancelCause(bounded)

	go func() {
		defer release()
		before := cpuTicks()
		for {
			select {
			case <-request.Done():
				return
			case <-time.After(statedir.StallTimeout()):
			}

			now := cpuTicks()
			if now == before || now == 0 { // 0 means that the node's host has become unreachable
				end(context.DeadlineExceeded)
				return
			}
			before = now
		}
	}()

	return request, func() { end(nil) }
}
