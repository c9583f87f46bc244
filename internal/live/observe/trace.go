package observe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/files/nodename"
	"gossip/internal/real/client"
)

// Traced is how one message spread. As text it is a tree.
type Traced struct {
	ID         string `json:"id"`
	Text       string `json:"text"`
	Topic      string `json:"topic,omitempty"` // with one, only its subscribers count as nodes
	IsUrgent   bool   `json:"urgent,omitempty"`
	AcceptedNS int64  `json:"accepted_ns"` // Unix ns
	Summary
	Unanswered []int `json:"unanswered"` // live nodes that do not reply; they count as not reached
	Dead       []int `json:"dead"`       // not counted

	Byzantine []int `json:"byzantine,omitempty"` // live nodes that misbehave; not counted
	Changed   []int `json:"changed,omitempty"`   // honest nodes that hold a changed text

	// FromFirstArrival is true if the clock of the origin is unknown. AcceptedNS is then the first arrival.
	FromFirstArrival bool            `json:"from_first_arrival,omitempty"`
	Clocks           *cluster.Clocks `json:"clocks,omitempty"`   // only on several hosts
	Opinions         Opinions        `json:"opinions,omitempty"` // now; only with a membership

	NodeNames map[int]string `json:"node_names,omitempty"` // by ID, see nodename.Table.Name

	Living    []Node `json:"-"` // what each live node knows
	names     nodename.Table
	outsiders []int // live nodes that have the message, but do not subscribe to its topic
	silent    []int // live nodes that do not reply and are not counted
}

// Trace asks every live node for the one message that has this id or this text. "" is the latest message.
func Trace(ctx context.Context, network *cluster.Network, message string) (Traced, error) {
	asking, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	var texts sync.Map
	share := func(text string) string {
		first, _ := texts.LoadOrStore(text, text)
		return first.(string)
	}
	replies, dead := askAll(network, func(node int) ([]wire.TracedMessage, error) {
		return askForMessage(asking, network, node, message, share)
	})
	if meant, err := findMessage(message, replies); err == nil && meant.Text == message {
		replies = parallel.Each(replies, func(r reply[[]wire.TracedMessage]) reply[[]wire.TracedMessage] {
			if lacks(r, meant) { // it may have another text, which only the ID finds
				r.value, r.err = askByID(asking, network, r.node, meant.ID, share)
			}
			return r
		})
	}
	if ctx.Err() != nil {
		return Traced{}, ctx.Err()
	}
	t, err := newTraced(message, replies, dead, network.Clocks(ctx))
	rec := network.Record()
	if err == nil {
		t.markSubscribers(rec)
		t.CountHonest(rec.Byzantine())
	}
	t.names = rec.Names()
	t.NodeNames = t.names.ByID()
	if err != nil || !rec.HasMembership() {
		return t, err
	}
	if network, err = network.Reload(); err != nil { // Nodes changes its network, and callers share theirs
		return t, err
	}
	nodes, err := network.Nodes(ctx)
	t.Opinions = OpinionsOf(nodes)
	return t, err
}

// Notes says what the trace lacks.
func (t *Traced) Notes() (notes []string) {
	if len(t.Unanswered) > 0 {
		notes = append(notes, fmt.Sprintf("note: %s alive but not responding, and counted as not reached",
			text.NodesAre(t.Unanswered)))
	}
	if len(t.Dead) > 0 {
		notes = append(notes, fmt.Sprintf("note: %s dead and not counted", text.NodesAre(t.Dead)))
	}
	if t.FromFirstArrival {
		notes = append(notes,
			"note: the origin's clock offset is unknown, so times are relative to the first arrival")
	}
	return notes
}

// askForMessage asks one node for a message by its id. If the node has none, it asks by the text.
func askForMessage(ctx context.Context, network *cluster.Network, node int,
	message string, share func(string) string) ([]wire.TracedMessage, error) {
	c, err := network.Dial(ctx, node)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	if _, _, err := gossip.ParseID(message); err == nil {
		traced, err := c.TraceSharing(ctx, wire.TraceRequest{ID: message}, share)
		if err != nil || len(traced) > 0 {
			return traced, err
		}
	}
	return c.TraceSharing(ctx, wire.TraceRequest{Text: message}, share)
}

func askByID(ctx context.Context, network *cluster.Network, node int,
	id string, share func(string) string) ([]wire.TracedMessage, error) {
	return Ask(ctx, network, node, func(c *client.Client, ctx context.Context) ([]wire.TracedMessage, error) {
		return c.TraceSharing(ctx, wire.TraceRequest{ID: id}, share)
	})
}

