package fault

import (
	"cmp"
	"math/bits"
	"math/rand/v2"
	"slices"
	"time"

	"gossip/internal/core/gossip"
)

// network is the state of the nodes while a timeline is built.
type network struct {
	size  int
	alive int
	down  []int32 // by id - 1: 1 + the number of the fault that crashed it, 0 if none did, -1 after a restart
	line  Timeline
	later []Change // changes that faults have scheduled, ascending by time

	taken  []bool // by id - 1: no longer available to the draws of this fault
	pcg    rand.PCG
	spared []int // ids that draws avoid, ascending; see Plan.Timeline

	first map[int]Change // the first beginning of each fault, by its number

	anyCrash      bool // some fault was a crash
	anyDrawnCrash bool // and one of them drew its nodes
}

// schedule keeps changes for applyUntil. At the same time the order is that of the plan.
func (net *network) schedule(changes []Change) {
	net.later = append(net.later, changes...)
	slices.SortStableFunc(net.later, func(a, b Change) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Number, b.Number))
	})
}

// applyUntil applies the scheduled changes up to a time. A crash does not end for nodes that were restarted
// before.
func (net *network) applyUntil(now time.Duration) {
	for len(net.later) > 0 && net.later[0].At <= now {
		c := net.later[0]
		net.later = net.later[1:]
		if c.Kind == Up {
			c.Nodes = slices.DeleteFunc(slices.Clone(c.Nodes), func(id int) bool {
				return net.down[id-1] != int32(c.Number)+1
			})
		}
		net.apply(c)
	}
}

// apply adds a change to the timeline, unless it has no effect.
func (net *network) apply(c Change) {
	if c.idle(net.size) {
		return
	}
	net.line = append(net.line, c)
	switch c.Kind {
	case Down:
		for _, id := range c.Nodes {
			net.down[id-1] = int32(c.Number) + 1
		}
		net.alive -= len(c.Nodes)
	case Up:
		for _, id := range c.Nodes {
			net.down[id-1] = -1
		}
		net.alive += len(c.Nodes)
	}
}

// idle reports whether the change has no effect in a network of n nodes.
func (c Change) idle(n int) bool {
	if c.Kind == Split || c.Kind == SplitEnd {
		return len(c.Groups) == 0 || len(c.Groups[0]) == n
	}
	return len(c.Nodes) == 0 || c.Others != nil && len(c.Others) == 0
}

// candidates says which nodes a fault can choose.
type candidates uint8

const (
	anyone candidates = iota // all nodes by name, but draws take only live ones
	living
	crashed
	liveOrCrashed
)

// seedSalt keeps these random numbers apart from others that are derived from the same seed.
const seedSalt = 0x6661756c74 << 16

// reseed prepares the draws of a fault. They depend on other faults only through who is alive.
func (net *network) reseed(seed uint64, number int) {
	net.taken = make([]bool, net.size)
	x := gossip.Scramble(gossip.Scramble(seed+seedSalt) + uint64(number))
	net.pcg.Seed(x, gossip.Scramble(x))
}

// pickApart chooses nodes for several targets. Draws take no node that another target has.
func (net *network) pickApart(targets []Nodes) [][]int {
	for _, nodes := range targets {
		net.take(nodes.ids())
	}
	picked := make([][]int, len(targets))
	for i, nodes := range targets {
		picked[i] = net.pick(nodes, anyone)
	}
	return picked
}

// pick chooses nodes, ascending.
func (net *network) pick(s Nodes, from candidates) []int {
	var ids []int
	switch s.Which {
	case Named:
		ids = s.ids()
	case Percentage, Counted:
		ids = net.draw(s, from)
	default:
		ids = Nodes{Ranges: []Range{{1, net.size}}}.ids()
	}
	ids = slices.DeleteFunc(ids, func(id int) bool {
		isCandidate := from == anyone || net.isAmong(id, from)
		return !isCandidate || s.Which == Rest && net.taken[id-1]
	})
	net.take(ids)
	return ids
}

// isAmong reports whether a draw can take a node.
func (net *network) isAmong(id int, from candidates) bool {
	return from == liveOrCrashed || net.isDown(id) == (from == crashed)
}

func (net *network) isDown(id int) bool { return net.down[id-1] > 0 }

// take keeps nodes out of later draws of the same fault.
func (net *network) take(ids []int) {
	for _, id := range ids {
		net.taken[id-1] = true
	}
}

// draw chooses some of the living or of the crashed nodes at random, without those that are taken. The order
// in which it draws does not depend on how many it needs, so a larger draw contains a smaller one.
func (net *network) draw(s Nodes, from candidates) []int {
	total := net.alive
	switch from {
	case crashed:
		total = net.size - net.alive
	case liveOrCrashed:
		total = net.size
	}
	ids := make([]int, 0, total)
	for id := 1; id <= net.size; id++ {
		if net.isAmong(id, from) && !net.taken[id-1] {
			ids = append(ids, id)
		}
	}
	k := min(s.Count(total), len(ids))
	drawn := make([]int, 0, k)
	var skipped []int
	for i := 0; i < len(ids) && len(drawn) < k; i++ {
		j := i + net.below(len(ids)-i)
		ids[i], ids[j] = ids[j], ids[i]
		if _, isSpared := slices.BinarySearch(net.spared, ids[i]); isSpared && from != crashed {
			skipped = append(skipped, ids[i])
		} else {
			drawn = append(drawn, ids[i])
		}
	}
	if len(net.spared) > 1 {
		drawn = append(drawn, skipped[:k-len(drawn)]...)
	}
	slices.Sort(drawn)
	return drawn
}

// takeSoleSpared removes a single spared node from the candidates, where draw would skip it. Both ways spare
// it, but a seed selects other nodes, and published seeds of crashes and pauses rely on this one.
func (net *network) takeSoleSpared() {
	if len(net.spared) == 1 {
		net.take(net.spared)
	}
}

// below returns a uniform number from 0 to n-1; n must be positive. The high half of the product of n and a
// random number is the result. The low half shows the few cases that must be repeated (Lemire: Fast random
// integer generation in an interval, ACM TOMACS 2019). The methods of rand.Rand may change with a release of
// Go.
func (net *network) below(n int) int {
	m := uint64(n)
	for {
		high, low := bits.Mul64(net.pcg.Uint64(), m)
		if low >= -m%m {
			return int(high)
		}
	}
}
