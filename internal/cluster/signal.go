package cluster

import (
	"cmp"
	"slices"

	"golang.org/x/sys/unix"

	"gossip/internal/base/parallel"
	"gossip/internal/model/fault"
)

// signal sends a signal to nodes on all hosts, and waits for its effect. It returns the first failure.
func (n *Network) signal(ids []int, sig unix.Signal) error {
	// The monitor must know of a fault for all the time in which a process is ended or suspended.
	if sig == unix.SIGCONT {
		defer n.monitor.expect(ids, sig)
	} else {
		n.monitor.expect(ids, sig)
	}

	errs := parallel.Each(n.groupByHost(&n.record, ids), func(g hostGroup) error {
		return g.host.Signal(g.nodes, sig)
	})
	return cmp.Or(errs...)
}

// checkSignals fails if one of the given nodes is alive on this machine, but cannot be sent a signal. Nodes on other
// hosts need no check: a slice is the parent of its nodes, so it can always signal them.
func (n *Network) checkSignals(ids []int) error {
	if len(n.record.Hosts) > 0 {
		return nil
	}
	return n.signal(ids, 0) // signal 0 only checks the permission
}

// enforceOutages ends the nodes that a fault has crashed, and suspends the nodes that a fault has paused. It skips the
// nodes of unreachable hosts. While a host is unreachable, record.Changing stays true, so that a later command
// completes the change.
func (n *Network) enforceOutages() error {
	reachableInFault := func(kind fault.ChangeKind) []int {
		return slices.DeleteFunc(n.record.NodesInFault(kind), n.Unreachable)
	}

	killErr := n.signal(reachableInFault(fault.Down), unix.SIGKILL)
	stopErr := n.signal(reachableInFault(fault.Pause), unix.SIGSTOP)
	return cmp.Or(killErr, stopErr)
}