// newTraced finds the message in the replies, and summarizes how it spread.
func newTraced(message string, replies []reply[[]wire.TracedMessage], dead []int,
	clocks *cluster.Clocks) (Traced, error) {
	meant, err := findMessage(message, replies)
	if err != nil {
		return Traced{}, err
	}
	t := Traced{ID: meant.ID, Text: meant.Text, Topic: meant.Topic, IsUrgent: meant.IsUrgent,
		AcceptedNS: clocks.Convert(meant.Origin, meant.TimeNS), Unanswered: []int{}, Dead: text.OrEmpty(dead)}
	if t.FromFirstArrival = !clocks.Knows(meant.Origin); t.FromFirstArrival {
		t.AcceptedNS = firstArrival(meant, replies, clocks)
	}
	for _, r := range replies {
		if r.err != nil {
			t.Unanswered = append(t.Unanswered, r.node)
		}
		node := Node{ID: r.node}
		for _, m := range r.value {
			if isSameMessage(m, meant) {
				node.HoldsChanged, node.GotChanged = isForged(m), isForged(m) && !m.Replaced
				node.WithoutPath, node.Arrivals = m.WithoutPath, arrivals(m, func(ns int64) int64 {
					return clocks.Convert(r.node, ns) - t.AcceptedNS
				})
			}
		}
		t.Living = append(t.Living, node)
	}
	if clocks.Uncertainty > 0 {
		t.Clocks = clocks
		keepOrder(t.Living)
	}
	t.Summary = Summarize(meant.Origin, t.Living)
	return t, nil
}

// firstArrival returns when the first of the nodes that have replied got a message, in Unix ns.
func firstArrival(meant wire.TracedMessage, replies []reply[[]wire.TracedMessage],
	clocks *cluster.Clocks) (first int64) {
	for _, r := range replies {
		for _, m := range r.value {
			if isSameMessage(m, meant) && len(m.Arrivals) > 0 {
				at := clocks.Convert(r.node, m.Arrivals[0].AtNS)
				first = min(cmp.Or(first, at), at)
			}
		}
	}
	return first
}

// keepOrder moves each arrival that seems earlier than its cause to the time of that. The clocks are not
// known exactly, but the order is.
func keepOrder(living []Node) {
	first := make(map[gossip.NodeID]*Arrival)
	for _, node := range living {
		if len(node.Arrivals) > 0 {
			first[gossip.NodeID(node.ID)] = &node.Arrivals[0]
		}
	}
	for moved := true; moved; {
		moved = false
		for _, node := range living {
			for i, a := range node.Arrivals {
				earliest := time.Duration(0)
				// A sender that was restarted has got the message again, by another path.
				if cause := first[a.Path.Before()]; cause != nil && cause.Path.Len() < a.Path.Len() {
					earliest = cause.At
				}
				if a.At < earliest {
					node.Arrivals[i].At, moved = earliest, true
				}
			}
		}
	}
}

func arrivals(m wire.TracedMessage, sinceAccepted func(unixNS int64) int64) []Arrival {
	all := make([]Arrival, len(m.Arrivals))
	for i, a := range m.Arrivals {
		path := make([]gossip.NodeID, len(a.Path))
		for k, id := range a.Path {
			path[k] = gossip.NodeID(id)
		}
		all[i] = Arrival{Path: gossip.NewPath(path), At: time.Duration(sinceAccepted(a.AtNS))}
	}
	return all
}

// findMessage returns the only message in the replies. An id has priority over a text that looks like one.
func findMessage(message string, replies []reply[[]wire.TracedMessage]) (wire.TracedMessage, error) {
	none := wire.TracedMessage{}
	var found []wire.TracedMessage
	var lastErr error
	replied := 0
	for _, r := range replies {
		if r.err != nil {
			lastErr = r.err
			continue
		}
		replied++
		for _, m := range r.value {
			if m.ID == message {
				return m, nil
			}
			i := slices.IndexFunc(found, func(f wire.TracedMessage) bool { return isSameMessage(f, m) })
			if i < 0 {
				found = append(found, m)
			} else if isForged(found[i]) {
				found[i] = m // the original names it better
			}
		}
	}
	switch {
	case len(found) == 1:
		return withOriginalText(found[0], message), nil
	case len(found) > 1 && message == "":
		byTime := func(a, b wire.TracedMessage) int { return cmp.Compare(a.TimeNS, b.TimeNS) }
		return slices.MaxFunc(found, byTime), nil
	case len(found) > 1:
		return none, ambiguousError(message, found)
	case replied == 0 && lastErr != nil:
		return none, lastErr
	}
	nobody := fmt.Sprintf("none of the %d responding nodes has the", replied)
	if replied == 1 {
		nobody = "the only responding node does not have the"
	}
	return none, &problem.Error{Kind: problem.NoSuchNode,
		Text: fmt.Sprintf("%s message %q", nobody, text.Excerpt(message, 80)),
		Hint: "gossip get-messages NODE lists a node's messages"}
}

