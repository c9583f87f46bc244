package cluster

import (
	"context"
	"errors"
	"slices"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/wait"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/slice"
)

// RestartReport says what RestartNode did.
type RestartReport struct {
	Node        int        `json:"node"`
	Addr        string     `json:"addr"`
	PID         int        `json:"pid"`
	Peers       []int      `json:"peers"`            // ascending
	Unreachable []int      `json:"away"`             // dead or stalled peers; their links come up later
	Was         NodeStatus `json:"was"`              // the state of the node before the restart
	Damage      string     `json:"damage,omitempty"` // what was wrong with the node's journal

	// MessagesLost is true if no peer took over the messages that only this node had.
	MessagesLost bool `json:"forsaken"`
	// Unconfirmed is the number of messages that are not known to be at a peer.
	Unconfirmed int `json:"unconfirmed,omitempty"`
}

// RestartNode replaces the process of a node by a new one with the same ID, address and peers. The new process gets
// the messages from its peers, and from its journal if the network is durable. RestartNode waits for the links to
// all peers that are not dead or stalled, and for their data. If the new process does not start, nothing is changed.
func (n *Network) RestartNode(ctx context.Context, id int) (RestartReport, error) {
	var report RestartReport
	err := n.update(ctx, func() error {
		if err := n.CheckNode(id); err != nil {
			return err
		}
		if err := n.checkReachable(id); err != nil {
			return nothingChanged(ctx, err)
		}

		report.Was = n.adoptWithPeers(ctx, []int{id})[0].State
		report.Peers = n.record.PeerIDs(id)
		loss, err := n.replaceProcess(ctx, id)
		if err != nil {
			return err
		}
		report.MessagesLost = loss.MessagesLost
		report.Unconfirmed = loss.Unconfirmed

		finishing := context.WithoutCancel(ctx)
		_ = n.awaitLinks(finishing, id, report.Peers) // a peer whose link is not up in time counts as stalled
		node, _ := n.record.Node(id)
		n.awaitSharedState(finishing, node)
		n.AwaitMeshes(ctx)

		info := n.snapshot(finishing, node)
		report.Node = id
		report.Addr = node.Addr
		report.PID = node.PID
		isOnlySeparated := func(peer int) bool { return n.record.Conditions(id, peer).Separated && n.shouldReply(peer) }
		report.Unreachable = slices.DeleteFunc(info.Down, isOnlySeparated)
		if n.record.HasMembership() {
			report.Peers = info.Peers
		}
		report.Damage = info.Status.Damage
		return info.Problem
	})

	if err == nil {
		n.awaitCatchUp(ctx, id)
	}
	return report, err
}

// awaitSharedState makes a new process fetch the shared state from its peers, and waits for that. If the state is too
// large for this wait, awaitCatchUp waits for the rest.
func (n *Network) awaitSharedState(ctx context.Context, node record.Node) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	if c, err := n.dial(ctx, node); err == nil {
		_, _ = c.FetchState(ctx) // the node goes on fetching in any case
		_ = c.Close()
	}
}

// restartedSince returns the nodes for which an earlier record has another PID.
func (n *Network) restartedSince(before record.Network) []record.Node {
	return slices.DeleteFunc(slices.Clone(n.record.Nodes), func(node record.Node) bool {
		old, err := before.Node(node.ID)
		return err != nil || old.PID == node.PID
	})
}

// AwaitRestartedData waits until the nodes that were restarted since an earlier record have caught up with their peers.
// RunFaults does not, because the wait would prolong a measured run.
func (n *Network) AwaitRestartedData(ctx context.Context, before record.Network) {
	n.awaitCatchUp(ctx, record.IDsOf(n.restartedSince(before))...)
}

// awaitRestarted waits until the restarted nodes have their links and the shared state. The wait for links is short,
// because a fault may still keep a node from its peers.
func (n *Network) awaitRestarted(ctx context.Context, before record.Network) {
	linking, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	parallel.Each(n.restartedSince(before), func(node record.Node) error {
		err := n.awaitLinks(linking, node.ID, n.record.PeerIDs(node.ID))
		if err == nil {
			n.awaitSharedState(ctx, node)
		}
		return err
	})
}

