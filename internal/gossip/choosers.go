package gossip

import "slices"

// Weights can be implemented by the Peers of a node, for peers=weighted. Without it all peers weigh the same.
type Weights interface {
	Weight(i int) uint64 // of the peer At(i), 1 to MaxWeight
}

// MaxWeight is the largest weight of a peer. A million of them can be added without overflow.
const MaxWeight = 1 << 43

// chooser chooses a peer to contact. The node must have one.
type chooser func(n *Node) NodeID

type chooserRow struct {
	name, doc string
	create    func() chooser
}

// choosers is the table of ways to choose a peer. The first is the default.
func choosers() []chooserRow {
	return []chooserRow{
		{"uniform", "independently at random", func() chooser { return uniform }},
		{"roundrobin", "in random order, without replacement", func() chooser {
			return new(roundRobin).choose
		}},
		{"weighted", "in proportion to the edge weights of the " +
			"topology file, 1 by default", func() chooser { return weighted }},
	}
}

func peersParam() Param {
	p := Param{
		Name: "peers", Type: Choice, Doc: "how a node chooses the peer to contact:",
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

func uniform(n *Node) NodeID { return n.peers.At(n.random().IntN(n.peers.Len())) }

func weighted(n *Node) NodeID {
	var sum uint64
	weights, ok := n.peers.(Weights)
	for i := 0; ok && i < n.peers.Len(); i++ {
		sum += weights.Weight(i)
	}
	if sum == 0 {
		return uniform(n)
	}
	drawn, i := n.random().Uint64N(sum), 0
	for ; drawn >= weights.Weight(i); i++ {
		drawn -= weights.Weight(i)
	}
	return n.peers.At(i)
}

// roundRobin returns all peers in random order before it shuffles them again. It takes four bytes for each
// peer.
type roundRobin struct {
	order []int32 // positions in the list of peers; with a membership ids, since its positions change
	next  int
}

func (r *roundRobin) choose(n *Node) NodeID {
	if n.hasMembership {
		return r.chooseByID(n)
	}
	if r.next >= len(r.order) || len(r.order) != n.peers.Len() {
		r.shuffle(n)
	}
	r.next++
	return n.peers.At(int(r.order[r.next-1]))
}

func (r *roundRobin) chooseByID(n *Node) NodeID {
	for {
		if r.next >= len(r.order) {
			r.shuffle(n)
			for i, position := range r.order {
				r.order[i] = int32(n.peers.At(int(position)))
			}
		}
		r.next++
		if id := NodeID(r.order[r.next-1]); n.IsPeer(id) {
			return id
		}
	}
}

func (r *roundRobin) shuffle(n *Node) {
	r.order, r.next = r.order[:0], 0
	for i := range n.peers.Len() {
		r.order = append(r.order, int32(i))
	}
	n.random().Shuffle(len(r.order), func(i, j int) { r.order[i], r.order[j] = r.order[j], r.order[i] })
}

// contactPeers returns up to count different peers that accept a contact, in space. It stops after some
// tries, because a chooser with very unequal weights repeats itself.
func contactPeers(n *Node, c chooser, count int, space []NodeID) []NodeID {
	chosen := space[:0]
	if n.peers.Len() <= count {
		for i := range n.peers.Len() {
			chosen = append(chosen, n.peers.At(i))
		}
	}
	for tries := 0; len(chosen) < min(count, n.peers.Len()) && tries < 16*count; tries++ {
		if peer := c(n); !slices.Contains(chosen, peer) {
			chosen = append(chosen, peer)
		}
	}
	accepted := chosen[:0]
	for _, peer := range chosen {
		if peer, ok := n.contact(c, peer); ok {
			accepted = append(accepted, peer)
		}
	}
	return accepted
}

// contact returns the peer if it accepts a contact, else the first of up to HuntLimit others that does.
func (n *Node) contact(c chooser, peer NodeID) (NodeID, bool) {
	cfg := &n.store.shared.cfg
	if cfg.AcceptsContact == nil || cfg.AcceptsContact(peer) {
		return peer, true
	}
	for range cfg.HuntLimit {
		if peer = c(n); cfg.AcceptsContact(peer) {
			return peer, true
		}
	}
	return 0, false
}
