package sim

import "gossip/internal/core/gossip"

// This file tells fault.Watch of the packets, for Result.IdleFaults.

// hasFinishedSpreading reports whether the run has nothing to do but spread messages, and has done that.
func (s *simulation) hasFinishedSpreading() bool {
	hasOtherWork := s.members.on || s.worksInCycles() || len(s.cfg.Writes) > 0
	hasPublishedAll := s.tally.accepted > 0 && s.tally.published == len(s.cfg.Messages)
	if hasOtherWork || !hasPublishedAll || len(s.faults.waiting) > 0 {
		return false
	}
	return s.tally.nothingInFlight() && (s.tally.covered() || s.active.count == 0)
}

// watchSent records the packet that links.setPacket has described.
func (s *simulation) watchSent(from, to uint32, p *gossip.Packet) {
	s.faults.watch.Pass(int(from), int(to), s.links.datagram || s.links.Datagrams)
	if s.links.usesTCP(p) { // TCP also needs the way back
		s.faults.watch.Pass(int(to), int(from), false)
	}
}
