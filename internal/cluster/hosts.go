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

// hostOf returns the host of a node. rec is the current record of the network, or the next record, which may have
// more nodes.
func (n *Network) hostOf(rec *record.Network, id int) host.Host {
	if i := rec.HostIndex(id); i >= 0 {
		return n.sliceClient(rec.Hosts[i])
	}
	return n.local()
}

// A hostGroup is a group of nodes that run on the same host.
type hostGroup struct {
	host  host.Host
	nodes []record.Node
}

// groupByHost groups some nodes of a record by their hosts.
func (n *Network) groupByHost(rec *record.Network, ids []int) (groups []hostGroup) {
	groupOfHost := make(map[int]int) // maps the result of rec.HostIndex to an index in groups
	for _, id := range ids {
		hostIndex := rec.HostIndex(id)
		i, exists := groupOfHost[hostIndex]
		if !exists {
			i = len(groups)
			groupOfHost[hostIndex] = i
			groups = append(groups, hostGroup{host: n.hostOf(rec, id)})
		}

		node, _ := rec.Node(id)
		groups[i].nodes = append(groups[i].nodes, node)
	}
	return groups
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

// The values for the argument withMemory of Network.usage.
const cpuAndMemory, cpuOnly = true, false

// usage returns the resources that the live nodes use, by node ID.
func (n *Network) usage(withMemory bool) map[int]host.Usage {
	all := make(map[int]host.Usage)
	groups := n.groupByHost(&n.record, n.record.IDs())
	ask := func(g hostGroup) map[int]host.Usage { return g.host.Usage(g.nodes, withMemory) }
	for _, usageOnHost := range parallel.Each(groups, ask) {
		maps.Copy(all, usageOnHost)
	}
	return all
}

// removeFiles removes the files of a node from its host in rec. If that is another host, it also removes the copies of
// the node's logs from this machine.
func (n *Network) removeFiles(rec *record.Network, id int) {
	n.hostOf(rec, id).RemoveFiles(id)
	if rec.HostIndex(id) >= 0 {
		n.local().RemoveFiles(id)
	}
}

// checkReachable fails if the host of any of the given nodes does not reply.
func (n *Network) checkReachable(ids ...int) error {
	for _, id := range ids {
		node, _ := n.record.Node(id)
		if err := n.inspect(node).Unreachable; err != nil {
			return host.UnreachableError(id, err)
		}
	}
	return nil
}

// reachableHosts returns the other hosts that are reachable. It asks all hosts at once.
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

	// Ask all hosts at once. Each client remembers whether its host is reachable, so the loop below does not wait for
	// one unreachable host after the other.
	_ = n.reachableHosts()
	for _, node := range n.record.Nodes {
		status := n.inspect(node)
		switch {
		case status.Unreachable != nil:
			unreachable++
		case status.Alive:
			live++
		}
	}
	return live, unreachable
}

// anyAlive reports whether countAlive is above 0. It returns as soon as one host has live nodes, without waiting for
// the other hosts.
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
