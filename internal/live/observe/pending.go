package observe

import (
	"context"
	"slices"
	"time"

	"gossip/internal/base/wait"
	"gossip/internal/cluster"
)

// MaxPendingWait limits how long a command waits for nodes that have messages pending. Other clients may keep
// them busy forever.
const MaxPendingWait = 10 * time.Minute

// Surveyor is a running network whose nodes can be asked for their status.
type Surveyor interface {
	Nodes(ctx context.Context) ([]cluster.NodeInfo, error)
}

// AwaitNonePending returns when no node has had messages pending for the duration calm (see wire.Status.Pending),
// when the network cannot be queried, or when ctx ends.
func AwaitNonePending(ctx context.Context, network Surveyor, calm time.Duration) {
	const interval = time.Second // querying all nodes takes CPU time, which bench reports
	isPending := func(node cluster.NodeInfo) bool { return node.Status.Pending }

	calmSince := time.Now()
	for time.Since(calmSince) < calm && wait.Sleep(ctx, interval) {
		nodes, err := network.Nodes(ctx)
		if err != nil {
			return
		}
		if slices.ContainsFunc(nodes, isPending) {
			calmSince = time.Now()
		}
	}
}
