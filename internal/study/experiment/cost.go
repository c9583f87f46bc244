package experiment

import (
	"cmp"
	"math"
	"slices"
	"time"

	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/runspec"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
)

// These constants give the memory of a run in bytes, rounded up. They were measured with up to a million nodes and 20
// million packets in flight. The estimate only has to be good enough to refuse runs that are too large for the machine.
const (
	memoryPerNode        = 600
	memoryPerTimers      = 1000 // added for each node of a protocol that works in cycles, for its timers
	memoryPerHeartbeats  = 1500 // added for each node of a protocol that reacts to messages and has heartbeats
	memoryPerUplink      = 600  // added for each node with --upload
	memoryPerEdge        = 32
	memoryPerDelivery    = 100
	memoryPerRumor       = 900  // for a delivery, if the node keeps spreading the message in cycles
	memoryPerPacket      = 200  // for a packet in flight or a stored path
	memoryPerTopicList   = 550  // for a list of topics in flight, its confirmation, and the state at both ends
	memoryPerTextByte    = 1.25 // for the texts, and the lines that real nodes would write
	memoryPerRoundPacket = 100  // added in synchronous rounds, where the packets of two rounds exist at once
)

// meshCopies is how many copies of a message a node gets with a protocol that has heartbeats.
const meshCopies = 8

// Estimates are computed as float64, and then capped so that they fit into an int64. The parts that Design.estimate
// adds to the main estimate have lower caps, to leave room for the sum.
const (
	maxMainEstimate   = 1 << 62
	maxAddedEstimate  = 1 << 61
	maxDigestEstimate = 1 << 60
)

// estimateMemory returns the bytes that one run needs on a graph of this size.
func estimateMemory(s *scenario.Setup, nodes int, edges float64) int64 {
	n := float64(nodes)
	need := n * memoryPerNode
	isComplete := 2*edges >= n*(n-1)
	if !isComplete { // a complete graph stores no edges
		need += edges * memoryPerEdge
	}
	hasPriorityQueues := s.Links.Bandwidth > 0 && s.Load.Urgent != nil
	if s.Upload.String() != "" || hasPriorityQueues {
		need += n * memoryPerUplink
	}
	messages := float64(s.Load.Count)
	need += messages * s.Load.MeanSize() * memoryPerTextByte // nodes share the texts

	switch {
	case !s.Protocol.Info().SpreadsMessages(): // there are no deliveries and no copies
	case hasHeartbeats(s.Protocol):
		copies := min(2*edges, n*meshCopies) // the copies of one message; a link carries at most one in each direction
		perMessage := n*memoryPerDelivery + copies*memoryPerPacket
		atHeartbeat := edges * memoryPerPacket // at a heartbeat, a node may send packets to some of its peers
		need += n*memoryPerHeartbeats + messages*perMessage + atHeartbeat
		need += topicLists(s, edges) * memoryPerTopicList
	case hasCycles(s.Protocol):
		need += n*memoryPerTimers + n*messages*memoryPerRumor
	default:
		need += floodingMemory(s, n, edges)
	}
	return int64(math.Min(need, maxMainEstimate))
}

// floodingMemory returns the bytes for the deliveries and the packets of a protocol that sends over every link.
func floodingMemory(s *scenario.Setup, n, edges float64) float64 {
	messages := float64(s.Load.Count)
	copies := 2 * edges * messages // each link carries each message once in each direction
	isTree := edges < n            // in a tree, no copy comes back, so the relay limit changes nothing
	if s.Protocol.Info().RelaysDuplicates && !isTree {
		copies *= float64(max(s.Load.Relays, 1))
	}

	perPacket := float64(memoryPerPacket)
	if s.Rounds.Synchronous {
		perPacket += memoryPerRoundPacket
	}

	// The denser the graph, the larger the fraction of the copies that exist at once. The estimate for that fraction is
	// degree/(degree+4): a half at degree 4, and nearly all in a dense graph.
	degree := 2 * edges / n
	inFlight := copies * perPacket * degree / (degree + 4)
	return n*messages*memoryPerDelivery + inFlight
}

// hasCycles reports whether a protocol spreads messages in cycles, instead of forwarding them when they arrive.
func hasCycles(p *gossip.Protocol) bool {
	_, hasInterval := p.Interval()
	return hasInterval && p.Info().Periodic
}

// hasHeartbeats reports whether a protocol forwards messages when they arrive, and also acts at intervals.
func hasHeartbeats(p *gossip.Protocol) bool {
	_, hasInterval := p.Interval()
	return hasInterval && !p.Info().Periodic
}

// topicLists returns how many lists of topics are sent at the start. With a protocol that has heartbeats, each
// subscriber sends a list to each peer.
func topicLists(s *scenario.Setup, edges float64) float64 {
	if s.Load.Topic == "" || !hasHeartbeats(s.Protocol) {
		return 0
	}
	subscribing := cmp.Or(s.Load.Subscribers, 1) // the fraction of the nodes; Subscribers is 0 if all subscribe
	return 2 * edges * subscribing
}

