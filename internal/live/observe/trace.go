package observe

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"gossip/internal/base/note"
	"gossip/internal/base/parallel"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/files/nodename"
	"gossip/internal/real/client"
)

// Traced describes how one message spread. Its text form is a tree.
type Traced struct {
	ID         string `json:"id"`
	Text       string `json:"text"`
	Topic      string `json:"topic,omitempty"` // if set, only the topic's subscribers count as nodes
	IsUrgent   bool   `json:"urgent,omitempty"`
	AcceptedNS int64  `json:"accepted_ns"` // Unix ns
	Summary
	Unanswered []int `json:"unanswered"` // live nodes that do not reply; they count as not reached
	Dead       []int `json:"dead"`       // the nodes whose process has ended; not counted

	Byzantine []int `json:"byzantine,omitempty"` // live nodes that misbehave; not counted
	Changed   []int `json:"changed,omitempty"`   // honest nodes that hold a changed text

	// StartedLater lists the nodes whose process is younger than the message. Only MarkLateStarts sets this field.
	StartedLater []int `json:"started_later,omitempty"`

	// FromFirstArrival is true if the clock of the origin is unknown, or if a client has made up the time of the
	// message (see SentNS). AcceptedNS is then the time of the first arrival at any node.
	FromFirstArrival bool `json:"from_first_arrival,omitempty"`
	// Clocks is only set if the network runs on several hosts.
	Clocks *cluster.Clocks `json:"clocks,omitempty"`
	// Opinions are the nodes' opinions at the time of the trace. They are only set with a membership.
	Opinions Opinions `json:"opinions,omitempty"`

	NodeNames map[int]string `json:"node_names,omitempty"`  // the names by node ID; see nodename.Table.Name
	IDsInFile map[int]string `json:"ids_in_file,omitempty"` // see nodename.Table.IDInFile

	// HasParts says that the protocol sends parts. A rebuilt message has the path of its last part, and the nodes on
	// that path may have got the message later, by another path, or never.
	HasParts bool `json:"-"`

	Live            []Node `json:"-"` // what each live node knows
	names           nodename.Table
	clocks          *cluster.Clocks // unlike Clocks, also set for a single host
	outsiders       []int           // live nodes that have the message, but do not subscribe to its topic
	silentOutsiders []int           // live nodes that do not reply, and do not subscribe to the topic
	isScheduled     bool            // see schedulerChoosesPaths
}

// Trace asks every live node for one message. The query is the ID or the text of the message; "" selects the latest
// message.
func Trace(ctx context.Context, network *cluster.Network, query string) (Traced, error) {
	replies, dead := askAllForMessage(ctx, network, query)
	if ctx.Err() != nil {
		return Traced{}, ctx.Err()
	}

	rec := network.Record()
	t, err := newTraced(query, replies, dead, network.Clocks(ctx), rec.CreatedNS)
	t.names = rec.Names()
	t.NodeNames = t.names.ByID()
	t.IDsInFile = t.names.IDsInFile()
	t.isScheduled = schedulerChoosesPaths(rec)
	if err != nil {
		return t, err
	}

	if t.Topic != "" {
		rec = network.Current(ctx).Record()
	}
	t.markOutsiders(rec)
	t.CountHonest(rec.Byzantine())
	if !rec.HasMembership() {
		return t, nil
	}

	// Network.Nodes modifies its receiver, which the caller may share with other goroutines. So call it on a copy.
	reloaded, err := network.Reload()
	if err != nil {
		return t, err
	}
	nodes, err := reloaded.Nodes(ctx)
	t.Opinions = OpinionsOf(nodes)
	return t, err
}

