package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/slice"
	"gossip/internal/model/fault"
)

// update locks the network, reads its record again, completes any interrupted change, and then calls do to make a
// new change.
func (n *Network) update(ctx context.Context, do func() error) error {
	lock, err := n.dir.Lock(ctx, n.stateDir.lockWait())
	if err != nil {
		return err
	}
	defer lock.Close()
	n.lock = lock

	if err := n.reloadRecord(); err != nil {
		return err
	}
	if err := n.record.CheckPeers(); err != nil {
		return n.invalidPeersError(err)
	}

	if err := n.reconcile(ctx); err != nil {
		return err
	}

	n.record.Changing = true
	if err := n.saveRecord(n.record); err != nil {
		return nothingChanged(ctx, err)
	}
	err = do()

	// The change may have brought back nodes that have missed changes of their tags.
	_, _ = n.sendPendingTags(ctx, n.record.IDs()) // the next command tries again

	// Changing stays set in two cases, so that the next command completes the change: an interrupt has left some nodes
	// without their peers, or an unreachable host may have missed a part of the change.
	wasCutShort := ctx.Err() != nil && len(n.notInformed()) > 0
	n.record.Changing = wasCutShort || !n.allReachable()
	_ = n.saveRecord(n.record) // if this fails, Changing stays set, and the next command only checks the change again
	return err
}

// invalidPeersError refuses a change because the recorded peers have failed record.Network.CheckPeers with err.
func (n *Network) invalidPeersError(err error) error {
	name := n.record.Network
	hint := "stop the network, and then start it again"
	if n.record.Durable { // a new start would lack its data
		hint = n.dir.AbandonHint("stop the network, and then")
	}
	return &problem.Error{Kind: problem.Failed, Err: err,
		Text: fmt.Sprintf("nothing was changed: network %q has no valid record of its links", name),
		Hint: hint, Commands: []problem.Command{StopCommand("to stop it", name)}}
}

// reconcile completes the changes in the state file that were not carried out, because a command was killed or
// a node was stalled. Each step is idempotent. If a stop was interrupted, reconcile completes it, and returns the
// error that the network was stopped.
func (n *Network) reconcile(ctx context.Context) error {
	if n.record.Stopping {
		return cmp.Or[error](n.endNodes(ctx), n.endedError("was stopped"))
	}

	if n.record.Changing {
		// End any node that a slice has started, but that the interrupted command did not get to record.
		parallel.Each(n.sliceClients(), func(c *slice.Client) error { return c.KeepOnly(ctx, n.record.IDs()) })
		if err := n.enforceOutages(); err != nil {
			return problem.Wrap(err, "complete an interrupted change of network %q", n.record.Network)
		}
	}

	// The removal of the last live node is canceled, because no other node could take over its messages.
	if n.Alive(n.record.Removing) && n.countAlive() == 1 {
		n.record.Removing = 0
	}
	if n.record.Removing == 0 {
		_, _ = n.inform(ctx, n.notInformed()) // the next command tries again
		return nil
	}

	// Complete the removal. The links that were added to replace those of the node must be up before the node ends.
	_, _ = n.informAndWait(ctx, n.notInformed())
	_, err := n.finishRemoval(context.WithoutCancel(ctx))
	return err
}

// changeOrRevert calls do. If do fails, it restores the old record and peers, even if ctx has ended.
func (n *Network) changeOrRevert(ctx context.Context, do func() error) error {
	before := n.record.Clone()
	cause := do()
	if cause == nil {
		return nil
	}
	if reflect.DeepEqual(before, n.record) {
		return nothingChanged(ctx, cause)
	}
	return n.revert(ctx, before, cause)
}

// revert undoes a change that has failed with cause. It saves the old record, before, and sends the nodes their old
// peers and topics, even if ctx has ended. The returned error tells the user whether the change was undone.
func (n *Network) revert(ctx context.Context, before record.Network, cause error) error {
	before.NextID = n.record.NextID // the ID of a new node is not used again, because other nodes may know it already
	before.MarkUndo(&n.record)
	if err := n.saveRecord(before); err != nil {
		return problem.WithHint(errors.Join(cause, err),
			"the change is recorded, and the next command will complete it")
	}

	undoCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), readyTimeout(len(before.Nodes), 0))
	defer cancel()
	if _, err := n.inform(undoCtx, n.notInformed()); err != nil {
		notReverted := slices.DeleteFunc(n.notInformed(), func(id int) bool { return !n.Alive(id) })
		return problem.Wrap(cause, "the change failed and could not be rolled back at %s", text.Nodes(notReverted)).
			WithAdvice(problem.Offer("to see which nodes answer", "list-nodes"))
	}
	return nothingChanged(ctx, cause)
}

// nothingChanged wraps an error with the words "nothing was changed". If ctx has ended, it wraps
// context.Cause(ctx) instead.
func nothingChanged(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	return problem.Wrap(err, "nothing was changed")
}

func (n *Network) saveRecord(next record.Network) error {
	if err := n.dir.Write(&next); err != nil {
		return err
	}
	n.record = next
	n.monitor.followRestarts(&next)
	return nil
}

// The values for the last argument of checkReplies.
const allowDead, refuseDead = true, false

// checkReplies fails unless each of the given nodes replies, is paused by a fault or, if mayBeDead is set, is dead. It
// returns the live nodes and the dead nodes separately. The record adopts the replies.
func (n *Network) checkReplies(ctx context.Context, ids []int, mayBeDead bool) (live, dead []int, err error) {
	dead = []int{} // an empty list in JSON, not null
	for _, id := range ids {
		if _, err := n.record.Node(id); err != nil {
			return nil, nil, err
		}
	}

	infos := n.adopt(ctx, ids)
	if err := ctx.Err(); err != nil {
		return nil, nil, nothingChanged(ctx, err)
	}

	for _, node := range infos {
		switch {
		case node.State == NodeRunning, n.record.InFault(fault.Pause, node.ID):
			live = append(live, node.ID) // paused nodes are informed later
		case node.State == NodeDead && mayBeDead:
			dead = append(dead, node.ID)
		default:
			return nil, nil, nothingChanged(ctx, node.Problem)
		}
	}
	return live, dead, nil
}

// changePeers saves next, informs the given nodes, and waits for their links. It reports whether the record or a node
// had to change.
func (n *Network) changePeers(ctx context.Context, next record.Network, ids []int) (changed bool, err error) {
	haveSamePeers := func(a, b record.Node) bool { return a.Peers == b.Peers }
	differs := !slices.EqualFunc(n.record.Nodes, next.Nodes, haveSamePeers)
	if err := n.saveRecord(next); err != nil {
		return differs, err
	}

	changed, err = n.informAndWait(ctx, ids)
	if err == nil {
		n.AwaitMeshes(ctx)
	}
	return changed || differs, err
}
