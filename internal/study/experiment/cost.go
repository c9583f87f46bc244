package experiment

import (
	"cmp"
	"math"
	"runtime"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
)

// Memory of a run in bytes, rounded up. It was measured with up to a million nodes and 20 million packets in
// flight. The estimate only has to refuse runs that are too large for the machine.
const (
	memoryPerNode        = 600
	memoryPerTimers      = 1000 // added for each node of a protocol that works in cycles
	memoryPerHeartbeats  = 1500 // the same for a protocol that reacts to messages, and has heartbeats
	memoryPerUplink      = 600  // added for each node with --upload
	memoryPerEdge        = 32
	memoryPerDelivery    = 100
	memoryPerRumor       = 900  // for a delivery, if the node keeps spreading the message in cycles
	memoryPerPacket      = 200  // for a packet in flight or a stored path
	memoryPerTopicList   = 550  // for a list of topics in flight, its confirmation, and what both ends keep
	memoryPerTextByte    = 1.25 // for the texts, and the lines that real nodes would write
	memoryPerRoundPacket = 100  // added in rounds: memory holds the packets of two rounds at once
)

// meshCopies is how many copies of a message a node gets with a protocol that has heartbeats.
const meshCopies = 8

// estimateMemory returns the bytes that one run needs on a graph of this size.
func (s *Setup) estimateMemory(nodes int, edges float64) int64 {
	n := float64(nodes)
	need := n * memoryPerNode
	if 2*edges < n*(n-1) { // a complete graph stores no edges
		need += edges * memoryPerEdge
	}
	if s.Upload.String() != "" || s.Network.Bandwidth > 0 && s.Load.Urgent != nil {
		need += n * memoryPerUplink
	}
	messages := float64(s.Load.Count)
	need += messages * s.Load.meanSize() * memoryPerTextByte // nodes share the texts
	switch _, cycles := s.Protocol.Interval(); {
	case !s.Protocol.Info().SpreadsMessages():
	case cycles && s.Protocol.Info().Style != gossip.Periodic:
		need += n*memoryPerHeartbeats + messages*(n*memoryPerDelivery+min(2*edges, n*meshCopies)*memoryPerPacket) +
			edges*memoryPerPacket // at a heartbeat, packets may go to a part of all peers
		need += s.topicLists(edges) * memoryPerTopicList
	case cycles:
		need += n*memoryPerTimers + n*messages*memoryPerRumor
	default:
		copies := 2 * edges * messages // each link carries each message once in each direction
		isTree := edges < n            // no copy comes back there, so the relay limit changes nothing
		if s.Protocol.Info().Style == gossip.RepeatedFlooding && !isTree {
			copies *= float64(max(s.Load.Relays, 1))
		}
		packet := float64(memoryPerPacket)
		if s.Rounds.Synchronous {
			packet += memoryPerRoundPacket
		}
		degree := 2 * edges / n // in a denser graph more copies exist at once
		need += n*messages*memoryPerDelivery + copies*packet*degree/(degree+4)
	}
	return int64(math.Min(need, math.MaxInt64/2))
}

// topicLists returns how many lists of topics are sent at the start: with a protocol that has heartbeats, each
// subscriber sends one to each peer.
func (s *Setup) topicLists(edges float64) float64 {
	if _, cycles := s.Protocol.Interval(); s.Load.Topic == "" || !cycles || s.Protocol.Info().Style == gossip.Periodic {
		return 0
	}
	return 2 * edges * cmp.Or(s.Load.Subscribers, 1)
}

// Percentages for the garbage collector, see debug.SetGCPercent.
const (
	GCSmallRuns  = 800 // thousands of runs with a megabyte of garbage each would keep the collector busy
	gcMediumRuns = 200 // with a million packets in flight, collecting would take half of the time
	gcLargeRuns  = 100 // these runs leave little garbage
)

// largePagesFrom is in bytes. From this size on, ordinary memory pages no longer fit the processor's page
// table cache (TLB).
const largePagesFrom = 64 << 20

// GCPercent returns the percentage for the garbage collector that suits the runs.
func (d *Design) GCPercent() int {
	const mediumFrom, largeFrom = 64 << 20, 256 << 20 // bytes
	switch {
	case d.memory < mediumFrom:
		return GCSmallRuns
	case d.memory < largeFrom:
		return gcMediumRuns
	}
	return gcLargeRuns
}

// Fit sets Workers to the number of runs that fit the available bytes at the same time. It fails if not even
// one does.
func (d *Design) Fit(available int64) error {
	available = min(available, math.MaxInt) // the address space of a 32-bit program
	if d.memory > available {
		return problem.Usagef("one run needs about %s of memory, but only %s is available",
			text.RoundSize(d.memory), text.RoundSize(available)).WithHint(d.memoryHint())
	}
	d.Workers = min(runtime.GOMAXPROCS(0), d.Runs*len(d.Points))
	if d.memory > 0 {
		d.Workers = int(min(int64(d.Workers), available/d.memory))
	}
	if d.memory >= largePagesFrom {
		useLargePages(d.memory * int64(d.Workers))
	}
	return nil
}

