package cluster

import (
	"context"
	"math"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/model/spread"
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

// NodeInfo describes a node as it is now. The fields that come from the node's reply are zero unless State is
// NodeRunning.
type NodeInfo struct {
	ID    int        `json:"id"`
	Name  string     `json:"node_name,omitempty"` // see nodename.Table.Name
	Addr  string     `json:"addr"`
	Host  string     `json:"host,omitempty"` // the name of the node's host; empty for this machine
	PID   int        `json:"pid"`
	State NodeStatus `json:"state"`

	IDInFile string `json:"id_in_file,omitempty"` // see nodename.Table.IDInFile

	Peers    []int `json:"peers"` // the IDs of the peers, ascending
	Down     []int `json:"down"`  // the peers to which the node has no link now
	Messages int   `json:"messages"`
	Unread   int   `json:"unread"`
	Full     bool  `json:"full"` // see wire.Status

	PSSBytes int64        `json:"pss_bytes"` // the proportional set size of the process; 0 where unknown
	Traffic  wire.Traffic `json:"traffic"`
	Refused  wire.Refused `json:"refused"`
	Rejected int64        `json:"rejected,omitempty"` // wire.Status.CopiesRejected, rounded up

	StateFull bool     `json:"state_full,omitempty"` // see wire.Status
	Topics    []string `json:"topics,omitempty"`     // see wire.Status

	Members *wire.MemberSummary `json:"members,omitempty"` // nil without a membership
	Counts  *wire.Counts        `json:"counts,omitempty"`  // see wire.Status

	Uptime  time.Duration `json:"-"`
	Problem error         `json:"-"` // why the node does not reply
	Status  wire.Status   `json:"-"` // the complete reply of the node
}

// Nodes asks every node for its status. A node that does not reply in time is reported as stalled, which is not an
// error. If ctx ends, Nodes returns an error together with the replies that it has got so far.
func (n *Network) Nodes(ctx context.Context) ([]NodeInfo, error) {
	if err := n.reloadRecord(); err != nil {
		return nil, err
	}

	infos, err := n.snapshots(ctx, n.record.IDs())
	used := n.usage(cpuAndMemory)
	for i, info := range infos {
		infos[i].PSSBytes = used[info.ID].PSSBytes
	}
	return infos, err
}

// ProcessorTimes returns the processor time that each live node has used, by node ID. See proc.ProcessorTime.
func (n *Network) ProcessorTimes() map[int]time.Duration {
	times := make(map[int]time.Duration)
	for id, used := range n.usage(cpuOnly) {
		times[id] = used.CPU
	}
	return times
}

// snapshots asks the given nodes for their status, in parallel. It fails only if ctx has ended.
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
	info := NodeInfo{
		ID:    node.ID,
		Name:  n.record.File.Name(node.ID),
		Addr:  node.Addr,
		Host:  n.record.HostName(node.ID),
		PID:   node.PID,
		State: NodeRunning,
		Peers: []int{},
		Down:  []int{},

		IDInFile: n.record.File.IDInFile(node.ID),
	}

	c, err := n.dial(ctx, node)
	if err == nil {
		request, cancel := n.requestContext(ctx, node)
		info.Status, err = c.Status(request)
		// Take the PID from the node itself. The recorded PID is out of date if a command was killed after a slice had
		// restarted the node, and before the state file was written.
		info.PID = c.Identity().PID
		cancel()
		c.Close()
	}
	if err != nil {
		info.State = n.stateWithoutReply(node)
		info.Problem = err
		return info
	}

	info.fillFromStatus()
	return info
}

// stateWithoutReply returns the state of a node that has not replied.
func (n *Network) stateWithoutReply(node record.Node) NodeStatus {
	status := n.inspect(node)
	switch {
	case status.Unreachable != nil:
		return NodeUnreachable
	case status.Alive:
		return NodeStalled
	}
	return NodeDead
}

// fillFromStatus sets the fields that are derived from info.Status.
func (info *NodeInfo) fillFromStatus() {
	status := &info.Status
	for _, p := range status.Peers {
		info.Peers = append(info.Peers, p.ID)
		if p.Link != wire.LinkUp {
			info.Down = append(info.Down, p.ID)
		}
	}

	info.Messages = status.Messages
	info.Unread = status.Unread
	info.Full = status.Full
	info.Traffic = status.Traffic
	info.Refused = status.Refused
	info.StateFull = status.StateFull
	info.Topics = status.Topics
	info.Members = status.Members
	info.Counts = status.Counts
	info.Rejected = int64(math.Ceil(spread.Exact(status.CopiesRejected())))

	started := time.Unix(0, status.StartedNS)
	info.Uptime = max(0, time.Since(started)) // the clock of the node's host may be ahead
}
