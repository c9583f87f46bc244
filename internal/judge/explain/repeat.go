package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sort"
	"time"

	"github.com/tidwall/gjson"

	"gossip/internal/judge/history"
)

// describeCountedRepeat describes a message that made the counter of a node impossible, or returns "". It looks for two
// successive reads between which the node got no delta from a client, and from other nodes only answers and messages
// that repeat earlier ones. Unlike describeInbox, it does not need to understand the messages.
func describeCountedRepeat(h *history.History, final *history.Operation) string {
	node := final.Node
	bounds := newSumBounds(h)
	own := deltasByNode(h)[node]
	isAnswer := findAnswerTypes(h, node)
	arrivals := findArrivals(h, node, func(p *history.Packet) bool { return p.IsFromService() || !isAnswer[p.Type] })
	repeats := findRepeats(arrivals)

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

		count := sort.Search(len(arrivals), func(i int) bool { return arrivals[i].EndedAt > after.EndedAt })
		if r := findCounted(arrivals[:count], repeats, after.Count-before.Count); r != nil {
			return fmt.Sprintf("%s went from %d to %d by %s, after a message that repeats all or part of what came "+
				"at %s, %s", h.Names.Name(node), before.Count, after.Count, history.Time(after.EndedAt),
				history.Time(r.originalAt), quoteArrival(h, r.packet))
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
	if len(recent) != 1 || recent[0].IsFromService() {
		return ""
	}
	if findAnswerTypes(h, read.Node)[recent[0].Type] || len(findRepeats(arrivals)) > 0 {
		return ""
	}
	return describeInputBefore(h, read)
}

// findAnswerTypes returns the types of the acknowledgements that a node gets. Messages of a counter name no values, so
// a message counts as an answer if it was sent right after a message of another type from that node had arrived.
func findAnswerTypes(h *history.History, node int) map[uint16]bool {
	var packets []*history.Packet // the arrivals from the node, and all packets to it
	for _, p := range findPackets(h, isBetweenNodes) {
		if int(p.To) == node || (int(p.From) == node && p.HasArrived()) {
			packets = append(packets, p)
		}
	}
	timeAtPeer := func(p *history.Packet) time.Duration {
		if int(p.To) == node {
			return p.SentAt
		}
		return p.EndedAt
	}
	slices.SortStableFunc(packets, func(a, b *history.Packet) int { return cmp.Compare(timeAtPeer(a), timeAtPeer(b)) })

	sent, answers := make(map[uint16]int), make(map[uint16]int) // by type
	recent := make(map[int16][]*history.Packet)                 // the latest arrivals from the node, by peer
	for _, p := range packets {
		if int(p.From) == node {
			recent[p.To] = append(recent[p.To], p)
			continue
		}

		isOld := func(q *history.Packet) bool { return p.SentAt-q.EndedAt >= raceTime }
		recent[p.From] = slices.DeleteFunc(recent[p.From], isOld)
		sent[p.Type]++
		if slices.ContainsFunc(recent[p.From], func(q *history.Packet) bool { return q.Type != p.Type }) {
			answers[p.Type]++
		}
	}

	isAnswer := make(map[uint16]bool)
	for number, t := range h.Types {
		isAnswer[number] = ackName().MatchString(t.Name) || areMostlyAnswers(answers[number], sent[number])
	}
	return isAnswer
}

// repeat is a message that repeats an earlier one of its sender. A retry may combine several messages, so one known
// entry in a list is enough.
type repeat struct {
	packet     *history.Packet
	originalAt time.Duration  // when the oldest of the repeated parts first arrived
	newEntries []gjson.Result // the entries of its lists that had not arrived before
}

// findRepeats returns the repeats among the arrivals at a node. It skips messages that were recorded only in part.
func findRepeats(arrivals []*history.Packet) map[*history.Packet]*repeat {
	repeats := make(map[*history.Packet]*repeat)
	firstAt := make(map[string]time.Duration) // when each content or entry first arrived
	for _, p := range arrivals {
		if p.IsFromService() || !isWhole(p.Body) {
			continue
		}

		r := &repeat{packet: p, originalAt: p.EndedAt}
		note := func(part string) (isNew bool) {
			firstAt[part] = cmp.Or(firstAt[part], p.EndedAt)
			r.originalAt = min(r.originalAt, firstAt[part])
			return firstAt[part] == p.EndedAt
		}
		note(contentOf(p))
		for _, entry := range listEntries(p) {
			if note(fmt.Sprint(p.From, entry.Raw)) {
				r.newEntries = append(r.newEntries, entry)
			}
		}

		if r.originalAt < p.EndedAt {
			repeats[p] = r
		}
	}
	return repeats
}

// listEntries returns the objects and lists that are in the lists of a message. Plain numbers are left out, because two
// equal numbers need not be the same delta.
func listEntries(p *history.Packet) (entries []gjson.Result) {
	gjson.Parse(p.Body).ForEach(func(_, value gjson.Result) bool {
		if value.IsArray() {
			entries = append(entries, value.Array()...)
		}
		return true
	})
	return slices.DeleteFunc(entries, func(entry gjson.Result) bool { return entry.Type != gjson.JSON })
}

// findCounted returns the repeat with the oldest original among the arrivals that made a counter jump. It returns nil
// if one of them is no repeat, or if some field of their new entries adds up to the jump.
func findCounted(arrivals []*history.Packet, repeats map[*history.Packet]*repeat, jump int64) (oldest *repeat) {
	sums := make(map[string]int64) // the sum of the new entries, by the key or index of a field
	for _, p := range slices.Backward(arrivals) {
		r := repeats[p]
		if r == nil {
			return nil
		}
		if oldest == nil || r.originalAt < oldest.originalAt {
			oldest = r
		}

		for _, entry := range r.newEntries {
			entry.ForEach(func(key, value gjson.Result) bool {
				sums[key.String()] += value.Int()
				return true
			})
		}
		if slices.Contains(slices.Collect(maps.Values(sums)), jump) {
			return nil
		}
	}
	return oldest
}
