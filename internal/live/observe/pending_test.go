package observe

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/cluster"
)

// pendingUntil is a network in which one node has messages pending until a time, except in every third second.
type pendingUntil time.Time

func (until pendingUntil) Nodes(context.Context) ([]cluster.NodeInfo, error) {
	nodes := make([]cluster.NodeInfo, 2)
	nodes[1].Status.Pending = !time.Now().After(time.Time(until)) && time.Now().Second()%3 != 1
	return nodes, nil
}

func TestPendingMessagesExtendAWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		AwaitNonePending(t.Context(), pendingUntil(start.Add(time.Minute)), 10*time.Second)
		assert.Equal(t, 70*time.Second, time.Since(start))
	})
}
