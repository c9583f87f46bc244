package sim

import (
	"math/rand/v2"

	"gossip/internal/gossip"
)

// prefetchFrom is the number of nodes from which they do not fit the cache of a processor core.
const prefetchFrom = 4_000

// prefetch reads the memory that events will need, so that the processor fetches it in parallel. Otherwise
// it would wait for each piece in turn, which takes most of the time at a million nodes. Nothing depends on
// what it reads.
func (s *simulation) prefetch(events []event) {
	var sum int
	floods := s.cfg.Protocol.Info().Style == gossip.RepeatedFlooding // relays later arrivals, too
	hasOverlay := s.cfg.Protocol.HasOverlay()
	for i := range events {
		e := &events[i]
		if !e.byNode() {
			continue
		}
		n := &s.nodes[e.to]
		sum += int(n.ID()) + n.Store().Len()
		if e.index >= 0 {
			sum += int(s.packets.packet(e.index).Relays)
		}
	}
	for i := range events {
		e := &events[i]
		if !e.byNode() || e.index < 0 {
			continue
		}
		sum += s.packets.packet(e.index).Path.Len() + int(s.tally.load[e.to])
		n := &s.nodes[e.to]
		if hasOverlay { // the membership has most of the events
			sum += prefetchView(n.Peers())
			continue
		}
		sum += n.Prefetch() + n.Store().Prefetch()
		if s.members.on {
			continue // the rest is about the graph
		}
		if (floods || n.Store().Len() == 0) && len(s.peers.stored) > 0 { // it will relay
			row := s.peers.stored[e.to].row
			if len(row) == 0 {
				continue
			}
			sum += int(row[0])
			if s.links.keepOrder {
				sum += int(s.links.lastArrival.list[s.links.first[e.to]])
			}
		}
	}
	s.prefetchSum += sum
}

func prefetchView(peers gossip.Peers) int {
	if count := peers.Len(); count > 0 {
		return int(peers.At(0) + peers.At(count-1))
	}
	return 0
}

// prefetchPackets is prefetch for packets of a round.
func (s *simulation) prefetchPackets(packets []packetInFlight) {
	if len(packets) < 2 {
		return // nothing to fetch in parallel
	}
	var sum int
	for i := range packets {
		sum += int(s.nodes[packets[i].to].ID())
	}
	for i := range packets {
		f := &packets[i]
		sum += s.nodes[f.to].Store().Len() + f.packet.Path.Len() + int(s.tally.load[f.to])
	}
	for i := range packets {
		n := &s.nodes[packets[i].to]
		sum += n.Prefetch() + n.Store().Prefetch()
	}
	s.prefetchSum += sum
}

// prefetchPairs is prefetch for nodes that are about to choose a peer for an exchange. It predicts the
// peers with a copy of the random generator. A wrong prediction costs only time.
func (s *simulation) prefetchPairs(due []nodeTimer) {
	generator := *s.nodeRandom
	random := rand.New(&generator)
	var peers [batchSize]uint32
	var sum int
	for i := range due {
		sum += s.peers.prefetch(due[i].node)
	}
	for i := range due {
		peers[i] = s.peers.random(due[i].node, random)
	}
	for i := range due { // one read per node, so that many are under way at once
		sum += int(s.nodes[due[i].node].ID()) + int(s.nodes[peers[i]].ID())
	}
	for i := range due {
		sum += int(s.tally.load[due[i].node]) + int(s.tally.load[peers[i]])
	}
	for i := range due {
		sum += s.nodes[due[i].node].Prefetch() + s.nodes[peers[i]].Prefetch()
	}
	if !s.estimates.aggregates {
		for i := range due {
			sum += s.nodes[due[i].node].Store().Prefetch() + s.nodes[peers[i]].Store().Prefetch()
		}
	}
	s.prefetchSum += sum
}
