package observe

import (
	"context"
	"errors"
	"slices"
	"time"

	"gossip/internal/base/problem"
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

// AwaitNonePending polls the nodes until the duration calm has passed without any node having messages pending (see
// wire.Status.Pending). It also returns if the network or ctx ends.
func AwaitNonePending(ctx context.Context, network Surveyor, calm time.Duration) {
	const interval = time.Second // long, because each poll adds to the CPU time that gossip bench reports

	calmSince := time.Now()
	for time.Since(calmSince) < calm && wait.Sleep(ctx, interval) {
		nodes, err := network.Nodes(ctx)
		if errors.Is(err, problem.NotRunning) {
			return
		}
		if slices.ContainsFunc(nodes, isPending) {
			calmSince = time.Now()
		}
	}
}

func isPending(node cluster.NodeInfo) bool { return node.Status.Pending }
