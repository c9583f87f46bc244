package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"golang.org/x/sys/unix"

	"gossip/internal/fault"
	"gossip/internal/problem"
)

const blockedHint = "inspect the process with ps; it may be blocked in the kernel, or held by a debugger"

// signal sends a signal to nodes on all hosts, and waits for its effect. It returns the first failure.
func (s *State) signal(ids []int, sig unix.Signal) error {
	return cmp.Or(Each(s.shares(ids), func(sh share) error { return sh.host.signal(sh.nodes, sig) })...)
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
	return cmp.Or(Each(nodes, func(node NodeState) error {
		p, err := find(node, false)
		if err != nil {
			return signalError(node, err)
		}
		defer p.close()
		if err := p.signal(sig); err != nil || sig == 0 {
			return signalError(node, err)
		}
		return awaitEffect(node, sig)
	})...)
}

// awaitEffect waits until a process has ended after SIGKILL, stopped after SIGSTOP, or goes on after SIGCONT.
func awaitEffect(node NodeState, sig unix.Signal) error {
	ctx, cancel := context.WithTimeout(context.Background(), killWait)
	defer cancel()
	if pollUntil(ctx, func() bool {
		return ended(node) || sig != unix.SIGKILL && suspended(node) == (sig == unix.SIGSTOP)
	}) == nil {
		return nil
	}
	return &problem.Error{Kind: problem.TimedOut, Hint: blockedHint, Text: fmt.Sprintf(
		"node %d (process %d) did not react to %s within %v", node.ID, node.PID, unix.SignalName(sig), killWait)}
}

// signalError explains why a signal could not be sent. It is nil if err is, or if the process has ended.
func signalError(node NodeState, err error) error {
	if err == nil || errors.Is(err, errProcessEnded) {
		return nil
	}
	e := problem.Wrap(err, "send a signal to node %d (process %d)", node.ID, node.PID)
	if errors.Is(err, unix.EPERM) {
		e.Hint = "run the command as the user who started the node"
	}
	return e
}