// ambiguousError is the error for a text that several messages have. Its hint lists the latest.
func ambiguousError(messageText string, found []wire.TracedMessage) error {
	slices.SortFunc(found, func(a, b wire.TracedMessage) int { return cmp.Compare(a.TimeNS, b.TimeNS) })
	hint := "select one of them by its ID:"
	for _, m := range found[max(len(found)-wire.MaxTraced, 0):] {
		hint += fmt.Sprintf("\n%q, from node %d at %s", m.ID, m.Origin, clock(m.TimeNS))
	}
	number := fmt.Sprint(len(found))
	if len(found) >= wire.MaxTraced {
		number += " or more"
	}
	err := fmt.Errorf("%s messages have the text %q", number, text.Excerpt(messageText, 80))
	return problem.WithHint(err, hint)
}

func clock(unixNS int64) string { return time.Unix(0, unixNS).Format("15:04:05.000000") }

// WriteText writes the tree and the summary.
func (t Traced) WriteText(p text.Page) error {
	p.Printf("\"%s\"%s from %s, accepted %s\n\n",
		text.Printable(text.Excerpt(t.Text, 24)), MessageSuffix(t.Topic, t.IsUrgent),
		p.FullName(t.Origin), clock(t.AcceptedNS))
	writeTree(p, treeOf(t.Living), func(b *branch) string {
		if b.delivery != nil {
			return fmt.Sprintf("%s  +%s%s", p.Node(b.node), text.ShortTime(b.delivery.At()), t.remarks(b.node))
		}
		return fmt.Sprintf("(%s)  %s", p.Node(b.node), t.carrierStatus(b.node))
	})
	p.Printf("\n")
	return errors.Join(t.summary(p).Write(p), t.Opinions.WriteText(p))
}

// carrierStatus says why a node that relayed the message does not report this delivery any more.
func (t *Traced) carrierStatus(node int) string {
	switch {
	case slices.ContainsFunc(t.Deliveries, func(d Copy) bool { return d.Node == node }):
		return "lost the message and received it again"
	case slices.Contains(t.Unanswered, node), slices.Contains(t.silent, node):
		return "not responding"
	case slices.ContainsFunc(t.Living, func(n Node) bool { return n.ID == node }):
		return "no longer has the message"
	}
	return "dead or removed"
}

// shownCopies is how many duplicates are shown for each node.
const shownCopies = 4

// WriteDuplicates writes by whom the nodes were sent the message again.
func (t Traced) WriteDuplicates(p text.Page) error {
	p.Printf("\nDuplicates per node\n")
	var table text.Table
	plain := text.Page{Label: p.Label}
	for copies := t.Redundant; len(copies) > 0; {
		node, n := copies[0].Node, 0
		var words []string
		for ; n < len(copies) && copies[n].Node == node; n++ {
			if n < shownCopies {
				after := text.ShortTime(copies[n].At())
				words = append(words, fmt.Sprintf("from %s +%s", plain.Node(copies[n].From), after))
			}
		}
		senders := strings.Join(words, ", ")
		if n > shownCopies {
			senders += fmt.Sprintf(" and %d more", n-shownCopies)
		}
		table.Row("", p.Node(node), senders)
		copies = copies[n:]
	}
	if t.WithoutPath > 0 {
		table.Row("", "", fmt.Sprintf("and %d more that were counted but not recorded", t.WithoutPath))
	}
	return table.Write(p)
}

func (t *Traced) summary(p text.Page) *text.Table {
	table := new(text.Table)
	coverage := fmt.Sprintf("%d of %s (%s)",
		t.Reached, text.Amount(t.Nodes, countedNoun(len(t.Byzantine), t.Topic)), text.Percent(t.Reached, t.Nodes))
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
	hops := make([]string, len(t.Hops))
	for hop, nodes := range t.Hops {
		hops[hop] = strings.ReplaceAll(fmt.Sprintf("%d at hop %d", nodes, hop), " ", text.NoBreak)
	}
	table.Row("Nodes by hop", strings.Join(hops, ", "))
	table.Row("Relays received", strconv.Itoa(t.Relays))
	table.Row("Duplicates", strconv.Itoa(len(t.Redundant)+t.WithoutPath))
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
