package measure

import (
	"time"
)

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
