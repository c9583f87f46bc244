package cluster

import (
	"cmp"
	"context"
	"slices"

	"golang.org/x/sys/unix"

	"gossip/internal/base/parallel"
	"gossip/internal/model/fault"
)

// withContinued continues the suspended processes among some nodes, and calls end, which is going to end these nodes.
// They are all continued first, so that they can also hand their messages over to each other. end gets their IDs.
//
// If end leaves a process that a fault has paused, withContinued suspends it again.
func (n *Network) withContinued(ctx context.Context, ids []int, end func(continued []int) error) error {
	suspended := slices.DeleteFunc(slices.Clone(ids), func(id int) bool {
		node, err := n.record.Node(id)
		return err != nil || !n.inspect(node).Suspended
	})
	if len(suspended) == 0 {
		return end(nil)
	}

	err := n.update(ctx, func() error {
		_ = n.signal(suspended, unix.SIGCONT) // a process that does not react is killed, which counts as a loss

		// A handover needs links, and these may have changed or broken during the pause.
		_, _ = n.inform(ctx, n.notInformed())
		n.adoptWithPeers(ctx, suspended)
		parallel.Each(suspended, func(id int) error { return n.awaitLinks(ctx, id, n.record.PeerIDs(id)) })
		return nil
	})
	if err != nil {
		return err
	}

	endErr := end(suspended)

	isLeftRunning := func(id int) bool { return n.record.InFault(fault.Pause, id) && n.Alive(id) }
	if !slices.ContainsFunc(suspended, isLeftRunning) {
		return endErr
	}
	pauseErr := n.update(context.WithoutCancel(ctx), n.enforceOutages)
	return cmp.Or(endErr, pauseErr)
}
