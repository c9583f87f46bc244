package report

import (
	"math"
	"time"

	"gossip/internal/model/measure"
	"gossip/internal/model/trace"
)

// This file averages the curves of a point's runs, for the tables and plots over time.

// timeUnit returns the unit of the times in the results of a point: a round or a second.
func (p Summary) timeUnit() time.Duration {
	if p.Setup.Rounds.Synchronous {
		return p.Setup.Protocol.RoundLength()
	}
	return time.Second
}

// inUnits converts a time to the unit of the results, exactly as the simulator does.
func (p Summary) inUnits(at time.Duration) float64 { return float64(at) / float64(p.timeUnit()) }

// recordedLength returns the length of the longest curve of the point's runs.
func (p Summary) recordedLength() time.Duration {
	end := 0.0
	for _, run := range p.Runs {
		for _, m := range p.Setup.Request.Metrics {
			end = max(end, run.Series[m.Name].End())
		}
	}
	return time.Duration(math.Round(end * float64(p.timeUnit())))
}

// step returns the time between two rows of --per time. All runs were sampled at each multiple of it.
func (p Summary) step() time.Duration {
	s := p.Setup
	return s.Request.Tick(s.Protocol, s.Links, s.Rounds.Synchronous).Step(p.recordedLength())
}

// rowTimes returns the multiples of a step, from 0 until the longest run has ended. If the time limit has ended that
// run, the last time is the limit, because nothing is known about later times.
func (p Summary) rowTimes(step time.Duration) (times []float64) {
	length := p.recordedLength()
	at := time.Duration(0)
	for ; at < length; at += step {
		times = append(times, p.inUnits(at))
	}

	if p.Ends[trace.Expired] > 0 {
		at = length
	}
	return append(times, p.inUnits(at))
}

// overTime returns a metric at each of the ascending times, over the runs that have a value. An element is nil if no
// run has one. A rate is the mean since the previous time. Another metric keeps its final value after the end of a run.
func (p Summary) overTime(m measure.Metric, times []float64) []*Stat {
	stats := make([]*Stat, len(times))
	previous := -1.0 // round 0 is the only first row that has a rate
	for i, at := range times {
		var values []float64
		for _, run := range p.Runs {
			curve := run.Series[m.Name]
			value := curve.At(at)
			if m.IsRate() {
				value = curve.Mean(previous, at)
			}
			if !math.IsNaN(value) {
				values = append(values, value)
			}
		}

		stats[i] = p.statOfRuns(values)
		previous = at
	}
	return stats
}

// statOfRuns summarizes the values of some of the point's runs. It returns nil if there are no values.
func (p Summary) statOfRuns(values []float64) *Stat {
	if len(values) == 0 {
		return nil
	}

	s := StatOf(values)
	if len(values) < len(p.Runs) {
		s.Runs = len(values)
	}
	return &s
}

// perMessage returns a metric for each message, over the runs that have a value. Element i is for the message at the
// position i+1. It is nil if no run has a value, as for a warm-up message.
func (p Summary) perMessage(m measure.Metric) []*Stat {
	values := make([][]float64, p.Setup.Load.Count)
	for _, run := range p.Runs {
		for position, value := range run.Rows[m.Name].All {
			values[position-1] = append(values[position-1], value)
		}
	}

	stats := make([]*Stat, len(values))
	for i := range values {
		stats[i] = p.statOfRuns(values[i])
	}
	return stats
}
