package record

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
)

// TopicList returns the topics to which the node subscribes, ascending.
func (n Node) TopicList() []string {
	if n.Topics == "" {
		return nil
	}
	return strings.Split(n.Topics, ",")
}

// Subscribes reports whether the node takes the messages of a topic. Every node takes messages without a topic.
func (n Node) Subscribes(topic string) bool {
	return topic == "" || slices.Contains(n.TopicList(), topic)
}

func (n Node) checkTopics() error {
	for _, topic := range n.TopicList() {
		if err := gossip.CheckTopic(topic); err != nil {
			return fmt.Errorf("node %d: %w", n.ID, err)
		}
	}
	return nil
}

// SetTopics replaces the subscriptions of a node that exists.
func (r *Network) SetTopics(id int, topics []string) error {
	topics = slices.Compact(slices.Sorted(slices.Values(topics)))
	for _, topic := range topics {
		if err := gossip.CheckTopic(topic); err != nil {
			return problem.AsUsage(err)
		}
	}
	if len(topics) > gossip.MaxTopics {
		return problem.Usagef("node %d would have %d topics, but the limit is %d", id, len(topics), gossip.MaxTopics)
	}

	if len(topics) > 0 {
		if row := r.ProtocolInfo(); !row.SpreadsMessages() {
			return problem.Usagef("protocol %s does not spread messages, so it has no topics", row.Name).
				WithHint("start a network with another --protocol")
		}
	}

	at, _ := r.Position(id)
	r.writeTopics(at, topics)
	return nil
}

// writeTopics sets the topics with which r.Nodes[at] starts. They must be valid and ascending.
func (r *Network) writeTopics(at int, topics []string) {
	if len(topics) > 0 {
		r.Format = max(r.Format, TopicsFormat)
	}
	r.Nodes[at].Topics = strings.Join(topics, ",")
}

// TopicsAfterPending returns the topics that a process with the given topics has after the pending changes, ascending.
func (n Node) TopicsAfterPending(current []string) []string {
	isPending := n.Pending.Topics.Has
	kept := slices.DeleteFunc(slices.Clone(current), isPending)
	added := slices.DeleteFunc(n.TopicList(), func(topic string) bool { return !isPending(topic) })
	return slices.Sorted(slices.Values(append(kept, added...)))
}

// Subscribers returns the nodes that subscribe to each topic, ascending.
func (r Network) Subscribers() map[string][]int {
	byTopic := make(map[string][]int)
	for _, node := range r.Nodes {
		for _, topic := range node.TopicList() {
			byTopic[topic] = append(byTopic[topic], node.ID)
		}
	}
	return byTopic
}
