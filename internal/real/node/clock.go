package node

import "time"

// clock follows the machine's clock, except that it never goes back. If the machine's clock is set back, the node's
// clock keeps advancing, so that timers are not late.
type clock struct {
	now  time.Duration // the time of the last tick, since the Unix epoch
	last time.Time     // the machine's time at the last tick, with its monotonic reading
}

func (c *clock) tick() time.Duration {
	t := time.Now()
	passed := time.Duration(0)
	if !c.last.IsZero() {
		passed = t.Sub(c.last)
	}

	c.now = monotonicTime(c.now, passed, time.Duration(t.UnixNano()))
	c.last = t
	return c.now
}

// monotonicTime returns the next reading of a clock. passed is the time since the previous reading, and wall is the
// machine's current time.
func monotonicTime(previous, passed, wall time.Duration) time.Duration {
	return max(previous+passed, wall)
}
