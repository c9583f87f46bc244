package sim

import (
	"slices"

	"github.com/cespare/xxhash/v2"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/declare"
)

// sample is a packet that a guard has checked, with the hash of its line when it was sent.
type sample struct {
	packet gossip.Packet
	hash   uint64
}

// maxSamples is the number of samples that a guard collects before it checks them.
const maxSamples = 1024

func hashOfLine(p gossip.Packet) uint64 {
	if p.Kind.CarriesPart() { // only the body can change, and the piece would take long to compute
		return xxhash.Sum64(wire.AppendBody(nil, p))
	}
	return xxhash.Sum64(wire.AppendPacket(nil, p))
}

// checkPacket finds mistakes in a packet that would work in a simulation, but not between real nodes. It checks the
// receiver of every packet, and the content of only some.
func (g *guard) checkPacket(from, to gossip.NodeID, p *gossip.Packet) error {
	if !g.hasLink(from, to) {
		return situationalError{g.errorf("sends a packet of kind %s from node %d to node %d, which is not its peer",
			p.Kind, from, to).WithHint("a node has links only to Env.Peers, and from is 0 at the origin of a message")}
	}
	if p.Kind.OfMembership() { // a user's membership has its own checks, so this one is built in
		return nil
	}

	if p.Kind.CarriesPart() {
		g.allowForPart(p)
	}
	return g.checkContent(p)
}

// allowForPart raises the guard's limit on work when a part has an index that no earlier part had. Each part may cause
// as many packets as a whole message.
func (g *guard) allowForPart(p *gossip.Packet) {
	index, _ := p.Part()
	if !g.hasSeenPart[index] {
		g.hasSeenPart[index] = true
		g.maxWork += g.workOfMessages
	}
}

// checkContent checks that the content of a packet survives the wire, and remembers it for checkSamples.
func (g *guard) checkContent(p *gossip.Packet) error {
	k := slices.Index(g.kinds, p.Kind)
	if k < 0 || p.Control == nil {
		return nil // the packet has no content that a user defines
	}

	// Check the content of the first packets of each kind, and then only at intervals.
	const firstChecked, checkEvery = 256, 64
	g.sent[k]++
	if g.sent[k] > firstChecked && g.sent[k]%checkEvery != 0 {
		return nil
	}

	if err := declare.CheckContent(*p); err != nil {
		return g.errorAbout(p.Kind, "sends a packet of kind %s that does not survive the wire: %v", p.Kind, err).
			WithHint("see go doc gossip/protocol Kind")
	}
	g.samples = append(g.samples, sample{packet: *p, hash: hashOfLine(*p)})
	if len(g.samples) == maxSamples {
		return g.checkSamples()
	}
	return nil
}

// checkSamples returns an error if the content of a sampled packet has changed since it was sent. Otherwise it
// drops the samples.
func (g *guard) checkSamples() error {
	for _, s := range g.samples {
		if hashOfLine(s.packet) != s.hash {
			return g.errorAbout(s.packet.Kind, "changes a packet of kind %s after it was sent", s.packet.Kind).
				WithHint("simulated nodes share packets; copy a slice or map before you send, sort or reuse it")
		}
	}
	g.samples = g.samples[:0]
	return nil
}

// errorAbout is like errorf, but names the membership if the kind belongs to it.
func (g *guard) errorAbout(kind *gossip.PacketKind, format string, args ...any) *problem.Error {
	if kind.OfMembership() {
		return g.sim.members.guard.errorf(format, args...)
	}
	return g.errorf(format, args...)
}

func (g *guard) hasLink(from, to gossip.NodeID) bool {
	s := g.sim
	if to == 0 || to == from || int64(to) > int64(s.n) {
		return false
	}
	if s.members.on || s.peers.isComplete {
		return true
	}

	first, adj := s.cfg.Graph.Adjacency()
	neighbors := adj[first[from-1]:first[from]]
	_, isPeer := slices.BinarySearch(neighbors, int32(to-1))
	return isPeer
}
