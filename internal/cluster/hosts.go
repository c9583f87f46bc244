package cluster

import (
	"context"
	"maps"

	"gossip/internal/base/parallel"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/slice"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/client"
)

// local returns this machine as a host of the network.
func (n *Network) local() host.Local {
	return host.Local{Dir: n.dir, Record: &n.record, Key: n.key, Executable: n.stateDir.Executable,
		Lock: n.lock, Lifeline: n.lifeline}
}

func (n *Network) sliceClient(h record.Host) *slice.Client {
	return n.stateDir.Slices.Client(&n.record, h, n.key)
}

// sliceClients returns the clients for all other hosts, in the order of the record.
func (n *Network) sliceClients() (all []*slice.Client) {
	for _, h := range n.record.Hosts {
		all = append(all, n.sliceClient(h))
	}
	return all
}

// hostOf returns the host of a node. The record is that of the network, or the next one, which may have more
// nodes.
func (n *Network) hostOf(rec *record.Network, id int) host.Host {
	if i := rec.HostIndex(id); i >= 0 {
		return n.sliceClient(rec.Hosts[i])
	}
	return n.local()
}

// A share is some nodes of one host.
type share struct {
	host  host.Host
	nodes []record.Node
}

// shares groups some nodes of a record by their hosts.
func (n *Network) shares(rec *record.Network, ids []int) (shares []share) {
	positions := make(map[int]int) // in shares, by the index of the host
	for _, id := range ids {
		index := rec.HostIndex(id)
		i, exists := positions[index]
		if !exists {
			i, positions[index] = len(shares), len(shares)
			shares = append(shares, share{host: n.hostOf(rec, id)})
		}
		node, _ := rec.Node(id)
		shares[i].nodes = append(shares[i].nodes, node)
	}
	return shares
}

func (n *Network) inspect(node record.Node) host.Status {
	return n.hostOf(&n.record, node.ID).Inspect(node)
}

func (n *Network) dial(ctx context.Context, node record.Node) (*client.Client, error) {
	return host.Dial(ctx, n.hostOf(&n.record, node.ID), &n.record, n.key, node)
}

func (n *Network) requestContext(ctx context.Context, node record.Node) (context.Context, context.CancelFunc) {
	return host.RequestContext(ctx, n.hostOf(&n.record, node.ID), node)
}

func (n *Network) usage(withMemory bool) map[int]host.Usage {
	all := make(map[int]host.Usage)
	ask := func(sh share) map[int]host.Usage { return sh.host.Usage(sh.nodes, withMemory) }
	for _, some := range parallel.Each(n.shares(&n.record, n.record.IDs()), ask) {
		maps.Copy(all, some)
	}
	return all
}

// removeFiles removes the files of a node of a record from its host, and the copies of its logs from this
// machine.
func (n *Network) removeFiles(rec *record.Network, id int) {
	n.hostOf(rec, id).RemoveFiles(id)
	if rec.HostIndex(id) >= 0 {
		n.local().RemoveFiles(id)
	}
}

// checkReachable fails if the host of one of the nodes does not reply.
func (n *Network) checkReachable(ids ...int) error {
	for _, id := range ids {
		node, _ := n.record.Node(id)
		if err := n.inspect(node).Unreachable; err != nil {
			return host.UnreachableError(id, err)
		}
	}
	return nil
}

// reachableHosts returns the other hosts that are not silent. It asks all of them at once.
func (n *Network) reachableHosts() (reachable []record.Host) {
	for i, isReachable := range parallel.Each(n.sliceClients(), (*slice.Client).IsReachable) {
		if isReachable {
			reachable = append(reachable, n.record.Hosts[i])
		}
	}
	return reachable
}

func (n *Network) allReachable() bool { return len(n.reachableHosts()) == len(n.record.Hosts) }

// countAlive counts the nodes whose recorded process runs, or may run on a host that is unreachable.
func (n *Network) countAlive() int {
	live, unreachable := n.countProcesses()
	return live + unreachable
}

func (n *Network) countProcesses() (live, unreachable int) {
	if !statedir.CanBeRunning(&n.record) {
		return 0, 0
	}
	_ = n.reachableHosts() // so that the loop does not wait for one silent host after the other
	for _, node := range n.record.Nodes {
		switch p := n.inspect(node); {
		case p.Unreachable != nil:
			unreachable++
		case p.Alive:
			live++
		}
	}
	return live, unreachable
}

// anyAlive reports whether countAlive is above 0. It does not wait for a silent host if another has nodes.
func (n *Network) anyAlive() bool {
	if !statedir.CanBeRunning(&n.record) {
		return false
	}
	if len(n.record.Hosts) == 0 {
		return statedir.AnyAlive(n.record.Nodes)
	}
	found := make(chan bool, len(n.record.Hosts))
	for _, c := range n.sliceClients() {
		go func() { found <- c.MayHaveNodes() }() // ends within slice.Timeout
	}
	for range n.record.Hosts {
		if <-found {
			return true
		}
	}
	return false
}
