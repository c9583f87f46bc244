package observe

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// This file has what Byzantine nodes and changed texts add to a trace.

// CountHonest leaves the given nodes out of the summary. They stay in the tree.
func (t *Traced) CountHonest(byzantine []int) {
	t.Byzantine, t.Changed = nil, nil
	for i := range t.Living {
		node := &t.Living[i]
		switch node.IsByzantine = slices.Contains(byzantine, node.ID); {
		case node.IsByzantine:
			t.Byzantine = append(t.Byzantine, node.ID)
		case node.HoldsChanged && !node.IsOutsider:
			t.Changed = append(t.Changed, node.ID)
		}
	}
	t.Summary = Summarize(t.Origin, t.Living)
}

func isForged(m wire.TracedMessage) bool { return gossip.IsForged(m.Text) }

// isSameMessage reports whether two nodes report the same message, perhaps with different texts.
func isSameMessage(a, b wire.TracedMessage) bool {
	return a.ID == b.ID || a.Origin == b.Origin && a.TimeNS == b.TimeNS && (isForged(a) || isForged(b))
}

// withOriginalText gives a forged message the ID or the text by which it was found. No node may have that any more.
func withOriginalText(m wire.TracedMessage, asked string) wire.TracedMessage {
	if asked == "" || !isForged(m) {
		return m
	}
	original := gossip.Message{Key: gossip.Key{Time: m.TimeNS}, Text: asked}
	if text, ns, err := gossip.ParseID(asked); err == nil && ns == m.TimeNS {
		original.Text = text
	}
	m.ID, m.Text = original.ID(), original.Text
	return m
}

// lacks reports whether a node has replied without a message.
func lacks(r reply[[]wire.TracedMessage], meant wire.TracedMessage) bool {
	return r.err == nil &&
		!slices.ContainsFunc(r.value, func(m wire.TracedMessage) bool { return isSameMessage(m, meant) })
}

// remarks returns what the tree says about a node after its time.
func (t *Traced) remarks(node int) string {
	switch {
	case slices.Contains(t.Byzantine, node):
		return "  Byzantine"
	case slices.Contains(t.Changed, node):
		return "  changed text"
	case slices.Contains(t.outsiders, node):
		return "  does not subscribe"
	}
	return ""
}

// addByzantineRows adds the rows about Byzantine nodes and changed texts to a summary, if there are any.
func (t *Traced) addByzantineRows(table *text.Table, p text.Page) {
	if len(t.Byzantine) > 0 {
		table.Row("Byzantine", p.NodeList(t.Byzantine)+" (not counted)")
	}
	if len(t.Changed) > 0 {
		table.Row("Changed text", fmt.Sprintf("at %d of %s: %s", len(t.Changed),
			text.Amount(t.Nodes, countedNoun(len(t.Byzantine), t.Topic)), p.NodeList(t.Changed)))
	}
}

// countedNoun names the nodes that count for a message with this topic if so many are Byzantine.
func countedNoun(byzantine int, topic string) string {
	if byzantine > 0 {
		return "honest " + nodeNoun(topic)
	}
	return nodeNoun(topic)
}