// replaceProcess starts a new process for a node. It ends the old process only when the new one is ready and has been
// recorded, either in the state file or by the node's slice.
func (n *Network) replaceProcess(ctx context.Context, id int) (loss host.Loss, _ error) {
	ids := []int{id}
	next := n.record.Clone()
	next.EndOutage(id)
	l, err := n.bind(ctx, &next, ids)
	if err != nil {
		return loss, problem.WithAdvice(nothingChanged(ctx, err), n.restartAdvice(id, err))
	}

	l.progress = n.handoverProgress(id)
	defer n.showProgress("")
	err = l.run(ctx, func() (err error) {
		if err := n.saveRecord(next); err != nil {
			return nothingChanged(ctx, err)
		}
		ctx := context.WithoutCancel(ctx)
		// A launch of one node has one host.
		if loss, err = l.hosts[0].EndReplaced(ctx); err != nil {
			return err
		}
		return n.rejoin(ctx, ids, l.readingTime())
	})
	if next.Durable {
		return host.Loss{}, err // the node gets its messages back from its journal
	}
	return loss, err
}

// restartAdvice says what to do if the launch of a node's new process could not begin.
func (n *Network) restartAdvice(id int, err error) problem.Advice {
	switch {
	case slice.HasEnded(err) && n.record.Job != nil:
		return problem.AdviceOf(err) // only Nomad can restart the slice
	case slice.HasEnded(err):
		return problem.Advice{Hint: "restart that slice, or replace the node with remove-node and add-node"}
	case problem.KindOf(err) == problem.Failed && !problem.AdviceOf(err).IsEmpty():
		return problem.AdviceOf(err) // the cause will not pass, unlike a busy port or a timeout
	}
	return problem.Offer("to retry", "restart-node", id)
}

// startAgain starts new processes for dead nodes, all of them or none. It leaves live nodes alone.
func (n *Network) startAgain(ctx context.Context, ids []int) error {
	isRemovedOrAlive := func(id int) bool { return n.CheckNode(id) != nil || n.Alive(id) }
	dead := slices.DeleteFunc(slices.Clone(ids), isRemovedOrAlive)
	if len(dead) == 0 {
		return nil
	}

	next := n.record.Clone()
	l, err := n.bind(ctx, &next, dead)
	if errors.Is(err, problem.Busy) {
		return problem.WithHint(err, "repeat the command when the port is free")
	}
	if err != nil {
		return err
	}

	return l.run(ctx, func() error {
		if err := n.saveRecord(next); err != nil {
			return err
		}
		return n.rejoin(ctx, dead, l.readingTime())
	})
}

// rejoin waits until the new processes of nodes answer. Then it sends them the conditions of their links, which a
// slice of an earlier release may compute differently. A process answers only after it has read its journal, which may
// take readingTime.
func (n *Network) rejoin(ctx context.Context, ids []int, readingTime time.Duration) error {
	waiting, cancel := context.WithTimeout(ctx, readingTime)
	defer cancel()
	for _, id := range ids {
		node, _ := n.record.Node(id)
		// A timeout is ignored here. If the node still does not answer, the next request to it reports that.
		_ = wait.Until(waiting, func() bool {
			if waiting.Err() != nil || !n.inspect(node).CanReply() {
				return true
			}
			return n.snapshot(waiting, node).State == NodeRunning
		})
	}

	for _, id := range ids { // a new process has started with all that was pending
		*n.record.PendingOf(id) = record.Pending{Conditions: !n.record.HasMembership()}
	}
	if n.record.HasMembership() {
		n.evictAgain(ctx, ids, n.RemovedIDs())
		return nil // the nodes read their contacts from the state file, and find their peers themselves
	}

	_, err := n.inform(ctx, ids)
	return err
}
