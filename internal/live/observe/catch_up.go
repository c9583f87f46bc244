package observe

import (
	"cmp"
	"math"
	"slices"
	"time"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/catalog"
)

// DropCatchUp removes the arrivals that came after the first spread of the message; CountHonest then updates the
// figures. It returns when the catch-up began, and the nodes that got the message only by it. nodes has the status of
// the network's nodes.
func (t *Traced) DropCatchUp(rec record.Network, nodes []cluster.NodeInfo) (start time.Duration, late []int) {
	start = catchUpStart(*t, nodes, t.EntryNS(), longestWait(rec))
	return start, dropArrivalsFrom(t, start)
}

// EntryNS returns a time just before the message entered the network, in Unix ns.
func (t *Traced) EntryNS() int64 {
	const margin = time.Millisecond // leaves a replay the time to show the first packet arriving
	return t.AcceptedNS - int64(margin)
}

// MarkLateStarts sets StartedLater and Node.HasRefetched. nodes has the status of the network's nodes.
func (t *Traced) MarkLateStarts(rec record.Network, nodes []cluster.NodeInfo) {
	isLate := make(map[int]bool)
	for _, node := range nodes {
		isLate[node.ID] = t.clocks.Convert(node.ID, node.Status.StartedNS) > t.AcceptedNS
	}

	// An added node has had no earlier process, and a journal keeps the delivery of an earlier process.
	mayHaveLostDelivery := func(id gossip.NodeID) bool {
		recorded, _ := rec.Node(int(id))
		return isLate[int(id)] && recorded.Starts != 1 && !rec.Durable
	}

	for i, node := range t.Live {
		if !isLate[node.ID] {
			continue
		}

		t.StartedLater = append(t.StartedLater, node.ID)
		if len(node.Arrivals) > 0 {
			path := node.Arrivals[0].Path.AppendIDs(nil)
			t.Live[i].HasRefetched = slices.ContainsFunc(path, mayHaveLostDelivery)
		}
	}
}

// LateStartNote says what the figures of a message are worth if they count nodes of Traced.StartedLater.
func LateStartNote(nodes []int) note.Note {
	return note.Newf("%s started after the message was sent, so the figures may not be those of its first spread: "+
		"a restart discards the duplicates, and a catch-up counts in the times", text.Nodes(nodes))
}

// noCatchUp stands for the start of a catch-up that did not happen.
const noCatchUp = time.Duration(math.MaxInt64)

// catchUpStart returns when nodes began to catch up on a message after its first spread, counted from its acceptance.
// A catch-up begins after a long silence, as when a partition heals, or when only processes that are younger than the
// message still get it. longestWait is the longest silence that the protocol and the links explain.
func catchUpStart(m Traced, nodes []cluster.NodeInfo, sentNS int64, longestWait time.Duration) time.Duration {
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

	wait := LongestPause(rec.LongestLatency(), false)
	if protocol, err := catalog.NewProtocolOver(rec.Membership, rec.Protocol, rec.Params); err == nil {
		interval, _ := protocol.Interval()
		wait += cycles * interval
	}
	return wait
}

// LongestPause returns the time without a delivery after which messages have stopped spreading. isComplete says whether
// they have reached all nodes.
func LongestPause(latency time.Duration, isComplete bool) time.Duration {
	pause := 200*time.Millisecond + 2*latency // further copies may be in flight
	if !isComplete {
		pause += 2 * time.Second // nodes may wait for their next cycle
	}
	return pause
}

// dropArrivalsFrom removes the arrivals of a message from a time on. It returns the IDs of the nodes that then lack
// the message.
func dropArrivalsFrom(m *Traced, from time.Duration) (late []int) {
	for i := range m.Live {
		node := &m.Live[i]
		if len(node.Arrivals) > 0 && node.Arrivals[0].At >= from {
			late = append(late, node.ID)
		}
		node.Arrivals = slices.DeleteFunc(node.Arrivals, func(a Arrival) bool { return a.At >= from })
	}
	return late
}
