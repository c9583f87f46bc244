package explain

import (
	"fmt"
	"slices"

	"gossip/internal/judge/history"
)

// This file reads a field of the messages to a node as the total of the deltas at another node.

// A mergeRule says whether a node replaces the total that it has kept by the next one that arrives. The packet of kept
// is nil at first, and its number 0.
type mergeRule func(next, kept mention) bool

func keepsLastArrived(_, _ mention) bool { return true }

// keepsLastSent is the rule of a node that compares versions.
func keepsLastSent(next, kept mention) bool {
	return kept.packet == nil || next.packet.SentAt > kept.packet.SentAt
}

func keepsLargest(next, kept mention) bool { return kept.packet == nil || next.number > kept.number }

func keepsLargestOrZero(next, kept mention) bool { return next.number > kept.number }

// describeWrongTotal explains a node that counts another total than the final one of some node.
func (in inbox) describeWrongTotal(mentions []mention) string {
	for _, rule := range []mergeRule{keepsLastArrived, keepsLastSent, keepsLargest, keepsLargestOrZero} {
		kept, right := in.findWrongTotal(mentions, rule)
		if right.packet == nil {
			continue
		}

		total := fmt.Sprintf("the final total of %s, %d,", in.h.Names.Name(right.owner), right.number)
		switch {
		case right.packet.IsDropped():
			return fmt.Sprintf("%s never arrived: %s dropped its last copy, %s", total, in.h.DroppedBy(right.packet),
				quoteArrival(in.h, right.packet))
		case !in.hasArrived(right):
			return ""
		case kept.packet != nil && kept.packet.EndedAt > right.packet.EndedAt:
			return fmt.Sprintf("%s came %s; but the node counts the older total %d, which came after it, %s", total,
				quoteArrival(in.h, right.packet), kept.number, quoteArrival(in.h, kept.packet))
		}
		return fmt.Sprintf("%s came %s; but the node still counts the larger total %d", total,
			quoteArrival(in.h, right.packet), kept.number)
	}
	return ""
}

// findWrongTotal merges the mentions by a rule. If that gives the result of the final read, it returns a kept mention
// that is not the final total of its owner, and the last mention that is, preferably one that has arrived.
func (in inbox) findWrongTotal(mentions []mention, replaces mergeRule) (kept, right mention) {
	totals := make(map[int]mention) // the mention that the node keeps, by the ID of its owner
	arrived := in.arrived(mentions)
	for _, m := range arrived {
		if m.owner != in.final.Node && replaces(m, totals[m.owner]) {
			totals[m.owner] = m
		}
	}

	var amount int64
	for _, m := range totals {
		amount += m.number
	}
	if !in.isResult(amount) {
		return mention{}, mention{}
	}

	for _, m := range slices.Backward(slices.Concat(mentions, arrived)) {
		d := &in.deltas[m.owner]
		isFinalTotal := m.number == d.total && m.packet.SentAt > d.changedAt
		if isFinalTotal && m.owner != in.final.Node && totals[m.owner].number != d.total {
			return totals[m.owner], m
		}
	}
	return mention{}, mention{}
}

// differencesOf returns the difference of each two fields that always occur together. A counter with negative deltas
// often has one total for the increments and one for the decrements.
func differencesOf(fields [][]mention) (differences [][]mention) {
	areTogether := func(a, b mention) bool { return a.packet == b.packet && a.owner == b.owner }
	for i, plus := range fields {
		for k, minus := range fields {
			if i == k || !slices.EqualFunc(plus, minus, areTogether) {
				continue
			}

			net := slices.Clone(plus)
			for j, m := range minus {
				net[j].number -= max(m.number, -m.number) // the decrements may be counted with either sign
			}
			differences = append(differences, net)
		}
	}
	return differences
}

// describeAdoptedSum explains nodes that send each other the whole counter, and take it over in place of their own.
// It quotes a message whose number a node has returned, although that number cannot include the node's last delta.
func describeAdoptedSum(h *history.History, final *history.Operation) string {
	all := deltasByNode(h)
	for _, mentions := range findMentions(h, findPackets(h, isBetweenNodes)) {
		if !endsWithResult(mentions, final) {
			continue
		}

		for node := 1; node <= h.Nodes; node++ {
			if words := describeAdoption(h, mentions, node, &all[node]); words != "" {
				return words
			}
		}
	}
	return ""
}

// endsWithResult reports whether the last number that a node has received in a field is the result of its final read.
func endsWithResult(mentions []mention, final *history.Operation) bool {
	for _, m := range slices.Backward(mentions) {
		if int(m.packet.To) == final.Node && m.packet.HasArrived() && m.packet.EndedAt < final.EndedAt {
			return m.number == final.Count
		}
	}
	return false
}

func describeAdoption(h *history.History, mentions []mention, node int, own *deltas) string {
	reads := readsOf(h, node)
	for i, add := range own.adds {
		for len(reads) > 0 && reads[0].BeganAt < add.EndedAt {
			reads = reads[1:]
		}
		if add.Argument == 0 || len(reads) == 0 {
			continue
		}

		for _, read := range reads {
			if i+1 < len(own.adds) && own.adds[i+1].BeganAt < read.EndedAt {
				break
			}
			if p := findAdopted(mentions, add, read); p != nil {
				return fmt.Sprintf("%s added %d at %s and returned %d at %s, which is the number in a message that "+
					"cannot include this delta, %s", h.Names.Name(node), add.Argument, history.Time(add.BeganAt),
					read.Count, history.Time(read.EndedAt), quoteArrival(h, p))
			}
		}
	}
	return ""
}

// findAdopted returns a message that brought the result of a read to its node after an add request, or nil. The message
// was sent before any other node had heard of that request.
func findAdopted(mentions []mention, add, read *history.Operation) *history.Packet {
	heardAt := read.EndedAt
	for _, m := range sentBetween(mentions, add.BeganAt, read.EndedAt) {
		if int(m.packet.From) == add.Node && m.packet.HasArrived() {
			heardAt = min(heardAt, m.packet.EndedAt)
		}
	}

	for _, m := range sentBetween(mentions, add.BeganAt-usualRetry, heardAt) {
		p := m.packet
		isInTime := p.HasArrived() && add.EndedAt < p.EndedAt && p.EndedAt < read.EndedAt
		if int(p.To) == add.Node && isInTime && m.number == read.Count {
			return p
		}
	}
	return nil
}
