package gossip

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Limits for topics. Ethereum has names of about 60 bytes, and nodes with about 200 topics.
const (
	MaxTopicLength = 128  // bytes
	MaxTopics      = 1024 // subscriptions of one node
)

// topicPunctuation is what a topic may have besides ASCII letters and digits. So it needs no escapes in a line,
// a shell or a page.
const topicPunctuation = "/._-"

// CheckTopic reports why a name cannot be that of a topic.
func CheckTopic(topic string) error {
	if topic == "" {
		return errors.New("the topic is empty")
	}
	if len(topic) > MaxTopicLength {
		return fmt.Errorf("the topic has %d bytes, but the limit is %d", len(topic), MaxTopicLength)
	}
	for _, c := range topic {
		isLetter := c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z'
		if !isLetter && (c < '0' || c > '9') && !strings.ContainsRune(topicPunctuation, c) {
			return fmt.Errorf("the topic %q contains %q; use ASCII letters, digits and the characters %s",
				topic, c, topicPunctuation)
		}
	}
	return nil
}

// CheckOptionalTopic is CheckTopic that also accepts "", which means no topic.
func CheckOptionalTopic(topic string) error {
	if topic == "" {
		return nil
	}
	return CheckTopic(topic)
}

// TopicObserver is a Behavior that reacts to the subscriptions of its node. It reads those that the node has
// from its start in Start, with Env.Topics.
type TopicObserver interface {
	SubscriptionChanged(e *Env, topic string, subscribes bool)
}

// Topics returns the topics to which the node subscribes, ascending. The list never changes.
func (n *Node) Topics() []string {
	if n.extras == nil {
		return nil
	}
	return n.extras.topics
}

// Subscribes reports whether the node takes the messages of a topic. Every node takes those without one.
func (n *Node) Subscribes(topic string) bool {
	if topic == "" {
		return true
	}
	_, found := slices.BinarySearch(n.Topics(), topic)
	return found
}

// Topics is Node.Topics.
func (e *Env) Topics() []string { return e.node().Topics() }

// Subscribes is Node.Subscribes. A protocol never receives a new message of another topic.
func (e *Env) Subscribes(topic string) bool { return e.node().Subscribes(topic) }

func (n *Node) setFirstTopics(topics []string) error {
	for _, topic := range topics {
		if _, err := n.changeTopics(topic, true); err != nil {
			return err
		}
	}
	return nil
}

func (n *Node) setSubscription(topic string, subscribes bool) error {
	changed, err := n.changeTopics(topic, subscribes)
	if observer, ok := n.behavior.(TopicObserver); ok && changed {
		observer.SubscriptionChanged(n.env(), topic, subscribes)
	}
	return err
}

// changeTopics replaces the list of topics, so that packets can share the old one.
func (n *Node) changeTopics(topic string, subscribes bool) (changed bool, err error) {
	if err := CheckTopic(topic); err != nil {
		return false, err
	}
	topics := n.Topics()
	at, found := slices.BinarySearch(topics, topic)
	switch {
	case found == subscribes:
		return false, nil
	case found:
		topics = slices.Concat(topics[:at], topics[at+1:])
	case len(topics) == MaxTopics:
		return false, fmt.Errorf("a node can subscribe to at most %d topics", MaxTopics)
	default:
		topics = slices.Concat(topics[:at], []string{topic}, topics[at:])
	}
	n.ensureExtras().topics = topics
	return true, nil
}
