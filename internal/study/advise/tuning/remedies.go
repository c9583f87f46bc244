package tuning

import (
	"cmp"
	"math"
	"slices"
	"time"

	"gossip/internal/base/text"
)

// bearableFactor is the largest factor by which advice raises the detection time without need.
const bearableFactor = 3

// detectLimitMS returns the longest predicted detection time that a remedy may have. Without a limit, the search would
// outlast any cut with settings under which a crash goes unnoticed for many minutes.
func (n *network) detectLimitMS(base Settings, goals Targets) float64 {
	const alwaysBearable = time.Minute
	baseMS := n.model(base, n.nodes).predict().DetectMS
	return cmp.Or(goals.DetectMS, max(text.Milliseconds(alwaysBearable), bearableFactor*baseMS))
}

// remedies returns the settings to try against an incident. The first is base, which meets the goals. The others are
// predicted to meet the goals too, and are sorted with the least change first. silences are the times for which the
// incident makes nodes unreachable.
func (n *network) remedies(base Settings, goals Targets, silences []time.Duration) []Settings {
	goals.DetectMS = n.detectLimitMS(base, goals)

	candidates := n.multiples(base)
	for _, silence := range silences {
		candidates = append(candidates, n.outlasting(base, silence)...)
	}

	all := []Settings{base}
	for _, s := range candidates {
		isUsable := n.canReplace(base, s) && !n.isMarginal(base, s, silences)
		if isUsable && !slices.Contains(all, s) && goals.areMetBy(n.model(s, n.nodes).predict()) {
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

// leastMargin is the least factor by which a remedy outlasts a silence.
const leastMargin = 1.1

// longestSilence returns the predicted time for which a node can be silent without a pool death.
func (n *network) longestSilence(s Settings) time.Duration {
	const missedRefutations = 0 // a few nodes that miss a refutation cause no pool death
	return n.model(s, n.nodes).longestPause(missedRefutations)
}

// isMarginal reports whether a change of base makes a node survive about as long as one of the silences lasts. Such a
// change can pass all runs of a replay, and still fail in one of a hundred incidents.
func (n *network) isMarginal(base, s Settings, silences []time.Duration) bool {
	changesTimeout := s.Suspicion != base.Suspicion || s.Interval != base.Interval
	return changesTimeout && slices.ContainsFunc(silences, func(silence time.Duration) bool {
		margin := n.longestSilence(s).Seconds() / silence.Seconds()
		return margin > 1/leastMargin && margin < leastMargin
	})
}

// outlasting returns the least changes of base with which a node is predicted to refute a suspicion in time after a
// silence, with growing margins.
func (n *network) outlasting(base Settings, silence time.Duration) (all []Settings) {
	multipliers := between(base.Suspicion, maxSuspicionMultiplier)
	settings := vary(n.withIntervals(base), func(s *Settings) *int { return &s.Suspicion }, multipliers)
	n.sortByRank(settings)

	for _, margin := range []float64{leastMargin, 1.25, 1.5, 2} {
		outlasts := func(s Settings) bool {
			return n.canReplace(base, s) && n.longestSilence(s).Seconds() >= margin*silence.Seconds()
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
