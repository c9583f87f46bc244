package cluster

import (
	"context"
	"slices"
	"time"

	"gossip/internal/cluster/record"
	"gossip/internal/cluster/slice"
)

// Clocks says how the clocks of the nodes differ. The zero value is that of a network on this machine.
type Clocks struct {
	// Uncertainty is how wrong the time between events on two hosts can be after Convert.
	Uncertainty time.Duration `json:"uncertainty_ns"`
	// Spread is the difference between the clocks of the hosts that differ most.
	Spread time.Duration `json:"spread_ns"`

	hosts   record.Network               // only its Hosts are set
	offsets map[string]slice.ClockOffset // from the clock of this machine, by the address of the slice
}

// Convert returns what the clock of this machine showed when that of a node showed the given Unix ns.
func (c *Clocks) Convert(node int, ns int64) int64 {
	if i := c.hosts.HostIndex(node); i >= 0 {
		return ns - int64(c.offsets[c.hosts.Hosts[i].Addr].Ahead)
	}
	return ns
}

// Knows reports whether the clock of a node was measured. If not, Convert cannot correct it.
func (c *Clocks) Knows(node int) bool {
	i := c.hosts.HostIndex(node)
	return i < 0 || c.offsets[c.hosts.Hosts[i].Addr] != slice.ClockOffset{}
}

// Clocks measures the clocks of the hosts that are reachable. One of them measures the others, because hosts
// are mostly nearer to each other than to this machine.
func (n *Network) Clocks(ctx context.Context) *Clocks {
	c := &Clocks{hosts: record.Network{Hosts: n.record.Hosts}}
	var addrs []string
	for _, h := range n.reachableHosts() {
		addrs = append(addrs, h.Addr)
	}
	now := func() int64 { return time.Now().UnixNano() }
	c.offsets = slice.MeasureOffsets(ctx, &n.record, n.key, addrs, now)
	addrs = slices.DeleteFunc(addrs, func(addr string) bool { return c.offsets[addr] == slice.ClockOffset{} })
	if len(addrs) < 2 {
		return c
	}
	first := c.offsets[addrs[0]]
	measured := n.sliceClient(record.Host{Addr: addrs[0]}).MeasureOffsets(ctx, addrs[1:])
	aheads, errs := []time.Duration{first.Ahead}, []time.Duration{0} // the errors against the first host
	for _, addr := range addrs[1:] {
		best := c.offsets[addr]
		best.Uncertainty += first.Uncertainty
		if o, ok := measured[addr]; ok && o.Uncertainty < best.Uncertainty {
			best = slice.ClockOffset{Ahead: first.Ahead + o.Ahead, Uncertainty: o.Uncertainty}
		}
		c.offsets[addr], aheads, errs = best, append(aheads, best.Ahead), append(errs, best.Uncertainty)
	}
	slices.Sort(errs)
	c.Uncertainty, c.Spread = errs[len(errs)-1]+errs[len(errs)-2], slices.Max(aheads)-slices.Min(aheads)
	return c
}
