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
	size  int     // the number of nodes
	alive int     // the number of live nodes
	state []int32 // the state of each node, by ID - 1: neverCrashed, restarted, absent, or a result of crashedBy

	absent int // the number of nodes that have yet to join

	applied   Timeline // the changes that have been applied
	scheduled []Change // the changes that faults have scheduled, ascending by time

	excluded []bool // excluded[id-1] says that further draws of the current fault must not choose the node
	pcg      rand.PCG
	spared   []int // the IDs that draws avoid, ascending; see Plan.Timeline

	degrees  Degrees // the degrees by which the current fault finds hubs
	seed     uint64  // the seed that breaks ties between hubs
	attacked []int   // see Plan.Attacked

	// firstChange has the change that began each fault, by the number of the fault. If the fault repeats, its later
	// occurrences take their nodes from this change. A join has its change in advance; see chooseNewcomers.
	firstChange map[int]Change

	anyCrash      bool // an earlier fault was a crash
	anyDrawnCrash bool // an earlier crash drew its nodes
}

// The values of network.state for nodes that are not crashed.
const (
	neverCrashed = 0
	restarted    = -1
	absent       = -2 // the node has yet to join
)

// crashedBy returns the value of network.state for a node that the fault with the given number has crashed. It is
// positive.
func crashedBy(number int) int32 { return int32(number) + 1 }

// schedule keeps changes for applyUntil. Changes with equal times keep the order of the plan.
func (net *network) schedule(changes []Change) {
	net.scheduled = append(net.scheduled, changes...)
	slices.SortStableFunc(net.scheduled, func(a, b Change) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Number, b.Number))
	})
}

// applyUntil applies the scheduled changes up to a time. The end of a crash skips the nodes that another fault has
// restarted in the meantime.
func (net *network) applyUntil(now time.Duration) {
	for len(net.scheduled) > 0 && net.scheduled[0].At <= now {
		c := net.scheduled[0]
		net.scheduled = net.scheduled[1:]

		if c.Kind == Up {
			c.Nodes = slices.DeleteFunc(slices.Clone(c.Nodes), func(id int) bool {
				return net.state[id-1] != crashedBy(c.Number)
			})
		}
		net.apply(c)
	}
}

// apply adds a change to the timeline, unless it has no effect.
func (net *network) apply(c Change) {
	if c.hasNoEffect(net.size) {
		return
	}

	net.applied = append(net.applied, c)
	switch c.Kind {
	case Down:
		for _, id := range c.Nodes {
			net.state[id-1] = crashedBy(c.Number)
		}
		net.alive -= len(c.Nodes)
	case Up:
		for _, id := range c.Nodes {
			net.state[id-1] = restarted
		}
		net.alive += len(c.Nodes)
	case Join:
		for _, id := range c.Nodes {
			net.state[id-1] = neverCrashed
		}
		net.alive += len(c.Nodes)
		net.absent -= len(c.Nodes)
	}
}

// hasNoEffect reports whether the change would do nothing in a network of n nodes.
func (c Change) hasNoEffect(n int) bool {
	if c.Kind == Split || c.Kind == SplitEnd {
		isAllInOneGroup := len(c.Groups) == 0 || len(c.Groups[0]) == n
		return isAllInOneGroup
	}
	hasEmptyOtherSide := c.hasTwoSides() && len(c.Others) == 0
	return len(c.Nodes) == 0 || hasEmptyOtherSide
}

// candidates says which nodes a fault can choose.
type candidates uint8

const (
	liveIfDrawn   candidates = iota // a draw chooses only live nodes, but IDs, "all" and "rest" include crashed nodes
	live                            // only live nodes
	crashed                         // only nodes that are down after a crash
	liveOrCrashed                   // all nodes, even in a draw
)

// seedSalt separates the random numbers of faults from others that are derived from the same seed.
const seedSalt = 0x6661756c74 << 16

// reseed prepares the draws of the fault with the given number: it clears the excluded nodes, and seeds the generator.
// Each fault has its own random numbers, so other faults affect its draws only by changing the candidates.
func (net *network) reseed(seed uint64, number int) {
	net.excluded = make([]bool, net.size)
	net.seed = seed
	saltedSeed := gossip.Scramble(seed + seedSalt)
	x := gossip.Scramble(saltedSeed + uint64(number))
	net.pcg.Seed(x, gossip.Scramble(x))
}

