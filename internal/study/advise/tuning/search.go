package tuning

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// candidate is a combination of settings that fit the round trips.
type candidate struct {
	Settings
	predicted Prediction
	rank      [4]float64 // see rankOf
}

// The limits of the search.
const (
	minInterval, maxInterval   = 100 * time.Millisecond, 90 * time.Second
	minSuspicion, maxSuspicion = 2, 18
	maxRetransmit, maxFanout   = 12, 12
	minGossipInterval          = 100 * time.Millisecond // as in memberlist's settings for one machine
	maxIndirect                = 8
)

// lifeguardFrom is the least suspicion multiplier with which memberlist waits for confirmations.
const lifeguardFrom = 3

// candidates returns the settings that the search considers, the least change first.
func (n *network) candidates() (all []*candidate) {
	start := n.start
	var settings []Settings
	for _, interval := range intervals(start.Interval) {
		s := start
		if s.Interval, s.Timeout = interval, n.timeoutFor(interval); n.fits(s) {
			settings = append(settings, s)
		}
	}
	settings = vary(settings, func(s *Settings) *int { return &s.Suspicion }, between(minSuspicion, maxSuspicion))
	settings = vary(settings, func(s *Settings) *int { return &s.Retransmit },
		between(start.Retransmit, maxRetransmit))
	settings = vary(settings, func(s *Settings) *time.Duration { return &s.GossipInterval },
		slices.DeleteFunc([]time.Duration{2 * minGossipInterval, minGossipInterval},
			func(d time.Duration) bool { return d > start.GossipInterval }))
	settings = vary(settings, func(s *Settings) *int { return &s.Indirect },
		slices.DeleteFunc([]int{3, 5, maxIndirect}, func(k int) bool { return k < start.Indirect }))
	for _, s := range settings {
		all = append(all, &candidate{s, n.model(s, n.nodes).predict(), rankOf(s, start)})
	}
	slices.SortStableFunc(all, func(a, b *candidate) int { return slices.Compare(a.rank[:], b.rank[:]) })
	return all
}

// vary returns the settings, and a copy of each for every other value of one field.
func vary[T comparable](settings []Settings, field func(*Settings) *T, values []T) []Settings {
	for _, s := range settings {
		old := *field(&s)
		for _, value := range values {
			if *field(&s) = value; value != old {
				settings = append(settings, s)
			}
		}
	}
	return settings
}

func between(low, high int) (numbers []int) {
	for i := low; i <= high; i++ {
		numbers = append(numbers, i)
	}
	return numbers
}

// intervals returns the given period, and round ones from minInterval to maxInterval.
func intervals(given time.Duration) []time.Duration {
	all := []time.Duration{given}
	for decade := minInterval; decade < maxInterval; decade *= 10 {
		for _, tenths := range []time.Duration{10, 12, 15, 20, 25, 30, 40, 50, 60, 70, 80, 90} {
			if interval := decade * tenths / 10; interval != given {
				all = append(all, interval)
			}
		}
	}
	return all
}

// timeoutFor returns the timeout that goes with a period. That is the old one if it fits, and does not take more of
// the period than a half or than it did. Otherwise it is about half of the period.
func (n *network) timeoutFor(interval time.Duration) time.Duration {
	const unit = 10 * time.Millisecond
	s := n.start
	fraction := max(0.5, s.Timeout.Seconds()/s.Interval.Seconds())
	if s.Interval = interval; n.fits(s) && s.Timeout.Seconds()/interval.Seconds() <= fraction {
		return s.Timeout
	}
	most := min(interval/2, interval-2*n.longestRoundTrip-time.Millisecond)
	if most.Truncate(unit) <= n.longestRoundTrip {
		return most
	}
	return most.Truncate(unit)
}

// rankOf says how undesirable a change is, in descending importance: it needs a setting that Consul lacks, it gives
// up Lifeguard's confirmations, the number of changed settings, and how far they move.
func rankOf(s, start Settings) (rank [4]float64) {
	if s.Indirect != start.Indirect {
		rank[0] = 1
	}
	if s.Suspicion < min(lifeguardFrom, start.Suspicion) {
		rank[1] = 1
	}
	for _, ratio := range []float64{
		float64(s.Interval) / float64(start.Interval), float64(s.Timeout) / float64(start.Timeout),
		float64(s.GossipInterval) / float64(start.GossipInterval), float64(s.Suspicion) / float64(start.Suspicion),
		float64(s.Retransmit) / float64(start.Retransmit), float64(s.Indirect+1) / float64(start.Indirect+1),
		float64(max(s.Fanout, 1)) / float64(max(start.Fanout, 1)),
	} {
		if ratio != 1 {
			rank[2]++
			rank[3] += math.Round(1e6 * math.Abs(math.Log(ratio))) // logarithms differ between machines
		}
	}
	return rank
}

// shortfalls returns by which factors a prediction misses the pause, the false alarms and the detection time. The
// factor of a goal that is met, or not set, is 1.
func (t Targets) shortfalls(p Prediction) [3]float64 {
	factors := [3]float64{max(1, t.PauseMS/max(p.PauseMS, 1)), 1, 1}
	if t.FalseAlarms > 0 {
		factors[1] = max(1, p.FalseAlarms/t.FalseAlarms)
	}
	if t.DetectMS > 0 {
		factors[2] = max(1, p.DetectMS/t.DetectMS)
	}
	return factors
}

// firstMeeting returns the first candidate that is predicted to meet the targets.
func firstMeeting(candidates []*candidate, t Targets) (_ Settings, found bool) {
	for _, c := range candidates {
		if t.shortfalls(c.predicted) == [3]float64{1, 1, 1} {
			return c.Settings, true
		}
	}
	return Settings{}, false
}

// closest returns the candidate that comes closest to the pause, then to the false alarms, and then to the
// detection time. There must be one. A small gain is not worth a larger change.
func closest(candidates []*candidate, t Targets) Settings {
	const tolerance = 1.1
	candidates = slices.Clone(candidates)
	for goal := range 3 {
		shortfall := func(c *candidate) float64 { return t.shortfalls(c.predicted)[goal] }
		least := shortfall(slices.MinFunc(candidates, func(a, b *candidate) int {
			return cmp.Compare(shortfall(a), shortfall(b))
		}))
		if least > 1 {
			least *= tolerance
		}
		candidates = slices.DeleteFunc(candidates, func(c *candidate) bool { return shortfall(c) > least })
	}
	return candidates[0].Settings
}