// askAllForMessage asks all nodes for the messages that match a query of Trace. Its results are as in askAll.
func askAllForMessage(ctx context.Context, network *cluster.Network, query string) (
	replies []reply[wire.TraceReply], dead []int) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()

	// With intern, the replies of all nodes share one copy of each text.
	var texts sync.Map
	intern := func(text string) string {
		first, _ := texts.LoadOrStore(text, text)
		return first.(string)
	}
	replies, dead = askAll(network, func(node int) (wire.TraceReply, error) {
		return askForMessage(ctx, network, node, query, intern)
	})

	message, err := findMessage(query, replies)
	if err != nil || message.ID == query {
		return replies, dead
	}

	// A node that has not found the message may hold it with a changed text, or hold parts of it. So ask again, by ID.
	replies = parallel.Each(replies, func(r reply[wire.TraceReply]) reply[wire.TraceReply] {
		if lacks(r, message) {
			r.value, r.err = askByID(ctx, network, r.node, message.ID, intern)
		}
		return r
	})
	return replies, dead
}

// NodesOnPaths returns the IDs of the nodes that any recorded copy has visited, ascending. They include nodes that
// have since been removed.
func (t *Traced) NodesOnPaths() []int {
	isOnPath := make(map[int]bool)
	var path []gossip.NodeID // a buffer that is reused for each path
	for _, node := range t.Live {
		for _, a := range node.Arrivals {
			path = a.Path.AppendIDs(path[:0])
			for _, id := range path {
				isOnPath[int(id)] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(isOnPath))
}

// Notes says what the trace lacks, and what may mislead its reader.
func (t *Traced) Notes() (notes note.List) {
	if len(t.Unanswered) > 0 {
		notes.Add(note.Newf("%s alive but not responding, and counted as not reached", text.NodesAre(t.Unanswered)))
	}
	if len(t.Dead) > 0 {
		notes.Add(deadNote(t.Dead))
	}
	if t.FromFirstArrival {
		notes.Add(note.Newf("the time of sending is unknown, so times are relative to the first arrival"))
	}
	if len(t.StartedLater) > 0 {
		notes.Add(LateStartNote(t.StartedLater))
	}
	if detours, applies := t.detourNote(); applies {
		notes.Add(detours)
	}
	return notes
}

// askForMessage asks one node for the message whose ID is the query. If the query is no ID, or the node has no message
// with that ID, it asks for the messages whose text is the query.
func askForMessage(ctx context.Context, network *cluster.Network, node int,
	query string, intern func(string) string) (wire.TraceReply, error) {
	c, err := network.Dial(ctx, node)
	if err != nil {
		return wire.TraceReply{}, err
	}
	defer c.Close()

	var byID wire.TraceReply
	if _, _, err := gossip.ParseID(query); err == nil {
		byID, err = c.TraceSharing(ctx, wire.TraceRequest{ID: query}, intern)
		if err != nil || len(byID.Messages) > 0 {
			return byID, err
		}
	}

	byText, err := c.TraceSharing(ctx, wire.TraceRequest{Text: query}, intern)
	byText.Parts = append(byText.Parts, byID.Parts...) // a node may have parts of a message that it lacks
	return byText, err
}

func askByID(ctx context.Context, network *cluster.Network, node int,
	id string, intern func(string) string) (wire.TraceReply, error) {
	return Ask(ctx, network, node, func(c *client.Client, ctx context.Context) (wire.TraceReply, error) {
		return c.TraceSharing(ctx, wire.TraceRequest{ID: id}, intern)
	})
}

// UnusedParts asks a node for Node.UnusedParts of the message with an ID. Unlike Trace, it works even if no node has
// the message.
func UnusedParts(ctx context.Context, network *cluster.Network, node int, id string) (copies float64, _ error) {
	reply, err := askByID(ctx, network, node, id, func(text string) string { return text })
	for _, parts := range reply.Parts {
		copies += parts.Unused
	}
	return copies, err
}

// TraceAt asks one node for its arrivals of a message that was published on the same host.
func TraceAt(ctx context.Context, c *client.Client, accepted wire.PostReply) (Node, error) {
	messageText, acceptedNS, err := gossip.ParseID(accepted.ID)
	if err != nil {
		return Node{}, fmt.Errorf("invalid reply from node %d: %w", accepted.Node, err)
	}

	r := reply[wire.TraceReply]{node: c.Identity().Node}
	r.value, err = c.TraceSharing(ctx, wire.TraceRequest{ID: accepted.ID}, func(text string) string { return text })
	if err != nil {
		return Node{}, err
	}

	message := wire.TracedMessage{ID: accepted.ID, Text: messageText, Origin: accepted.Node, TimeNS: acceptedNS}
	return newNode(r, message, func(ns int64) int64 { return ns - acceptedNS }), nil
}

// newTraced finds the message in the replies, and summarizes how it spread. See SentNS for createdNS.
func newTraced(query string, replies []reply[wire.TraceReply], dead []int,
	clocks *cluster.Clocks, createdNS int64) (Traced, error) {
	message, err := findMessage(query, replies)
	if err != nil {
		return Traced{}, err
	}

	t := Traced{
		ID:         message.ID,
		Text:       message.Text,
		Topic:      message.Topic,
		IsUrgent:   message.IsUrgent,
		AcceptedNS: clocks.Convert(message.Origin, message.TimeNS),
		Unanswered: []int{},
		Dead:       text.OrEmpty(dead),
		clocks:     clocks,
	}

	firstNS := firstArrival(message, replies, clocks)
	if !clocks.Knows(message.Origin) || isMadeUp(createdNS, t.AcceptedNS, firstNS) {
		t.FromFirstArrival = true
		t.AcceptedNS = firstNS
	}

	for _, r := range replies {
		if r.err != nil {
			t.Unanswered = append(t.Unanswered, r.node)
		}

		sinceAccepted := func(ns int64) int64 { return clocks.Convert(r.node, ns) - t.AcceptedNS }
		t.Live = append(t.Live, newNode(r, message, sinceAccepted))
		t.HasParts = t.HasParts || len(r.value.Parts) > 0
	}

	if clocks.Uncertainty > 0 { // the nodes run on several hosts
		t.Clocks = clocks
		if !t.HasParts { // a node may forward parts before its own delivery
			restoreCausality(t.Live)
		}
	}
	t.Summary = Summarize(message.Origin, t.Live)
	return t, nil
}

// newNode returns what a node's reply says about a message.
func newNode(r reply[wire.TraceReply], message wire.TracedMessage, sinceAccepted func(unixNS int64) int64) Node {
	node := Node{ID: r.node}
	for _, m := range r.value.Messages {
		if isSameMessage(m, message) {
			node.HoldsChanged = isForged(m)
			node.GotChanged = isForged(m) && !m.Replaced
			node.WithoutPath = m.WithoutPath
			node.Arrivals = arrivals(m, sinceAccepted)
		}
	}

	for _, parts := range r.value.Parts {
		if parts.TimeNS == message.TimeNS {
			node.UnusedParts = parts.Unused
		}
	}
	return node
}

// firstArrival returns the earliest time at which a message arrived at any node that has replied, in Unix ns.
func firstArrival(message wire.TracedMessage, replies []reply[wire.TraceReply],
	clocks *cluster.Clocks) (first int64) {
	for _, r := range replies {
		for _, m := range r.value.Messages {
			if isSameMessage(m, message) && len(m.Arrivals) > 0 {
				at := clocks.Convert(r.node, m.Arrivals[0].AtNS)
				if first == 0 || at < first {
					first = at
				}
			}
		}
	}
	return first
}

// restoreCausality corrects the errors of the clocks: no copy can arrive before the message was delivered at its
// sender. An arrival that seems earlier is moved to the time of that delivery.
func restoreCausality(live []Node) {
	deliveryAt := make(map[gossip.NodeID]*Arrival)
	for _, node := range live {
		if len(node.Arrivals) > 0 {
			deliveryAt[gossip.NodeID(node.ID)] = &node.Arrivals[0]
		}
	}

	// Moving a delivery can make the arrivals that it caused too early, so repeat until nothing moves.
	for moved := true; moved; {
		moved = false
		for _, node := range live {
			for i, a := range node.Arrivals {
				earliest := time.Duration(0)
				// Normally the sender's delivery caused this arrival, and so has a shorter path than the arrival. If it
				// does not, the sender was restarted and got the message again by another path.
				sender := a.Path.Before()
				if cause := deliveryAt[sender]; cause != nil && cause.Path.Len() < a.Path.Len() {
					earliest = cause.At
				}
				if a.At < earliest {
					node.Arrivals[i].At = earliest
					moved = true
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
