package observe

import (
	"math/bits"
	"slices"
	"time"

	"gossip/internal/base/note"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
)

// eccentricity returns the number of hops from a node to the farthest node that it can reach.
func eccentricity(from int, neighbors func(id int) []int) (hops int) {
	distances := map[int]int{from: 0}
	for queue := []int{from}; len(queue) > 0; queue = queue[1:] {
		hops = distances[queue[0]]
		for _, next := range neighbors(queue[0]) {
			if _, isFound := distances[next]; !isFound {
				distances[next] = hops + 1
				queue = append(queue, next)
			}
		}
	}
	return hops
}

// LatencyAllowance returns how much the latency of a network's links adds to a default timeout, for news that spreads
// from one node. It is a whole number of seconds, and 0 for a small latency.
func LatencyAllowance(rec record.Network, origin int) time.Duration {
	const packetsPerHop = 3 // an announcement, a request and the message

	latency := rec.Links().LongestLatency()
	if latency == 0 {
		return 0
	}

	// A protocol that sends to a few of many peers needs about log2(n) hops, however short the graph's paths are.
	hops := max(eccentricity(origin, rec.PeerIDs), bits.Len(uint(len(rec.Nodes))))
	return (time.Duration(hops*packetsPerHop) * latency).Round(time.Second)
}

// schedulerChoosesPaths reports whether nothing but the CPU scheduler decides which copy of a message arrives first:
// no link delays a packet, and the protocol waits for no timer before it forwards one.
func schedulerChoosesPaths(rec record.Network) bool {
	links := rec.Links()
	hasLag := slices.ContainsFunc(rec.Faults, func(f record.Fault) bool { return f.Delay > 0 })
	hasDelays := links.LongestLatency() > 0 || links.Uploads != nil || hasLag

	protocol := rec.ProtocolInfo()
	return !hasDelays && !protocol.Periodic && !protocol.Waits
}

// detourNote explains deliveries that took clearly more hops than the graph requires.
func (t *Traced) detourNote() (_ note.Note, applies bool) {
	const clearExcess = 2 // in hops

	if !t.isScheduled || t.wasFetchedAgain() {
		return note.Note{}, false
	}
	neighbors := t.crossedLinks()
	needed := eccentricity(t.Origin, func(id int) []int { return neighbors[id] })
	if t.LDH < needed+clearExcess {
		return note.Note{}, false
	}

	return note.Newf("the message took up to %d hops where %d would do, because the links have no latency and the CPU "+
		"scheduler chose the paths; to see what the graph does, start the network with --latency 5ms",
		t.LDH, needed), true
}

// wasFetchedAgain reports whether a node has lost the message and got it again, as after a restart. Its hop then no
// longer fits those of the nodes that it had passed the message to.
func (t *Traced) wasFetchedAgain() bool {
	hops := make(map[int]int)
	for _, delivery := range t.Deliveries {
		hops[delivery.Node] = delivery.Hop
	}

	return slices.ContainsFunc(t.Deliveries, func(delivery Copy) bool {
		senderHop, isKnown := hops[delivery.From]
		return isKnown && delivery.Hop != senderHop+1
	})
}

// crossedLinks returns the neighbors of each node, by the links that any recorded copy has crossed. Unlike the nodes'
// peers, these links are from the time of the message.
func (t *Traced) crossedLinks() (neighbors map[int][]int) {
	neighbors = make(map[int][]int)
	isCrossed := make(map[[2]int]bool)
	var path []gossip.NodeID // a buffer that is reused for each path
	for _, node := range t.Live {
		for _, a := range node.Arrivals {
			path = a.Path.AppendIDs(path[:0])
			for i := 1; i < len(path); i++ {
				from, to := int(path[i-1]), int(path[i])
				if link := [2]int{min(from, to), max(from, to)}; !isCrossed[link] {
					isCrossed[link] = true
					neighbors[from] = append(neighbors[from], to)
					neighbors[to] = append(neighbors[to], from)
				}
			}
		}
	}
	return neighbors
}
