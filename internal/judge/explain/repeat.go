package explain

import (
	"fmt"
	"slices"
	"time"

	"github.com/tidwall/gjson"

	"gossip/internal/judge/history"
)

// describeCountedRepeat describes a message that made the counter of a node impossible, or returns "". It looks for two
// successive reads between which the node got no delta from a client, and from other nodes only messages that repeat
// earlier ones. Unlike describeInbox, it does not need to understand the messages.
func describeCountedRepeat(h *history.History, final *history.Operation) string {
	node := final.Node
	bounds := newSumBounds(h)
	own := deltasByNode(h)[node]
	arrivals := findArrivals(h, node, func(p *history.Packet) bool { return p.IsFromService() || !isAckType(h, p) })
	originals := findOriginals(arrivals)

	reads := readsOf(h, node)
	for i := 1; i < len(reads); i++ {
		before, after := reads[i-1], reads[i]
		from := before.BeganAt - raceTime // the node may handle a message after a read that came later
		for len(arrivals) > 0 && arrivals[0].EndedAt < from {
			arrivals = arrivals[1:]
		}

		isJump := after.Count != before.Count && bounds.rulesOut(after)
		if !isJump || own.hasAddBetween(from, after.EndedAt) {
			continue
		}
		if repeat := lastOfOnlyRepeats(arrivals, after.EndedAt, originals); repeat != nil {
			return fmt.Sprintf("%s went from %d to %d by %s, when it had received only repetitions; this one repeats "+
				"what came at %s, %s", h.Names.Name(node), before.Count, after.Count, history.Time(after.EndedAt),
				history.Time(originals[repeat].EndedAt), quoteArrival(h, repeat))
		}
	}
	return ""
}

// describeOnlyInput quotes the message before an impossible read, if nothing else can have changed the counter since
// the previous read, and no repetition can have raised it unnoticed before. Otherwise it returns "".
func describeOnlyInput(h *history.History, read *history.Operation) string {
	var since time.Duration
	if previous := previousRead(h, read); previous != nil {
		since = previous.BeganAt - raceTime
	}
	if !h.IsRecorded(read.EndedAt) || deltasByNode(h)[read.Node].hasAddBetween(since, read.EndedAt) {
		return ""
	}

	arrivals := findArrivals(h, read.Node, func(p *history.Packet) bool { return p.EndedAt < read.EndedAt })
	recent := slices.DeleteFunc(slices.Clone(arrivals), func(p *history.Packet) bool { return p.EndedAt < since })
	if len(recent) != 1 || recent[0].IsFromService() || isAckType(h, recent[0]) || len(findOriginals(arrivals)) > 0 {
		return ""
	}
	return describeInputBefore(h, read)
}

func isAckType(h *history.History, p *history.Packet) bool {
	return ackName().MatchString(h.TypeName(p))
}

// findOriginals returns, for each message that repeats an earlier one of its sender, the earlier message. A retry may
// combine several messages, so a message also counts as a repetition if a list in it begins with a known entry.
func findOriginals(arrivals []*history.Packet) map[*history.Packet]*history.Packet {
	originals := make(map[*history.Packet]*history.Packet)
	firstWith := make(map[string]*history.Packet) // the first message with each content or entry
	for _, p := range arrivals {
		if p.IsFromService() {
			continue
		}

		parts := listEntries(p)
		if len(parts) == 0 && isWhole(p.Body) {
			parts = []string{contentOf(p)}
		}
		if len(parts) > 0 && firstWith[parts[0]] != nil {
			originals[p] = firstWith[parts[0]]
		}
		for _, part := range parts {
			if firstWith[part] == nil {
				firstWith[part] = p
			}
		}
	}
	return originals
}

// listEntries returns the objects and lists that are in the lists of a message, each with the sender of the message.
// Plain numbers are left out, because two equal numbers need not be the same delta.
func listEntries(p *history.Packet) (entries []string) {
	gjson.Parse(p.Body).ForEach(func(_, value gjson.Result) bool {
		if !value.IsArray() {
			return true
		}
		for _, entry := range value.Array() {
			if entry.Type == gjson.JSON && isWhole(entry.Raw) {
				entries = append(entries, fmt.Sprint(p.From, entry.Raw))
			}
		}
		return true
	})
	return entries
}

// lastOfOnlyRepeats returns the last of the arrivals up to a time if all of them are repetitions, and otherwise nil.
func lastOfOnlyRepeats(arrivals []*history.Packet, until time.Duration,
	originals map[*history.Packet]*history.Packet) (last *history.Packet) {
	for _, p := range arrivals {
		if p.EndedAt > until {
			break
		}
		if originals[p] == nil {
			return nil
		}
		last = p
	}
	return last
}
