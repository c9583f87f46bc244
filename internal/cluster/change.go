package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"gossip/internal/fault"
	"gossip/internal/human"
	"gossip/internal/parallel"
	"gossip/internal/poll"
	"gossip/internal/problem"
)

// update calls do with the current state, and holds the lock of the network meanwhile.
func (n *Network) update(ctx context.Context, do func(s *State) error) error {
	lock, err := n.dir.lock(ctx, n.state.Network, lockWait)
	if err != nil {
		return err
	}
	defer lock.Close()
	n.lock = lock
	if err := n.reloadState(); err != nil {
		return err
	}
	if err := n.state.checkPeers(); err != nil {
		name := n.state.Network
		stop := "run gossip stop-network -N " + name + ", then"
		hint := stop + " start the network again"
		if n.state.Durable { // that would delete its journals
			hint = n.dir.abandonHint(name, stop)
		}
		return &problem.Error{Kind: problem.Failed, Err: err,
			Text: fmt.Sprintf("nothing was changed: network %q has no valid record of its links", name),
			Hint: hint}
	}
	if err := n.finish(ctx); err != nil {
		return err
	}
	n.state.Changing = true
	if err := n.saveState(n.state); err != nil {
		return nothingChanged(ctx, err)
	}
	err = do(&n.state)
	// After an interrupt nodes may lack their peers, though nothing is wrong with them.
	// A silent host may have missed a part, too.
	n.state.Changing = ctx.Err() != nil && len(n.notInformed()) > 0 || !n.state.allReachable()
	_ = n.saveState(n.state) // the change is recorded already; the next command would only check it again
	return err
}

// finish makes processes and links what the state file says. They differ if a command was killed, or if a
// node was stalled. Each step does no harm if it was done before.
func (n *Network) finish(ctx context.Context) error {
	s := &n.state
	if s.Stopping {
		return cmp.Or(n.dir.endNodes(ctx, s), s.endedError("was stopped"))
	}
	if s.Changing {
		// A slice may have started a node that was not recorded any more.
		parallel.Each(s.remotes(), func(r *remote) error { return r.keepOnly(ctx, s.ids()) })
		if err := s.enforceOutages(); err != nil {
			return problem.Wrap(err, "complete an interrupted change of network %q", s.Network)
		}
	}
	if n.Alive(s.Removing) && s.countAlive() == 1 { // all others have died since: nobody could take over
		s.Removing = 0
	}
	if s.Removing == 0 {
		_, _ = n.inform(ctx, n.notInformed()) // the next change tries again
		return nil
	}
	_, _ = n.informAndWait(ctx, n.notInformed())
	_, err := n.finishRemoval(context.WithoutCancel(ctx))
	return err
}

// changeOrRevert calls do. If do fails, it restores the old state and peers, even if ctx has ended.
func (n *Network) changeOrRevert(ctx context.Context, do func() error) error {
	before := n.state.clone()
	because := do()
	if because == nil {
		return nil
	}
	if reflect.DeepEqual(before, n.state) {
		return nothingChanged(ctx, because)
	}
	before.NextID = n.state.NextID // a node may know the new id already
	for i, node := range before.Nodes {
		now, _ := n.state.node(node.ID)
		before.Nodes[i].NotInformed = node.NotInformed || now != node
	}
	if err := n.saveState(before); err != nil {
		return problem.WithHint(errors.Join(because, err),
			"the change is recorded, and the next change to the network will complete it")
	}
	undoing, cancel := context.WithTimeout(context.WithoutCancel(ctx), readyTimeout(len(before.Nodes), 0))
	defer cancel()
	if _, err := n.inform(undoing, n.notInformed()); err == nil {
		return nothingChanged(ctx, because)
	}
	untold := slices.DeleteFunc(n.notInformed(), func(id int) bool { return !n.Alive(id) })
	return &problem.Error{Kind: problem.KindOf(because), Err: because,
		Text: fmt.Sprintf("the change failed and could not be rolled back at %s", human.Nodes(untold)),
		Hint: fmt.Sprintf("gossip list-nodes -N %s shows which nodes answer", n.state.Network)}
}

func nothingChanged(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	return problem.Wrap(err, "nothing was changed")
}

func (n *Network) saveState(s State) error {
	if err := n.dir.writeState(&s); err != nil {
		return err
	}
	n.state = s
	return nil
}

