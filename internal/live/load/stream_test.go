package load

import (
	"bufio"
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/real/client"
	"gossip/internal/test/memnet"
)

// slowNode accepts all messages at once, and replies to one at each tick.
func slowNode(t *testing.T, tick time.Duration) *client.Client {
	t.Helper()
	var network memnet.Network
	l, err := network.Listen("127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = l.Close() })
	go func() {
		conn, err := l.Accept()
		if err != nil {
			return
		}
		defer conn.Close()
		in := bufio.NewScanner(conn)
		in.Scan()
		_, _ = fmt.Fprintln(conn, `{"node":1}`)
		due := make(chan bool, 1<<20)
		go func() {
			defer close(due)
			for in.Scan() {
				due <- true
			}
		}()
		ticker := time.NewTicker(tick)
		defer ticker.Stop()
		for ns := int64(1); <-due; ns++ {
			select {
			case <-ticker.C:
			case <-t.Context().Done():
				return
			}
			_, _ = fmt.Fprintf(conn, `{"id":"x_%d","node":1}`+"\n", ns)
		}
	}()

	conn, err := network.Dial(t.Context(), l.Addr().String())
	require.NoError(t, err)
	c, err := client.Open(t.Context(), conn)
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	return c
}

// A stream ends even if replies still come, but slowly.
func TestSlowAnswersAreNotWaitedForWithoutEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
		defer cancel()
		accepted := 0
		s := Stream{Window: rateWindow, ReplyTimeout: time.Minute,
			Answered: func(client.PublishRequest, wire.PostReply, error) { accepted++ }}
		endless := Plan{Messages: 100_000, Size: 16}.Source(time.Now(), 0, 1)
		err := s.Run(ctx, slowNode(t, 10*time.Millisecond), endless)
		require.ErrorIs(t, err, errNoReply)
		assert.Positive(t, accepted)
		assert.Positive(t, s.Unanswered())
	})
}

// A node is given up when it leaves messages without any reply, but not while there are no messages.
func TestASilentNodeIsGivenUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const patience = 100 * time.Millisecond
		s := Stream{Window: 1, ReplyTimeout: patience,
			Answered: func(client.PublishRequest, wire.PostReply, error) {}}
		begin := time.Now()
		plan := Plan{Messages: 2, Size: 16, Rate: 1 / (3 * patience).Seconds()}
		require.NoError(t, s.Run(t.Context(), slowNode(t, 1), plan.Source(begin, 0, 1)))
		assert.GreaterOrEqual(t, time.Since(begin), 3*patience)

		err := s.Run(t.Context(), slowNode(t, time.Hour), plan.Source(time.Now(), 0, 1))
		require.ErrorIs(t, err, errNoReply)
		assert.Equal(t, 1, s.Unanswered())
	})
}

// A node that is only busy may reply later than ReplyTimeout. A node that has stalled may not.
func TestABusyNodeIsNotGivenUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const patience = 20 * time.Millisecond
		plan := Plan{Messages: 1, Size: 16}
		ignore := func(client.PublishRequest, wire.PostReply, error) {}

		busy := Stream{Window: 1, ReplyTimeout: patience, Answered: ignore}
		busy.IsBusy = func(context.Context) bool { return true }
		require.NoError(t, busy.Run(t.Context(), slowNode(t, 15*patience), plan.Source(time.Now(), 0, 1)))
		assert.Zero(t, busy.Unanswered())

		checks := 0
		stalling := Stream{Window: 1, ReplyTimeout: patience, Answered: ignore}
		stalling.IsBusy = func(context.Context) bool {
			checks++
			return checks < 3
		}
		err := stalling.Run(t.Context(), slowNode(t, time.Hour), plan.Source(time.Now(), 0, 1))
		require.ErrorIs(t, err, errNoReply)
		assert.Equal(t, 3, checks)
	})
}
