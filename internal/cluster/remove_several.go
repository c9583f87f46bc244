package cluster

import (
	"cmp"
	"context"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/host"
	"gossip/topology"
)

// Removals says what RemoveNodes did. Its lists of nodes are ascending. Apart from Removed, they have
// only nodes that remain.
type Removals struct {
	Removed     []int             // the nodes that were removed
	Losses      map[int]host.Loss // what removed nodes could not hand over, by node ID
	Neighbors   []int             // the nodes that had a removed one as a peer
	NotInformed []int             // the neighbors that could not be informed
	Plan        topology.Plan     // what Rewire changed
	Components  [][]int           // the connected components of the live nodes after the last removal
	Split       bool              // the removals have put the neighbors into several components
	Stopped     bool              // no live node remained, so the network was stopped
	Kept        int               // the last live node of a durable network, which stays in the stopped network
}

// RemoveNodes removes nodes one after the other, as RemoveNode does. Paused nodes hand over too. If one of the nodes
// does not exist, it removes none. After any other error, the result lists the nodes that were removed before it.
func (n *Network) RemoveNodes(ctx context.Context, ids []int, o RemoveOptions) (all Removals, err error) {
	all.Losses = make(map[int]host.Loss)
	ids = sortedSet(ids)
	for _, id := range ids {
		// A node that is gone may still have tokens on the rings of other nodes. RemoveNode accepts such a node.
		mayHoldTokens := n.record.HasTokens() && id < n.record.NextID
		if err := n.CheckNode(id); err != nil && !mayHoldTokens {
			return all, err
		}
	}

	err = n.withContinued(ctx, ids, func([]int) error {
		for _, id := range n.removalOrder(ctx, ids) {
			report, err := n.RemoveNode(ctx, id, o)
			if err != nil {
				return err
			}

			all.add(id, report)
			if report.Stopped && n.record.Durable {
				all.Kept = id
			}
		}
		return nil
	})

	all.finish()
	if err != nil && len(all.Removed) > 0 {
		left := slices.DeleteFunc(ids, func(id int) bool { return slices.Contains(all.Removed, id) })
		err = problem.Wrap(err, "remove %s", text.Nodes(left))
	}
	return all, err
}

// removalOrder sorts nodes by their distance from the live nodes that remain, farthest first. In that order, each node
// can hand its messages to a peer that leaves later or not at all. Dead nodes come before all others, because the
// removal of the last live node stops the network.
func (n *Network) removalOrder(ctx context.Context, ids []int) []int {
	if len(ids) == 1 {
		return ids
	}

	isRemoved := func(id int) bool { return slices.Contains(ids, id) }
	live := slices.DeleteFunc(n.record.IDs(), func(id int) bool { return !n.Alive(id) })
	queue := slices.DeleteFunc(slices.Clone(live), isRemoved)
	if len(queue) == 0 && len(live) > 0 {
		// All live nodes are to be removed. Start the search at one of them, which will be removed last.
		queue = live[:1:1]
	}

	// rank[id] is the position of a node in a breadth-first search from the remaining nodes. Each node to be removed
	// starts with a rank above all positions, and keeps that rank if the search does not reach it.
	unreachedRank := len(live) + 1
	deadRank := len(live) + 2
	rank := make(map[int]int)
	for _, id := range ids {
		if slices.Contains(live, id) {
			rank[id] = unreachedRank
		} else {
			rank[id] = deadRank
		}
	}

	current := n.Current(ctx).Record()
	for i := 0; i < len(queue); i++ {
		rank[queue[i]] = i
		for _, peer := range current.PeerIDs(queue[i]) {
			if slices.Contains(live, peer) && !slices.Contains(queue, peer) {
				queue = append(queue, peer)
			}
		}
	}

	return slices.SortedStableFunc(slices.Values(ids), func(a, b int) int { return cmp.Compare(rank[b], rank[a]) })
}

// add includes the removal of one more node.
func (r *Removals) add(id int, report RemoveReport) {
	r.Removed = append(r.Removed, id)
	if report.MessagesLost {
		r.Losses[id] = report.Loss
	}
	r.Neighbors = append(r.Neighbors, report.Neighbors...)
	r.NotInformed = append(r.NotInformed, report.NotInformed...)
	r.Plan.Add = append(r.Plan.Add, report.Plan.Add...)
	r.Plan.Unrestored = append(r.Plan.Unrestored, report.Plan.Unrestored...)
	r.Plan.Raised = append(r.Plan.Raised, report.Plan.Raised...)
	r.Components = report.Components
	if report.Split {
		r.Split = true
	}
	r.Stopped = report.Stopped
}

// finish leaves out what a later removal has made irrelevant, and sorts the lists.
func (r *Removals) finish() {
	r.Removed = sortedSet(r.Removed)

	isRemoved := func(id int) bool { return slices.Contains(r.Removed, id) }
	for _, list := range []*[]int{&r.Neighbors, &r.NotInformed, &r.Plan.Unrestored, &r.Plan.Raised} {
		*list = slices.DeleteFunc(sortedSet(*list), isRemoved)
	}
	r.Plan.Add = slices.DeleteFunc(r.Plan.Add, func(edge [2]int) bool {
		return isRemoved(edge[0]) || isRemoved(edge[1])
	})
	r.Split = r.Split && countWithAny(r.Components, r.Neighbors) > 1
}

// sortedSet returns an ascending copy of some IDs without repeats.
func sortedSet(ids []int) []int { return slices.Compact(slices.Sorted(slices.Values(ids))) }
