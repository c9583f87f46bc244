package cluster

import (
	"context"
	"slices"
)

// TopicsReport says what Subscribe or Unsubscribe did.
type TopicsReport struct {
	Topics  []string `json:"topics"`
	Nodes   []int    `json:"nodes"`   // ascending
	Changed []int    `json:"changed"` // the nodes whose subscriptions were different before
	Dead    []int    `json:"dead"`    // the dead nodes, which get the change when they restart
}

// Subscribe subscribes the given nodes to topics. If it fails for one node, it changes no node. Dead and paused nodes
// get the change later.
func (n *Network) Subscribe(ctx context.Context, target Target, topics []string) (TopicsReport, error) {
	return n.changeTopics(ctx, target, topics, func(old []string) []string { return slices.Concat(old, topics) })
}

// Unsubscribe is the opposite of Subscribe. The nodes keep the messages that they have.
func (n *Network) Unsubscribe(ctx context.Context, target Target, topics []string) (TopicsReport, error) {
	return n.changeTopics(ctx, target, topics, func(old []string) []string {
		return slices.DeleteFunc(old, func(topic string) bool { return slices.Contains(topics, topic) })
	})
}

// changeTopics replaces the topics of each given node by the result of change. change adds or removes topics.
func (n *Network) changeTopics(ctx context.Context, target Target, topics []string,
	change func(old []string) []string) (TopicsReport, error) {
	ids := target.IDs
	report := TopicsReport{Topics: topics, Nodes: ids, Changed: []int{}}
	err := n.update(ctx, func() (err error) {
		if _, report.Dead, err = n.checkReplies(ctx, ids, allowDead); err != nil {
			return err
		}

		next := n.record.Clone()
		if target.IsAll {
			forAll := change(slices.Clone(next.Rules.Topics))
			next.Rules.Topics = slices.Compact(slices.Sorted(slices.Values(forAll)))
		}

		for _, id := range ids {
			at, _ := next.Position(id)
			newTopics := change(next.Nodes[at].TopicList())
			if err := next.SetTopics(id, newTopics); err != nil {
				return nothingChanged(ctx, err)
			}
			next.PendingOf(id).Topics = next.PendingOf(id).Topics.With(topics...)
			if next.Nodes[at].Topics != n.record.Nodes[at].Topics {
				report.Changed = append(report.Changed, id)
			}
		}

		return n.changeOrRevert(ctx, func() error {
			if err := n.saveRecord(next); err != nil {
				return err
			}
			_, err := n.inform(ctx, ids)
			return err
		})
	})

	if err == nil {
		n.AwaitMeshes(ctx)
	}
	return report, err
}
