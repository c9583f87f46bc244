package observe

import (
	"context"
	"fmt"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/wait"
)

// GuardInterval is the usual time between two checks of Guard.
const GuardInterval = 250 * time.Millisecond

// minFreeze is the shortest stall of this process that counts as a freeze. A busy machine causes shorter ones.
const minFreeze = 3 * time.Second

// Guard calls measure, and calls check at an interval meanwhile and once afterward. If a check fails, the measurement
// is invalid: Guard cancels its context, waits for it, and returns the error of the check instead of its own.
func Guard(ctx context.Context, interval time.Duration, check func() error, measure func(context.Context) error) error {
	measuring, cancel := context.WithCancel(ctx)
	defer cancel()

	checked := make(chan error, 1)
	go func() {
		var err error
		for err == nil && wait.Sleep(measuring, interval) {
			err = check()
		}
		cancel()
		checked <- err
	}()

	measureErr := measure(measuring)
	cancel()
	if err := <-checked; err != nil {
		return err
	}
	if ctx.Err() != nil {
		return measureErr // the checks have ended with the interrupt, so a last one could mistake the gap for a freeze
	}
	if err := check(); err != nil {
		return err
	}
	return measureErr
}

// GuardAgainstFreeze calls measure, and fails if this process stands still for seconds meanwhile, as in a paused
// container or a sleeping laptop. The measured times would include those seconds.
func GuardAgainstFreeze(ctx context.Context, measure func(context.Context) error) error {
	return Guard(ctx, GuardInterval, freezeCheck(time.Now), measure)
}

// freezeCheck returns a check for Guard that fails if it is called much later than GuardInterval after its last call.
func freezeCheck(now func() time.Time) func() error {
	last := now()
	return func() error {
		// Use the wall clock, as the nodes do for their times. The monotonic clock stops while the machine sleeps.
		current := now()
		gap := time.Duration(current.UnixNano() - last.UnixNano())
		last = current

		stall := gap - GuardInterval
		if stall < minFreeze {
			return nil
		}
		return &problem.Error{
			Kind: problem.Inconclusive,
			Text: fmt.Sprintf("the machine or this command was frozen for %v", stall.Round(time.Second)),
			Hint: "the times would be wrong; repeat the command when nothing suspends it",
		}
	}
}
