package cluster

import (
	"cmp"
	"slices"

	"golang.org/x/sys/unix"

	"gossip/internal/fault"
	"gossip/internal/parallel"
)

// signal sends a signal to nodes on all hosts, and waits for its effect. It returns the first failure.
func (s *State) signal(ids []int, sig unix.Signal) error {
	return cmp.Or(parallel.Each(s.shares(ids), func(sh share) error { return sh.host.signal(sh.nodes, sig) })...)
}

// checkSignals fails if one of the nodes on this machine lives, but cannot be sent a signal. A slice is the
// parent of its nodes, so it always can.
func (s *State) checkSignals(ids []int) error {
	if len(s.Hosts) > 0 {
		return nil
	}
	return s.signal(ids, 0)
}

// enforceOutages ends the crashed nodes and suspends the paused ones. Those of unreachable hosts are left for
// later: State.Changing stays until these hosts are back.
func (s *State) enforceOutages() error {
	hit := func(kind fault.ChangeKind) []int {
		isUnreachable := func(id int) bool { return s.checkReachable(id) != nil }
		return slices.DeleteFunc(s.hitUnlike(State{}, kind), isUnreachable)
	}
	return cmp.Or(s.signal(hit(fault.Down), unix.SIGKILL), s.signal(hit(fault.Pause), unix.SIGSTOP))
}

func (local) signal(nodes []NodeState, sig unix.Signal) error {
	return cmp.Or(parallel.Each(nodes, func(node NodeState) error { return processOf(node).SignalAndWait(sig) })...)
}
