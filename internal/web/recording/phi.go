package recording

import (
	"math"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
)

const (
	samplesPerPeriod = 10
	maxPhiSamples    = 600 // the limit for each node; a longer run is sampled at longer intervals

	// Phi is the level of suspicion that one node has for another. Reading it from all other nodes is expensive. So
	// every node gets a series of samples only if the network has at most maxPhiNodes nodes. A larger network has at
	// most maxFailedPhiNodes series, each of which begins when its node stops running or is declared dead.
	maxPhiNodes       = 64
	maxFailedPhiNodes = 8
)

// phiLevels holds the suspicion levels of an accrual detector, sampled at regular intervals from time 0.
type phiLevels struct {
	Threshold float64     `json:"threshold"`
	Interval  float64     `json:"interval"` // µs between two samples
	Series    []phiSeries `json:"series"`
}

// phiSeries holds, for each sample, the lowest and the highest phi that the running nodes have for one node. A value
// is noPhi if it was not read.
type phiSeries struct {
	Node    int       `json:"node"`
	Lowest  []float32 `json:"lowest"`
	Highest []float32 `json:"highest"`
}

const noPhi = -1

// phiSampler reads phi from the nodes of a simulation.
type phiSampler struct {
	interval time.Duration
	samples  int // the number of samples in each series
	levels   phiLevels
}

func newPhiSampler(threshold float64, period time.Duration) *phiSampler {
	return &phiSampler{
		interval: max(period/samplesPerPeriod, time.Microsecond),
		levels:   phiLevels{Threshold: threshold, Series: []phiSeries{}},
	}
}

// inspect takes the samples that were due before a record. A node handles an event only after the event is recorded,
// so the nodes are still in the state that they had at the times of these samples. If the record declares a node
// dead, inspect also begins a series for that node.
func (s *phiSampler) inspect(r trace.Record, w *sim.Worker) {
	for s.nextSampleAt() < r.At {
		s.sample(w, s.nextSampleAt())
		if s.samples == maxPhiSamples {
			s.halve()
		}
	}

	if r.Kind == trace.MemberChanged && r.State == gossip.Dead {
		s.follow(r.Peer, maxFailedPhiNodes)
	}
}

func (s *phiSampler) nextSampleAt() time.Duration { return time.Duration(s.samples) * s.interval }

// follow begins the series of a node, unless the node already has a series or the number of series has reached limit.
func (s *phiSampler) follow(id gossip.NodeID, limit int) {
	node := int(id) - 1
	isOfNode := func(series phiSeries) bool { return series.Node == node }
	if len(s.levels.Series) >= limit || slices.ContainsFunc(s.levels.Series, isOfNode) {
		return
	}

	unread := slices.Repeat([]float32{noPhi}, s.samples)
	s.levels.Series = append(s.levels.Series, phiSeries{Node: node, Lowest: unread, Highest: slices.Clone(unread)})
}

// sample begins the series of the nodes that need one, and then appends a sample to each series.
func (s *phiSampler) sample(w *sim.Worker, at time.Duration) {
	followsAll := w.NodeCount() <= maxPhiNodes && s.samples == 0 // in a small network, all series begin at time 0
	var running []*gossip.Node
	for i := range w.NodeCount() {
		id := gossip.NodeID(i + 1)
		if followsAll {
			s.follow(id, maxPhiNodes)
		}
		if w.IsRunning(id) {
			running = append(running, w.Node(id))
		} else {
			s.follow(id, maxFailedPhiNodes)
		}
	}

	for i := range s.levels.Series {
		series := &s.levels.Series[i]
		lowest, highest := phiRange(running, gossip.NodeID(series.Node+1), w.NodeClock(at))
		series.Lowest = append(series.Lowest, lowest)
		series.Highest = append(series.Highest, highest)
	}
	s.samples++
}

// phiRange returns the lowest and the highest phi that the observers have for a member, rounded to two decimals.
func phiRange(observers []*gossip.Node, member gossip.NodeID, now time.Duration) (lowest, highest float32) {
	low, high := math.Inf(1), math.Inf(-1)
	for _, observer := range observers {
		if phi, known := observer.Phi(member, now); known {
			low = min(low, phi)
			high = max(high, phi)
		}
	}

	if low > high { // no observer has a phi for the member
		return noPhi, noPhi
	}
	return float32(math.Round(low*100) / 100), float32(math.Round(high*100) / 100)
}

// halve drops every second sample.
func (s *phiSampler) halve() {
	s.samples /= 2
	s.interval *= 2

	for i := range s.levels.Series {
		series := &s.levels.Series[i]
		for k := range s.samples {
			series.Lowest[k] = series.Lowest[2*k]
			series.Highest[k] = series.Highest[2*k]
		}
		series.Lowest = series.Lowest[:s.samples]
		series.Highest = series.Highest[:s.samples]
	}
}

// result returns the samples, with their interval in µs of the recording. round is 0 if the run has no rounds.
func (s *phiSampler) result(round time.Duration) *phiLevels {
	s.levels.Interval = float64(s.interval) / float64(time.Microsecond)
	if round > 0 {
		s.levels.Interval = roundLength * float64(s.interval) / float64(round)
	}
	return &s.levels
}
