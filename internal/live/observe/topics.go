package observe

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

// Topics are the subscriptions of a network.
type Topics struct {
	Topics []Topic `json:"topics"` // sorted by name
}

// Topic is a topic with its subscribers.
type Topic struct {
	Name        string `json:"topic"`
	Subscribers []int  `json:"subscribers"` // ascending
	Dead        []int  `json:"dead"`        // the subscribers whose process has ended
}

// TopicsOf lists the topics to which at least one node subscribes.
func TopicsOf(ctx context.Context, network *cluster.Network) Topics {
	network = network.Current(ctx)
	subscribers := network.Record().Subscribers()
	isLiveSubscriber := make(map[int]bool)
	for _, node := range network.Record().Nodes {
		isLiveSubscriber[node.ID] = node.Topics != "" && network.Alive(node.ID)
	}

	result := Topics{Topics: []Topic{}}
	for _, name := range slices.Sorted(maps.Keys(subscribers)) {
		dead := slices.DeleteFunc(slices.Clone(subscribers[name]), func(id int) bool { return isLiveSubscriber[id] })
		result.Topics = append(result.Topics, Topic{Name: name, Subscribers: subscribers[name], Dead: dead})
	}
	return result
}

// WriteText writes a table, or nothing if there are no topics.
func (t Topics) WriteText(p text.Page) error {
	if len(t.Topics) == 0 {
		return nil
	}

	var table text.Table
	table.Row("TOPIC", "SUBSCRIBERS", "NODES")
	for _, topic := range t.Topics {
		nodes := text.Ranges(topic.Subscribers)
		if p.HasLabels(topic.Subscribers) {
			nodes = p.NodeList(topic.Subscribers)
		}
		if len(topic.Dead) > 0 {
			nodes += " (dead: " + text.Ranges(topic.Dead) + ")"
		}
		table.Row(topic.Name, text.Thousands(len(topic.Subscribers)), nodes)
	}
	return table.Write(p)
}

// checkSubscribers fails if the origin does not support topics, or if there is no subscriber to wait for. It warns
// if some subscribers cannot get the message.
func checkSubscribers(ctx context.Context, p paths, origin *client.Client, o OriginOptions) error {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	if err := origin.CheckTopics(ctx); err != nil {
		return err
	}

	id := origin.Identity().Node
	if len(p.liveSubscribers()) == 0 && o.Wait != nil {
		return problem.Newf(problem.Missed,
			"nothing was sent: no live node subscribes to topic %q, so --wait cannot succeed", o.Topic).
			Offer("to list the subscriptions", "list-topics").
			WithCommand(problem.NewCommand("to subscribe all nodes", "subscribe", "all").WithText(o.Topic))
	}

	peers, err := origin.Peers(ctx)
	if err != nil {
		return fmt.Errorf("query node %d: %w", id, err)
	}
	if warning := p.topicWarning(id, peers); warning != "" {
		o.Note(note.Warningf("%s", warning))
	}
	return nil
}

// topicWarning says which live subscribers a message from the origin cannot reach. It returns "" if it finds no
// obstacle. peers are the origin's peers.
func (p paths) topicWarning(origin int, peers []wire.Peer) string {
	topic := p.topic
	live := p.liveSubscribers()
	subscribes := func(peer wire.Peer) bool { return slices.Contains(live, peer.ID) }
	switch {
	case len(live) == 0:
		return fmt.Sprintf("no live node subscribes to topic %q; list-topics shows the subscriptions", topic)
	case slices.Equal(live, []int{origin}):
		return "" // the message need not leave the origin
	case !slices.ContainsFunc(peers, subscribes):
		return fmt.Sprintf("no live peer of node %d subscribes to topic %q, and only subscribers forward its messages",
			origin, topic)
	}

	p.rec.Faults = nil // the warning is about subscriptions; a wait names the faults
	if cutOff := p.cutOff([]int{origin}, live); len(cutOff) > 0 {
		return fmt.Sprintf("no path of live subscribers of topic %q leads from node %d to %s, and only "+
			"subscribers forward its messages", topic, origin, text.Nodes(cutOff))
	}
	return ""
}

// topicHint explains a missed goal in a network with a membership, whose changing links may not have connected the
// subscribers. Otherwise it returns "".
func (w *Waiter) topicHint(rec record.Network, origin int) string {
	if w.topic == "" || !rec.HasMembership() {
		return ""
	}
	return subscribersHint(origin)
}

func subscribersHint(origin int) string {
	return fmt.Sprintf("only subscribers forward the messages of a topic, so each needs a path of subscribers to "+
		"node %d; the command subscribe adds subscribers", origin)
}

// markOutsiders marks the nodes that do not subscribe to the topic of the message, so that a summary leaves
// them out. Such a node stays in the tree if it has the message; for example, the origin need not subscribe.
func (t *Traced) markOutsiders(rec record.Network) {
	subscribes := func(id int) bool {
		node, _ := rec.Node(id)
		return node.Subscribes(t.Topic)
	}
	isOutsider := func(id int) bool { return !subscribes(id) }

	for i := range t.Live {
		node := &t.Live[i]
		node.IsOutsider = isOutsider(node.ID)
		if node.IsOutsider && len(node.Arrivals) > 0 {
			t.outsiders = append(t.outsiders, node.ID)
		}
	}

	// Keep only subscribers in the lists that are reported. The tree still needs the outsiders that do not reply.
	t.silentOutsiders = slices.DeleteFunc(slices.Clone(t.Unanswered), subscribes)
	t.Unanswered = slices.DeleteFunc(t.Unanswered, isOutsider)
	t.Dead = slices.DeleteFunc(t.Dead, isOutsider)
}

// nodeNoun is the word for the nodes that count for a message with this topic.
func nodeNoun(topic string) string {
	if topic == "" {
		return "node"
	}
	return "subscriber"
}
