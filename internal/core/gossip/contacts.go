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

// choose returns one of the node's count peers. A nil Rotation is that of the node.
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

func weighted(e *Env) NodeID {
	var sum uint64
	weights, ok := e.peers.(Weights)
	for i := 0; ok && i < e.peers.Len(); i++ {
		sum += weights.Weight(i)
	}
	if sum == 0 {
		return InnerEnv{e}.DrawOne(e.peers)
	}
	drawn, i := e.Rand().Uint64N(sum), 0
	for ; drawn >= weights.Weight(i); i++ {
		drawn -= weights.Weight(i)
	}
	return e.peers.At(i)
}

// Rotation is the state of peers=roundrobin: it returns all peers in random order before it shuffles them again. It
// takes four bytes for each peer.
type Rotation struct {
	order []int32 // positions in the list of peers; with a membership ids, since its positions change
	next  int
}

func (r *Rotation) choose(e *Env) NodeID {
	if e.hasMembership {
		return r.chooseByID(e)
	}
	if r.next >= len(r.order) || len(r.order) != e.peers.Len() {
		r.shuffle(e)
	}
	r.next++
	return e.peers.At(int(r.order[r.next-1]))
}

func (r *Rotation) chooseByID(e *Env) NodeID {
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

func (r *Rotation) shuffle(e *Env) {
	r.order, r.next = r.order[:0], 0
	for i := range e.peers.Len() {
		r.order = append(r.order, int32(i))
	}
	e.Rand().Shuffle(len(r.order), func(i, j int) { r.order[i], r.order[j] = r.order[j], r.order[i] })
}

// Contact chooses a peer that accepts a contact, and reports whether it found one. Cycles that must visit all peers
// independently of Contacts pass a Rotation of their own, and others nil.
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

// Contacts implements protocol.Env. It stops after some tries, because very unequal weights repeat the same peers.
func (e *Env) Contacts(count int) []NodeID {
	chosen, peers := e.arena.contacts[:0], e.peers.Len()
	if peers <= count {
		for i := range peers {
			chosen = append(chosen, e.peers.At(i))
		}
	}
	for tries := 0; len(chosen) < min(count, peers) && tries < 16*count; tries++ {
		if peer := e.choose(peers, nil); !slices.Contains(chosen, peer) {
			chosen = append(chosen, peer)
		}
	}
	e.arena.contacts = chosen
	if e.arena.cfg.AcceptsContact == nil {
		return chosen
	}
	accepted := chosen[:0]
	for _, peer := range chosen {
		if peer, ok := e.hunt(peer, nil); ok {
			accepted = append(accepted, peer)
		}
	}
	return accepted
}

// hunt returns the peer if it accepts a contact, else the first of up to HuntLimit others that does.
func (e *Env) hunt(peer NodeID, r *Rotation) (NodeID, bool) {
	cfg := &e.arena.cfg
	if cfg.AcceptsContact(peer) {
		return peer, true
	}
	for range cfg.HuntLimit {
		if peer = e.choose(e.peers.Len(), r); cfg.AcceptsContact(peer) {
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

// DrawSomeInto is DrawSome in the memory of space, if that has room for count+1 nodes.
func (e InnerEnv) DrawSomeInto(space []NodeID, from Peers, count int, except NodeID) []NodeID {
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