// checkReplies fails unless each of the nodes replies or, with allowDead, is dead.
func (s *State) checkReplies(ctx context.Context, ids []int, allowDead bool) (living, dead []int, err error) {
	dead = []int{} // an empty list in JSON, not null
	for _, id := range ids {
		if _, err := s.node(id); err != nil {
			return nil, nil, err
		}
	}
	infos, err := s.snapshots(ctx, ids)
	if err != nil {
		return nil, nil, nothingChanged(ctx, err)
	}
	for _, node := range infos {
		switch {
		case node.State == NodeRunning, s.inFault(fault.Pause, node.ID): // paused ones are informed later
			living = append(living, node.ID)
		case node.State == NodeDead && allowDead:
			dead = append(dead, node.ID)
		default:
			return nil, nil, nothingChanged(ctx, node.Problem)
		}
	}
	return living, dead, nil
}

// changePeers saves next and informs the given nodes. It reports whether the state or a node had to
// change.
func (n *Network) changePeers(ctx context.Context, next State, ids []int) (changed bool, err error) {
	differs := !slices.Equal(n.state.Nodes, next.Nodes)
	if err = n.saveState(next); err == nil {
		changed, err = n.informAndWait(ctx, ids)
	}
	return changed || differs, err
}

// informAndWait sends the nodes their peers and waits for the links among them.
func (n *Network) informAndWait(ctx context.Context, ids []int) (changed bool, err error) {
	if changed, err = n.inform(ctx, ids); err != nil {
		return changed, err
	}
	errs := parallel.Each(ids, func(id int) error { return n.state.awaitLinks(ctx, id, ids) })
	return changed, cmp.Or(errs...)
}

// notInformed lists the nodes that may not know their peers, ascending.
func (n *Network) notInformed() (ids []int) {
	for _, node := range n.state.Nodes {
		if node.NotInformed {
			ids = append(ids, node.ID)
		}
	}
	return ids
}

// inform sends each node all its recorded peers, and notes which nodes got them. All nodes learn it at the
// same time: until both ends of a link know, one may dial in vain. A dead, paused or unreachable node is
// no error.
func (n *Network) inform(ctx context.Context, ids []int) (changed bool, err error) {
	ids = slices.Compact(slices.Sorted(slices.Values(ids)))
	changes := make([]bool, len(n.state.Nodes))
	failures := parallel.Each(ids, func(id int) (failure error) {
		at, _ := n.state.position(id)
		changes[at], failure = n.state.informNode(ctx, n.state.Nodes[at])
		return failure
	})
	for i, id := range ids {
		at, _ := n.state.position(id)
		node := &n.state.Nodes[at]
		node.NotInformed = failures[i] != nil
		if failures[i] != nil && n.Alive(id) && !n.state.inFault(fault.Pause, id) && !n.Unreachable(id) {
			err = problem.Wrap(failures[i], "change the peers of node %d", id)
		}
	}
	return slices.Contains(changes, true), err
}

func (s *State) informNode(ctx context.Context, node NodeState) (changed bool, err error) {
	c, err := s.dial(ctx, node)
	if err != nil {
		return false, err
	}
	defer c.Close()
	request, cancel := s.requestContext(ctx, node)
	defer cancel()
	return c.SetPeers(request, s.peersToSend(node.ID, false))
}

// awaitLinks waits for the links from a node to its peers among ids, except to those that were not
// informed, are dead, suspended or unreachable, or are kept apart by a fault.
func (s *State) awaitLinks(ctx context.Context, id int, ids []int) error {
	if s.HasMembership() {
		return s.awaitJoined(ctx, id)
	}
	ctx, cancel := context.WithTimeout(ctx, readyTimeout(len(ids), 0))
	defer cancel()
	node, _ := s.node(id)
	var down []int
	err := poll.Until(ctx, func() bool {
		info := s.snapshot(ctx, node)
		down = slices.DeleteFunc(info.Down, func(id int) bool {
			peer, _ := s.node(id)
			return !slices.Contains(ids, id) || peer.NotInformed || !s.inspect(peer).canReply() ||
				s.conditions(node.ID, id).Separated
		})
		return !s.inspect(node).canReply() || info.State == NodeRunning && len(down) == 0
	})
	if err != nil && len(down) == 0 {
		return problem.Wrap(err, "node %d does not answer", id)
	}
	if err != nil {
		return problem.Wrap(err, "node %d has no link to %s", id, human.Nodes(down))
	}
	return nil
}
