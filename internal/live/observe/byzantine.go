package observe

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// This file holds the parts of a trace that concern Byzantine nodes and the texts that they forge. The output calls
// a forged text a changed text.

// CountHonest recomputes the summary without the given Byzantine nodes, which stay in the tree. It also lists the
// remaining subscribers that hold a changed text.
func (t *Traced) CountHonest(byzantine []int) {
	t.Byzantine, t.Changed = nil, nil
	for i := range t.Live {
		node := &t.Live[i]
		node.IsByzantine = slices.Contains(byzantine, node.ID)
		switch {
		case node.IsByzantine:
			t.Byzantine = append(t.Byzantine, node.ID)
		case node.HoldsChanged && !node.IsOutsider:
			t.Changed = append(t.Changed, node.ID)
		}
	}
	t.Summary = Summarize(t.Origin, t.Live)
}

func isForged(m wire.TracedMessage) bool { return gossip.IsForged(m.Text) }

// isSameMessage reports whether two nodes report the same message, perhaps with different texts.
func isSameMessage(a, b wire.TracedMessage) bool {
	if a.ID == b.ID {
		return true
	}
	hasSameKey := a.Origin == b.Origin && a.TimeNS == b.TimeNS
	return hasSameKey && (isForged(a) || isForged(b))
}

// withOriginalText restores the ID and the text of a forged message. All nodes may hold the forged text, so the
// original is taken from asked, which is the ID or the text that the user asked for.
func withOriginalText(m wire.TracedMessage, asked string) wire.TracedMessage {
	if asked == "" || !isForged(m) {
		return m
	}

	originalText := asked
	if textInID, acceptedNS, err := gossip.ParseID(asked); err == nil && acceptedNS == m.TimeNS {
		originalText = textInID // the user asked by ID
	}

	original := gossip.Message{Key: gossip.Key{Time: m.TimeNS}, Text: originalText}
	m.ID, m.Text = original.ID(), original.Text
	return m
}

// lacks reports whether a node has replied, but its reply does not contain the message.
func lacks(r reply[wire.TraceReply], message wire.TracedMessage) bool {
	isMessage := func(m wire.TracedMessage) bool { return isSameMessage(m, message) }
	return r.err == nil && !slices.ContainsFunc(r.value.Messages, isMessage)
}

// remarks returns the words that follow a node's delivery time in the tree.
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
		counted := text.Amount(t.Nodes, countedNoun(len(t.Byzantine), t.Topic))
		table.Row("Changed text", fmt.Sprintf("at %d of %s: %s", len(t.Changed), counted, p.NodeList(t.Changed)))
	}
}

// countedNoun returns the noun for the nodes that the summary of a message counts, such as "honest node". byzantine is
// the number of Byzantine nodes, and topic is the topic of the message.
func countedNoun(byzantine int, topic string) string {
	if byzantine > 0 {
		return "honest " + nodeNoun(topic)
	}
	return nodeNoun(topic)
}
