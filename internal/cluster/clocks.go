package cluster

import (
	"context"
	"slices"
	"time"

	"gossip/internal/cluster/record"
	"gossip/internal/cluster/slice"
)

// Clocks says how the clocks of the nodes differ. The zero value describes a network on this machine.
type Clocks struct {
	// Uncertainty is the largest possible error in the time between events on two hosts, after Convert.
	Uncertainty time.Duration `json:"uncertainty_ns"`
	// Spread is the largest difference between the clocks of two hosts.
	Spread time.Duration `json:"spread_ns"`

	hosts   record.Network               // a record in which only Hosts is set, to find the host of a node
	offsets map[string]slice.ClockOffset // each host's offset from this machine's clock, by slice address
}

// Convert translates a time from the clock of a node to the clock of this machine. Both are in Unix ns.
func (c *Clocks) Convert(node int, ns int64) int64 {
	if i := c.hosts.HostIndex(node); i >= 0 {
		return ns - int64(c.offsets[c.hosts.Hosts[i].Addr].Ahead)
	}
	return ns
}

// Knows reports whether the clock of a node was measured. If not, Convert cannot correct it.
func (c *Clocks) Knows(node int) bool {
	i := c.hosts.HostIndex(node)
	if i < 0 {
		return true // the node runs on this machine
	}
	return c.isMeasured(c.hosts.Hosts[i].Addr)
}

// isMeasured reports whether the clock of the slice at addr was measured.
func (c *Clocks) isMeasured(addr string) bool {
	return c.offsets[addr] != slice.ClockOffset{}
}

// Clocks measures the clocks of the reachable hosts. The first host also measures the others, because hosts are
// usually closer to each other than to this machine.
func (n *Network) Clocks(ctx context.Context) *Clocks {
	c := &Clocks{hosts: record.Network{Hosts: n.record.Hosts}}
	var addrs []string
	for _, h := range n.reachableHosts() {
		addrs = append(addrs, h.Addr)
	}

	now := func() int64 { return time.Now().UnixNano() }
	c.offsets = slice.MeasureOffsets(ctx, &n.record, n.key, addrs, now)
	addrs = slices.DeleteFunc(addrs, func(addr string) bool { return !c.isMeasured(addr) })
	if len(addrs) < 2 {
		return c
	}

	first := c.offsets[addrs[0]]
	fromFirst := n.sliceClient(record.Host{Addr: addrs[0]}).MeasureOffsets(ctx, addrs[1:])
	aheads := []time.Duration{first.Ahead}
	uncertainties := []time.Duration{0} // each host's uncertainty relative to the first host; 0 for the first
	for _, addr := range addrs[1:] {
		// There are two ways to compare this host with the first one, and the more exact one is used. The way through
		// this machine takes two measurements, so their uncertainties add up.
		best := c.offsets[addr]
		best.Uncertainty += first.Uncertainty
		if direct, ok := fromFirst[addr]; ok && direct.Uncertainty < best.Uncertainty {
			best = slice.ClockOffset{Ahead: first.Ahead + direct.Ahead, Uncertainty: direct.Uncertainty}
		}

		c.offsets[addr] = best
		aheads = append(aheads, best.Ahead)
		uncertainties = append(uncertainties, best.Uncertainty)
	}

	// The worst pair of hosts is the one with the two largest uncertainties.
	slices.Sort(uncertainties)
	last := len(uncertainties) - 1
	c.Uncertainty = uncertainties[last] + uncertainties[last-1]
	c.Spread = slices.Max(aheads) - slices.Min(aheads)
	return c
}
