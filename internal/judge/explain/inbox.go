package explain

import (
	"cmp"
	"fmt"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// This file explains a wrong counter by the messages from other nodes. It tries each numeric field of the messages as
// a total and as a delta, and quotes a message only if that reading gives exactly the result of the final read.

// inbox is what other nodes sent to a node before the end of its final read.
type inbox struct {
	h      *history.History
	final  *history.Operation
	deltas []deltas // the result of deltasByNode
	lack   int64    // the sum of all deltas minus the result of the final read
}

// describeInbox describes the messages that account for a wrong final read, or returns "".
func describeInbox(h *history.History, final *history.Operation) string {
	in := inbox{h: h, final: final, deltas: deltasByNode(h), lack: -final.Count}
	for _, d := range in.deltas {
		in.lack += d.total
	}

	fields := findMentions(h, findPackets(h, func(p *history.Packet) bool {
		return isBetweenNodes(p) && int(p.To) == final.Node && p.SentAt < final.EndedAt
	}))
	return cmp.Or(
		firstDescription(fields, in.describeDroppedDeltas),
		firstDescription(fields, in.describeWrongTotal),
		firstDescription(fields, in.describeRepeatedDelta),
		firstDescription(differencesOf(fields), in.describeWrongTotal),
	)
}

// firstDescription returns the first result of describe that is not "".
func firstDescription(fields [][]mention, describe func([]mention) string) string {
	for _, mentions := range fields {
		if words := describe(mentions); words != "" {
			return words
		}
	}
	return ""
}

func (in inbox) hasArrived(m mention) bool {
	return m.packet.HasArrived() && m.packet.EndedAt < in.final.EndedAt
}

// arrived returns the mentions that reached the node before the end of its final read, in the order of their arrival.
func (in inbox) arrived(mentions []mention) []mention {
	arrived := slices.DeleteFunc(slices.Clone(mentions), func(m mention) bool { return !in.hasArrived(m) })
	slices.SortStableFunc(arrived, func(a, b mention) int { return cmp.Compare(a.packet.EndedAt, b.packet.EndedAt) })
	return arrived
}

// isResult reports whether the final read has returned the node's own deltas plus an amount.
func (in inbox) isResult(amount int64) bool {
	return in.deltas[in.final.Node].total+amount == in.final.Count
}

// describeDroppedDeltas explains a node that lacks exactly the deltas of dropped messages: of all of them, or of those
// that no retry has replaced.
func (in inbox) describeDroppedDeltas(mentions []mention) string {
	dropped := slices.DeleteFunc(slices.Clone(mentions), func(m mention) bool {
		return !m.packet.IsDropped() || m.number == 0
	})
	if len(dropped) == 0 || !in.areDeltas(mentions) {
		return ""
	}

	for _, lost := range [][]mention{dropped, in.withoutRetries(dropped, mentions)} {
		var amount int64
		var packets []*history.Packet
		for _, m := range lost {
			amount += m.number
			packets = append(packets, m.packet)
		}
		if amount != in.lack || len(lost) == 0 {
			continue
		}

		last := packets[len(packets)-1]
		return fmt.Sprintf("%s, the last by %s, %s", describeDropped(in.h, slices.Compact(packets)),
			in.h.DroppedBy(last), quoteArrival(in.h, last))
	}
	return ""
}

// areDeltas reports whether the node has added the numbers that arrived in a field, with or without repetitions.
func (in inbox) areDeltas(mentions []mention) bool {
	var all, distinct int64
	first := make(map[string]*history.Packet) // the first message with each content
	for _, m := range in.arrived(mentions) {
		content := contentOf(m.packet)
		first[content] = cmp.Or(first[content], m.packet)

		all += m.number
		if first[content] == m.packet {
			distinct += m.number
		}
	}
	return in.isResult(all) || in.isResult(distinct)
}

// withoutRetries returns the dropped mentions whose content has never arrived, and of each content only one message.
func (in inbox) withoutRetries(dropped, all []mention) []mention {
	standsFor := make(map[string]*history.Packet) // the message that counts for each content
	for _, m := range slices.Concat(dropped, in.arrived(all)) {
		standsFor[contentOf(m.packet)] = m.packet
	}
	return slices.DeleteFunc(slices.Clone(dropped), func(m mention) bool {
		return standsFor[contentOf(m.packet)] != m.packet
	})
}

// describeDropped says how many messages to a node were dropped.
func describeDropped(h *history.History, drops []*history.Packet) string {
	return fmt.Sprintf("%s dropped on the way to it (%s)", text.CountWere(len(drops), "message"),
		describeTypes(h, drops))
}

// describeRepeatedDelta explains a node that adds every number that arrives, although some arrive twice.
func (in inbox) describeRepeatedDelta(mentions []mention) string {
	arrived := slices.DeleteFunc(in.arrived(mentions), func(m mention) bool { return m.number == 0 })
	var amount int64
	var copied *history.Packet
	for _, m := range arrived {
		amount += m.number
		if in.h.Copied[m.packet.SentAt] {
			amount += m.number
			copied = cmp.Or(copied, m.packet)
		}
	}
	if !in.isResult(amount) {
		return ""
	}

	const addsAll = "it has added every number that arrived, "
	if copied != nil {
		return addsAll + "and the network delivered this message twice, " + quoteArrival(in.h, copied)
	}
	if first, second := in.findRepetition(arrived); first != nil {
		return fmt.Sprintf("%sand this message repeats one of %s, %s", addsAll, history.Time(first.EndedAt),
			quoteArrival(in.h, second))
	}
	return ""
}

// findRepetition returns two messages that have brought the same delta of their owner, in the order of their arrival.
func (in inbox) findRepetition(arrived []mention) (first, second *history.Packet) {
	for owner := range in.deltas {
		own := slices.DeleteFunc(slices.Clone(arrived), func(m mention) bool { return m.owner != owner })
		if first, second := findSameID(own); first != nil {
			return first, second
		}

		// Without IDs, two equal messages are a repetition only if the owner has not got that delta again.
		var uses []use
		for _, m := range own {
			uses = append(uses, use{at: m.packet.EndedAt, amount: m.number})
		}
		i, k, ok := in.deltas[owner].findSecondUse(uses)
		if ok && own[i].packet != own[k].packet && contentOf(own[i].packet) == contentOf(own[k].packet) {
			return own[i].packet, own[k].packet
		}
	}
	return nil, nil
}

// findSameID returns the first two messages with the same content, if the deltas have IDs. They do if two messages with
// the same number differ otherwise.
func findSameID(mentions []mention) (first, second *history.Packet) {
	withContent := make(map[string]*history.Packet) // the first message with each content
	contents := make(map[int64]string)              // the content of a message with each number
	hasIDs := false
	for _, m := range mentions {
		content := contentOf(m.packet)
		other, isKnown := contents[m.number]
		hasIDs = hasIDs || (isKnown && other != content)
		contents[m.number] = content

		withContent[content] = cmp.Or(withContent[content], m.packet)
		if first == nil && withContent[content] != m.packet {
			first, second = withContent[content], m.packet
		}
	}

	if !hasIDs {
		return nil, nil
	}
	return first, second
}
