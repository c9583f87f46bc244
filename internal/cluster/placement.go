package cluster

import (
	"context"
	"net"
	"net/netip"
	"slices"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/slice"
	"gossip/internal/cluster/statedir"
)

// Placement says on which other machines a network runs. The zero value means that it runs on this machine.
type Placement struct {
	Slices  []string // addresses of slices that run already
	KeyFile string   // the absolute path of a file with the key of these slices

	Job *record.Job // the Nomad job that starts the slices; an alternative to Slices
}

// Hosts returns the number of other machines.
func (p Placement) Hosts() int {
	if p.Job != nil {
		return p.Job.Hosts
	}
	return len(p.Slices)
}

// DefaultKeyFile returns where slices and start-network look for the key of a network.
func (d StateDir) DefaultKeyFile(network string) string {
	return statedir.NetworkDir{Root: d.Path, Network: network}.SharedKeyPath()
}

// place finds the other hosts that the options ask for, if any, and gives each a block of consecutive node IDs. The
// caller has to call endPlacement.
func (n *Network) place(ctx context.Context, o StartOptions) (err error) {
	if o.Hosts() == 0 {
		return nil
	}

	rec := &n.record
	for _, addr := range o.Slices {
		name, _, _ := net.SplitHostPort(addr)
		rec.Hosts = append(rec.Hosts, record.Host{Name: name, Addr: addr})
	}
	if o.Job != nil {
		if n.pendingJob, err = n.placeJob(ctx, *o.Job, o.ReadyTimeout); err != nil {
			return err
		}
	}

	ids := rec.IDs()
	for i := range rec.Hosts {
		start := i * len(ids) / len(rec.Hosts)
		end := (i + 1) * len(ids) / len(rec.Hosts)
		rec.Hosts[i].Nodes = slices.Clone(ids[start:end])
	}
	return nil
}

// keepPlacement records the other hosts of the network, if it has any, so that they outlast this process.
func (n *Network) keepPlacement() error {
	if len(n.record.Hosts) == 0 {
		return nil
	}
	if err := n.dir.RecordHosts(&n.record); err != nil {
		return err
	}

	n.pendingJob.Keep()
	return nil
}

// endPlacement ends what place has begun. It removes a Nomad job, unless keepPlacement has succeeded.
func (n *Network) endPlacement() {
	n.pendingJob.Close()
	n.pendingJob = nil
}

// checkAddresses refuses a network in which some nodes have loopback addresses and others do not.
func (n *Network) checkAddresses() error {
	rec := &n.record
	isLoopback := func(node record.Node) bool {
		addr, _ := netip.ParseAddrPort(node.Addr)
		return addr.Addr().IsLoopback()
	}
	isExternal := func(node record.Node) bool { return !isLoopback(node) }

	firstOnLoopback := slices.IndexFunc(rec.Nodes, isLoopback)
	isMixed := firstOnLoopback >= 0 && slices.ContainsFunc(rec.Nodes, isExternal)
	if !isMixed {
		return nil
	}

	return problem.Usagef("host %s has a loopback address, which the other hosts cannot reach",
		rec.HostName(rec.Nodes[firstOnLoopback].ID)).WithHint("list each slice by an address that all hosts can reach")
}

// placeNew assigns a new node to the host with the fewest live nodes, and records the choice in next. It avoids hosts
// whose slice does not reply.
func (n *Network) placeNew(ctx context.Context, next *record.Network, id int) {
	if len(next.Hosts) == 0 {
		return
	}

	counts := parallel.Each(n.sliceClients(), func(c *slice.Client) int {
		if count, err := c.CountNodes(ctx); err == nil {
			return count
		}
		return next.MaxNodes // so that any host whose slice replies is preferred
	})

	i := slices.Index(counts, slices.Min(counts))
	next.Hosts[i].Nodes = append(slices.Clone(next.Hosts[i].Nodes), id)
}

// checkPlacement refuses what cannot run on other machines.
func (o StartOptions) checkPlacement() error {
	hosts := o.Hosts()
	switch {
	case hosts > o.Graph.Len():
		return problem.Usagef("there are more hosts than nodes: %s for %s", text.Count(hosts, "host"),
			text.Count(o.Graph.Len(), "node")).WithHint("use fewer hosts, or more nodes")
	case hosts > 0 && o.EndWithParent:
		return problem.Usagef("nodes on other hosts cannot be tied to the lifetime of this process")
	case o.Job != nil && o.Durable:
		return problem.Usagef("a network on Nomad cannot be durable: its files are deleted with its job").
			WithHint("omit --durable, or start the slices yourself and list them with --slices")
	}
	return nil
}
