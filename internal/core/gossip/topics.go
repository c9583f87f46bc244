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

// CheckTopics reports why a list from a peer cannot be its subscriptions, which ascend.
func CheckTopics(topics []string) error {
	if len(topics) > MaxTopics {
		return fmt.Errorf("there are %d topics, but the limit is %d", len(topics), MaxTopics)
	}
	for i, topic := range topics {
		if err := CheckTopic(topic); err != nil {
			return err
		}
		if i > 0 && topics[i-1] >= topic {
			return errors.New("the topics are not in ascending order")
		}
	}
	return nil
}

// TopicObserver is a Behavior that reacts to the subscriptions of its node. It reads those that the node has
// from its start in Start, with Env.Topics.
type TopicObserver interface {
	SubscriptionChanged(e *Env, topic string, subscribes bool)
}

// Decliner is a Behavior that must answer a Relay even if the node does not subscribe to its topic, because
// the sender would repeat it otherwise. It must not accept or forward the message.
type Decliner interface {
	Declined(e *Env, from NodeID, key Key)
}

// topicState is what a node keeps about topics.
type topicState struct {
	interest *Interest    // the subscriptions; nil if there are none
	declined map[Key]bool // messages of other topics that arrived lately, see Env.Declines
}

// maxDeclined bounds topicState.declined. A key that is forgotten too early costs one more copy.
const maxDeclined = 1 << 14

func (n *Node) ensureTopics() *topicState {
	x := n.ensureExtras()
	if x.topics == nil {
		x.topics = new(topicState)
	}
	return x.topics
}

func (n *Node) interest() *Interest {
	if n.extras == nil || n.extras.topics == nil {
		return nil
	}
	return n.extras.topics.interest
}

// Topics returns the topics to which the node subscribes, ascending. The list never changes.
func (n *Node) Topics() []string {
	if in := n.interest(); in != nil {
		return in.Topics
	}
	return nil
}

// Subscribes reports whether the node takes the messages of a topic. Every node takes those without one.
func (n *Node) Subscribes(topic string) bool { return topic == "" || n.interest().includes(topic) }

// Topics is Node.Topics. Behavior.Receive never gets a new message of another topic. Published and Repaired
// get one only if this node is its origin.
func (e *Env) Topics() []string { return e.node().Topics() }

// takes reports whether the node handles a copy of a message. An origin keeps its own messages whatever their
// topic is, and a reconciliation brings them back after a restart.
func (n *Node) takes(p *Packet, isStored bool) bool {
	return n.Subscribes(p.Message.Topic) || p.Message.Origin == n.id && (isStored || p.Kind == Repair)
}

// decline drops a copy of a message of another topic.
func (n *Node) decline(from NodeID, p *Packet) {
	announces := func(kind *PacketKind) bool { return kind.Announces }
	if slices.ContainsFunc(n.Protocol().info.Packets, announces) { // other protocols request nothing by its key
		t := n.ensureTopics()
		if t.declined == nil || len(t.declined) == maxDeclined {
			t.declined = make(map[Key]bool)
		}
		t.declined[p.Message.Key] = true
	}
	if d, ok := n.behavior.(Decliner); ok && p.Kind == Relay {
		d.Declined(n.env(), from, p.Message.Key)
	}
}

func (n *Node) hasDeclined(key Key) bool {
	return n.extras != nil && n.extras.topics != nil && n.extras.topics.declined[key]
}

func (n *Node) setFirstTopics(topics []string) error {
	for _, topic := range topics {
		if _, err := n.changeTopics(topic, true); err != nil {
			return err
		}
	}
	return nil
}

func (n *Node) setSubscription(topic string, subscribes bool) error {
	if !subscribes && topic != "" { // the origins count on these copies
		n.deliverSparesIf(func(m *Message) bool { return m.Topic == topic })
	}
	if changed, err := n.changeTopics(topic, subscribes); !changed {
		return err
	}
	if observer, ok := n.behavior.(TopicObserver); ok {
		observer.SubscriptionChanged(n.env(), topic, subscribes)
	}
	if subscribes {
		n.extras.topics.declined = nil
		n.catchUpOn(topic)
	}
	return nil
}

// catchUpOn reconciles with all peers after a new subscription, as when their links come up. They may lack
// messages that the node has kept from an earlier subscription.
func (n *Node) catchUpOn(topic string) {
	if !n.isReliable() {
		return
	}
	s := n.ensureSessions()
	for k := range n.peers.Len() {
		s.pullFrom(n, n.peers.At(k))
	}
	if n.store.hasTopics() && n.store.more.topics.counts[topic] > 0 {
		s.schedulePoke(n, 0)
	}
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
	t := n.ensureTopics()
	if t.interest = nil; len(topics) > 0 {
		t.interest = &Interest{Topics: topics}
	}
	return true, nil
}
