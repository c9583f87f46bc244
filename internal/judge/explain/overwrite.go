package explain

import (
	"cmp"
	"fmt"
	"slices"

	"gossip/internal/judge/history"
)

// This file finds the writes that have removed deltas from a counter in a service.

// write is a successful write or cas, with what came before it.
type write struct {
	*history.Call
	earlier  keyHistory    // the calls for the key before this one
	replaced *history.Call // the previous write to the key; nil if that was during the setup
}

// describeOverwrites describes a write that is based on an outdated value, and the write that has lowered a key the
// most without being based on any read. It leaves out what the record does not show.
func (s *store) describeOverwrites() (details []string) {
	grows := onlyGrows(s.h)
	var outdated, unread string // the first results of describeOutdated and of describeUnreadValue
	var worst *write            // the largest reset

	for _, key := range s.keys {
		writes := writesTo(key)
		if len(writes) == 0 || s.hasOwnTotal(writes, key.last()) {
			continue
		}
		if words := s.describeLateWrite(writes); words != "" {
			return []string{words}
		}

		for _, w := range writes {
			if unread == "" {
				unread = s.describeUnreadValue(w)
			}

			isSoundCAS := w.Type == "cas" && s.addsOpenDelta(w.Call)
			if !s.hasAmounts || isSoundCAS {
				continue
			}

			switch read := s.findBase(w); {
			case read == nil:
				if s.isReset(w, grows) && (worst == nil || w.size() > worst.size()) {
					worst = &w
				}
			case outdated == "" && difference(read.Seen, w.Before) != 0:
				outdated = s.describeOutdated(w, read)
			}
		}
	}

	if worst != nil {
		details = append(details, s.describeReset(*worst))
	} else {
		outdated = cmp.Or(outdated, unread)
	}
	if outdated != "" {
		details = append(details, outdated)
	}
	return details
}

// writesTo returns the successful writes to a key that were meant to change it. Such a write may store the value that
// the key already has: two nodes that add the same delta at once do so.
func writesTo(key keyHistory) (writes []write) {
	var replaced *history.Call
	for i, c := range key {
		isNoChange := c.Type == "cas" && c.From == c.To
		if c.Type == "read" || c.Code != 0 || isNoChange {
			continue
		}

		writes = append(writes, write{Call: c, earlier: key[:i], replaced: replaced})
		if isUpdate(c) {
			replaced = c
		}
	}
	return writes
}

// size returns by how much a write has changed its key, in either direction.
func (w write) size() int64 {
	step := difference(w.To, w.Before)
	return max(step, -step)
}

// hasOwnTotal reports whether all writes to a key come from one node, and a value is the sum of that node's deltas.
func (s *store) hasOwnTotal(writes []write, value string) bool {
	node := writes[0].Node
	isShared := slices.ContainsFunc(writes, func(w write) bool { return w.Node != node })
	amount, isNumber := amountOf(value)
	return !isShared && isNumber && s.deltas[node].allows(amount)
}

// describeLateWrite describes an old total of a node that has arrived after its final total, or returns "". Earlier
// writes that arrived out of order did no harm, because each write has the whole total.
func (s *store) describeLateWrite(writes []write) string {
	last := writes[len(writes)-1]
	newest := slices.MaxFunc(writes, func(a, b write) int { return bySending(a.Call, b.Call) })
	if newest.Call == last.Call || !s.hasOwnTotal(writes, newest.To) {
		return ""
	}

	return fmt.Sprintf("%s sent %s for the key %s at %s and %s at %s, but the older value arrived last, at %s, and "+
		"replaced the newer one", s.h.Names.Name(last.Node), last.To, last.Key, history.Time(s.h.SentAt(last.Call)),
		newest.To, history.Time(s.h.SentAt(newest.Call)), history.Time(last.At))
}

// openAdds returns the requests of clients that a node had not answered when it made a call.
func (s *store) openAdds(c *history.Call) []*history.Operation {
	return s.deltas[c.Node].openAt(s.h.SentAt(c))
}

// addsOpenDelta reports whether a call stores the value of its key plus a delta that the node was handling.
func (s *store) addsOpenDelta(c *history.Call) bool {
	step := difference(c.To, c.Before)
	return slices.ContainsFunc(s.openAdds(c), func(add *history.Operation) bool { return int64(add.Argument) == step })
}

