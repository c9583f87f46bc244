package wait

import (
	"context"
	"time"
)

// Interval is the time from one check of Until to the next.
const Interval = 10 * time.Millisecond

// Until polls done, and returns nil once it reports true. If ctx ends first, Until returns context.Cause(ctx). It calls
// done at least once.
func Until(ctx context.Context, done func() bool) error {
	tick := time.NewTicker(Interval)
	defer tick.Stop()
	for {
		if done() {
			return nil
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-tick.C:
		}
	}
}
