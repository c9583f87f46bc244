package sim

import (
	"gossip/internal/core/gossip"
	"gossip/internal/model/runspec"
)

// partProgress tracks when a node last got a part that was new to it. Nodes may exchange parts for many rounds before
// the first of them delivers, so deliveries alone do not show whether a run makes progress.
type partProgress struct {
	received  map[messageAtNode]partSet // nil unless the run may end for lack of progress, and has parts
	lastNewAt int64                     // ns since the start
}

type messageAtNode struct {
	node    uint32
	message int32 // the position in Config.Messages
}

// partSet has one bit for each index of a part.
type partSet [gossip.MaxParts / 64]uint64

func newPartProgress(cfg runspec.Config) partProgress {
	mayLackProgress := cfg.Protocol.Endless() || cfg.Protocol.HasMembership() || len(cfg.Faults) > 0
	if !mayLackProgress || !cfg.Protocol.Info().SendsParts() {
		return partProgress{}
	}
	return partProgress{received: map[messageAtNode]partSet{}}
}

// notePart notes that a packet with a part has arrived at a node.
func (t *tally) notePart(node uint32, p *gossip.Packet) {
	at := messageAtNode{node, t.indexOf(p.Message)}
	index, _ := p.Part()

	before := t.parts.received[at]
	after := before
	after[index/64] |= 1 << (index % 64)
	if after != before {
		t.parts.received[at] = after
		t.parts.lastNewAt = t.sim.now
	}
}

// mayStillRebuild reports whether nodes may get a message from each other's parts. Only the protocol knows which parts
// it keeps, so the run waits for idleRounds without a new part, a delivery or a fault.
func (s *simulation) mayStillRebuild() bool {
	if s.tally.parts.received == nil {
		return false
	}

	idle := s.now - max(s.lastDeliveryOrFault(), s.tally.parts.lastNewAt)
	return idle < idleRounds*int64(s.cfg.Protocol.RoundLength())
}
