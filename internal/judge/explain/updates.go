package explain

import (
	"cmp"
	"fmt"
	"slices"

	"gossip/internal/judge/history"
	"gossip/internal/judge/verdict"
)

// This file compares the updates that nodes have made in a service with the deltas of their clients.

// isRefusedUpdate reports whether a call is a cas that was meant to change the amount of its key, and has failed.
func isRefusedUpdate(c *history.Call) bool {
	return c.Type == "cas" && c.Code != 0 && difference(c.To, c.From) != 0
}

// describeRefusals quotes a failed cas if the failed ones add up to what the store lacks. Otherwise the program has
// repeated at least some of them, and the result is "".
func (s *store) describeRefusals(sum *verdict.Sum) string {
	refused := s.findCalls(isRefusedUpdate)
	total := s.total
	for _, c := range refused {
		total += difference(c.To, c.From)
	}

	if !sum.Allows(total) {
		return ""
	}
	return describeErrors(s.h, refused) + "; the deltas of the failed requests are what the sum lacks"
}

// describeMiscount describes a node whose updates do not add up to its deltas. It returns "" if there is none, or if
// some node leaves its updates to others.
func (s *store) describeMiscount() string {
	attempts := make([][]*history.Call, len(s.deltas)) // the writes and cas requests, by node ID
	for _, c := range s.findCalls(func(c *history.Call) bool { return c.Type != "read" }) {
		attempts[c.Node] = append(attempts[c.Node], c)
	}
	for node, d := range s.deltas {
		if len(attempts[node]) == 0 && !d.allows(0) {
			return ""
		}
	}

	var summary string
	for node, d := range s.deltas {
		updates := slices.DeleteFunc(attempts[node], func(c *history.Call) bool { return stepOf(c) == 0 })
		var added int64
		for _, c := range updates {
			added += stepOf(c)
		}
		if d.allows(added) {
			continue
		}

		if words := s.describeWrongUpdate(node, updates); words != "" {
			return words
		}
		summary = cmp.Or(summary, fmt.Sprintf("the deltas of %s add up to %d, but its updates in %s add up to %d",
			s.h.Names.Name(node), d.total, s.keys[0][0].Service, added))
	}
	return summary
}

// stepOf returns by how much a call has changed the amount of its key.
func stepOf(c *history.Call) int64 { return difference(c.After, c.Before) }

// describeWrongUpdate describes a delta that a node has added twice or never. It returns "" unless each update of the
// node is a cas for one open request, because updates cannot be matched with deltas otherwise.
func (s *store) describeWrongUpdate(node int, updates []*history.Call) string {
	slices.SortFunc(updates, bySending)
	var uses []use
	for _, c := range updates {
		canOverwrite := c.Type == "write" && c.Before != ""
		if canOverwrite || !s.addsOpenDelta(c) {
			return ""
		}
		uses = append(uses, use{at: s.h.SentAt(c), amount: stepOf(c)})
	}

	if first, second, ok := s.deltas[node].findSecondUse(uses); ok {
		return fmt.Sprintf("%s added a delta of %d twice: it changed the key %s %s, and %s", s.h.Names.Name(node),
			uses[first].amount, updates[first].Key, describeChange(updates[first]), describeChange(updates[second]))
	}
	if add := s.deltas[node].findUnused(s.h, uses); add != nil {
		return s.describeMissingUpdate(add)
	}
	return ""
}

func describeChange(c *history.Call) string {
	return fmt.Sprintf("from %s to %s at %s", cmp.Or(c.Before, "nothing"), c.After, history.Time(c.At))
}

// describeMissingUpdate describes a request that a node has acknowledged without adding its delta.
func (s *store) describeMissingUpdate(add *history.Operation) string {
	words := fmt.Sprintf("%s acknowledged a delta of %d at %s, but never added it", s.h.Names.Name(add.Node),
		add.Argument, history.Time(add.EndedAt))

	refused := s.findCalls(func(c *history.Call) bool {
		isDuringAdd := c.Node == add.Node && add.BeganAt < s.h.SentAt(c) && s.h.SentAt(c) < add.EndedAt
		return isDuringAdd && isRefusedUpdate(c) && difference(c.To, c.From) == int64(add.Argument)
	})
	if len(refused) == 0 {
		return words
	}

	last := refused[len(refused)-1]
	return words + fmt.Sprintf("; its last cas, at %s, got this error: %s", history.Time(last.At),
		s.h.Packets[last.Reply].Body)
}
