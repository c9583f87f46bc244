package judge

import (
	"time"

	"gossip/internal/judge/verdict"
	"gossip/internal/text"
)

// Limits are bounds on the figures of a run, for grading. A figure may equal its limit. nil means no limit.
type Limits struct {
	MaxMessagesPerOp *float64
	MaxLatency       *time.Duration
	MaxMedianLatency *time.Duration
	MinRate          *float64 // operations per second
	MinAvailability  *float64 // the fraction of the operations that succeed
}

func (l Limits) needValues() bool { return l.MaxLatency != nil || l.MaxMedianLatency != nil }

// Check is a figure with its limit.
type Check struct {
	Flag  string  `json:"flag"` // without its dashes
	Limit float64 `json:"limit"`
	Value float64 `json:"value"` // latencies are in ms
	IsMet bool    `json:"met"`

	text string
}

// checkLimits makes the result invalid if a figure misses its limit. A run without a latency has no stable
// value, and is invalid anyway.
func (r *Result) checkLimits(l Limits) {
	r.Limits = []Check{}
	check := func(flag string, limit *float64, value float64, unit string) {
		if limit == nil {
			return
		}
		c, relation := Check{Flag: flag, Limit: *limit, Value: value, IsMet: value <= *limit}, "above"
		if flag[:3] == "min" {
			c.IsMet, relation = value >= *limit, "below"
		}
		c.text = "--" + flag + " " + text.Number(*limit) + unit
		if r.Limits = append(r.Limits, c); !c.IsMet {
			r.Reject(verdict.LimitMissed, nil, "%s%s is %s %s", text.Number(value), unit, relation, c.text)
		}
	}
	inMilliseconds := func(limit *time.Duration) *float64 {
		if limit == nil {
			return nil
		}
		return new(text.Milliseconds(*limit))
	}
	check("max-messages-per-op", l.MaxMessagesPerOp, r.Messages.PerOperation, "")
	if r.Latency != nil {
		check("max-median-latency", inMilliseconds(l.MaxMedianLatency), float64(r.Latency.Median), "ms")
		check("max-latency", inMilliseconds(l.MaxLatency), float64(r.Latency.Max), "ms")
	}
	check("min-rate", l.MinRate, r.Rate.Reached, "")
	check("min-availability", l.MinAvailability, r.Availability, "")
}
