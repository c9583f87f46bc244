package cluster

import (
	"context"
	"maps"

	"gossip/internal/base/parallel"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
)

// Survey is like Nodes, but for a caller with a deadline: it returns as soon as ctx ends. A node that has not replied
// by then is reported as stalled, and memory that was not measured by then is reported as 0. A silent host does not
// delay the nodes of other hosts; the requests to it end in the background, within slice.Timeout.
func (n *Network) Survey(ctx context.Context) []NodeInfo {
	// The goroutines below may outlast this call. They use a copy of n, because the caller may then replace n.record.
	n = new(*n)
	groups := n.groupByHost(&n.record, n.record.IDs())

	replies := make(chan NodeInfo, len(n.record.Nodes))
	usages := make(chan map[int]host.Usage, len(groups))
	slots := make(chan struct{}, parallel.Limit) // limits the open requests to all hosts together
	for _, g := range groups {
		go func() { usages <- g.host.Usage(g.nodes, cpuAndMemory) }()
		go func() {
			// Contact the host once before taking a slot. If the host is silent, this call waits out the timeout. The
			// requests below then fail at once, and do not keep the slots from other hosts.
			g.host.Inspect(g.nodes[0])

			parallel.Each(g.nodes, func(node record.Node) error {
				slots <- struct{}{}
				replies <- n.snapshot(ctx, node)
				<-slots
				return nil
			})
		}()
	}

	replied := make(map[int]NodeInfo)
	used := make(map[int]host.Usage)
	expected := len(n.record.Nodes) + len(groups) // one reply for each node, and one usage for each host
	for received := 0; received < expected && ctx.Err() == nil; received++ {
		select {
		case info := <-replies:
			replied[info.ID] = info
		case usageOnHost := <-usages:
			maps.Copy(used, usageOnHost)
		case <-ctx.Done():
		}
	}

	infos := make([]NodeInfo, len(n.record.Nodes))
	for i, node := range n.record.Nodes {
		info, hasReplied := replied[node.ID]
		if !hasReplied {
			info = NodeInfo{ID: node.ID, Addr: node.Addr, PID: node.PID, State: NodeStalled, Problem: ctx.Err()}
		}
		info.PSSBytes = used[node.ID].PSSBytes
		infos[i] = info
	}
	return infos
}
