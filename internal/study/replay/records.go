package replay

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

// noRound is the round to pass for an event of a judged run, which has no rounds.
const noRound = 0

// traceTime formats the time of an event: as a round in a synchronous run, in seconds in a judged run, and otherwise in
// milliseconds with all digits down to the nanosecond.
func traceTime(h *trace.Header, at time.Duration, round int64) string {
	if h.Synchronous {
		return fmt.Sprintf("round %d", round)
	}
	if h.Judged != nil {
		return fmt.Sprintf("%.6f s", at.Seconds())
	}
	return fmt.Sprintf("%d.%06d ms", at/time.Millisecond, at%time.Millisecond)
}

// recordText describes a record.
func recordText(r *trace.ParsedRecord, p text.Page) string {
	node, peer := p.Node(int(r.Node)), p.Node(int(r.Peer))
	switch r.Kind {
	case trace.Published:
		return fmt.Sprintf("a client submits a message to node %s", node)
	case trace.Delivered:
		if r.Peer == 0 { // the node is the origin of the message
			return fmt.Sprintf("node %s accepts message %d, \"%s\"%s",
				node, r.Message, text.Printable(r.Text), text.MessageSuffix("", r.IsUrgent))
		}
		return fmt.Sprintf("node %s delivers %s from %s, hop %d%s",
			node, messageText(r), peer, r.Hop, pathNote(r.Path, p.Painter))
	case trace.Sent:
		return fmt.Sprintf("node %s sends %s to %s", node, packetText(r), peer)
	case trace.Doubled:
		return fmt.Sprintf("%s from node %s to %s is duplicated", packetText(r), node, peer)
	case trace.Lost:
		return fmt.Sprintf("%s from node %s to %s is lost", packetText(r), node, peer)
	case trace.Received:
		return fmt.Sprintf("%s from node %s arrives at %s", packetText(r), peer, node)
	case trace.TimerFired:
		return fmt.Sprintf("a timer fires at node %s", node)
	case trace.LinkWentUp:
		return fmt.Sprintf("node %s gains a link to %s", node, peer)
	case trace.LinkWentDown:
		return fmt.Sprintf("node %s loses its link to %s", node, peer)
	case trace.ViewChanged:
		list := gossip.PeerList(r.Peers)
		peers := text.Ranges(gossip.PeerIDs(&list))
		return fmt.Sprintf("node %s now has peers: %s", node, cmp.Or(peers, "none"))
	case trace.MemberChanged:
		return fmt.Sprintf("node %s considers %s %s", node, peer, text.Printable(r.State+" ("+r.Cause+")"))
	case trace.KeyChanged:
		return text.Printable(text.KeyValue(r.Key, r.ValueKind, r.Text)) + " at node " + node
	case trace.Replaced:
		return fmt.Sprintf("node %s replaces its text by that of %s from %s", node, messageText(r), peer)
	case trace.ConductChanged:
		return "node " + node + " " + conductText(r.Conduct)
	case trace.Crashed:
		return fmt.Sprintf("node %s crashes", node)
	case trace.Restarted:
		return fmt.Sprintf("node %s restarts", node)
	case trace.Absent:
		return fmt.Sprintf("node %s is absent", node)
	case trace.Joined:
		return fmt.Sprintf("node %s joins", node)
	}
	return r.Kind.String()
}

// pathNote formats a path as the suffix of a line. It omits the middle of a long path.
func pathNote(path []gossip.NodeID, p text.Painter) string {
	const maxShown = 12 // the maximum number of nodes
	const shownPerEnd = maxShown / 2
	if len(path) == 0 {
		return ""
	}

	words := make([]string, 0, maxShown+1)
	for i, id := range path {
		isNearEnd := i < shownPerEnd || i >= len(path)-shownPerEnd // true for all nodes of a short path
		switch {
		case isNearEnd:
			words = append(words, p.Number(int(id)))
		case i == shownPerEnd: // the first omitted node
			words = append(words, "…")
		}
	}
	return ": " + strings.Join(words, " ➜ ")
}

func messageText(r *trace.ParsedRecord) string {
	if r.IsChanged {
		return fmt.Sprintf("changed message %d", r.Message)
	}
	return fmt.Sprintf("message %d", r.Message)
}

// packetText names a packet and what it carries.
func packetText(r *trace.ParsedRecord) string {
	switch r.Packet.Content {
	case gossip.MessageContent:
		if r.Packet == gossip.Repair {
			return messageText(r) + " (repair)"
		}
		return messageText(r)
	case gossip.PartContent:
		kindAndBody := strings.TrimSpace(r.Packet.String() + " " + text.Printable(r.Body))
		return fmt.Sprintf("part %d (%d needed) of %s (%s)", r.Part, r.Needed, messageText(r), kindAndBody)
	case gossip.SumWeightContent:
		return fmt.Sprintf("sum %g with weight %g", r.Sum, r.Weight)
	case gossip.ValueContent:
		return fmt.Sprintf("%s %g", r.Packet, r.Sum)
	case gossip.SyncContent:
		return fmt.Sprintf("sync: %s, %s, %s requested",
			text.Amount(r.Ranges, "range"), text.Amount(r.Keys, "key"), text.Amount(r.Want, "message"))
	}

	about := ""
	switch n := len(r.Messages); {
	case r.Body != "":
		about = " " + text.Printable(r.Body)
	case n == 1:
		about = fmt.Sprintf(" for message %d", r.Messages[0])
	case n > 1:
		about = fmt.Sprintf(" for %d messages", n)
	}
	return r.Packet.String() + about
}

// conductText describes the change of a node to a new conduct.
func conductText(c gossip.Conduct) string {
	switch {
	case c == gossip.Honest:
		return "behaves honestly again"
	case c == gossip.Lies:
		return "begins to lie"
	case c.IsLying():
		return fmt.Sprintf("begins to lie, and to %s messages", c.Forwarding())
	}
	return fmt.Sprintf("begins to %s messages", c)
}
