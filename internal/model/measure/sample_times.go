package measure

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
)

// MaxSteps is the most steps that a table or a plot over time has. A longer run gets longer steps.
const MaxSteps = 1000

// Tick is the shortest time between two samples of a run. It depends only on the settings, so all runs of a point are
// sampled at the same times.
type Tick time.Duration

// Tick returns the first multiple of the finest useful tick that is at least MinTick.
func (q Request) Tick(protocol *gossip.Protocol, network link.Settings, isSynchronous bool) Tick {
	finest := q.finestTick(protocol, network, isSynchronous)
	multiple := (Tick(q.MinTick) + finest - 1) / finest
	return max(multiple, 1) * finest
}

// finestTick returns the tick that suits the requested metrics: a cycle of whatever changes them, or else a time that
// is much shorter than the latency.
func (q Request) finestTick(protocol *gossip.Protocol, network link.Settings, isSynchronous bool) Tick {
	info := protocol.Info()
	followsMembership := protocol.HasMembership() && slices.ContainsFunc(q.Metrics, Metric.isOfMembership)

	// A partial view with standing links replaces a peer as soon as its link breaks, and not in its next period.
	repairsAtOnce := protocol.StandingLinks() && !protocol.Membership().FullView

	switch {
	case isSynchronous || !info.SpreadsMessages():
		return Tick(protocol.RoundLength())
	case followsMembership && repairsAtOnce:
		const ticksPerPeriod = 50
		return Tick(protocol.Period() / ticksPerPeriod)
	case followsMembership:
		return Tick(protocol.Period())
	case info.Periodic:
		return Tick(protocol.RoundLength())
	}

	latency := network.LongestLatency()
	if latency == 0 {
		return Tick(time.Millisecond)
	}

	const ticksPerLatency = 10 // at least
	tick := time.Nanosecond
	for 10*tick <= latency/ticksPerLatency {
		tick *= 10
	}
	return Tick(tick)
}

// isOfMembership reports whether a membership changes the metric from one of its periods to the next.
func (m Metric) isOfMembership() bool {
	return m.followsMembership || m.Family == Graph || m.HasNeed(settings.Membership)
}

// Step returns the time between two samples at the end of a run of this length. That is the shortest of 1, 5, 10, 50,
// 100 ... ticks that divides the run into at most MaxSteps. Each of these is a multiple of the one before, so the run
// was sampled at every multiple of the result.
func (t Tick) Step(length time.Duration) time.Duration {
	step := time.Duration(t)
	factor := time.Duration(5)
	for (length-1)/step >= MaxSteps {
		step *= factor
		factor = 10 / factor // 5 and 2 alternate
	}
	return step
}

// After returns the time of the first sample that is later than a time.
func (t Tick) After(at time.Duration) time.Duration {
	step := t.Step(at + 1)
	return (at/step + 1) * step
}

// IsMeasuredCycle reports whether a run that learns measures its test error after a cycle, even if nobody has asked for
// it over time. Testing all models takes longer than training them, so the cycles are spaced for a logarithmic axis.
// The step is 1 up to cycle 20, 2 up to cycle 50, 5 up to cycle 100, 10 up to cycle 200, and so on.
func IsMeasuredCycle(cycle int) bool {
	scale := 1
	for cycle > 100*scale {
		scale *= 10
	}

	switch {
	case cycle > 50*scale:
		return cycle%(5*scale) == 0
	case cycle > 20*scale:
		return cycle%(2*scale) == 0
	}
	return cycle%scale == 0
}
