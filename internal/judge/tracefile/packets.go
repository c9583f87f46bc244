package tracefile

import (
	"slices"
	"time"

	"gossip/internal/judge/explain"
	"gossip/internal/model/fault"
	"gossip/internal/model/trace"
)

// maxPackets limits the packets in a trace. It is a fifth of what the web UI can show, so that a trace opens quickly.
const maxPackets = 100_000

// lastInformative returns the time of the last event that explains which nodes have the value. These events are
// arrivals, crashes, restarts, the events that the reasons in spread.Missing mention, and the first packet to each node
// that lacks the value. If a node had the value and did not keep it, the final reads at run.End count too. So does the
// first read that has the value twice.
func lastInformative(spread explain.Spread, run Run) time.Duration {
	last := spread.At
	wasReached := map[int]bool{spread.Origin: true}
	for _, a := range spread.Arrivals {
		last = max(last, a.At)
		wasReached[a.Node] = true
	}

	for _, c := range run.Faults {
		if c.Kind.HasEffect(fault.ChangesLiveNodes) {
			last = max(last, c.At)
		}
	}

	awaitsPacket := make(map[int]bool) // the nodes that lack the value, until the first packet to them is found
	for _, reason := range spread.Missing {
		last = max(last, reason.At)
		awaitsPacket[reason.Node] = true
		if reason.Kind == explain.NotKept && wasReached[reason.Node] {
			last = max(last, run.End)
		}
	}

	for _, p := range spread.Packets {
		if awaitsPacket[p.To] {
			last = max(last, p.SentAt)
			awaitsPacket[p.To] = false
		}
	}
	return max(last, spread.DuplicatedAt)
}

// importance decides which packets stay in a trace that would have too many.
type importance int

const (
	essential importance = iota // the packet delivered the value, or a reason in Spread.Missing mentions the packet
	ordinary                    // the packet was lost, or its receiver lacked the value
	duplicate                   // the receiver already had the value
)

// choosePackets returns the indexes of the packets that were sent up to the time last, in ascending order. If there
// are more than limit, it leaves out duplicates, and then ordinary packets if necessary. Within each of these classes,
// the earliest packets stay. Essential packets always stay.
func choosePackets(spread explain.Spread, last time.Duration, limit int) ([]int, trace.OmittedPackets) {
	var byImportance [duplicate + 1][]int
	var omitted trace.OmittedPackets
	for i, rank := range rankPackets(spread) {
		if spread.Packets[i].SentAt > last {
			omitted.Later++
		} else {
			byImportance[rank] = append(byImportance[rank], i)
		}
	}

	chosen := byImportance[essential]
	// fill adds as many packets as the limit has room for.
	fill := func(packets []int) (leftOut int) {
		room := max(0, limit-len(chosen))
		count := min(len(packets), room)
		chosen = append(chosen, packets[:count]...)
		return len(packets) - count
	}
	omitted.Others = fill(byImportance[ordinary])
	omitted.Duplicates = fill(byImportance[duplicate])

	slices.Sort(chosen)
	return chosen, omitted
}

// rankPackets returns the importance of each packet.
func rankPackets(spread explain.Spread) []importance {
	heldSince := map[int]time.Duration{spread.Origin: spread.At}
	for _, a := range spread.Arrivals {
		if _, isHeld := heldSince[a.Node]; !isHeld {
			heldSince[a.Node] = a.At
		}
	}

	reasons := make(map[int]explain.Reason)
	for _, reason := range spread.Missing {
		reasons[reason.Node] = reason
	}

	ranks := make([]importance, len(spread.Packets))
	for i, p := range spread.Packets {
		since, isHeld := heldSince[p.To]
		reason, isMissing := reasons[p.To]
		isInReason := reason.From == p.From && (reason.At == p.SentAt || reason.At == p.EndedAt)
		isInFlight := p.EndedAt == 0
		wasAlreadyHeld := isHeld && !isMissing && (since <= p.EndedAt || isInFlight)
		switch {
		case isInReason:
			ranks[i] = essential
		case p.DroppedBy == "" && wasAlreadyHeld:
			ranks[i] = duplicate
		default:
			ranks[i] = ordinary
		}
	}

	// A packet that has delivered the value is essential. An arrival names its packet only if the sender is known.
	for _, a := range spread.Arrivals {
		if a.From != 0 {
			ranks[a.Packet] = essential
		}
	}
	return ranks
}

// maxAcks keeps the header of a trace below about 1 MB.
const maxAcks = 5000

// chooseAcks returns the first maxAcks acknowledgements that have arrived or were dropped. It skips an acknowledgement
// that may answer a packet sent after the time last, because the trace omits such packets.
func chooseAcks(spread explain.Spread, last time.Duration) (acks []trace.Ack) {
	type way struct{ from, to int }
	// omittedSince says when the first omitted packet was sent on each link. The loop goes backward, so that the
	// earliest time is the one that stays.
	omittedSince := make(map[way]time.Duration)
	for _, p := range slices.Backward(spread.Packets) {
		if p.SentAt > last {
			omittedSince[way{p.From, p.To}] = p.SentAt
		}
	}

	for _, a := range spread.Acks {
		since, isOmitted := omittedSince[way{from: a.To, to: a.From}] // an answer travels against its packet
		mayAnswerOmitted := isOmitted && a.SentAt >= since
		if a.EndedAt > 0 && !mayAnswerOmitted && len(acks) < maxAcks {
			acks = append(acks, trace.Ack{
				From:  a.From,
				To:    a.To,
				Sent:  a.SentAt,
				Ended: a.EndedAt,
				Type:  a.Type,
				Body:  a.Body,
				Cause: a.DroppedBy,
			})
		}
	}
	return acks
}
