package ui

import (
	"cmp"
	"math"
	"slices"
	"time"

	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/live/observe"
	"gossip/internal/plugin/catalog"
)

// noCatchUp stands for the start of a catch-up that did not happen.
const noCatchUp = time.Duration(math.MaxInt64)

// catchUpStart returns when nodes began to catch up on a message after its first spread, counted from its acceptance.
// A catch-up begins after a long silence, as when a partition heals, or when only processes that are younger than the
// message still get it. longestWait is the longest silence that the protocol and the links explain.
func catchUpStart(m observe.Traced, nodes []cluster.NodeInfo, sentNS int64, longestWait time.Duration) time.Duration {
	startedNS := make(map[int]int64)
	for _, node := range nodes {
		startedNS[node.ID] = node.Status.StartedNS
	}

	type arrival struct {
		at        time.Duration
		isAtYoung bool // the process that got the copy was started after the message was sent
	}
	var arrivals []arrival
	var deliveriesAtOld []time.Duration
	for _, node := range m.Live {
		for i, a := range node.Arrivals {
			// A durable node also reports the arrivals at its earlier processes.
			started := startedNS[node.ID]
			isAtYoung := sentNS < started && started <= m.AcceptedNS+int64(a.At)
			arrivals = append(arrivals, arrival{a.At, isAtYoung})
			if i == 0 && !isAtYoung {
				deliveriesAtOld = append(deliveriesAtOld, a.At)
			}
		}
	}
	if len(deliveriesAtOld) == 0 { // no process remains that saw the first spread
		return noCatchUp
	}

	const silenceFactor = 10 // a long silence takes this many times as long as the spread before it
	lastAtOld := slices.Max(deliveriesAtOld)
	slices.SortFunc(arrivals, func(a, b arrival) int { return cmp.Compare(a.at, b.at) })
	for i, next := range arrivals[1:] {
		spread := arrivals[i].at - arrivals[0].at
		silence := next.at - arrivals[i].at
		followsLongSilence := silence > max(longestWait, silenceFactor*spread)
		isOnlyForYoung := next.isAtYoung && next.at > lastAtOld
		if followsLongSilence || isOnlyForYoung {
			return next.at
		}
	}
	return noCatchUp
}

// longestWait returns how long a message that is still spreading may arrive nowhere.
func longestWait(rec record.Network) time.Duration {
	const cycles = 3 // a protocol that chooses its peers at random may miss in a cycle

	wait := longestPause(rec.LongestLatency(), false)
	if protocol, err := catalog.NewProtocolOver(rec.Membership, rec.Protocol, rec.Params); err == nil {
		interval, _ := protocol.Interval()
		wait += cycles * interval
	}
	return wait
}

// dropArrivalsFrom removes the arrivals of a message from a time on. It returns the IDs of the nodes that then lack
// the message.
func dropArrivalsFrom(m *observe.Traced, from time.Duration) (late []int) {
	for i := range m.Live {
		node := &m.Live[i]
		if len(node.Arrivals) > 0 && node.Arrivals[0].At >= from {
			late = append(late, node.ID)
		}
		node.Arrivals = slices.DeleteFunc(node.Arrivals, func(a observe.Arrival) bool { return a.At >= from })
	}
	return late
}

// preferNew returns the messages of a burst without those that were sent before it, unless it has no others. A catch-up
// and a new message would share a clock that suits neither. startNS is the start of the burst, in Unix ns.
func preferNew(messages []observe.Traced, startNS int64) []observe.Traced {
	isOld := func(m observe.Traced) bool {
		return m.AcceptedNS < startNS-int64(longestPause(0, true)) // the origin reports a moment after it accepts
	}

	fresh := slices.DeleteFunc(slices.Clone(messages), isOld)
	if len(fresh) == 0 {
		return messages
	}
	return fresh
}
