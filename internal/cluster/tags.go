package cluster

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/core/tag"
	"gossip/internal/core/wire"
)

// tagsTimeout limits a change of the tags of one node. It is long because the node may first fetch the shared state,
// and then waits until a peer has stored the change.
const tagsTimeout = 30 * time.Second

// TagsReport says what ChangeTags did. Its lists are ascending.
type TagsReport struct {
	Nodes   []int `json:"nodes"`
	Changed []int `json:"changed"` // the nodes whose tags were different before; a renewal is not a change
	Pending []int `json:"pending"` // the nodes that are dead or paused, and get the change when they come back
	// Unconfirmed lists the nodes that got tags with a TTL, but do not know whether any peer has stored these tags.
	Unconfirmed []int `json:"unconfirmed,omitempty"`
}

// ChangeTags sets or removes tags of some nodes.
//
// A change without a TTL is recorded for all of the nodes or for none. Dead and paused nodes get it later.
//
// Tags with a TTL are only in the shared state. Setting or renewing them neither locks nor writes the record, unless
// one of them replaces a recorded tag. Each node that replies gets the tags, and the error names the other nodes.
func (n *Network) ChangeTags(ctx context.Context, target Target, c tag.Change) (TagsReport, error) {
	ids := target.IDs
	report := TagsReport{Nodes: ids, Changed: []int{}, Pending: []int{}}
	for _, id := range ids {
		if err := n.CheckNode(id); err != nil {
			return report, err
		}
	}

	var err error
	replacesRecorded := func(id int) bool { return n.shouldReply(id) && n.recordsTag(id, c.Names()) }
	switch {
	case c.TTL == 0:
		err = n.update(ctx, func() error { return n.recordTags(ctx, target, c, &report) })
	case slices.ContainsFunc(ids, replacesRecorded):
		c.Recorded = true
		err = n.update(ctx, func() error { return n.setExpiringTags(ctx, c, &report) })
	default:
		err = n.setExpiringTags(ctx, c, &report)
	}
	return report, err
}

// recordsTag reports whether the record of a node mentions one of the given tag names, either in a tag or in a pending
// removal.
func (n *Network) recordsTag(id int, names []string) bool {
	node, _ := n.record.Node(id)
	recorded := append(n.record.Tags(id), node.PendingTagNames()...)
	others := tag.Remove(recorded, names...)
	return len(others) < len(recorded)
}

// recordTags records a change without a TTL, and sends it to the nodes.
func (n *Network) recordTags(ctx context.Context, target Target, c tag.Change, report *TagsReport) (err error) {
	ids := target.IDs
	if _, _, err := n.checkReplies(ctx, ids, allowDead); err != nil {
		return err
	}

	refusals := parallel.Each(ids, func(id int) error { return n.checkRoomForTags(ctx, id, c) })
	if err := cmp.Or(refusals...); err != nil {
		return nothingChanged(ctx, err)
	}

	next := n.record.Clone()
	if err := next.ChangeTags(ids, c); err != nil {
		return nothingChanged(ctx, err)
	}
	if target.IsAll {
		if next.Rules.Tags, err = c.StartTags(next.Rules.Tags); err != nil {
			return nothingChanged(ctx, problem.AsUsage(err))
		}
	}

	for _, id := range ids {
		node, _ := next.Node(id)
		next.SetPendingTags(id, append(node.PendingTagNames(), c.Names()...))
		if !slices.Equal(next.Tags(id), n.record.Tags(id)) {
			report.Changed = append(report.Changed, id)
		}
		if !n.shouldReply(id) {
			report.Pending = append(report.Pending, id)
		}
	}
	if err := n.saveRecord(next); err != nil {
		return nothingChanged(ctx, err)
	}

	changed, err := n.sendPendingTags(ctx, ids)
	allChanged := sortedSet(append(report.Changed, changed...))
	report.Changed = text.OrEmpty(allChanged)
	if err != nil {
		return problem.WithHint(err, "the change is recorded, and the next change to the network will complete it")
	}
	return nil
}