func (d *Design) memoryHint() string {
	ways := []string{"fewer nodes", "a sparser topology", "fewer messages"}
	for _, flag := range []string{"size", "relays"} {
		if d.scenario.given(flag) {
			ways = append(ways, "a smaller --"+flag)
		}
	}
	return strings.TrimSpace("use " + text.Or(ways) + "\n" + d.TopologyNote)
}

// Time of a run on one core, rounded up. It was measured with up to a million packets in flight.
const (
	timePerPacket    = 1 * time.Microsecond  // for protocols that send over every link
	timePerDelivery  = 10 * time.Microsecond // for those that work in cycles: some 15 packets, and timers
	timePerTopicList = 7 * time.Microsecond  // see Setup.topicLists
	timePerAggregate = 25 * time.Microsecond // for each node that computes a mean to a millionth
)

// estimateTime roughly estimates the time of a run on one core. It ignores the speed of the machine: the
// estimate decides the number of runs, which must be the same everywhere.
func estimateTime(protocol *gossip.Protocol, nodes int, edges float64, messages, relays int) time.Duration {
	n := float64(nodes)
	var estimate float64
	switch _, cycles := protocol.Interval(); {
	case protocol.Info().Aggregates():
		estimate = n * float64(timePerAggregate)
	case cycles && protocol.Info().Style != gossip.Periodic:
		estimate = (n*float64(messages+1))*float64(timePerDelivery) + 2*edges*float64(timePerPacket)
	case cycles:
		estimate = n * float64(messages) * float64(timePerDelivery)
	default:
		packets := 2 * edges * float64(messages)
		if protocol.Info().Style == gossip.RepeatedFlooding {
			packets *= float64(max(relays, 1))
		}
		estimate = packets * float64(timePerPacket)
	}
	return time.Duration(math.Min(estimate, 1<<62))
}

// estimateDigests returns the time that the cycles add to a run of a protocol that gives up on messages. They go
// on between the messages, and after a fault until the nodes have given up.
func (s *Setup) estimateDigests() time.Duration {
	const timePerCycle, timePerID, usualMaxIDs = 2 * time.Microsecond, 200 * time.Nanosecond, 256
	givesUpAfter, count := float64(s.Protocol.GivesUpAfter()), float64(s.Load.Count)
	if givesUpAfter == 0 || count == 0 {
		return 0
	}
	length := (count - 1) * float64(s.Load.Interval)
	if line, _ := s.Faults.Timeline(s.Topology.N, 0); len(line) > 0 { // setFaults has checked the plan
		length = max(length, float64(line[len(line)-1].At)) + givesUpAfter
	}
	if s.Until > 0 {
		length = min(length, float64(s.Until))
	}
	interval, _ := s.Protocol.Interval()
	recent := min(count, usualMaxIDs, givesUpAfter/float64(max(s.Load.Interval, 1)))
	cycles := float64(s.Topology.N) * length / float64(interval)
	return time.Duration(min(cycles*(float64(timePerCycle)+recent*float64(timePerID)), 1<<60))
}

// estimateMembership returns the memory and the time that a membership adds to a run. With a full view each
// node keeps and passes on what has happened to each other one.
func (s *Setup) estimateMembership() (int64, time.Duration) {
	const (
		memoryPerMember, timePerPeriod = 10_000, 20 * time.Microsecond
		memoryPerNews, timePerNews     = 400, 20 * time.Microsecond
		usualPeriods                   = 40
	)
	if !s.Protocol.HasMembership() {
		return 0, 0
	}
	n, hit := float64(s.Topology.N), 0.0
	if s.Protocol.Membership().FullView {
		line, _ := s.Faults.Timeline(s.Topology.N, 0) // setFaults has checked the plan
		for _, c := range line {
			hit = min(hit+float64(len(c.Nodes)+len(slices.Concat(c.Groups...))), n)
		}
	}
	periods := float64(usualPeriods + s.Until/s.Protocol.Period())
	runTime := n * (periods*float64(timePerPeriod) + hit*float64(timePerNews))
	memory := n * (memoryPerMember + hit*memoryPerNews)
	pairBytes, pairTime := s.Protocol.PairCost(s.Network.LongestLatency())
	memory += n * n * pairBytes
	runTime += n * n * (periods + float64(s.Protocol.SettlePeriods())) * float64(pairTime)
	return int64(min(memory, 1<<61)), time.Duration(min(runTime, 1<<61))
}

// RunTime returns the estimated time of the longest run.
func (d *Design) RunTime() time.Duration { return d.runTime }

// PairTime returns the estimated time of the longest run if it grows with the square of the nodes, and else 0.
func (d *Design) PairTime() time.Duration {
	for _, point := range d.Points {
		if point.Setup.Protocol.ListExchanges() > 0 {
			return d.runTime
		}
	}
	return 0
}

// presetRuns returns the default number of runs of a point: 20, or as many as one core makes in 4 seconds,
// but at least 3 for a confidence interval.
func presetRuns(runTime time.Duration) int {
	const (
		budget  = 4 * time.Second // of one core
		minRuns = 3
		maxRuns = 20
	)
	if runTime <= budget/maxRuns {
		return maxRuns
	}
	return max(int(budget/runTime), minRuns)
}
