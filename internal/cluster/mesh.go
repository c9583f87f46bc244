package cluster

import (
	"context"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/base/wait"
	"gossip/internal/cluster/record"
)

// awaitMeshes waits after a change until the nodes have grafted the peers that they need, see gossip.MeshKeeper.
// Faults can prevent that, and the nodes keep trying: so it is no error if they have not.
func (n *Network) awaitMeshes(ctx context.Context) {
	const forLinks, longest = 2 * time.Second, 30 * time.Second
	forMesh, latency := n.record.MeshTime(), n.record.LongestLatency()
	if forMesh == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, min(forLinks+forMesh+3*latency, longest))
	defer cancel()
	ids := n.record.IDs()
	parallel.Each(n.record.Nodes, func(node record.Node) error {
		if err := n.awaitLinks(ctx, node.ID, ids); err != nil {
			return err
		}
		return wait.Until(ctx, func() bool {
			return !n.inspect(node).CanReply() || !n.snapshot(ctx, node).Status.Grafting
		})
	})
	wait.Sleep(ctx, latency) // the last graft is in flight
}
