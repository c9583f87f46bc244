package cluster

import (
	"context"
	"net"
	"net/netip"
	"path/filepath"
	"slices"

	"gossip/internal/human"
	"gossip/internal/parallel"
	"gossip/internal/problem"
	"gossip/internal/secure"
)

// Placement says on which other machines a network runs. The zero value is this one.
type Placement struct {
	Slices  []string // addresses of slices that run already
	KeyFile string   // that they have; absolute

	Job *Job // or let Nomad start them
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
	return filepath.Join(d.Path, ".keys", network)
}

// ReadKey reads the key of a network.
func ReadKey(path string) (*secure.Key, error) {
	key, err := secure.ReadKey(path)
	if err != nil {
		return nil, problem.Usagef("read the key: %v", err).
			WithHint("copy the key file from another host, with mode 0600; gossip slice creates a new key")
	}
	return key, nil
}

func (s *State) readKey() (err error) {
	if s.KeyFile != "" {
		s.key, err = ReadKey(s.KeyFile)
	}
	return err
}

// place finds the hosts of a new network, and gives each consecutive ids. Without a job it returns nil.
func (n *Network) place(ctx context.Context, o StartOptions) (job *nomadProcess, err error) {
	s := &n.state
	for _, addr := range o.Slices {
		name, _, _ := net.SplitHostPort(addr)
		s.Hosts = append(s.Hosts, Host{Name: name, Addr: addr})
	}
	if o.Job != nil {
		if job, err = n.placeJob(ctx, *o.Job, o.ReadyTimeout); err != nil {
			return nil, err
		}
	}
	ids := s.ids()
	for i := range s.Hosts {
		s.Hosts[i].Nodes = slices.Clone(ids[i*len(ids)/len(s.Hosts) : (i+1)*len(ids)/len(s.Hosts)])
	}
	return job, nil
}

// checkAddresses refuses hosts whose nodes could not reach each other.
func (s *State) checkAddresses() error {
	isLoopback := func(node NodeState) bool {
		addr, _ := netip.ParseAddrPort(node.Addr)
		return addr.Addr().IsLoopback()
	}
	inside := slices.IndexFunc(s.Nodes, isLoopback)
	if inside < 0 || !slices.ContainsFunc(s.Nodes, func(node NodeState) bool { return !isLoopback(node) }) {
		return nil
	}
	return problem.Usagef("host %s has a loopback address, which the other hosts cannot reach",
		s.HostName(s.Nodes[inside].ID)).WithHint("list each slice by an address that all hosts can reach")
}

// placeNew gives a new node to the host with the fewest, among those whose slice replies.
func (s *State) placeNew(ctx context.Context, id int) {
	if len(s.Hosts) == 0 {
		return
	}
	counts := parallel.Each(s.remotes(), func(r *remote) int {
		if reply, err := r.callIfReachable(ctx, request{Verb: verbProcesses}, nil); err == nil {
			return len(reply.Processes)
		}
		return s.MaxNodes
	})
	i := slices.Index(counts, slices.Min(counts))
	s.Hosts[i].Nodes = append(slices.Clone(s.Hosts[i].Nodes), id)
}

// reachable returns the hosts that are not silent.
func (s *State) reachable() []*remote {
	return slices.DeleteFunc(parallel.Each(s.remotes(), func(r *remote) *remote {
		if _, err := r.processes(); err != nil {
			return nil
		}
		return r
	}), func(r *remote) bool { return r == nil })
}

func (s *State) allReachable() bool { return len(s.reachable()) == len(s.Hosts) }

// checkPlacement refuses what cannot run on other machines.
func (o StartOptions) checkPlacement() error {
	switch hosts := o.Hosts(); {
	case hosts > o.Graph.Len():
		return problem.Usagef("there are more hosts than nodes: %s for %s", human.Count(hosts, "host"),
			human.Count(o.Graph.Len(), "node")).WithHint("use fewer hosts, or more nodes")
	case hosts > 0 && o.EndWithParent:
		return problem.Usagef("nodes on other hosts cannot be tied to the lifetime of this process")
	case o.Job != nil && o.Durable:
		return problem.Usagef("a network on Nomad cannot be durable: its files are deleted with its job").
			WithHint("omit --durable, or start the slices yourself and list them with --slices")
	}
	return nil
}
