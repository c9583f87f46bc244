package tuning

import (
	"cmp"
	"math"
	"slices"
	"time"

	"gossip/internal/base/text"
)

// candidate is a combination of settings that fit the round trips.
type candidate struct {
	Settings
	predicted Prediction
	rank      [4]float64 // see rankOf
}

// The limits of the search.
const (
	minInterval            = 100 * time.Millisecond
	maxInterval            = 90 * time.Second
	minSuspicionMultiplier = 2
	maxSuspicionMultiplier = 18
	maxRetransmit          = 12
	maxFanout              = 12
	minGossipInterval      = 100 * time.Millisecond // as in memberlist's settings for one machine
	maxIndirect            = 8
)

// lifeguardFrom is the least suspicion multiplier with which memberlist waits for other nodes to confirm a suspicion.
// This mechanism is part of Lifeguard.
const lifeguardFrom = 3

// candidates returns the settings that the search considers, the least change first.
func (n *network) candidates() (all []*candidate) {
	start := n.start
	settings := n.withIntervals(start)

	// The search never reduces the retransmissions or the indirect probes, and never slows gossip down.
	suspicions := between(minSuspicionMultiplier, maxSuspicionMultiplier)
	retransmits := between(start.Retransmit, maxRetransmit)
	gossipIntervals := slices.DeleteFunc([]time.Duration{2 * minGossipInterval, minGossipInterval},
		func(d time.Duration) bool { return d > start.GossipInterval })
	indirects := slices.DeleteFunc([]int{3, 5, maxIndirect}, func(k int) bool { return k < start.Indirect })

	settings = vary(settings, func(s *Settings) *int { return &s.Suspicion }, suspicions)
	settings = vary(settings, func(s *Settings) *int { return &s.Retransmit }, retransmits)
	settings = vary(settings, func(s *Settings) *time.Duration { return &s.GossipInterval }, gossipIntervals)
	settings = vary(settings, func(s *Settings) *int { return &s.Indirect }, indirects)

	for _, s := range settings {
		if !n.system.canChange(start, s) {
			continue
		}
		predicted := n.model(s, n.nodes).predict()
		all = append(all, &candidate{Settings: s, predicted: predicted, rank: rankOf(s, start)})
	}
	slices.SortStableFunc(all, func(a, b *candidate) int { return slices.Compare(a.rank[:], b.rank[:]) })
	return n.withSlowOnesLast(all)
}

// withSlowOnesLast moves the candidates to the end that detect a crash far later than a goal for the pause requires. In
// a small pool, one such change can meet that goal, but two moderate changes serve better.
func (n *network) withSlowOnesLast(all []*candidate) []*candidate {
	pause := n.question.Goals.Pause
	if pause == 0 {
		return all
	}

	limitMS := max(n.detectLimitMS(n.start, Targets{}), bearableFactor*text.Milliseconds(pause))
	var fast, slow []*candidate
	for _, c := range all {
		if c.predicted.DetectMS <= limitMS {
			fast = append(fast, c)
		} else {
			slow = append(slow, c)
		}
	}
	return append(fast, slow...)
}

// withIntervals returns the settings with each probe interval that fits the round trips.
func (n *network) withIntervals(s Settings) (all []Settings) {
	for _, interval := range intervals(s.Interval) {
		s.Interval = interval
		s.Timeout = n.timeoutFor(interval)
		if n.fits(s) {
			all = append(all, s)
		}
	}
	return all
}

