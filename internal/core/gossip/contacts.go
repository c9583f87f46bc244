package gossip

import (
	"slices"

	"gossip/internal/core/param"
)

// Weights can be implemented by the Peers of a node, for the parameter peers=weighted. If the Peers do not implement
// it, all peers weigh the same.
type Weights interface {
	Weight(i int) uint64 // the weight of the peer At(i), from 1 to MaxWeight
}

// MaxWeight is the largest weight of a peer. The sum of a million such weights does not overflow.
const MaxWeight = 1 << 43

// peerChoice is a value of protocol.ContactParam.
type peerChoice uint8

const (
	uniformly peerChoice = iota
	inRotation
	byWeight
)

var peerChoices = map[param.Setting]peerChoice{
	{Name: "peers", Value: "roundrobin"}: inRotation,
	{Name: "peers", Value: "weighted"}:   byWeight,
}

// SelectsWeights reports whether a setting makes nodes choose their peers by the weights of the edges.
func SelectsWeights(name, value string) bool {
	return peerChoices[param.Setting{Name: name, Value: value}] == byWeight
}

// UsesWeights reports whether the nodes choose their peers by the weights of the edges.
func (p *Protocol) UsesWeights() bool { return p.peerChoice == byWeight }

// choose returns one peer, in the way that the parameter "peers" prescribes. count is the number of the node's peers.
// r matters only for peers=roundrobin, where nil stands for the node's default Rotation.
func (e *Env) choose(count int, r *Rotation) NodeID {
	switch e.arena.cfg.Protocol.peerChoice {
	case byWeight:
		return weighted(e)
	case inRotation:
		if r == nil {
			r = e.node().ensureRotation()
		}
		return r.choose(e)
	}
	return e.peers.At(e.Rand().IntN(count))
}

func (n *Node) ensureRotation() *Rotation {
	x := n.ensureExtras()
	if x.rotation == nil {
		x.rotation = new(Rotation)
	}
	return x.rotation
}

// weighted draws a peer with a probability in proportion to its weight. Without weights it draws uniformly.
func weighted(e *Env) NodeID {
	var sum uint64
	weights, hasWeights := e.peers.(Weights)
	if hasWeights {
		for i := range e.peers.Len() {
			sum += weights.Weight(i)
		}
	}
	if sum == 0 {
		return InnerEnv{e}.DrawOne(e.peers)
	}

	// Subtract one weight after the other, until the drawn number falls within the weight of a peer.
	drawn := e.Rand().Uint64N(sum)
	i := 0
	for drawn >= weights.Weight(i) {
		drawn -= weights.Weight(i)
		i++
	}
	return e.peers.At(i)
}

// Rotation is the state of peers=roundrobin. It returns each peer once, in random order, and then shuffles the peers
// again. It takes four bytes for each peer.
type Rotation struct {
	// order holds the shuffled positions in the list of peers. With a membership it holds node IDs instead, because
	// the membership keeps changing the list.
	order []int32
	next  int // the index in order of the next peer to return
}

func (r *Rotation) choose(e *Env) NodeID {
	if e.hasMembership {
		return r.chooseByID(e)
	}
	if r.next >= len(r.order) || len(r.order) != e.peers.Len() {
		r.shuffle(e)
	}

	position := r.order[r.next]
	r.next++
	return e.peers.At(int(position))
}

// chooseByID is choose for a node with a membership. It skips nodes that have ceased to be peers since the shuffle.
func (r *Rotation) chooseByID(e *Env) NodeID {
	for {
		if r.next >= len(r.order) {
			r.shuffle(e)
			for i, position := range r.order {
				r.order[i] = int32(e.peers.At(int(position)))
			}
		}

		id := NodeID(r.order[r.next])
		r.next++
		if e.node().IsPeer(id) {
			return id
		}
	}
}

func (r *Rotation) shuffle(e *Env) {
	r.next = 0
	r.order = r.order[:0]
	for i := range e.peers.Len() {
		r.order = append(r.order, int32(i))
	}
	e.Rand().Shuffle(len(r.order), func(i, j int) { r.order[i], r.order[j] = r.order[j], r.order[i] })
}

// Contact chooses a peer that accepts a contact, and reports whether it found one.
//
// The Rotation own matters only for peers=roundrobin. If own is nil, Contact uses the node's default Rotation, which
// Env.Contacts advances too. So a caller that must visit every peer in turn passes its own Rotation.
func (e InnerEnv) Contact(own *Rotation) (NodeID, bool) {
	count := e.peers.Len()
	if count == 0 {
		return 0, false
	}

	peer := e.choose(count, own)
	if e.arena.cfg.AcceptsContact == nil {
		return peer, true
	}
	return e.hunt(peer, own)
}

// triesPerContact limits Env.Contacts(count) to count*triesPerContact draws. The limit matters if the weights are very
// unequal, because most draws then return a peer that is already chosen.
const triesPerContact = 16

// Contacts implements protocol.Env. It may return fewer than count peers, see triesPerContact.
func (e *Env) Contacts(count int) []NodeID {
	chosen := e.arena.contacts[:0]
	peerCount := e.peers.Len()
	if peerCount <= count {
		for i := range peerCount {
			chosen = append(chosen, e.peers.At(i))
		}
	} else {
		for tries := 0; len(chosen) < count && tries < triesPerContact*count; tries++ {
			if peer := e.choose(peerCount, nil); !slices.Contains(chosen, peer) {
				chosen = append(chosen, peer)
			}
		}
	}
	e.arena.contacts = chosen

	if e.arena.cfg.AcceptsContact == nil {
		return chosen
	}

	// Replace or remove the peers that refuse the contact.
	accepted := chosen[:0]
	for _, peer := range chosen {
		if accepting, ok := e.hunt(peer, nil); ok {
			accepted = append(accepted, accepting)
		}
	}
	return accepted
}

// hunt returns the given peer if that peer accepts a contact. Otherwise it chooses up to HuntLimit further peers, and
// returns the first that accepts.
func (e *Env) hunt(peer NodeID, r *Rotation) (NodeID, bool) {
	cfg := &e.arena.cfg
	if cfg.AcceptsContact(peer) {
		return peer, true
	}

	for range cfg.HuntLimit {
		peer = e.choose(e.peers.Len(), r)
		if cfg.AcceptsContact(peer) {
			return peer, true
		}
	}
	return 0, false
}

// DrawOne returns a random node of a list, which must not be empty.
func (e InnerEnv) DrawOne(from Peers) NodeID { return from.At(e.Rand().IntN(from.Len())) }

// DrawSome returns up to count different nodes of a list, in random order. It never returns except.
func (e InnerEnv) DrawSome(from Peers, count int, except NodeID) []NodeID {
	return e.DrawSomeInto(nil, from, count, except)
}

// DrawSomeInto is like DrawSome, but reuses the memory of space if that slice has room for count+1 nodes.
func (e InnerEnv) DrawSomeInto(space []NodeID, from Peers, count int, except NodeID) []NodeID {
	length := from.Len()
	random := e.Rand()
	size := min(count+1, length) // one more than needed, in case except is drawn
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
