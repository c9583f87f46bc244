package sim

import (
	"slices"

	"gossip/internal/base/idset"
	"gossip/internal/core/gossip"
)

// shutdown is the carrier for the packets from and to nodes that leave gracefully. A real node sends without latency
// while it stops, so the whole exchange takes no virtual time.
type shutdown struct {
	sim     *simulation
	nodes   idset.Set        // the IDs of the nodes that leave
	packets []packetInFlight // the packets that were sent and not yet delivered

	haveLeft bool // the nodes have announced that they leave, so packets to them are lost
}

// maxShutdownTrips limits the depth of replies to replies, so that the exchange ends even if a protocol answers every
// packet.
const maxShutdownTrips = 100

// shutDown lets the given nodes hand their messages and their state to their peers, and then announce that they leave.
// A paused node can do neither.
func (s *simulation) shutDown(ids []int) {
	d := &shutdown{sim: s}
	ids = slices.DeleteFunc(slices.Clone(ids), func(id int) bool { return s.faults.isPaused(uint32(id - 1)) })
	for _, id := range ids {
		d.nodes.Add(id)
	}
	s.faults.leaving = d

	for _, id := range ids {
		node := &s.nodes[id-1]
		mayHaveNews := s.tally.incomplete > 0 && node.Store().Len() > 0 // it may hold a message that others lack
		if mayHaveNews || node.HasState() {
			s.step(uint32(id-1), gossip.Event{Kind: gossip.Leave})
			d.exchange()
		}
	}

	if s.members.on {
		for _, id := range ids {
			s.step(uint32(id-1), gossip.Event{Kind: gossip.ShutDown})
		}
		d.haveLeft = true
		d.exchange()
	}

	s.faults.leaving = nil
}

func (d *shutdown) involves(from, to uint32) bool {
	return d.nodes.Has(int(from+1)) || d.nodes.Has(int(to+1))
}

func (d *shutdown) carry(from, to uint32, p *gossip.Packet) {
	d.packets = append(d.packets, packetInFlight{from: from, to: to, packet: *p})
}

// exchange delivers the packets and their replies.
func (d *shutdown) exchange() {
	s := d.sim
	s.batches.flush()
	for trip := 0; len(d.packets) > 0; trip++ {
		packets := d.packets
		d.packets = nil

		for _, p := range packets {
			receiverHasLeft := d.haveLeft && d.nodes.Has(int(p.to+1))
			if trip == maxShutdownTrips || s.faults.isPaused(p.to) || receiverHasLeft {
				s.lose(p.from, p.to, &p.packet)
			} else {
				s.receive(p.from, p.to, &p.packet)
			}
		}

		s.batches.flush()
	}
}
