package link

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
)

// A Rule is a fault of some links.
type Rule struct {
	Number int // the number of the fault
	Links  Set
	Effect Effect
	Amount float64 // the argument of Effect
}

// lengthensDelay reports whether the rule makes packets take longer on a link that otherwise has the given conditions.
func (r Rule) lengthensDelay(without Conditions) bool {
	with := without
	r.Effect(&with, r.Amount)
	return with.Factor > without.Factor || with.Lag > without.Lag
}

// An Effect applies a rule to the conditions of a link. fault.Change.Rule chooses it.
type Effect func(c *Conditions, amount float64)

// Cut drops all packets, while the link stays up.
func Cut(c *Conditions, _ float64) { c.IsCut = true }

// Separate takes the link down.
func Separate(c *Conditions, _ float64) { c.IsSeparated = true }

// Slow multiplies the latency. Of several factors, the largest counts.
func Slow(c *Conditions, factor float64) { c.Factor = max(c.Factor, factor) }

// Lose drops packets with a probability, independently of other losses.
func Lose(c *Conditions, probability float64) { c.Loss = Either(c.Loss, probability) }

// LoseDatagrams is Lose for datagrams only.
func LoseDatagrams(c *Conditions, probability float64) {
	c.DatagramLoss = Either(c.DatagramLoss, probability)
}

// Either returns the probability that at least one of two independent events happens.
func Either(p, q float64) float64 { return p + float64((1-p)*q) } // the conversion prevents a fused multiply-add

// MaxLag is the upper limit of Conditions.Lag.
const MaxLag = time.Hour

// Lag makes the receiver handle packets ns nanoseconds late. Of several lags, the longest counts.
func Lag(c *Conditions, ns float64) { c.Lag = max(c.Lag, time.Duration(ns)) }

// A Set is a set of link directions. It is defined by lists of nodes, but also covers links to unlisted nodes that join
// later: for example, Touching covers the link from a listed node to a new node.
type Set struct {
	shape  shape
	nodes  nodeSet // the listed nodes; for Directed and Mutual, the first list
	others nodeSet // the second list of Directed and Mutual
	groups []int32 // the group of each node in Across, by index; 0 means no group
}

// shape says which of the functions below made a Set.
type shape uint8

const (
	touching shape = iota
	toward
	directed
	mutual
	across
)

// Touching returns the links that begin or end at any of the given nodes.
func Touching(ids []int) Set { return Set{shape: touching, nodes: newNodeSet(ids)} }

// Directed returns the directions from some nodes to others.
func Directed(from, to []int) Set {
	return Set{shape: directed, nodes: newNodeSet(from), others: newNodeSet(to)}
}

// Mutual returns both directions between some nodes and others.
func Mutual(some, others []int) Set {
	return Set{shape: mutual, nodes: newNodeSet(some), others: newNodeSet(others)}
}

// Toward returns the directions that end at any of the given nodes.
func Toward(ids []int) Set { return Set{shape: toward, nodes: newNodeSet(ids)} }

// Across returns the links between different groups. The nodes that are in no group form one more group.
func Across(groups [][]int) Set {
	s := Set{shape: across, nodes: newNodeSet(slices.Concat(groups...))}
	s.groups = make([]int32, 64*len(s.nodes)) // an entry for each bit of the node set

	for g, ids := range groups {
		for _, id := range ids {
			if s.nodes.has(id - 1) { // false if newNodeSet has skipped the ID
				s.groups[id-1] = int32(g + 1)
			}
		}
	}
	return s
}

// Has reports whether the direction from one node to another is in the set. Like Names and Group, it takes node indexes
// (ID - 1), whereas the functions that make a Set take IDs.
func (s *Set) Has(from, to int) bool {
	switch s.shape {
	case directed:
		return s.nodes.has(from) && s.others.has(to)
	case mutual:
		return (s.nodes.has(from) && s.others.has(to)) || (s.nodes.has(to) && s.others.has(from))
	case toward:
		return s.nodes.has(to)
	case across:
		return s.Group(from) != s.Group(to)
	}
	return s.nodes.has(from) || s.nodes.has(to)
}

// Names reports whether a node, given by its index, was listed when the set was made. For Directed, only the first
// list counts.
func (s *Set) Names(node int) bool {
	return s.nodes.has(node) || (s.shape == mutual && s.others.has(node))
}

// Group returns the number of a node's group, counted from 1, or 0 if the node is in no group.
func (s *Set) Group(node int) int {
	if uint(node) < uint(len(s.groups)) {
		return int(s.groups[node])
	}
	return 0
}

// nodeSet has a bit for each node index.
type nodeSet []uint64

// newNodeSet returns the set of the given node IDs. It skips IDs that are out of range, which a damaged state file
// may have.
func newNodeSet(ids []int) (set nodeSet) {
	for _, id := range ids {
		if id < 1 || id > gossip.MaxNodeID {
			continue
		}

		word := (id - 1) / 64
		if missing := word + 1 - len(set); missing > 0 {
			set = append(set, make(nodeSet, missing)...)
		}
		set[word] |= 1 << ((id - 1) % 64)
	}
	return set
}

func (s nodeSet) has(node int) bool {
	word := uint(node) / 64
	return word < uint(len(s)) && (s[word]>>(uint(node)%64))&1 == 1
}
