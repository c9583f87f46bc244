package judge

import (
	"math"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/judge/verdict"
)

// Limits are bounds on the figures of a run, for grading. A figure may equal its limit. nil means no limit.
type Limits struct {
	MaxMessagesPerOp *float64
	MaxLatency       *time.Duration
	MaxMedianLatency *time.Duration
	MinRate          *float64 // operations per second
	MinAvailability  *float64 // the fraction of the operations that succeed
}

// needValues reports whether a limit is set that applies only to a workload with values.
func (l Limits) needValues() bool { return l.MaxLatency != nil || l.MaxMedianLatency != nil }

const (
	maxLatencyFlag  = "max-latency"
	maxMessagesFlag = "max-messages-per-op"
)

// Check is a figure with its limit.
type Check struct {
	Flag  string  `json:"flag"` // the name of the limit's flag, without dashes
	Limit float64 `json:"limit"`
	Value float64 `json:"value"` // latencies are in ms
	IsMet bool    `json:"met"`

	text string // the flag with its value, such as "--min-rate 90"
}

// figure is a quantity that can have a limit.
type figure struct {
	flag      string   // the name of the limit's flag, without dashes
	name      string   // a description of the quantity, for the text of a problem
	limit     *float64 // nil if there is no limit
	isMinimum bool     // the limit is a lower bound, not an upper bound
	value     float64
	format    func(float64) string
}

// checkLimits sets r.Limits, and makes the result invalid if a figure misses its limit.
func (r *Result) checkLimits(l Limits) {
	r.Limits = []Check{}
	for _, f := range r.figures(l) {
		if f.limit == nil {
			continue
		}

		c := Check{Flag: f.flag, Limit: *f.limit, Value: f.value}
		c.text = "--" + f.flag + " " + f.format(c.Limit)
		var relation string
		if f.isMinimum {
			c.IsMet = c.Value >= c.Limit
			relation = "below"
		} else {
			c.IsMet = c.Value <= c.Limit
			relation = "above"
		}

		r.Limits = append(r.Limits, c)
		if !c.IsMet {
			r.Reject(verdict.LimitMissed, nil, "%s is %s, %s %s", f.name, f.format(c.Value), relation, c.text)
		}
	}
}

// misses reports whether the run has missed the limit of a flag.
func (r *Result) misses(flag string) bool {
	return slices.ContainsFunc(r.Limits, func(c Check) bool { return c.Flag == flag && !c.IsMet })
}

// figures returns the figures of the run with their limits. It omits the latencies if none were measured. Such a
// run has no stable value, so it is invalid anyway.
func (r *Result) figures(l Limits) []figure {
	figures := []figure{
		{
			flag:   maxMessagesFlag,
			name:   "the number of messages per operation",
			limit:  l.MaxMessagesPerOp,
			value:  r.Messages.PerOperation,
			format: text.Number,
		},
		{
			flag:      "min-rate",
			name:      "the rate",
			limit:     l.MinRate,
			isMinimum: true,
			value:     r.Rate.Reached,
			format:    text.Number,
		},
		{
			flag:      "min-availability",
			name:      "the fraction of successful operations",
			limit:     l.MinAvailability,
			isMinimum: true,
			value:     r.Availability,
			format:    text.Number,
		},
	}

	if r.Latency != nil {
		figures = append(figures,
			latencyFigure("max-median-latency", "the median latency", l.MaxMedianLatency, r.Latency.Median),
			latencyFigure(maxLatencyFlag, "the maximum latency", l.MaxLatency, r.Latency.Max))
	}
	return figures
}

func latencyFigure(flag, name string, limit *time.Duration, ms int64) figure {
	f := figure{flag: flag, name: name, value: float64(ms), format: formatMilliseconds}
	if limit != nil {
		f.limit = new(text.Milliseconds(*limit))
	}
	return f
}

func formatMilliseconds(ms float64) string {
	return time.Duration(math.Round(ms * float64(time.Millisecond))).String()
}
