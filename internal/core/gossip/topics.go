package gossip

import (
	"fmt"
	"slices"

	"gossip/internal/base/private"
	"gossip/protocol"
)

// Limits for topics.
const (
	MaxTopicLength = private.MaxTopicLength
	MaxTopics      = private.MaxTopics
)

// CheckTopic returns an error if a name is not a valid topic.
func CheckTopic(topic string) error { return protocol.CheckTopics(topic) }

// CheckOptionalTopic is like CheckTopic, but also accepts "", which means no topic.
func CheckOptionalTopic(topic string) error {
	if topic == "" {
		return nil
	}
	return CheckTopic(topic)
}

// topicState is what a node keeps about topics.
type topicState struct {
	interest *Interest    // the subscriptions; nil if there are none
	declined map[Key]bool // recently received messages whose topic the node does not subscribe to
}

// maxDeclined bounds topicState.declined, see Env.Declines. Forgetting a key too early costs only one more copy.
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

// Topics returns the topics that the node subscribes to, in ascending order. A returned list is never modified.
func (n *Node) Topics() []string {
	if in := n.interest(); in != nil {
		return in.Topics
	}
	return nil
}

// Subscribes reports whether the node takes the messages of a topic. Every node takes messages without a topic.
func (n *Node) Subscribes(topic string) bool { return topic == "" || n.interest().includes(topic) }

// takes reports whether the topic of a message lets the node handle a copy of that message. It does if the node
// subscribes to the topic. Otherwise the node handles only copies of its own messages. An origin stores its messages
// whatever their topic is, and after a restart it gets them back as repairs.
func (n *Node) takes(p *Packet, isStored bool) bool {
	if n.Subscribes(p.Message.Topic) {
		return true
	}
	return p.Message.Origin == n.id && (isStored || p.Kind == Repair)
}

// decline drops a copy or a part of a message whose topic the node does not subscribe to.
func (n *Node) decline(from NodeID, p *Packet) {
	// Only a protocol with announcements requests messages by key, and so needs to know the declined keys.
	hasAnnouncements := slices.ContainsFunc(n.Protocol().info.Packets, (*PacketKind).Announces)
	if hasAnnouncements {
		t := n.ensureTopics()
		if t.declined == nil || len(t.declined) == maxDeclined {
			t.declined = make(map[Key]bool)
		}
		t.declined[p.Message.Key] = true
	}

	if p.Kind != Repair {
		n.behavior.Refused(n.env(), from, p.Message.Key, protocol.OtherTopic)
	}
}

func (n *Node) hasDeclined(key Key) bool {
	return n.extras != nil && n.extras.topics != nil && n.extras.topics.declined[key]
}

// setFirstTopics sets the subscriptions of a new node, without telling the protocol.
func (n *Node) setFirstTopics(topics []string) error {
	const subscribes = true
	sorted, err := n.topicsToChange(topics, subscribes)
	if err != nil {
		return err
	}

	if len(sorted) > 0 {
		n.ensureTopics().interest = &Interest{Topics: sorted}
	}
	return nil
}

// setSubscriptions subscribes to topics, or unsubscribes from them. It applies all changes before it tells the
// protocol of the first change. A protocol's packets carry the whole list of topics, so the protocol would otherwise
// send one list for each change, which takes quadratic time.
func (n *Node) setSubscriptions(topics []string, subscribes bool) error {
	changed, err := n.topicsToChange(topics, subscribes)
	if err != nil {
		return err
	}
	if len(changed) == 0 {
		return nil
	}

	isChanged := func(topic string) bool {
		_, found := slices.BinarySearch(changed, topic)
		return found
	}
	var all []string // a new list, because packets may share the old one
	if subscribes {
		all = slices.Concat(n.Topics(), changed)
		slices.Sort(all)
	} else {
		all = slices.DeleteFunc(slices.Clone(n.Topics()), isChanged)

		// Origins rely on this node's spare copies of their messages; see KeepSpare. Deliver the spares of the changed
		// topics now, while the node still subscribes to them.
		n.deliverSparesIf(func(m *Message) bool { return isChanged(m.Topic) })
	}

	t := n.ensureTopics()
	t.interest = nil
	if len(all) > 0 {
		t.interest = &Interest{Topics: all}
	}

	for _, topic := range changed {
		n.behavior.SubscriptionChanged(n.env(), topic, subscribes)
	}
	if subscribes {
		t.declined = nil
		n.catchUpOn(changed)
	}
	return nil
}

// topicsToChange returns, in ascending order, those of the given topics whose subscription has to change.
func (n *Node) topicsToChange(topics []string, subscribes bool) (changed []string, _ error) {
	for _, topic := range topics {
		if err := CheckTopic(topic); err != nil {
			return nil, err
		}
		if n.Subscribes(topic) != subscribes {
			changed = append(changed, topic)
		}
	}

	slices.Sort(changed)
	changed = slices.Compact(changed)
	if subscribes && len(n.Topics())+len(changed) > MaxTopics {
		return nil, fmt.Errorf("a node can subscribe to at most %d topics", MaxTopics)
	}
	return changed, nil
}

// catchUpOn pulls from all peers after new subscriptions, just as when their links come up. It also pokes the peers if
// the node has kept messages of these topics from an earlier subscription, because the peers may lack them.
func (n *Node) catchUpOn(topics []string) {
	if !n.isReliable() {
		return
	}

	s := n.ensureSessions()
	for k := range n.peers.Len() {
		s.pullFrom(n, n.peers.At(k))
	}

	isStored := func(topic string) bool { return n.store.more.topics.counts[topic] > 0 }
	if n.store.hasTopics() && slices.ContainsFunc(topics, isStored) {
		s.schedulePoke(n, noNode)
	}
}
