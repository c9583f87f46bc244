package tuning

import (
	"cmp"
	"math"
	"slices"
	"time"

	"gossip/internal/base/text"
)

// detectLimitMS returns the longest predicted detection time that a remedy may have. Without a limit, the search would
// outlast any cut with settings under which a crash goes unnoticed for many minutes.
func (n *network) detectLimitMS(base Settings, goals Targets) float64 {
	const (
		alwaysBearable = time.Minute
		bearableFactor = 3
	)
	baseMS := n.model(base, n.nodes).predict().DetectMS
	return cmp.Or(goals.DetectMS, max(text.Milliseconds(alwaysBearable), bearableFactor*baseMS))
}

// remedies returns the settings to try against an incident. The first is base, which meets the goals. The others are
// predicted to meet the goals too, and are sorted with the least change first. silence is the longest time for which
// the incident makes nodes unreachable.
func (n *network) remedies(base Settings, goals Targets, silence time.Duration) []Settings {
	goals.DetectMS = n.detectLimitMS(base, goals)

	all := []Settings{base}
	for _, s := range slices.Concat(n.multiples(base), n.outlasting(base, silence)) {
		if n.canReplace(base, s) && !slices.Contains(all, s) && goals.areMetBy(n.model(s, n.nodes).predict()) {
			all = append(all, s)
		}
	}

	n.sortByRank(all[1:])
	return all
}

// sortByRank sorts settings with the least change from the starting point first.
func (n *network) sortByRank(all []Settings) {
	slices.SortStableFunc(all, func(a, b Settings) int {
		x, y := rankOf(a, n.start), rankOf(b, n.start)
		return slices.Compare(x[:], y[:])
	})
}

// canReplace reports whether a remedy may replace base. It must not give up Lifeguard's confirmations, as a suspicion
// multiplier above the number of nodes does: the suspicions of a sick node would then expire as soon as all others.
func (n *network) canReplace(base, s Settings) bool {
	hasConfirmations := func(s Settings) bool { return n.model(s, n.nodes).confirmations() > 0 }
	losesConfirmations := hasConfirmations(base) && !hasConfirmations(s)
	return n.fits(s) && n.system.canChange(base, s) && !losesConfirmations
}

// outlasting returns the least changes of base with which a node is predicted to refute a suspicion in time after a
// silence, with growing margins.
func (n *network) outlasting(base Settings, silence time.Duration) (all []Settings) {
	multipliers := between(base.Suspicion, maxSuspicionMultiplier)
	settings := vary(n.withIntervals(base), func(s *Settings) *int { return &s.Suspicion }, multipliers)
	n.sortByRank(settings)

	for _, margin := range []float64{1, 1.1, 1.25, 1.5, 2} {
		outlasts := func(s Settings) bool {
			const missedRefutations = 0 // a few nodes that miss a refutation cause no pool death
			longest := n.model(s, n.nodes).longestPause(missedRefutations)
			return n.canReplace(base, s) && longest.Seconds() >= margin*silence.Seconds()
		}
		if i := slices.IndexFunc(settings, outlasts); i >= 0 {
			all = append(all, settings[i])
		}
	}
	return all
}

// multiples returns the settings that multiply one or more of four values of base: the suspicion multiplier, the
// interval, the retransmissions and the fanout.
func (n *network) multiples(base Settings) (all []Settings) {
	add := func(suspicion, interval, retransmit, fanout float64) {
		s := base
		s.Suspicion = scaleUp(s.Suspicion, suspicion, maxSuspicionMultiplier)
		s.Fanout = scaleUp(s.Fanout, fanout, maxFanout)
		s.Retransmit = scaleUp(s.Retransmit, retransmit, maxRetransmit)
		intervalMS := scaleUp(int(s.Interval.Milliseconds()), interval, int(maxInterval.Milliseconds()))
		s.Interval = time.Duration(intervalMS) * time.Millisecond
		s.Timeout = n.timeoutFor(s.Interval)
		all = append(all, s)
	}

	// Remedies of equal rank keep this order, so the ones that cost no detection time come first.
	for _, factor := range []float64{1.5, 2, 3, 5} {
		add(1, 1, factor, 1)
		add(1, 1, 1, factor)
		add(factor, 1, 1, 1)
		add(1, factor, 1, 1)
		add(1, 1, factor, factor)
		add(factor, 1, factor, 1)
		add(1, factor, factor, 1)
	}
	add(1.25, 1, 1, 1)
	add(2, 2, 2, 2)
	add(3, 3, 3, 3)
	return all
}

// scaleUp multiplies a value by a factor, and rounds up. The result is at most limit, but never below the value.
func scaleUp(value int, factor float64, limit int) int {
	scaled := int(math.Ceil(float64(value) * factor))
	return max(value, min(scaled, limit))
}
