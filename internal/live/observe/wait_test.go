package observe

import (
	"bufio"
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

// dialHolder returns the client of a fake node, which replies after a delay that it holds the awaited messages.
func dialHolder(t *testing.T, delay time.Duration) *client.Client {
	near, far := net.Pipe()
	var serving sync.WaitGroup
	t.Cleanup(serving.Wait)
	serving.Go(func() {
		defer far.Close()
		_, err := bufio.NewReader(far).ReadString('\n')
		assert.NoError(t, err)
		if wait.Sleep(t.Context(), delay) {
			_, _ = far.Write(wire.AppendReply(nil, wire.AwaitReply{Held: true})) // the client may have given up
		}
	})
	return client.NewForeign(near, client.Codec{})
}

func TestAnExpiredWaitCountsTheNodes(t *testing.T) {
	const timeout = 5 * time.Second
	const inTime, tooLate = timeout - time.Millisecond, timeout + time.Millisecond
	for name, tt := range map[string]struct {
		delays    []time.Duration // delays[i] is the time until node i+1 replies
		byzantine []int
		wanted    wire.AwaitRequest
		reached   int
		want      string
	}{
		"one message": {
			delays:  []time.Duration{0, 0, inTime, tooLate},
			reached: 3,
			want:    "reached only 3 of 4 nodes (75%) within 5s, but the goal was 100%: node 4 lacks the message",
		},
		"several messages": {
			delays:  []time.Duration{0, tooLate},
			wanted:  wire.AwaitRequest{Messages: 3},
			reached: 1,
			want: "reached only 1 of 2 nodes (50%) within 5s, but the goal was 100%: " +
				"node 2 lacks some of the messages",
		},
		"a Byzantine node": {
			delays:    []time.Duration{0, tooLate},
			byzantine: []int{3},
			reached:   1,
			want: "reached only 1 of 2 honest nodes (50%) within 5s, but the goal was 100%: " +
				"node 2 lacks the message",
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := Waiter{
					WaitOptions: WaitOptions{Coverage: 1, Timeout: timeout, Progress: func(int, int) {}},
					network:     new(cluster.Network),
					clocks:      new(cluster.Clocks),
					byzantine:   tt.byzantine,
				}
				for i, delay := range tt.delays {
					w.clients = append(w.clients, nodeClient{node: i + 1, value: dialHolder(t, delay)})
				}

				began := time.Now()
				result, err := w.Wait(t.Context(), tt.wanted)

				require.EqualError(t, err, tt.want)
				assert.ErrorIs(t, err, problem.Missed)
				assert.Equal(t, timeout, time.Since(began))
				assert.Equal(t, tt.reached, result.Reached)
				assert.Nil(t, result.TookMS)
			})
		})
	}
}
