package judge

import (
	"math"
	"strings"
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

func (l Limits) needValues() bool { return l.MaxLatency != nil || l.MaxMedianLatency != nil }

const maxLatencyFlag = "max-latency"

// Check is a figure with its limit.
type Check struct {
	Flag  string  `json:"flag"` // without its dashes
	Limit float64 `json:"limit"`
	Value float64 `json:"value"` // latencies are in ms
	IsMet bool    `json:"met"`

	text string
}

// figure is a quantity that can have a limit.
type figure struct {
	flag, name string
	limit      *float64
	value      float64
	write      func(float64) string
}

// checkLimits makes the result invalid if a figure misses its limit. A run without a latency has no stable
// value, and is invalid anyway.
func (r *Result) checkLimits(l Limits) {
	figures := []figure{
		{"max-messages-per-op", "the number of messages per operation", l.MaxMessagesPerOp,
			r.Messages.PerOperation, text.Number},
		{"min-rate", "the rate", l.MinRate, r.Rate.Reached, text.Number},
		{"min-availability", "the fraction of successful operations", l.MinAvailability, r.Availability,
			text.Number},
	}
	if r.Latency != nil {
		figures = append(figures,
			latencyFigure("max-median-latency", "the median latency", l.MaxMedianLatency, r.Latency.Median),
			latencyFigure(maxLatencyFlag, "the maximum latency", l.MaxLatency, r.Latency.Max))
	}
	r.Limits = []Check{}
	for _, f := range figures {
		if f.limit == nil {
			continue
		}
		c, relation := Check{Flag: f.flag, Limit: *f.limit, Value: f.value, IsMet: f.value <= *f.limit}, "above"
		if strings.HasPrefix(f.flag, "min") {
			c.IsMet, relation = c.Value >= c.Limit, "below"
		}
		c.text = "--" + f.flag + " " + f.write(c.Limit)
		if r.Limits = append(r.Limits, c); !c.IsMet {
			r.Reject(verdict.LimitMissed, nil, "%s is %s, %s %s", f.name, f.write(c.Value), relation, c.text)
		}
	}
}

func latencyFigure(flag, name string, limit *time.Duration, ms int64) figure {
	f := figure{flag: flag, name: name, value: float64(ms), write: func(ms float64) string {
		return time.Duration(math.Round(ms * float64(time.Millisecond))).String()
	}}
	if limit != nil {
		f.limit = new(text.Milliseconds(*limit))
	}
	return f
}