// pickApart chooses nodes for several targets. A draw avoids the nodes that any target names, and the nodes that were
// picked for earlier targets. Hubs are picked first, so that a random draw cannot take them.
func (net *network) pickApart(targets []Nodes) [][]int {
	for _, nodes := range targets {
		net.exclude(nodes.ids())
	}

	picked := make([][]int, len(targets))
	for _, wantsHubs := range []bool{true, false} {
		for i, nodes := range targets {
			if nodes.AreHubs() == wantsHubs {
				picked[i] = net.pick(nodes, liveIfDrawn)
			}
		}
	}
	return picked
}

// pick returns the IDs of the chosen nodes, ascending, and keeps them out of later draws of the same fault.
func (net *network) pick(choice Nodes, from candidates) []int {
	var ids []int
	switch choice.Which {
	case Named:
		ids = choice.ids()
	case Percentage, Counted:
		ids = net.draw(choice, from)
	case All, Rest:
		ids = allNodes(net.size).ids()
	}

	ids = slices.DeleteFunc(ids, func(id int) bool {
		isCandidate := from == liveIfDrawn || net.isAmong(id, from) // with liveIfDrawn, only draw skips crashed nodes
		isOnOtherSide := choice.Which == Rest && net.excluded[id-1] // pickApart has picked the other side already
		return !isCandidate || isOnOtherSide
	})
	net.exclude(ids)
	return ids
}

// isAmong reports whether a node is among the candidates of a draw.
func (net *network) isAmong(id int, from candidates) bool {
	switch from {
	case liveOrCrashed:
		return true
	case crashed:
		return net.state[id-1] > 0
	}
	return !net.isDown(id)
}

// isDown reports whether a node is crashed or absent.
func (net *network) isDown(id int) bool { return net.state[id-1] > 0 || net.state[id-1] == absent }

// exclude keeps nodes out of later draws of the same fault.
func (net *network) exclude(ids []int) {
	for _, id := range ids {
		net.excluded[id-1] = true
	}
}

// draw chooses some of the candidates, but none that are excluded. The order in which it draws does not depend on how
// many nodes it needs. So with the same seed, "crash 20%" includes the nodes of "crash 10%".
func (net *network) draw(choice Nodes, from candidates) []int {
	total := net.alive // the number of nodes to which a percentage refers
	switch from {
	case crashed:
		total = net.size - net.alive - net.absent
	case liveOrCrashed:
		total = net.size
	}

	ids := make([]int, 0, total)
	for id := 1; id <= net.size; id++ {
		if net.isAmong(id, from) && !net.excluded[id-1] {
			ids = append(ids, id)
		}
	}

	wanted := min(choice.Count(total), len(ids))
	if choice.AreHubs() {
		return net.drawHubs(ids, wanted, from)
	}
	return net.drawRandom(ids, wanted, from)
}

// drawRandom is draw for random nodes. ids lists the nodes that the draw can take; drawRandom reorders them.
func (net *network) drawRandom(ids []int, wanted int, from candidates) []int {
	// A Fisher-Yates shuffle, which stops when it has found enough nodes that are not spared.
	drawn := make([]int, 0, wanted)
	var skipped []int
	for i := 0; i < len(ids) && len(drawn) < wanted; i++ {
		j := i + net.below(len(ids)-i)
		ids[i], ids[j] = ids[j], ids[i]

		_, isSpared := slices.BinarySearch(net.spared, ids[i])
		isRestart := from == crashed // a restart does no harm, and so spares no node
		if isSpared && !isRestart {
			skipped = append(skipped, ids[i])
		} else {
			drawn = append(drawn, ids[i])
		}
	}

	// If too few other nodes were left, the spared nodes fill up the draw. But a sole spared node is never drawn.
	if len(net.spared) > 1 {
		drawn = append(drawn, skipped[:wanted-len(drawn)]...)
	}

	slices.Sort(drawn)
	return drawn
}

// excludeSoleSpared removes the spared node from the candidates of a random draw, if there is exactly one. The call
// looks redundant, because drawRandom skips that node anyway. But it would then shuffle a longer list, and each seed
// would select other nodes. The published results of crashes and pauses could then not be reproduced.
func (net *network) excludeSoleSpared(choice Nodes) {
	if len(net.spared) == 1 && !choice.AreHubs() {
		net.exclude(net.spared)
	}
}

// below returns a uniform number from 0 to n-1; n must be positive. It does not use rand.Rand, whose methods may
// change with a release of Go.
//
// The result is the high half of the product of n and a random number. The low half shows the few cases in which the
// draw must be repeated (Lemire: Fast random integer generation in an interval, ACM TOMACS 2019).
func (net *network) below(n int) int {
	m := uint64(n)
	threshold := (-m) % m // 2^64 mod m
	for {
		high, low := bits.Mul64(net.pcg.Uint64(), m)
		if low >= threshold {
			return int(high)
		}
	}
}