// These constants give the time of a run on one core, rounded up. They were measured with up to a million packets in
// flight.
const (
	timePerPacket    = 1 * time.Microsecond  // for protocols that send over every link
	timePerDelivery  = 10 * time.Microsecond // for protocols that work in cycles: about 15 packets, and timers
	timePerTopicList = 7 * time.Microsecond  // see topicLists
	timePerAggregate = 25 * time.Microsecond // for each node, to compute a mean with an error of a millionth
)

// estimateTime roughly estimates the time of a run on one core. It ignores the speed of the machine, because the
// estimate decides the number of runs, which must be the same everywhere.
func estimateTime(protocol *gossip.Protocol, nodes int, edges float64, messages, relays int) time.Duration {
	n := float64(nodes)
	var estimate float64
	switch {
	case protocol.Info().Aggregates():
		estimate = n * float64(timePerAggregate)
	case hasHeartbeats(protocol):
		// Apart from the messages, count a fixed cost: one more delivery per node, and a packet each way on each link.
		deliveries := n * float64(messages+1)
		estimate = deliveries*float64(timePerDelivery) + 2*edges*float64(timePerPacket)
	case hasCycles(protocol):
		estimate = n * float64(messages) * float64(timePerDelivery)
	default:
		packets := 2 * edges * float64(messages)
		if protocol.Info().RelaysDuplicates {
			packets *= float64(max(relays, 1))
		}
		estimate = packets * float64(timePerPacket)
	}
	return time.Duration(math.Min(estimate, maxMainEstimate))
}

// estimateDigests returns the time that sending digests adds to a run. It applies only to a protocol that gives up on
// a message after some time. The nodes of such a protocol send a digest in each cycle. They do so until about
// GivesUpAfter beyond the last message or fault.
func estimateDigests(s *scenario.Setup) time.Duration {
	const (
		timePerCycle = 2 * time.Microsecond
		timePerID    = 200 * time.Nanosecond // for each message ID in a digest
		usualMaxIDs  = 256
	)
	givesUpAfter := float64(s.Protocol.GivesUpAfter())
	messages := float64(s.Load.Count)
	if givesUpAfter == 0 || messages == 0 {
		return 0
	}

	runLength := (messages - 1) * float64(s.Load.Interval)
	timeline, _ := s.Faults.Timeline(s.Topology.N, 0) // Scenario.Sweep has checked the plan
	if len(timeline) > 0 {
		lastChange := float64(timeline[len(timeline)-1].At)
		runLength = max(runLength, lastChange)
	}
	runLength += givesUpAfter
	if s.Until > 0 {
		runLength = min(runLength, float64(s.Until))
	}

	// A digest lists the messages that the node has not given up on yet. Interval is 0 if all are published at once.
	recentMessages := givesUpAfter / float64(max(s.Load.Interval, 1))
	idsPerDigest := min(messages, usualMaxIDs, recentMessages)
	perCycle := float64(timePerCycle) + idsPerDigest*float64(timePerID)

	cycleLength, _ := s.Protocol.Interval()
	cycles := float64(s.Topology.N) * runLength / float64(cycleLength) // the cycles of all nodes together
	return time.Duration(min(cycles*perCycle, maxDigestEstimate))
}

// estimateMembership returns the memory and the time that a membership adds to a run. With a full view, each node
// stores and forwards the news about every other node that a fault hits.
func estimateMembership(p scenario.Point) (int64, time.Duration) {
	const (
		memoryPerMember  = 10_000
		memoryPerNews    = 400
		memoryPerSuspect = 120 // at each node, for a member that has refuted a suspicion

		timePerPeriod = 20 * time.Microsecond
		timePerNews   = 20 * time.Microsecond
		usualPeriods  = 40 // the length of a run, to which --until is added
	)
	if !p.HasMembership() {
		return 0, 0
	}

	s := p.Setup
	n := float64(s.Topology.N)
	hasFullView := s.Protocol.Membership().FullView
	newsPerNode := 0.0
	if hasFullView {
		newsPerNode = nodesHitByFaults(s)
	}
	periods := float64(usualPeriods + s.Until/s.Protocol.Period())
	if p.IsObservedByDefault() && s.Until == 0 { // the number of runs must not depend on the metrics
		periods = runspec.ObservedPeriods
	}
	runTime := n * (periods*float64(timePerPeriod) + newsPerNode*float64(timePerNews))
	memory := n * (memoryPerMember + newsPerNode*memoryPerNews)

	// Add the costs that grow with the number of pairs of nodes.
	pairBytes, pairTimePerPeriod := s.Protocol.PairCost(s.Links.LongestLatency())
	memory += n * n * pairBytes
	if hasFullView && pairBytes == 0 { // as in SWIM: a pair costs memory only once loss has caused a suspicion
		suspectedFraction := min(periods*failedProbes(s.Links.Loss), 1)
		memory += n * n * suspectedFraction * memoryPerSuspect
	}
	settlePeriods := s.Protocol.SettlePeriods()
	if sim.SamplesWarmUp(s.Protocol, s.Topology.N, s.Links, time.Duration(settlePeriods)*s.Protocol.Period()) {
		settlePeriods = sim.UnsampledPeriods
	}
	periodsWithSettling := periods + float64(settlePeriods)
	runTime += n * n * periodsWithSettling * float64(pairTimePerPeriod)
	return int64(min(memory, maxAddedEstimate)), time.Duration(min(runTime, maxAddedEstimate))
}

