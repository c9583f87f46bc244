package load

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

// dialedNetwork is a network that only has a Dial, which fails.
type dialedNetwork struct {
	Network
	fail func(context.Context) error
}

func (n dialedNetwork) Dial(ctx context.Context, _ int) (Node, error) { return nil, n.fail(ctx) }

// A node that is too busy to reply before the deadline has not failed, so its deliveries still count.
func TestTheEndOfAWaitIsNotAFailureOfTheNode(t *testing.T) {
	busy := dialedNetwork{fail: func(ctx context.Context) error {
		<-ctx.Done()
		return ctx.Err()
	}}
	n := &target{id: 1, missing: 1}
	n.await(t.Context(), busy, time.Now().Add(20*time.Millisecond))
	assert.NoError(t, n.err)

	dead := dialedNetwork{fail: func(context.Context) error { return errors.New("node 1 is dead") }}
	n.await(t.Context(), dead, time.Now().Add(time.Hour))
	assert.EqualError(t, n.err, "node 1 is dead")
}
