package observe

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/text"
)

// clock formats a time of day, with microseconds.
func clock(unixNS int64) string { return time.Unix(0, unixNS).Format("15:04:05.000000") }

// WriteText writes the tree and the summary.
func (t Traced) WriteText(p text.Page) error {
	excerpt := text.Printable(text.Excerpt(t.Text, 24))
	p.Printf("\"%s\"%s from %s, accepted %s\n\n",
		excerpt, text.MessageSuffix(t.Topic, t.IsUrgent), p.FullName(t.Origin), clock(t.AcceptedNS))

	writeTree(p, treeOf(t.Live), func(b *branch) string {
		if b.delivery != nil {
			return fmt.Sprintf("%s  +%s%s", p.Node(b.node), text.ShortTime(b.delivery.At()), t.remarks(b.node))
		}
		return fmt.Sprintf("(%s)  %s", p.Node(b.node), t.WhyNoDelivery(b.node))
	})

	p.Printf("\n")
	summaryErr := t.summaryTable(p, true).Write(p)
	opinionsErr := t.Opinions.WriteText(p)
	return errors.Join(summaryErr, opinionsErr)
}

// WhyNoDelivery explains why a node does not report a copy that other nodes have got through it.
func (t *Traced) WhyNoDelivery(node int) string {
	isLive := t.isLive(node)
	isSilent := slices.Contains(t.Unanswered, node) || slices.Contains(t.silentOutsiders, node)
	switch {
	case t.HasParts && isLive && !isSilent:
		return "forwarded a part"
	case slices.ContainsFunc(t.Deliveries, func(d Copy) bool { return d.Node == node }):
		return "has only a later copy, as after a restart"
	case isSilent:
		return "not responding"
	case isLive:
		return "no longer has the message"
	}
	return "dead or removed"
}

// shownCopies is how many duplicates are shown for each node.
const shownCopies = 4

// WriteDuplicates lists for each node the peers that sent it duplicates.
func (t Traced) WriteDuplicates(p text.Page) error {
	p.Printf("\nDuplicates per node\n")
	var table text.Table
	for rest := t.Redundant; len(rest) > 0; {
		// The copies are ordered by node. Count those at the front that belong to the same node.
		node := rest[0].Node
		n := 1
		for n < len(rest) && rest[n].Node == node {
			n++
		}
		table.Row("", p.Node(node), sendersText(p, rest[:n]))
		rest = rest[n:]
	}

	if t.WithoutPath > 0 {
		table.Row("", "", fmt.Sprintf("and %d more that were counted but not recorded", t.WithoutPath))
	}
	if t.UnusedParts > 0 {
		table.Row("", "", copiesText(t.UnusedParts)+" copies in parts, which nodes count but do not record")
	}
	return table.Write(p)
}

// sendersText lists the senders and times of the duplicates at one node, up to shownCopies of them.
func sendersText(p text.Page, copies []Copy) string {
	plain := text.Page{Label: p.Label} // names the nodes as p does, but without colors
	var words []string
	for _, c := range copies[:min(len(copies), shownCopies)] {
		words = append(words, fmt.Sprintf("from %s +%s", plain.Node(c.From), text.ShortTime(c.At())))
	}

	senders := strings.Join(words, ", ")
	if len(copies) > shownCopies {
		senders += fmt.Sprintf(" and %d more", len(copies)-shownCopies)
	}
	return senders
}

// BriefTable returns the figures that follow the tree, without the long row of the nodes by hop.
func (t *Traced) BriefTable(p text.Page) *text.Table { return t.summaryTable(p, false) }

// summaryTable returns the figures of the message. Each row has a label and a value.
func (t *Traced) summaryTable(p text.Page, withNodesByHop bool) *text.Table {
	table := new(text.Table)
	counted := text.Amount(t.Nodes, countedNoun(len(t.Byzantine), t.Topic))
	coverage := fmt.Sprintf("%d of %s (%s)", t.Reached, counted, text.Percent(t.Reached, t.Nodes))
	if len(t.Missing) > 0 {
		coverage += "; not reached: " + p.NodeList(t.Missing)
	}
	table.Row("Coverage", coverage)
	t.addByzantineRows(table, p)

	for _, m := range t.Milestones {
		table.Row(fmt.Sprintf("Time to %d%%", m.Percent),
			fmt.Sprintf("+%s (%s)", text.ShortTime(m.At()), text.Amount(m.Nodes, nodeNoun(t.Topic))))
	}

	table.Row("Last delivery hop", strconv.Itoa(t.LDH))
	if withNodesByHop {
		table.Row("Nodes by hop", t.nodesByHop())
	}

	t.addCopyRows(table)
	rmr := fmt.Sprintf("%.2f", t.RMR)
	if t.Reached < t.Nodes {
		rmr += " (meaningful only at 100% coverage)"
	}
	table.Row("Redundancy (RMR)", rmr)

	if c := t.Clocks; c != nil {
		table.Row("Clock uncertainty", fmt.Sprintf("±%s between hosts, after correcting offsets up to %s",
			text.ShortTime(c.Uncertainty), text.ShortTime(c.Spread)))
	}
	return table
}

// nodesByHop lists the number of deliveries at each hop.
func (t *Traced) nodesByHop() string {
	hops := make([]string, len(t.Hops))
	for hop, nodes := range t.Hops {
		hops[hop] = strings.ReplaceAll(fmt.Sprintf("%d at hop %d", nodes, hop), " ", text.NoBreak)
	}
	return strings.Join(hops, ", ")
}

// addCopyRows adds the rows that count the copies.
func (t *Traced) addCopyRows(table *text.Table) {
	duplicates := len(t.Redundant) + t.WithoutPath
	if !t.HasParts {
		table.Row("Copies received", strconv.Itoa(t.Relays))
		table.Row("Duplicates", strconv.Itoa(duplicates))
		return
	}

	table.Row("Copies received", copiesText(float64(t.Relays)+t.UnusedParts)+" (a part counts as a fraction)")
	table.Row("Duplicates", copiesText(float64(duplicates)+t.UnusedParts))
}

func copiesText(copies float64) string { return text.Fixed(copies, 2) }
