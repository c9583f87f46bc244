package cluster

import (
	"context"
	"math"
	"slices"
	"time"

	"gossip/internal/parallel"
	"gossip/internal/proc"
)

// Clocks says how the clocks of the nodes differ. The zero value is that of a network on this machine.
type Clocks struct {
	// Uncertainty is how wrong the time between events on two hosts can be after Convert.
	Uncertainty time.Duration `json:"uncertainty_ns"`
	// Spread is the difference between the clocks of the hosts that differ most.
	Spread time.Duration `json:"spread_ns"`

	state   State
	offsets map[string]clockOffset // from the clock of this machine, by the address of the slice
}

// clockOffset is how far a clock is ahead of another, give or take the uncertainty.
type clockOffset struct{ Ahead, Uncertainty time.Duration }

// Convert returns what the clock of this machine showed when that of a node showed the given Unix ns.
func (c *Clocks) Convert(node int, ns int64) int64 {
	if i := c.state.hostIndex(node); i >= 0 {
		return ns - int64(c.offsets[c.state.Hosts[i].Addr].Ahead)
	}
	return ns
}

// Knows reports whether the clock of a node was measured. If not, Convert cannot correct it.
func (c *Clocks) Knows(node int) bool {
	i := c.state.hostIndex(node)
	return i < 0 || c.offsets[c.state.Hosts[i].Addr] != clockOffset{}
}

// Clocks measures the clocks of the hosts that are reachable. One of them measures the others, because hosts
// are mostly nearer to each other than to this machine.
func (n *Network) Clocks(ctx context.Context) *Clocks {
	c := &Clocks{state: State{Hosts: n.state.Hosts}}
	var addrs []string
	for _, r := range n.state.reachable() {
		addrs = append(addrs, r.addr)
	}
	c.offsets = n.state.measureOffsets(ctx, addrs, func() int64 { return time.Now().UnixNano() })
	addrs = slices.DeleteFunc(addrs, func(addr string) bool { return c.offsets[addr] == clockOffset{} })
	if len(addrs) < 2 {
		return c
	}
	first := c.offsets[addrs[0]]
	measured, _ := n.state.remote(Host{Addr: addrs[0]}).call(ctx,
		request{Verb: verbOffsets, Addrs: addrs[1:]}, nil)
	aheads, errs := []time.Duration{first.Ahead}, []time.Duration{0} // the errors against the first host
	for _, addr := range addrs[1:] {
		best := c.offsets[addr]
		best.Uncertainty += first.Uncertainty
		if o, ok := measured.Offsets[addr]; ok && o.Uncertainty < best.Uncertainty {
			best = clockOffset{first.Ahead + o.Ahead, o.Uncertainty}
		}
		c.offsets[addr], aheads, errs = best, append(aheads, best.Ahead), append(errs, best.Uncertainty)
	}
	slices.Sort(errs)
	c.Uncertainty, c.Spread = errs[len(errs)-1]+errs[len(errs)-2], slices.Max(aheads)-slices.Min(aheads)
	return c
}

// measureOffsets holds the clocks of slices against now. It leaves out those that do not reply.
func (s *State) measureOffsets(ctx context.Context, addrs []string, now func() int64) map[string]clockOffset {
	offsets := make(map[string]clockOffset)
	for i, offset := range parallel.Each(addrs, func(addr string) *clockOffset {
		r := &remote{addr: addr, network: s.Network, startID: s.StartID, key: s.key}
		return r.measureOffset(ctx, now)
	}) {
		if offset != nil {
			offsets[addrs[i]] = *offset
		}
	}
	return offsets
}

// measureOffset is Cristian's algorithm (1989): the slice has read its clock at some time of a round trip, so
// the shortest of several is the most exact. It returns nil if that fails.
func (r *remote) measureOffset(ctx context.Context, now func() int64) *clockOffset {
	const roundTrips = 8
	c, err := r.dial(ctx)
	if err != nil {
		return nil
	}
	defer c.conn.Close()
	best := clockOffset{Uncertainty: math.MaxInt64}
	for range roundTrips {
		sent := now()
		reply, err := c.call(ctx, request{Verb: verbClock}, nil)
		if err != nil {
			return nil
		}
		if half := time.Duration(now()-sent) / 2; half < best.Uncertainty {
			best = clockOffset{time.Duration(reply.NowNS-sent) - half, half}
		}
	}
	return &best
}

// nowNS returns what the clocks of the nodes on this machine show, see Handover.Now.
func (s *State) nowNS() int64 { return max(time.Now().UnixNano(), s.BootNS+int64(proc.Uptime())) }
