package cluster

import (
	"context"
	"maps"

	"gossip/internal/base/parallel"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
)

// Survey is Nodes for a caller with a deadline: it returns as soon as ctx ends. A node that has not replied
// by then is stalled, and the memory that was not measured by then is 0. A silent host does not delay the
// nodes of other hosts; the requests to it end in the background, within slice.Timeout.
func (n *Network) Survey(ctx context.Context) []NodeInfo {
	n = new(*n) // a copy, because requests may outlast this call
	shares := n.shares(&n.record, n.record.IDs())
	replies, usages := make(chan NodeInfo, len(n.record.Nodes)), make(chan map[int]host.Usage, len(shares))
	free := make(chan struct{}, parallel.Limit)
	for _, sh := range shares {
		go func() { usages <- sh.host.Usage(sh.nodes, true) }()
		go func() {
			sh.host.Inspect(sh.nodes[0]) // waits for a silent host without taking a slot
			parallel.Each(sh.nodes, func(node record.Node) error {
				free <- struct{}{}
				replies <- n.snapshot(ctx, node)
				<-free
				return nil
			})
		}()
	}
	replied, used := make(map[int]NodeInfo), make(map[int]host.Usage)
	for missing := len(n.record.Nodes) + len(shares); missing > 0 && ctx.Err() == nil; missing-- {
		select {
		case info := <-replies:
			replied[info.ID] = info
		case some := <-usages:
			maps.Copy(used, some)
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
