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
	maxPhiSamples    = 600 // of each node; a longer run gets longer intervals
	// Reading a node's phi at all others takes time. So a network of more than maxPhiNodes has the values of only
	// maxFailedPhiNodes, from when they stop running or are declared dead.
	maxPhiNodes       = 64
	maxFailedPhiNodes = 8
)

// phiLevels is the suspicion levels of an accrual detector, sampled at regular times from 0.
type phiLevels struct {
	Threshold float64     `json:"threshold"`
	Interval  float64     `json:"interval"` // µs between two samples
	Series    []phiSeries `json:"series"`
}

// phiSeries is the lowest and the highest phi that the running nodes have for one node. A value is noPhi if it
// was not read.
type phiSeries struct {
	Node    int       `json:"node"`
	Lowest  []float32 `json:"lowest"`
	Highest []float32 `json:"highest"`
}

const noPhi = -1

// phiSampler reads phi from the nodes of a simulation.
type phiSampler struct {
	interval time.Duration
	samples  int
	levels   phiLevels
}

func newPhiSampler(threshold float64, period time.Duration) *phiSampler {
	return &phiSampler{
		interval: max(period/samplesPerPeriod, time.Microsecond),
		levels:   phiLevels{Threshold: threshold, Series: []phiSeries{}},
	}
}

// inspect takes the samples that are due. A node changes only after a record of its event, so its state is still
// that of their times.
func (s *phiSampler) inspect(r trace.Record, w *sim.Worker) {
	for time.Duration(s.samples)*s.interval < r.At {
		s.sample(w, time.Duration(s.samples)*s.interval)
		if s.samples == maxPhiSamples {
			s.halve()
		}
	}
	if r.Kind == trace.MemberChanged && r.State == gossip.Dead {
		s.follow(r.Peer, maxFailedPhiNodes)
	}
}

// follow begins the series of a node, unless it has one or there are enough.
func (s *phiSampler) follow(id gossip.NodeID, limit int) {
	isOfNode := func(series phiSeries) bool { return series.Node == int(id)-1 }
	if len(s.levels.Series) < limit && !slices.ContainsFunc(s.levels.Series, isOfNode) {
		unread := slices.Repeat([]float32{noPhi}, s.samples)
		s.levels.Series = append(s.levels.Series, phiSeries{int(id) - 1, unread, slices.Clone(unread)})
	}
}

func (s *phiSampler) sample(w *sim.Worker, at time.Duration) {
	var running []*gossip.Node
	for i := range w.NodeCount() {
		id := gossip.NodeID(i + 1)
		if w.NodeCount() <= maxPhiNodes && s.samples == 0 {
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
		series.Lowest, series.Highest = append(series.Lowest, lowest), append(series.Highest, highest)
	}
	s.samples++
}

// phiRange returns the lowest and the highest phi of a member, with two decimals.
func phiRange(observers []*gossip.Node, member gossip.NodeID, now time.Duration) (lowest, highest float32) {
	low, high := math.Inf(1), math.Inf(-1)
	for _, observer := range observers {
		if phi, known := observer.Phi(member, now); known {
			low, high = min(low, phi), max(high, phi)
		}
	}
	if low > high {
		return noPhi, noPhi
	}
	return float32(math.Round(low*100) / 100), float32(math.Round(high*100) / 100)
}

// halve drops every second sample.
func (s *phiSampler) halve() {
	s.samples, s.interval = s.samples/2, s.interval*2
	for i := range s.levels.Series {
		series := &s.levels.Series[i]
		for k := range s.samples {
			series.Lowest[k], series.Highest[k] = series.Lowest[2*k], series.Highest[2*k]
		}
		series.Lowest, series.Highest = series.Lowest[:s.samples], series.Highest[:s.samples]
	}
}

// result returns the samples. round is 0 if the run has no rounds.
func (s *phiSampler) result(round time.Duration) *phiLevels {
	s.levels.Interval = float64(s.interval) / float64(time.Microsecond)
	if round > 0 {
		s.levels.Interval = roundLength * float64(s.interval) / float64(round)
	}
	return &s.levels
}
