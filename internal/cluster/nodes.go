package cluster

import (
	"context"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
)

// NodeStatus says how a node looks from outside.
type NodeStatus string

// The values of NodeStatus.
const (
	NodeRunning NodeStatus = "running" // it replies
	NodeStalled NodeStatus = "stalled" // its process runs, but it does not reply in time
	NodeDead    NodeStatus = "dead"    // its process has ended

	NodeUnreachable NodeStatus = "unreachable" // its host does not reply
)

func (s NodeStatus) isSilent() bool { return s == NodeStalled || s == NodeUnreachable }

// NodeInfo describes a node as it is now. What only the node itself knows is zero unless it runs.
type NodeInfo struct {
	ID       int          `json:"id"`
	Name     string       `json:"node_name,omitempty"` // see nodename.Table.Name
	Addr     string       `json:"addr"`
	Host     string       `json:"host,omitempty"` // unless it is this machine
	PID      int          `json:"pid"`
	State    NodeStatus   `json:"state"`
	Peers    []int        `json:"peers"` // ascending
	Down     []int        `json:"down"`  // peers without a link now
	Messages int          `json:"messages"`
	Unread   int          `json:"unread"`
	Full     bool         `json:"full"`      // see wire.Status
	PSSBytes int64        `json:"pss_bytes"` // proportional share of the memory; 0 where unknown
	Traffic  wire.Traffic `json:"traffic"`
	Refused  wire.Refused `json:"refused"`
	Rejected int64        `json:"rejected,omitempty"` // see wire.Counts

	StateFull bool `json:"state_full,omitempty"` // see wire.Status

	Topics []string `json:"topics,omitempty"` // see wire.Status

	Members *wire.MemberSummary `json:"members,omitempty"` // nil without a membership
	Counts  *wire.Counts        `json:"counts,omitempty"`  // see wire.Status

	Uptime  time.Duration `json:"-"`
	Problem error         `json:"-"` // why it does not reply
	Status  wire.Status   `json:"-"` // the complete reply of the node
}

// Nodes asks every node for its status. A node that does not reply in time is stalled, which is no error. If
// ctx ends, Nodes also returns what it knows until then.
func (n *Network) Nodes(ctx context.Context) ([]NodeInfo, error) {
	if err := n.reloadRecord(); err != nil {
		return nil, err
	}
	infos, err := n.snapshots(ctx, n.record.IDs())
	used := n.usage(true)
	for i, info := range infos {
		infos[i].PSSBytes = used[info.ID].PSSBytes
	}
	return infos, err
}

// ProcessorTimes returns what the live nodes have used, by ID. See proc.ProcessorTime.
func (n *Network) ProcessorTimes() map[int]time.Duration {
	times := make(map[int]time.Duration)
	for id, used := range n.usage(false) {
		times[id] = used.CPU
	}
	return times
}

func (n *Network) snapshots(ctx context.Context, ids []int) ([]NodeInfo, error) {
	infos := parallel.Each(ids, func(id int) NodeInfo {
		node, _ := n.record.Node(id)
		return n.snapshot(ctx, node)
	})
	if ctx.Err() != nil {
		return infos, problem.Wrap(context.Cause(ctx), "query the status of the nodes")
	}
	return infos, nil
}

// snapshot asks one node for its status, with the timeouts of host.RequestContext.
func (n *Network) snapshot(ctx context.Context, node record.Node) NodeInfo {
	info := NodeInfo{ID: node.ID, Addr: node.Addr, Host: n.record.HostName(node.ID), PID: node.PID,
		Name: n.record.File.Name(node.ID), State: NodeRunning, Peers: []int{}, Down: []int{}}
	c, err := n.dial(ctx, node)
	if err == nil {
		request, cancel := n.requestContext(ctx, node)
		info.Status, err = c.Status(request)
		info.PID = c.Identity().PID // a slice may have replaced it for a command that was killed
		cancel()
		c.Close()
	}
	if err != nil {
		info.State, info.Problem = NodeDead, err
		switch p := n.inspect(node); {
		case p.Unreachable != nil:
			info.State = NodeUnreachable
		case p.Alive:
			info.State = NodeStalled
		}
		return info
	}
	for _, p := range info.Status.Peers {
		info.Peers = append(info.Peers, p.ID)
		if p.Link != wire.LinkUp {
			info.Down = append(info.Down, p.ID)
		}
	}
	info.Messages, info.Unread, info.Traffic = info.Status.Messages, info.Status.Unread, info.Status.Traffic
	info.Full, info.Members, info.Refused = info.Status.Full, info.Status.Members, info.Status.Refused
	if counts := info.Status.Counts; counts != nil {
		info.Rejected = counts.Rejected
	}
	info.StateFull, info.Counts = info.Status.StateFull, info.Status.Counts
	info.Topics = info.Status.Topics
	info.Uptime = max(0, time.Since(time.Unix(0, info.Status.StartedNS))) // the clocks of hosts differ
	return info
}
