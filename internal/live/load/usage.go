package load

import (
	"context"
	"slices"
	"time"

	"gossip/internal/base/wait"
	"gossip/internal/cluster"
)

// usage holds the state of the nodes, and the resources that they have used since the load began.
type usage struct {
	live                   map[int]bool  // the IDs of the live nodes
	pssBytes               int64         // the mean memory of the live nodes; 0 if unknown
	cpu                    time.Duration // the CPU time of all nodes; 0 if unknown
	relays, control, bytes int64         // the relays, control packets and bytes that all nodes sent
	savedBytes             int64         // the bytes that compression saved
}

// waitForRelays waits up to a second until the nodes stop sending relays, and stores their usage in r.usage. The
// wait is needed because duplicates are still sent after the last delivery.
func (r *run) waitForRelays(ctx context.Context) (err error) {
	const interval, maxWait = 100 * time.Millisecond, time.Second
	if r.usage, err = r.measureUsage(context.WithoutCancel(ctx)); err != nil {
		return err
	}

	end := time.Now().Add(maxWait)
	for time.Now().Before(end) && wait.Sleep(ctx, interval) {
		current, err := r.measureUsage(context.WithoutCancel(ctx))
		if err != nil {
			return err
		}
		if current.relays == r.usage.relays {
			// Keep the usage from before this idle interval, but notice the nodes that have exited during it.
			r.usage.live = current.live
			return nil
		}
		r.usage = current
	}
	return nil
}

// measureUsage asks the nodes for their state. It reads their CPU time first, because replying costs CPU time.
func (r *run) measureUsage(ctx context.Context) (u usage, err error) {
	used := r.network.ProcessorTimes()
	for _, n := range r.nodes {
		u.cpu += max(used[n.id]-n.cpuBefore, 0)
	}

	infos, err := r.network.Nodes(ctx)
	if err != nil {
		return u, err
	}

	u.live = make(map[int]bool)
	var totalPSS, nodesWithPSS int64
	for _, info := range infos {
		i, isTarget := slices.BinarySearchFunc(r.nodes, info.ID,
			func(n *target, id int) int { return n.id - id })
		if !isTarget || info.State == cluster.NodeDead {
			continue
		}

		u.live[info.ID] = true
		if info.PSSBytes > 0 {
			totalPSS += info.PSSBytes
			nodesWithPSS++
		}
		if info.State == cluster.NodeRunning {
			traffic, before := info.Status.Traffic, r.nodes[i].trafficBefore
			u.relays += traffic.RelaysSent - before.RelaysSent
			u.control += traffic.ControlSent - before.ControlSent
			u.bytes += traffic.BytesSent - before.BytesSent
			u.savedBytes += traffic.BytesSaved - before.BytesSaved
		}
	}

	u.pssBytes = totalPSS / max(nodesWithPSS, 1)
	return u, nil
}