// findBase returns the read from which a write was computed, or nil: the written value is the result of that read plus
// a delta that the node was handling all the while. Of several such reads, it prefers one that was still current.
func (s *store) findBase(w write) (base *history.Call) {
	for _, add := range s.openAdds(w.Call) {
		for _, c := range slices.Backward(w.earlier) {
			if c.At < add.BeganAt {
				break
			}

			isBase := s.wasReadBefore(c, w) && difference(w.To, c.Seen) == int64(add.Argument)
			if isBase && (base == nil || c.Seen == w.Before) {
				base = c
			}
		}
	}
	return base
}

// wasReadBefore reports whether a call is a read whose result the sender of a write had when it sent the write.
func (s *store) wasReadBefore(c *history.Call, w write) bool {
	return c.Type == "read" && c.Node == w.Node && s.h.IsAnsweredBy(c, s.h.SentAt(w.Call))
}

// describeUnreadValue describes a write that has replaced a value of another node which the writer had not read, or
// returns "". Unlike findBase, it does not need to understand the values.
func (s *store) describeUnreadValue(w write) string {
	if w.replaced == nil || w.replaced.Node == w.Node || w.Type != "write" || !isUpdate(w.Call) {
		return ""
	}

	for _, c := range slices.Backward(w.earlier) {
		if !s.wasReadBefore(c, w) {
			continue
		}
		if c.Seen == w.Before {
			return ""
		}
		return s.describeOutdated(w, c)
	}
	return ""
}

// describeOutdated describes a write that is based on a read whose result was outdated by then.
func (s *store) describeOutdated(w write, read *history.Call) string {
	words := fmt.Sprintf("%s read %s from the key %s at %s and wrote %s at %s", s.h.Names.Name(w.Node),
		cmp.Or(read.Seen, "nothing"), w.Key, history.Time(read.At), w.To, history.Time(w.At))
	if w.replaced == nil {
		return words + ", but the key had " + w.Before
	}

	writer := s.h.Names.Name(w.replaced.Node)
	if w.replaced.At < read.At {
		return words + fmt.Sprintf(", but that read was stale: %s had written %s at %s", writer, w.Before,
			history.Time(w.replaced.At))
	}
	if w.replaced.Node == w.Node {
		writer = "another request of " + writer
	}
	return words + fmt.Sprintf(", but %s had written %s in between", writer, w.Before)
}

// isReset reports whether a write has lowered a counter that only grows, or has replaced the sum by a single delta.
func (s *store) isReset(w write, grows bool) bool {
	if grows {
		return difference(w.To, w.Before) < 0
	}

	amount, _ := amountOf(w.To)
	isWritten := func(add *history.Operation) bool { return int64(add.Argument) == amount }
	hadSum := difference(w.Before, "") != 0
	return hadSum && slices.ContainsFunc(s.openAdds(w.Call), isWritten)
}

// describeReset describes a write for which isReset is true.
func (s *store) describeReset(w write) string {
	words := fmt.Sprintf("%s wrote %s to the key %s at %s, and so replaced %s", s.h.Names.Name(w.Node), w.To, w.Key,
		history.Time(w.At), w.Before)
	if w.replaced != nil && w.replaced.Node != w.Node {
		words += ", which " + s.h.Names.Name(w.replaced.Node) + " had written"
	}
	if read := s.findUnansweredRead(w); read != nil {
		words += "; it had not waited for the answer to its read of " + history.Time(s.h.SentAt(read))
	}
	return words
}

// findUnansweredRead returns a read that a node sent for the delta that it then wrote as the whole sum, and whose
// answer had not arrived by then. It returns nil if there is none.
func (s *store) findUnansweredRead(w write) *history.Call {
	amount, _ := amountOf(w.To)
	sentAt := s.h.SentAt(w.Call)
	for _, add := range s.openAdds(w.Call) {
		if int64(add.Argument) != amount {
			continue
		}

		reads := s.findCalls(func(c *history.Call) bool {
			isDuringAdd := add.BeganAt < s.h.SentAt(c) && s.h.SentAt(c) < sentAt
			isOwnRead := c.Type == "read" && c.Node == w.Node && c.Key == w.Key
			return isOwnRead && isDuringAdd && !s.h.IsAnsweredBy(c, sentAt)
		})
		if len(reads) > 0 {
			return slices.MinFunc(reads, bySending)
		}
	}
	return nil
}
