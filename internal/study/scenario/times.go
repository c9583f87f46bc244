package scenario

import (
	"math"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/fault"
	"gossip/internal/model/runspec"
	"gossip/internal/model/settings"
)

// setRate sets the interval between messages, if a rate is given. It refuses messages that would outlast the run.
func (s *Scenario) setRate(setup *Setup, rate settings.Value) error {
	if setup.Load.Rate == 0 {
		return nil
	}

	unit := time.Second // the rate counts messages per unit
	until := time.Duration(runspec.DefaultUntil)
	if s.IsSynchronous() {
		unit = setup.Protocol.RoundLength()
		until = runspec.DefaultRounds * unit
		setup.Load.Round = unit
	}
	if setup.Until > 0 {
		until = setup.Until
	}

	interval := float64(unit) / rate.Number
	span := float64(setup.Load.Count - 1) // the time from the first message to the last, in intervals
	if setup.Load.IsPoisson && span > 0 {
		// With random gaps, the span has a standard deviation of sqrt(span). Allow for four standard deviations.
		span += float64(4 * math.Sqrt(span))
	}
	if lastMessage := interval * span; lastMessage >= float64(until) {
		take := "take"
		if setup.Load.IsPoisson {
			take = "may take"
		}
		return problem.Usagef("%s messages at a rate of %s %s longer than the run",
			text.Thousands(setup.Load.Count), rate.Text, take).
			WithHint("raise --rate or --until, or lower --messages")
	}

	setup.Load.Interval = interval
	return nil
}

// clock returns the clock for parsing the times of faults and writes.
func (s *Scenario) clock(setup *Setup) fault.Clock {
	clock := fault.Clock{End: setup.Until}
	if s.IsSynchronous() {
		clock.Round = setup.Protocol.RoundLength()
	}
	return clock
}

// setUntil reads --until: a time, or a number of rounds. Without the flag, only a protocol that learns gets a limit.
func (s *Scenario) setUntil(setup *Setup, _ Combination) error {
	const (
		maxRounds = 10_000_000
		year      = 8760 * time.Hour
		maxTime   = math.MaxInt64 / 4 // a quarter of the range of the simulated clock
	)
	until := s.Text("until")
	if until == "" {
		if setup.Protocol.Info().Learns() {
			setup.Until = runspec.DefaultLearningCycles * setup.Protocol.RoundLength()
		}
		return nil
	}

	if settings.LooksLikeList(until) {
		return problem.Usagef("--until %s: it takes one value, because all points of a sweep share their time limit",
			until)
	}

	rounds, whole := settings.Whole.Parse(until)
	if !s.IsSynchronous() {
		d, err := time.ParseDuration(until)
		if err != nil || d <= 0 || d > year {
			invalid := problem.Usagef("--until %s: it must be a positive duration of at most a year, like 30s", until)
			if whole && rounds > 0 && s.Supports("synchronous") {
				return invalid.WithHint("to give a number of rounds, add --synchronous")
			}
			return invalid
		}
		setup.Until = d
		return nil
	}

	if !whole || rounds < 1 || rounds > maxRounds {
		return problem.Usagef("--until %s: with --synchronous it must be a number of rounds from 1 to %d",
			until, maxRounds)
	}

	round := setup.Protocol.RoundLength()
	if time.Duration(rounds) > maxTime/round {
		return problem.Usagef("--until %s: %.0f rounds of %v overflow the simulated clock",
			until, rounds, round).WithHint("use fewer rounds or a shorter protocol interval")
	}
	setup.Until = time.Duration(rounds) * round
	return nil
}
