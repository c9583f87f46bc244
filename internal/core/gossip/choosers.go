package gossip

import (
	"slices"

	"gossip/internal/core/param"
)

// Weights can be implemented by the Peers of a node, for peers=weighted. Without it all peers weigh the same.
type Weights interface {
	Weight(i int) uint64 // of the peer At(i), 1 to MaxWeight
}

// MaxWeight is the largest weight of a peer. A million of them can be added without overflow.
const MaxWeight = 1 << 43

// Chooser chooses a peer to contact, and may have state. The node must have a peer.
type Chooser func(e *Env) NodeID

type chooserRow struct {
	name, doc string
	create    func() Chooser
}

// choosers is the table of ways to choose a peer. The first is the default.
func choosers() []chooserRow {
	return []chooserRow{
		{"uniform", "independently at random", func() Chooser { return uniform }},
		{"roundrobin", "in random order, without replacement", func() Chooser {
			return new(roundRobin).choose
		}},
		{"weighted", "in proportion to the edge weights of the " +
			"topology file, 1 by default", func() Chooser { return weighted }},
	}
}

// SelectsWeights reports whether a setting makes nodes choose their peers by the weights of the edges.
func SelectsWeights(name, value string) bool { return name == "peers" && value == "weighted" }

// UsesWeights reports whether the nodes choose their peers by the weights of the edges.
func (p *Protocol) UsesWeights() bool {
	return slices.ContainsFunc(p.Settings(), func(s param.Setting) bool { return SelectsWeights(s.Name, s.Value) })
}

// PeersParam declares the parameter peers, which selects a Chooser.
func PeersParam() param.Param {
	p := param.Param{
		Name: "peers", Type: param.Choice, Doc: "how a node chooses the peer to contact:",
		Source: "Demers et al. 1987, section 1: uniform choice",
	}
	for i, c := range choosers() {
		p.Choices = append(p.Choices, c.name)
		if i > 0 {
			p.Doc += ","
		}
		p.Doc += " " + c.name + " (" + c.doc + ")"
	}
	p.Default = p.Choices[0]
	return p
}

// ChooserFor reads the value of PeersParam, and returns a function that creates the Chooser of each node.
func ChooserFor(v param.Values) func() Chooser {
	rows, name := choosers(), v.Choice("peers")
	return rows[slices.IndexFunc(rows, func(row chooserRow) bool { return row.name == name })].create
}

func uniform(e *Env) NodeID { return e.DrawOne(e.peers) }

func weighted(e *Env) NodeID {
	var sum uint64
	weights, ok := e.peers.(Weights)
	for i := 0; ok && i < e.peers.Len(); i++ {
		sum += weights.Weight(i)
	}
	if sum == 0 {
		return uniform(e)
	}
	drawn, i := e.Rand().Uint64N(sum), 0
	for ; drawn >= weights.Weight(i); i++ {
		drawn -= weights.Weight(i)
	}
	return e.peers.At(i)
}

// roundRobin returns all peers in random order before it shuffles them again. It takes four bytes for each
// peer.
type roundRobin struct {
	order []int32 // positions in the list of peers; with a membership ids, since its positions change
	next  int
}

func (r *roundRobin) choose(e *Env) NodeID {
	if e.hasMembership {
		return r.chooseByID(e)
	}
	if r.next >= len(r.order) || len(r.order) != e.peers.Len() {
		r.shuffle(e)
	}
	r.next++
	return e.peers.At(int(r.order[r.next-1]))
}

func (r *roundRobin) chooseByID(e *Env) NodeID {
	for {
		if r.next >= len(r.order) {
			r.shuffle(e)
			for i, position := range r.order {
				r.order[i] = int32(e.peers.At(int(position)))
			}
		}
		r.next++
		if id := NodeID(r.order[r.next-1]); e.node().IsPeer(id) {
			return id
		}
	}
}

func (r *roundRobin) shuffle(e *Env) {
	r.order, r.next = r.order[:0], 0
	for i := range e.peers.Len() {
		r.order = append(r.order, int32(i))
	}
	e.Rand().Shuffle(len(r.order), func(i, j int) { r.order[i], r.order[j] = r.order[j], r.order[i] })
}

// Contact chooses a peer that accepts a contact, and reports whether it found one.
func (c Chooser) Contact(e *Env) (NodeID, bool) {
	if e.peers.Len() == 0 {
		return 0, false
	}
	return c.hunt(e, c(e))
}

// ContactMany returns up to count different peers that accept a contact, in the memory of space. It stops
// after some tries, because a Chooser with very unequal weights repeats itself.
func (c Chooser) ContactMany(e *Env, count int, space []NodeID) []NodeID {
	chosen := space[:0]
	if e.peers.Len() <= count {
		for i := range e.peers.Len() {
			chosen = append(chosen, e.peers.At(i))
		}
	}
	for tries := 0; len(chosen) < min(count, e.peers.Len()) && tries < 16*count; tries++ {
		if peer := c(e); !slices.Contains(chosen, peer) {
			chosen = append(chosen, peer)
		}
	}
	accepted := chosen[:0]
	for _, peer := range chosen {
		if peer, ok := c.hunt(e, peer); ok {
			accepted = append(accepted, peer)
		}
	}
	return accepted
}

// hunt returns the peer if it accepts a contact, else the first of up to HuntLimit others that does.
func (c Chooser) hunt(e *Env, peer NodeID) (NodeID, bool) {
	cfg := &e.arena.cfg
	if cfg.AcceptsContact == nil || cfg.AcceptsContact(peer) {
		return peer, true
	}
	for range cfg.HuntLimit {
		if peer = c(e); cfg.AcceptsContact(peer) {
			return peer, true
		}
	}
	return 0, false
}

// DrawOne returns a random node of a list, which must not be empty.
func (e *Env) DrawOne(from Peers) NodeID { return from.At(e.Rand().IntN(from.Len())) }

// DrawSome returns up to count different nodes of a list, in random order. It never returns except.
func (e *Env) DrawSome(from Peers, count int, except NodeID) []NodeID {
	return e.DrawSomeInto(nil, from, count, except)
}

// DrawSomeInto is DrawSome in the memory of space, if that has room for count+1 nodes.
func (e *Env) DrawSomeInto(space []NodeID, from Peers, count int, except NodeID) []NodeID {
	length, random := from.Len(), e.Rand()
	size := min(count+1, length)
	drawn := slices.Grow(space[:0], size)
	for len(drawn) < size {
		if id := from.At(random.IntN(length)); !slices.Contains(drawn, id) {
			drawn = append(drawn, id)
		}
	}
	if i := slices.Index(drawn, except); i >= 0 {
		drawn = slices.Delete(drawn, i, i+1)
	}
	return drawn[:min(count, len(drawn))]
}