// checkRoomForTags fails if a live node would refuse a change because of its limit on tags. It asks the node, because
// the node may have tags that are not recorded.
func (n *Network) checkRoomForTags(ctx context.Context, id int, c tag.Change) error {
	if !n.shouldReply(id) {
		return nil
	}

	reply, err := n.sendTags(ctx, id, tag.Change{}) // an empty change only reads the tags
	if err != nil {
		return err
	}
	if err := c.CheckCount(id, reply.Tags); err != nil {
		return problem.AsUsage(err)
	}
	return nil
}

// setExpiringTags sends tags with a TTL to the nodes. If the change is Recorded, it then removes tags of the same
// names from the record, so that a restart does not bring the old tags back.
func (n *Network) setExpiringTags(ctx context.Context, c tag.Change, report *TagsReport) error {
	replies := make([]wire.TagsReply, len(report.Nodes))
	failures := parallel.Each(report.Nodes, func(id int) (err error) {
		i, _ := slices.BinarySearch(report.Nodes, id)
		replies[i], err = n.sendTags(ctx, id, c)
		return err
	})

	var done, failed []int
	for i, id := range report.Nodes {
		if failures[i] != nil {
			failed = append(failed, id)
			continue
		}

		done = append(done, id)
		if replies[i].Changed {
			report.Changed = append(report.Changed, id)
		}
		isHeldByPeer := replies[i].Holders >= 2 // the node itself is one of the holders
		if !isHeldByPeer && len(n.record.Nodes) > 1 {
			report.Unconfirmed = append(report.Unconfirmed, id)
		}
	}

	if c.Recorded {
		if err := n.forgetTags(done, c); err != nil {
			return err
		}
	}

	err := cmp.Or(failures...)
	if err == nil || len(done) == 0 {
		return err
	}
	return problem.Wrap(err, "the tags were set at %s, but not at %s", text.Nodes(done), text.Nodes(failed))
}

// forgetTags updates the record after the given nodes have got c, a change with a TTL. It removes their recorded tags
// and pending changes that have a name in c.
func (n *Network) forgetTags(ids []int, c tag.Change) error {
	next := n.record.Clone()
	if err := next.ChangeTags(ids, c); err != nil {
		return err
	}

	for _, id := range ids {
		node, _ := next.Node(id)
		next.SetPendingTags(id, tag.Remove(node.PendingTagNames(), c.Names()...))
	}
	return n.saveRecord(next)
}

// sendPendingTags sends live nodes the recorded changes of their tags that they may have missed, and returns the nodes
// whose tags have changed as a result. The caller saves the record.
//
// Even a restarted node needs these changes, although its command line has the recorded tags. A program may have set
// the same tags earlier, and the shared state may still have those older values.
func (n *Network) sendPendingTags(ctx context.Context, ids []int) (changed []int, err error) {
	var nodes []record.Node
	for _, id := range ids {
		if node, _ := n.record.Node(id); node.PendingTags != "" && n.shouldReply(id) {
			nodes = append(nodes, node)
		}
	}

	type outcome struct {
		isChanged bool
		err       error
	}
	outcomes := parallel.Each(nodes, func(node record.Node) (o outcome) {
		for _, c := range n.record.PendingTagChanges(node) {
			reply, err := n.sendTags(ctx, node.ID, c)
			if reply.Changed {
				o.isChanged = true
			}
			if err != nil {
				o.err = err
				break
			}
		}
		return o
	})

	for i, o := range outcomes {
		err = cmp.Or(err, o.err)
		if o.err == nil {
			n.record.SetPendingTags(nodes[i].ID, nil)
		}
		if o.isChanged {
			changed = append(changed, nodes[i].ID)
		}
	}
	return changed, err
}

func (n *Network) sendTags(ctx context.Context, id int, change tag.Change) (wire.TagsReply, error) {
	c, err := n.Dial(ctx, id)
	if err != nil {
		return wire.TagsReply{}, err
	}
	defer c.Close()

	ctx, cancel := context.WithTimeout(ctx, tagsTimeout)
	defer cancel()
	reply, err := c.ChangeTags(ctx, change)
	if err != nil {
		return reply, problem.Wrap(err, "change the tags of node %d", id)
	}
	return reply, nil
}
