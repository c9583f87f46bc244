package explain

import (
	"cmp"
	"fmt"
	"slices"

	"gossip/internal/judge/history"
	"gossip/internal/judge/verdict"
)

// FindStaleRead returns the call whose stale answer has made a final read wrong, or nil. The argument sum is nil unless
// the read is of a counter.
func FindStaleRead(h *history.History, final *history.Operation, sum *verdict.Sum) *history.Call {
	if !h.IsRecorded(final.EndedAt) {
		return nil
	}

	answers := findCalls(h, func(c *history.Call) bool { return h.IsAnsweredBy(c, final.EndedAt) })
	if sum == nil {
		return lastStaleAnswer(answers, final.Node, func(*history.Call) bool { return true })
	}

	isTooHigh := final.Count > sum.Max
	if isTooHigh && onlyGrows(h) { // an old value of such a counter is too low
		return nil
	}
	wasNotCorrected := func(c *history.Call) bool {
		newest, isNumber := amountOf(c.Before)
		return !isNumber || newest != final.Count
	}
	return cmp.Or(findReturnedAnswer(h, answers, final, sum), lastStaleAnswer(answers, final.Node, wasNotCorrected))
}

// findReturnedAnswer returns a stale answer during a final read that accounts for the result of that read, or nil.
// Later answers for the same key do not matter, because they may have served other requests. The answer went to the
// node itself, or else to a peer that then sent a message to the node.
func findReturnedAnswer(h *history.History, answers []*history.Call, final *history.Operation,
	sum *verdict.Sum) (ofPeer *history.Call) {
	for _, c := range answers {
		if !c.IsStale || c.Type == "write" || c.At < final.BeganAt {
			continue
		}

		seen, isSeenNumber := amountOf(c.Seen)
		newest, isNewestNumber := amountOf(c.Before)
		accountsForResult := seen == final.Count || sum.Allows(final.Count+newest-seen)
		if !isSeenNumber || !isNewestNumber || !accountsForResult {
			continue
		}

		if c.Node == final.Node {
			return c
		}
		if ofPeer == nil && wasPassedOn(h, c, final) {
			ofPeer = c
		}
	}
	return ofPeer
}

// wasPassedOn reports whether a message that the caller sent after a call reached another node during its final read.
func wasPassedOn(h *history.History, c *history.Call, final *history.Operation) bool {
	return slices.ContainsFunc(h.Packets[c.Reply:], func(p history.Packet) bool {
		isOnLink := int(p.From) == c.Node && int(p.To) == final.Node
		return isOnLink && h.IsAnsweredBy(c, p.SentAt) && p.HasArrived() && p.EndedAt < final.EndedAt
	})
}

// lastStaleAnswer returns the latest stale answer to a node that is its last answer for that key and satisfies match,
// or nil.
func lastStaleAnswer(answers []*history.Call, node int, match func(*history.Call) bool) *history.Call {
	hasLaterAnswer := make(map[storedKey]bool)
	for _, c := range slices.Backward(answers) {
		if c.Node != node || hasLaterAnswer[keyOf(c)] {
			continue
		}
		if c.IsStale && c.Type != "write" && !isUpdate(c) && match(c) {
			return c
		}
		hasLaterAnswer[keyOf(c)] = true
	}
	return nil
}

// DescribeStaleRead describes the result of FindStaleRead for a node.
func DescribeStaleRead(h *history.History, node int, c *history.Call) string {
	owner := "its"
	if c.Node != node {
		owner = "its peer " + h.Names.Name(c.Node) + "'s"
	}
	return fmt.Sprintf("%s %s of the key %s at %s saw %s, but the newest value was %s", owner, c.Type, c.Key,
		history.Time(c.At), cmp.Or(c.Seen, "no such key"), c.Before)
}

// describeUnanswered quotes a read of a service that a node made during its final read and did not wait for. It
// returns "" if there is none.
func describeUnanswered(h *history.History, final *history.Operation) string {
	isAnswered := make(map[*history.Packet]bool)
	for _, c := range findCalls(h, func(c *history.Call) bool { return h.IsAnsweredBy(c, final.EndedAt) }) {
		isAnswered[&h.Packets[c.Request]] = true
	}

	reads := findPackets(h, func(p *history.Packet) bool {
		isDuringRead := final.BeganAt < p.SentAt && p.SentAt < final.EndedAt
		return int(p.From) == final.Node && p.IsToService() && isDuringRead && h.TypeName(p) == "read"
	})
	if len(reads) == 0 || isAnswered[reads[len(reads)-1]] {
		return ""
	}

	last := reads[len(reads)-1]
	return fmt.Sprintf("%s returned %d at %s, before the service had answered its request of %s: %s",
		h.Names.Name(final.Node), final.Count, history.Time(final.EndedAt), history.Time(last.SentAt), last.Body)
}
