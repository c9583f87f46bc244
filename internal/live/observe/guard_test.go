package observe

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/base/problem"
)

func TestGuard(t *testing.T) {
	invalid, failed := errors.New("invalid"), errors.New("failed")
	passes := func() error { return nil }
	fails := func() error { return invalid }
	for name, c := range map[string]struct {
		check   func() error
		measure func(context.Context) error
		want    error
	}{
		"all is well":           {passes, func(context.Context) error { return nil }, nil},
		"the measurement fails": {passes, func(context.Context) error { return failed }, failed},
		"the last check fails":  {fails, func(context.Context) error { return nil }, invalid},
		"both fail":             {fails, func(context.Context) error { return failed }, invalid},
		"a check ends the measurement": {fails, func(ctx context.Context) error {
			<-ctx.Done()
			return ctx.Err()
		}, invalid},
	} {
		synctest.Test(t, func(t *testing.T) {
			assert.Equal(t, c.want, Guard(t.Context(), time.Second, c.check, c.measure), name)
		})
	}
}

func TestOnlyAStallOfSecondsIsAFreeze(t *testing.T) {
	now := time.Unix(0, 0)
	check := freezeCheck(func() time.Time { return now })
	for range 10 {
		now = now.Add(2 * time.Second)
		assert.NoError(t, check())
	}

	now = now.Add(GuardInterval + minFreeze - time.Millisecond)
	assert.NoError(t, check(), "the wait between two checks is no stall")

	now = now.Add(8 * time.Second)
	err := check()
	assert.EqualError(t, err, "the machine or this command was frozen for 8s")
	assert.ErrorIs(t, err, problem.Inconclusive)
}