// nodesHitByFaults estimates how many nodes the faults hit. A node counts once for each change in the timeline that
// names it, except for the end of a Lose. The result is at most the number of nodes.
func nodesHitByFaults(s *scenario.Setup) float64 {
	n := float64(s.Topology.N)
	timeline, _ := s.Faults.Timeline(s.Topology.N, 0) // Scenario.Sweep has checked the plan

	hit := 0.0
	for _, change := range timeline {
		// A RuleEnd ends a Slow, a Lag or a Lose. Of these three, only a Lose has Others.
		endsLose := change.Kind == fault.RuleEnd && change.Others != nil
		if endsLose {
			continue
		}

		named := len(change.Nodes)
		if change.Kind == fault.Lose { // the news is about the smaller side
			named = min(named, len(change.Others))
		}
		grouped := len(slices.Concat(change.Groups...))
		hit = min(hit+float64(named+grouped), n)
	}
	return hit
}

// failedProbes estimates the fraction of SWIM's probes that fail because of packet loss. A probe fails only if all its
// attempts fail, and an attempt fails if it loses any of its packets.
func failedProbes(loss float64) float64 {
	direct := math.Pow(2*loss, 2)   // the ping and the ping over TCP, with two packets each
	indirect := math.Pow(4*loss, 3) // the pings through three helpers, with four packets each
	return direct * indirect
}

// RunTime returns the estimated time of the longest run.
func (d *Design) RunTime() time.Duration { return d.runTime }

// PairTime returns the whole RunTime if the time of some run grows with the number of pairs of nodes, and 0 otherwise.
// The time grows that way if the nodes keep exchanging their full member lists. Unlike MembershipSetup.PairTime, the
// result is not a time per pair.
func (d *Design) PairTime() time.Duration {
	for _, point := range d.Points {
		if point.Setup.Protocol.ListExchanges() > 0 {
			return d.runTime
		}
	}
	return 0
}

// defaultRuns returns the default number of runs of a point. That is as many as one core makes in 4 seconds, but at
// most 20, and at least 3 so that there is a confidence interval.
func defaultRuns(runTime time.Duration) int {
	const (
		budget  = 4 * time.Second // the time of one core
		minRuns = 3
		maxRuns = 20
	)
	if runTime <= budget/maxRuns {
		return maxRuns
	}
	return max(int(budget/runTime), minRuns)
}

// estimateCompression returns the time that compression adds to a run. Every node compresses each short message again.
// For a long message, the simulator reuses the first result, unless linger batches the packets.
func estimateCompression(s *scenario.Setup) time.Duration {
	const (
		timePerFrame = 40 * time.Microsecond
		timePerByte  = 50 * time.Nanosecond
		minLongSize  = 1 << 10 // bytes
	)
	if !s.Node.Compress {
		return 0
	}

	frames := float64(s.Load.Count)
	size := s.Load.MeanSize()
	if size < minLongSize || s.Protocol.Linger() > 0 {
		frames *= float64(s.Topology.N)
	}
	perFrame := timePerFrame + timePerByte*time.Duration(size)
	return time.Duration(min(frames*float64(perFrame), float64(time.Hour)))
}

// estimateLearning returns the memory and the time that the models add to a run, rounded up.
func estimateLearning(s *scenario.Setup, data dataset.Size, edges float64) (int64, time.Duration) {
	const (
		bytesPerWeight = 8
		modelsPerNode  = 4 // including the models in flight, and garbage
		testsPerNode   = 45

		nsPerTrainingCell = 2
		nsPerTestCell     = 0.5
		nsPerPacket       = 1000
		nsPerWeight       = 10
	)
	n := float64(s.Topology.N)
	features := float64(data.Features)
	trainingCells := float64(data.TrainingRows) * features
	testCells := float64(data.TestRows) * features

	weights := n * modelsPerNode * features // a model has one weight per feature
	packets := min(edges, 4*n)              // the packets in flight: one per link, but at most 4 per node
	memory := bytesPerWeight*(weights+trainingCells) + packets*memoryPerPacket

	// The conversions to float64 prevent fused operations, so that the estimate is the same on every machine.
	cycles := float64(s.Until / s.Protocol.RoundLength())
	perPacket := nsPerPacket + float64(features*nsPerWeight)
	perCycle := float64(trainingCells*nsPerTrainingCell) + float64(n*perPacket)
	tests := min(cycles, testsPerNode) * n
	runTime := float64(cycles*perCycle) + float64(tests*testCells*nsPerTestCell)
	return int64(min(memory, maxAddedEstimate)), time.Duration(min(runTime, maxAddedEstimate))
}
