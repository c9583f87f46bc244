package cluster

import (
	"cmp"
	"slices"

	"golang.org/x/sys/unix"

	"gossip/internal/base/parallel"
	"gossip/internal/cluster/record"
	"gossip/internal/model/fault"
)

// signal sends a signal to nodes on all hosts, and waits for its effect. It returns the first failure.
func (n *Network) signal(ids []int, sig unix.Signal) error {
	return cmp.Or(parallel.Each(n.shares(&n.record, ids), func(sh share) error {
		return sh.host.Signal(sh.nodes, sig)
	})...)
}

// checkSignals fails if one of the nodes on this machine lives, but cannot be sent a signal. A slice is the
// parent of its nodes, so it always can.
func (n *Network) checkSignals(ids []int) error {
	if len(n.record.Hosts) > 0 {
		return nil
	}
	return n.signal(ids, 0)
}

// enforceOutages ends the crashed nodes and suspends the paused ones. Those of unreachable hosts are left for
// later: the record says Changing until these hosts are back.
func (n *Network) enforceOutages() error {
	hit := func(kind fault.ChangeKind) []int {
		isUnreachable := func(id int) bool { return n.checkReachable(id) != nil }
		return slices.DeleteFunc(n.record.HitUnlike(record.Network{}, kind), isUnreachable)
	}
	return cmp.Or(n.signal(hit(fault.Down), unix.SIGKILL), n.signal(hit(fault.Pause), unix.SIGSTOP))
}
