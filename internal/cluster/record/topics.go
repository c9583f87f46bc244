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
		r.Format = max(r.Format, TopicsFormat)
	}

	at, _ := r.Position(id)
	r.Nodes[at].Topics = strings.Join(topics, ",")
	return nil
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

// CutOff returns those of the given subscribers that cannot be reached from the node origin if only subscribers forward
// a message. It follows the recorded links, so its result means nothing with a membership.
func (r Network) CutOff(origin int, subscribers []int) []int {
	isUnreached := make(map[int]bool, len(subscribers))
	for _, id := range subscribers {
		isUnreached[id] = id != origin
	}

	for queue := []int{origin}; len(queue) > 0; queue = queue[1:] {
		for _, peer := range r.PeerIDs(queue[0]) {
			if isUnreached[peer] {
				isUnreached[peer] = false
				queue = append(queue, peer)
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(subscribers), func(id int) bool { return !isUnreached[id] })
}
