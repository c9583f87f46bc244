package experiment

import (
	"cmp"
	"math"
	"slices"
	"time"

	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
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
func estimateMemory(s *scenario.Setup, nodes int, edges float64) int64 {
	n := float64(nodes)
	need := n * memoryPerNode
	if 2*edges < n*(n-1) { // a complete graph stores no edges
		need += edges * memoryPerEdge
	}
	if s.Upload.String() != "" || s.Links.Bandwidth > 0 && s.Load.Urgent != nil {
		need += n * memoryPerUplink
	}
	messages := float64(s.Load.Count)
	need += messages * s.Load.MeanSize() * memoryPerTextByte // nodes share the texts
	switch _, cycles := s.Protocol.Interval(); {
	case !s.Protocol.Info().SpreadsMessages():
	case cycles && !s.Protocol.Info().Periodic:
		need += n*memoryPerHeartbeats + messages*(n*memoryPerDelivery+min(2*edges, n*meshCopies)*memoryPerPacket) +
			edges*memoryPerPacket // at a heartbeat, packets may go to a part of all peers
		need += topicLists(s, edges) * memoryPerTopicList
	case cycles:
		need += n*memoryPerTimers + n*messages*memoryPerRumor
	default:
		copies := 2 * edges * messages // each link carries each message once in each direction
		isTree := edges < n            // no copy comes back there, so the relay limit changes nothing
		if s.Protocol.Info().RelaysDuplicates && !isTree {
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
func topicLists(s *scenario.Setup, edges float64) float64 {
	if _, cycles := s.Protocol.Interval(); s.Load.Topic == "" || !cycles || s.Protocol.Info().Periodic {
		return 0
	}
	return 2 * edges * cmp.Or(s.Load.Subscribers, 1)
}

// Time of a run on one core, rounded up. It was measured with up to a million packets in flight.
const (
	timePerPacket    = 1 * time.Microsecond  // for protocols that send over every link
	timePerDelivery  = 10 * time.Microsecond // for those that work in cycles: some 15 packets, and timers
	timePerTopicList = 7 * time.Microsecond  // see topicLists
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
	case cycles && !protocol.Info().Periodic:
		estimate = (n*float64(messages+1))*float64(timePerDelivery) + 2*edges*float64(timePerPacket)
	case cycles:
		estimate = n * float64(messages) * float64(timePerDelivery)
	default:
		packets := 2 * edges * float64(messages)
		if protocol.Info().RelaysDuplicates {
			packets *= float64(max(relays, 1))
		}
		estimate = packets * float64(timePerPacket)
	}
	return time.Duration(math.Min(estimate, 1<<62))
}

// estimateDigests returns the time that the cycles add to a run of a protocol that gives up on messages. They go
// on between the messages, and after a fault until the nodes have given up.
func estimateDigests(s *scenario.Setup) time.Duration {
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
func estimateMembership(s *scenario.Setup) (int64, time.Duration) {
	const (
		memoryPerMember, timePerPeriod = 10_000, 20 * time.Microsecond
		memoryPerNews, timePerNews     = 400, 20 * time.Microsecond
		memoryPerSuspect               = 120 // at each node, for a member that has refuted a suspicion
		usualPeriods                   = 40
	)
	if !s.Protocol.HasMembership() {
		return 0, 0
	}
	n, hit := float64(s.Topology.N), 0.0
	if s.Protocol.Membership().FullView {
		line, _ := s.Faults.Timeline(s.Topology.N, 0) // setFaults has checked the plan
		for _, c := range line {
			if c.Kind == fault.RuleEnd && c.Others != nil {
				continue
			}
			if c.Kind == fault.Lose && len(c.Others) < len(c.Nodes) { // the news is about the smaller side
				c.Nodes = c.Others
			}
			hit = min(hit+float64(len(c.Nodes)+len(slices.Concat(c.Groups...))), n)
		}
	}
	periods := float64(usualPeriods + s.Until/s.Protocol.Period())
	runTime := n * (periods*float64(timePerPeriod) + hit*float64(timePerNews))
	memory := n * (memoryPerMember + hit*memoryPerNews)
	pairBytes, pairTime := s.Protocol.PairCost(s.Links.LongestLatency())
	memory += n * n * pairBytes
	if s.Protocol.Membership().FullView && pairBytes == 0 {
		memory += n * n * min(periods*failedProbes(s.Links.Loss), 1) * memoryPerSuspect
	}
	runTime += n * n * (periods + float64(s.Protocol.SettlePeriods())) * float64(pairTime)
	return int64(min(memory, 1<<61)), time.Duration(min(runTime, 1<<61))
}

// failedProbes estimates the fraction of SWIM's probes that fail by loss: the ping or its reply, one of the four
// packets of each of three helpers, and the same over TCP.
func failedProbes(loss float64) float64 { return math.Pow(2*loss, 2) * math.Pow(4*loss, 3) }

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

// defaultRuns returns the default number of runs of a point: 20, or as many as one core makes in 4 seconds,
// but at least 3 for a confidence interval.
func defaultRuns(runTime time.Duration) int {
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

// estimateCompression returns the time that compression adds to a run. Each node compresses each short message,
// and the simulator reuses the result for long ones.
func estimateCompression(s *scenario.Setup) time.Duration {
	const perFrame, perByte, longFrom = 40 * time.Microsecond, 50 * time.Nanosecond, 1 << 10
	if !s.Node.Compress {
		return 0
	}
	frames, size := float64(s.Load.Count), s.Load.MeanSize()
	if size < longFrom || s.Protocol.Linger() > 0 {
		frames *= float64(s.Topology.N)
	}
	return time.Duration(min(frames*float64(perFrame+perByte*time.Duration(size)), float64(time.Hour)))
}

// estimateLearning returns the memory and the time that the models add to a run, rounded up.
func estimateLearning(s *scenario.Setup, data dataset.Size, edges float64) (int64, time.Duration) {
	const (
		bytesPerWeight, modelsPerNode = 8, 4 // with those in flight, and garbage
		nsPerTrainingCell             = 2
		nsPerTestCell, testsPerNode   = 0.5, 45
		nsPerPacket, nsPerWeight      = 1000, 10
	)
	n, features := float64(s.Topology.N), float64(data.Features)
	cycles := float64(s.Until / sim.RoundLength(s.Protocol))
	trainingCells, testCells := float64(data.TrainingRows)*features, float64(data.TestRows)*features
	memory := bytesPerWeight*(n*modelsPerNode*features+trainingCells) + min(edges, 4*n)*memoryPerPacket
	perCycle := float64(trainingCells*nsPerTrainingCell) + float64(n*(nsPerPacket+float64(features*nsPerWeight)))
	runTime := float64(cycles*perCycle) + float64(min(cycles, testsPerNode)*n*testCells*nsPerTestCell)
	return int64(min(memory, 1<<61)), time.Duration(min(runTime, 1<<61))
}
