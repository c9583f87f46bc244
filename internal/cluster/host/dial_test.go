package host

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/statedir"
)

func TestAsking(t *testing.T) {
	t.Parallel()
	tests := map[string]struct {
		works time.Duration // how long the node works on the request
		gives time.Duration // when the context ends
	}{
		"a node that does nothing":         {0, statedir.StallTimeout()},
		"one that works for a while":       {3*statedir.StallTimeout() + time.Second, 5 * statedir.StallTimeout()},
		"one that works and never answers": {time.Hour, busyTimeout},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				begun := time.Now()
				request, done := requestContext(t.Context(),
					func() uint64 { return uint64(min(time.Since(begun), test.works)) })
				defer done()
				<-request.Done()
				assert.Equal(t, test.gives, time.Since(begun))
				assert.Equal(t, problem.TimedOut, problem.KindOf(context.Cause(request)))
			})
		})
	}
}

func TestAskingEnds(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		interrupted, interrupt := context.WithCancel(t.Context())
		request, done := requestContext(interrupted, func() uint64 { return 0 })
		assert.NoError(t, request.Err())
		interrupt()
		<-request.Done()
		assert.Equal(t, context.Canceled, context.Cause(request))
		done()

		request, done = requestContext(t.Context(), func() uint64 { return 0 })
		done()
		assert.Error(t, request.Err())
	})
}
