package tracefile

import (
	"slices"
	"time"

	"gossip/internal/judge/explain"
	"gossip/internal/model/fault"
	"gossip/internal/model/trace"
)

// maxPackets is a fifth of what the web UI can show, so that a trace opens quickly.
const maxPackets = 100_000

// lastInformative returns the time of the last event that explains which nodes have the value: an arrival, a
// crash, a restart, the event in a reason, or the first packet to a node that lacks the value. If a node had the
// value and did not keep it, that event is the final read.
func lastInformative(spread explain.Spread, run Run) time.Duration {
	last, wasReached := spread.At, map[int]bool{spread.Origin: true}
	for _, a := range spread.Arrivals {
		last, wasReached[a.Node] = max(last, a.At), true
	}
	for _, c := range run.Faults {
		if c.Kind == fault.Down || c.Kind == fault.Up {
			last = max(last, c.At)
		}
	}
	awaitsPacket := make(map[int]bool)
	for _, reason := range spread.Missing {
		last, awaitsPacket[reason.Node] = max(last, reason.At), true
		if reason.Kind == explain.NotKept && wasReached[reason.Node] {
			last = max(last, run.End)
		}
	}
	for _, p := range spread.Packets {
		if awaitsPacket[p.To] {
			last, awaitsPacket[p.To] = max(last, p.SentAt), false
		}
	}
	return last
}

// importance says which packets stay in a trace that would have too many.
type importance int

const (
	essential importance = iota // a first copy, or the packet that a reason mentions
	other                       // it was lost, or its receiver lacked the value
	duplicate
)

// choosePackets returns the ascending indexes of the packets that were sent until last. If these exceed the
// limit, it leaves out the latest duplicates, and then the latest of the others that are not essential.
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
	fill := func(packets []int) (leftOut int) {
		count := min(len(packets), max(0, limit-len(chosen)))
		chosen = append(chosen, packets[:count]...)
		return len(packets) - count
	}
	omitted.Others = fill(byImportance[other])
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
		switch {
		case reason.From == p.From && (reason.At == p.SentAt || reason.At == p.EndedAt):
			ranks[i] = essential
		case p.DroppedBy == "" && isHeld && !isMissing && (since <= p.EndedAt || p.EndedAt == 0):
			ranks[i] = duplicate
		default:
			ranks[i] = other
		}
	}
	for _, a := range spread.Arrivals {
		if a.From != 0 {
			ranks[a.Packet] = essential
		}
	}
	return ranks
}

// maxAcks keeps the header of a trace below about 1 MB.
const maxAcks = 5000

// chooseAcks returns the first acknowledgements that have arrived or were dropped. It leaves out those that follow a
// packet that is sent after last, because the trace lacks that packet.
func chooseAcks(spread explain.Spread, last time.Duration) (acks []trace.Ack) {
	type way struct{ from, to int }
	omittedSince := make(map[way]time.Duration)
	for _, p := range slices.Backward(spread.Packets) {
		if p.SentAt > last {
			omittedSince[way{p.From, p.To}] = p.SentAt
		}
	}
	for _, a := range spread.Acks {
		since, isOmitted := omittedSince[way{a.To, a.From}]
		if a.EndedAt > 0 && (!isOmitted || a.SentAt < since) && len(acks) < maxAcks {
			acks = append(acks, trace.Ack{From: a.From, To: a.To, Sent: a.SentAt, Ended: a.EndedAt, Type: a.Type,
				Body: a.Body, Cause: a.DroppedBy})
		}
	}
	return acks
}