// vary returns the settings, followed by variants of them that differ in one field. Each element of settings gets one
// variant for each of the values, except for the value that the element already has.
func vary[T comparable](settings []Settings, field func(*Settings) *T, values []T) []Settings {
	for _, s := range settings { // s is a copy, and the loop does not visit the appended elements
		old := *field(&s)
		for _, value := range values {
			if value != old {
				*field(&s) = value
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

// intervals returns the given interval, followed by round values such as 1.2 s or 15 s, from minInterval to
// maxInterval.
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

// timeoutFor returns the probe timeout for a probe interval. It keeps the timeout of n.start if that timeout fits the
// round trips and takes at most maxFraction of the interval. Otherwise it returns about half of the interval.
func (n *network) timeoutFor(interval time.Duration) time.Duration {
	s := n.start
	maxFraction := max(0.5, s.Timeout.Seconds()/s.Interval.Seconds()) // one half, unless n.start already exceeds that
	s.Interval = interval
	if n.fits(s) && s.Timeout.Seconds()/interval.Seconds() <= maxFraction {
		return s.Timeout
	}

	// The rest of the interval must exceed the two round trips of an indirect probe. The millisecond is that excess.
	maxTimeout := interval - 2*n.longestRoundTrip - time.Millisecond
	timeout := min(interval/2, maxTimeout)

	// Round down, unless the timeout would then be too short.
	rounded := timeout.Truncate(10 * time.Millisecond)
	if rounded <= n.longestRoundTrip {
		return timeout
	}
	return rounded
}

// rankOf says how undesirable the change from start to s is. Ranks are compared element by element:
//
//   - rank[0] is 1 if Indirect changes, because few users of memberlist can set it.
//   - rank[1] is 1 if the change gives up Lifeguard's confirmations.
//   - rank[2] is the number of changed settings.
//   - rank[3] measures how far these settings move.
func rankOf(s, start Settings) (rank [4]float64) {
	if s.Indirect != start.Indirect {
		rank[0] = 1
	}
	if s.Suspicion < min(lifeguardFrom, start.Suspicion) {
		rank[1] = 1
	}

	// Indirect and Fanout may be 0, so they are adjusted to keep their ratios finite.
	ratios := []float64{
		float64(s.Interval) / float64(start.Interval),
		float64(s.Timeout) / float64(start.Timeout),
		float64(s.GossipInterval) / float64(start.GossipInterval),
		float64(s.Suspicion) / float64(start.Suspicion),
		float64(s.Retransmit) / float64(start.Retransmit),
		float64(s.Indirect+1) / float64(start.Indirect+1),
		float64(max(s.Fanout, 1)) / float64(max(start.Fanout, 1)),
	}
	for _, ratio := range ratios {
		if ratio != 1 {
			distance := math.Abs(math.Log(ratio))
			rank[2]++
			rank[3] += math.Round(1e6 * distance) // rounded, because logarithms differ slightly between machines
		}
	}
	return rank
}

// shortfalls returns the factors by which a prediction misses the targets for the pause, the false alarms and the
// detection time, in this order. The factor is 1 for a target that is met or not set.
func (t Targets) shortfalls(p Prediction) [3]float64 {
	predictedPauseMS := max(p.PauseMS, 1) // avoids a division by 0
	pause := max(1, t.PauseMS/predictedPauseMS)

	alarms, detect := 1.0, 1.0
	if t.FalseAlarms > 0 {
		alarms = max(1, p.FalseAlarms/t.FalseAlarms)
	}
	if t.DetectMS > 0 {
		detect = max(1, p.DetectMS/t.DetectMS)
	}
	return [3]float64{pause, alarms, detect}
}

// areMetBy reports whether a prediction meets all targets.
func (t Targets) areMetBy(p Prediction) bool { return t.shortfalls(p) == [3]float64{1, 1, 1} }

// firstMeeting returns the first candidate that is predicted to meet the targets.
func firstMeeting(candidates []*candidate, t Targets) (_ Settings, found bool) {
	for _, c := range candidates {
		if t.areMetBy(c.predicted) {
			return c.Settings, true
		}
	}
	return Settings{}, false
}

// closest returns the candidate that comes closest to the target for the pause, then for the false alarms, and then
// for the detection time. candidates must not be empty.
func closest(candidates []*candidate, t Targets) Settings {
	const tolerance = 1.1 // a gain of less than this factor is not worth a larger change

	// For each goal in turn, keep only the candidates that come about as close as the best one.
	candidates = slices.Clone(candidates)
	for goal := range 3 {
		shortfall := func(c *candidate) float64 { return t.shortfalls(c.predicted)[goal] }
		best := slices.MinFunc(candidates, func(a, b *candidate) int { return cmp.Compare(shortfall(a), shortfall(b)) })

		limit := shortfall(best)
		if limit > 1 { // the tolerance applies only if no candidate meets the goal
			limit *= tolerance
		}
		candidates = slices.DeleteFunc(candidates, func(c *candidate) bool { return shortfall(c) > limit })
	}
	return candidates[0].Settings // the least change
}
