package node

import "time"

// clock is the machine's clock, except that it never goes back. If the machine's clock is set back, this one
// runs on, so that timers are not late.
type clock struct {
	now  time.Duration // since the Unix epoch, at the last tick
	last time.Time     // the machine's time then, with its monotonic reading
}

func (c *clock) tick() time.Duration {
	t := time.Now()
	passed := time.Duration(0)
	if !c.last.IsZero() {
		passed = t.Sub(c.last)
	}
	c.now, c.last = monotonicTime(c.now, passed, time.Duration(t.UnixNano())), t
	return c.now
}

// monotonicTime returns the time when passed has gone by since now, and the machine's clock shows wall.
func monotonicTime(now, passed, wall time.Duration) time.Duration { return max(now+passed, wall) }
