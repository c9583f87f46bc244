package node

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"math/rand/v2"

	"gossip/internal/core/gossip"
)

// streams derives all random numbers of a node from its seed and its ID. Each purpose and peer has a separate stream,
// so the fate of a packet depends neither on the protocol's choices nor on the traffic to other peers. The numbers are
// predictable, and must not be used for keys or tokens. Node.mu guards the streams.
type streams struct {
	seed uint64
	node int

	// generators has the streams that have been used. They outlive the entries of their peers. Otherwise each new link
	// to a peer would lose the same packets as the link before it.
	generators map[streamKey]*rand.Rand
}

type streamKey struct {
	purpose purpose
	peer    gossip.NodeID // 0 if the purpose concerns no single peer
}

// purpose says what a stream decides.
type purpose uint32

const (
	forLoss purpose = iota // losses and duplications
	forLatency
	forProcessing
	forRedial
	forKeepers
)

func newStreams(cfg Config) streams {
	return streams{seed: cmp.Or(cfg.Seed, rand.Uint64()), node: cfg.ID}
}

// newCoreGenerator returns the generator for the choices of the protocol and the membership.
func (s *streams) newCoreGenerator() *rand.Rand {
	return rand.New(rand.NewPCG(s.seed, uint64(s.node)))
}

// generator returns the generator of a stream, and creates it on first use.
func (s *streams) generator(purpose purpose, peer gossip.NodeID) *rand.Rand {
	key := streamKey{purpose, peer}
	if generator := s.generators[key]; generator != nil {
		return generator
	}

	if s.generators == nil {
		s.generators = make(map[streamKey]*rand.Rand)
	}

	// The hash keeps the streams of consecutive seeds and IDs unrelated.
	hash := sha256.Sum256(fmt.Append(nil, s.seed, s.node, uint32(purpose), uint64(peer)))
	source := rand.NewPCG(binary.BigEndian.Uint64(hash[:8]), binary.BigEndian.Uint64(hash[8:16]))
	s.generators[key] = rand.New(source)
	return s.generators[key]
}
