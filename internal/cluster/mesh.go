package cluster

import (
	"context"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/base/wait"
	"gossip/internal/cluster/record"
)

// AwaitMeshes waits after a start or a change until the nodes have grafted the peers that they need, see
// protocol.Settler. A timeout gets only a warning, because faults can prevent a graft, and the nodes keep trying.
func (n *Network) AwaitMeshes(ctx context.Context) {
	meshTime := n.record.MeshTime()
	if meshTime == 0 {
		return // the protocol has no mesh
	}

	const linkTime = 2 * time.Second // for the links to come up
	const maxTimeout = 30 * time.Second
	latency := n.record.LongestLatency()
	timeout := min(linkTime+meshTime+3*latency, maxTimeout)
	waiting, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()

	n.awaitGrafts(waiting)
	if waiting.Err() != nil && ctx.Err() == nil {
		n.stateDir.warnf("not all meshes have formed within %v, so a message that is sent now may miss nodes",
			timeout.Round(time.Second))
	}
	wait.Sleep(waiting, latency) // the last graft that a node has sent may still be on its way
}

// awaitGrafts waits until each node that can reply has its links and has sent its grafts, or until ctx ends.
func (n *Network) awaitGrafts(ctx context.Context) {
	ids := n.record.IDs()
	n.adopt(ctx, ids) // a link that a client has removed is not awaited
	parallel.Each(n.record.Nodes, func(node record.Node) error {
		if err := n.awaitLinks(ctx, node.ID, ids); err != nil {
			return err
		}
		return wait.Until(ctx, func() bool {
			return !n.inspect(node).CanReply() || !n.snapshot(ctx, node).Status.Grafting
		})
	})
}
