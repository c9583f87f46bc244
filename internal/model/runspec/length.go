package runspec

import (
	"slices"
	"time"

	"gossip/internal/model/fault"
)

// FaultsInTime returns the changes that are due before the run expires.
func (c Config) FaultsInTime() fault.Timeline {
	if late := slices.IndexFunc(c.Faults, func(f fault.Change) bool { return f.At > c.TimeLimit() }); late >= 0 {
		return c.Faults[:late]
	}
	return c.Faults
}

// The limits of a run if Config.Until is 0.
const (
	DefaultUntil  = time.Hour
	DefaultRounds = 100_000
)

// TimeLimit returns the time limit of the run.
func (c Config) TimeLimit() time.Duration {
	switch {
	case c.Until > 0:
		return c.Until
	case c.Protocol != nil && c.Protocol.Info().Learns():
		return DefaultLearningCycles * c.Protocol.RoundLength()
	case c.Rounds.Synchronous:
		return DefaultRounds * c.Protocol.RoundLength()
	}
	return DefaultUntil
}

// RunsIdle reports whether the run measures what the nodes do on their own: it has a time limit, but neither messages
// nor writes. Such a run has nothing to complete, so it lasts until the limit, as long as the nodes keep acting.
func (c Config) RunsIdle() bool { return c.Until > 0 && len(c.Messages) == 0 && len(c.Writes) == 0 }

// DefaultLearningCycles is the length of a run of a protocol that learns, if Config.Until is 0.
const DefaultLearningCycles = 100

// LiarRounds limits an aggregation in which Byzantine nodes keep the estimates from settling on the true result. Such a
// run ends LiarRounds rounds after the last fault. The limit applies only if Config.Until is 0.
const LiarRounds = 100

// ObservedPeriods is for how many periods of its membership a run waits for the nodes to detect a failure or to
// recover, counted from the last fault or delivery.
const ObservedPeriods = 100

// ObservationTime returns ObservedPeriods as a time. A period counts as at least one round and one second.
func (c Config) ObservationTime() time.Duration {
	return ObservedPeriods * max(c.Protocol.Period(), c.Protocol.RoundLength(), time.Second)
}

// ObservesAfterEnd reports whether the observation of the membership follows the end of the run. It then counts only
// for the metrics that need it, so that the others do not depend on it. If a run has no messages, writes or faults to
// wait for, the observation is the run.
func (c Config) ObservesAfterEnd() bool {
	hasOwnEnd := len(c.Messages) > 0 || len(c.Writes) > 0 || !c.Faults.OnlyDegradesLinks()
	return c.ObservesMembership && c.Until == 0 && hasOwnEnd
}

// PlannedLength returns the minimum time for which the run is expected to last.
func (c Config) PlannedLength() (length time.Duration) {
	if c.Until > 0 && (c.Protocol.HasMembership() || !c.Protocol.Info().SpreadsMessages()) {
		return c.Until // such a run is expected to last until its time limit
	}

	if n := len(c.Faults); n > 0 {
		length = c.Faults[n-1].At
	}
	if n := len(c.Messages); n > 0 {
		length = max(length, c.Messages[n-1].At)
	}
	if c.ObservesMembership {
		length += c.ObservationTime()
	}
	return length
}
