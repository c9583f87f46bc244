package sim

import (
	"slices"
	"time"
)

// HasUrgent reports whether the run has urgent messages, or is measured as if it had.
func (c Config) HasUrgent() bool {
	return c.SplitTimes || slices.ContainsFunc(c.Messages, func(m Message) bool { return m.IsUrgent })
}

// ClassTimes sums up the delivery times of urgent and of ordinary messages.
type ClassTimes struct{ urgent, ordinary timeSum }

type timeSum struct{ ns, deliveries float64 }

// Add counts a delivery from a peer.
func (c *ClassTimes) Add(isUrgent bool, delay time.Duration) {
	sum := &c.ordinary
	if isUrgent {
		sum = &c.urgent
	}
	sum.ns += float64(delay)
	sum.deliveries++
}

// SetMetrics sets t_urgent and t_ordinary. For a class without deliveries the mean is NaN, which Result.Set ignores.
func (c ClassTimes) SetMetrics(r *Result, unit time.Duration) {
	r.Set("t_urgent", c.urgent.ns/c.urgent.deliveries/float64(unit))
	r.Set("t_ordinary", c.ordinary.ns/c.ordinary.deliveries/float64(unit))
}

// setPriorityMetrics sets t_urgent and t_ordinary. They cover the same deliveries as t_avg, separated by urgency.
// numbers[i] is notMeasured if the metrics leave out Config.Messages[i].
func (s *simulation) setPriorityMetrics(r *Result, numbers []int) {
	t := &s.tally
	var times ClassTimes
	for k, d := range t.deliveries {
		index := t.messageOf(k)
		isFromPeer := d.hop > 0
		if !isFromPeer || numbers[index] == notMeasured {
			continue
		}
		if s.audience.measures(d.node) && t.stillHeld(k, d) {
			delay := time.Duration(d.at - t.messages[index].at)
			times.Add(s.cfg.Messages[index].IsUrgent, delay)
		}
	}
	times.SetMetrics(r, s.timeUnit())
}
