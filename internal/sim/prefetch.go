package sim

import (
	"math/rand/v2"
)

// prefetchFrom is the smallest number of nodes for which we prefetch. A network of this size does not fit the cache of
// a processor core.
const prefetchFrom = 4_000

// prefetcher reads the memory that upcoming events will need, so that the processor fetches it in parallel. Otherwise
// the processor would wait for each piece in turn, which takes most of the time at a million nodes. No result depends
// on the values that are read.
//
// Each loop follows only pointers that an earlier loop has fetched, and does little else: the shorter a loop
// is, the more of its reads are in progress at once.
type prefetcher struct {
	sim *simulation
	on  bool
	sum int // the sum of the values read, which keeps the compiler from removing the reads

	memberEvents []memberEvent // the events of the current batch that concern a membership

	state            stateReader
	relaysDuplicates bool // nodes relay every copy of a message, not only the first
	readsArrivals    bool // a duplicate makes a node read or extend its list of the paths on which the message arrived
}

func (p *prefetcher) prepare(s *simulation) {
	info := s.cfg.Protocol.Info()
	onlyForwards := len(info.Packets) == 0 && !info.Periodic // the protocol has neither control packets nor cycles
	keepsOnePath := pathsKept(s.cfg, s.n) == 1
	*p = prefetcher{
		sim:              s,
		on:               s.n >= prefetchFrom,
		relaysDuplicates: info.RelaysDuplicates,
		readsArrivals:    !onlyForwards || !keepsOnePath,
	}

	s.queue.prefetch = nil
	s.queue.lookahead = 0
	switch {
	case !p.on: // the queue prefetches nothing
	case s.cfg.Protocol.HasOverlay(): // the membership has most of the events
		s.queue.prefetch = p.memberships
		s.queue.lookahead = memberLookahead
	default:
		s.queue.prefetch = p.events
	}
}

// events prefetches what the given events need. There must be at most prefetchCount of them.
func (p *prefetcher) events(events []event) {
	s := p.sim
	sum := 0
	for i := range events {
		if e := &events[i]; e.byNode() {
			sum += int(s.nodes[e.to].ID()) + s.nodes[e.to].Store().End()
		}
	}

	var receiverSpace, wokenSpace [prefetchCount]uint32
	receivers := receiverSpace[:0] // the nodes that get a packet
	woken := wokenSpace[:0]        // the nodes whose timer fires
	for i := range events {
		if e := &events[i]; e.isArrival() {
			sum += int(s.packets.packet(e.index).Relays)
			receivers = append(receivers, e.to)
		} else if e.byNode() {
			woken = append(woken, e.to)
		}
	}

	for i := range events {
		if e := &events[i]; e.isArrival() {
			path := s.packets.packet(e.index).Path
			sum += path.Len() + path.Digits() // these two fields may be in different cache lines
		}
	}

	p.sum += sum + p.state.read(s.nodes, woken)
	p.protocols(receivers)
	if !s.members.on && !s.peers.isComplete {
		p.links(p.relaying(receivers))
	}
}

// protocols reads the protocol's state at the given nodes, and what their stores will need for the next packet.
func (p *prefetcher) protocols(nodes []uint32) {
	all := p.sim.nodes
	sum := p.state.read(all, nodes)
	if p.readsArrivals && !p.sim.estimates.aggregates {
		for _, i := range nodes {
			sum += all[i].Store().Prefetch()
		}
	}
	p.sum += sum
}

// relaying returns the receivers that will probably relay a message: all of them if the protocol relays duplicates, and
// otherwise those that have no message yet. The result overwrites the slice receivers.
func (p *prefetcher) relaying(receivers []uint32) []uint32 {
	if p.relaysDuplicates {
		return receivers
	}

	count := 0
	for _, i := range receivers {
		receivers[count] = i // i stays in the result only if count grows below
		if p.sim.nodes[i].Store().End() == 0 {
			count++
		}
	}
	return receivers[:count]
}

// links reads what the senders need to send to their peers. The graph must have an adjacency list.
func (p *prefetcher) links(senders []uint32) {
	l := &p.sim.links
	sum := 0
	for _, i := range senders {
		sum += l.first[i] + l.first[i+1]
	}

	for _, i := range senders {
		first, last := l.first[i], l.first[i+1]-1 // the positions of the sender's first and last link
		if first > last {                         // the sender has no peers
			continue
		}
		sum += int(l.adj[first] + l.adj[last])
		if l.keepOrder {
			sum += int(l.lastArrival.list[first] + l.lastArrival.list[last])
		}
	}
	p.sum += sum
}

// packets prefetches what the given packets of a round need. There must be at most batchSize of them.
func (p *prefetcher) packets(packets []packetInFlight) {
	var receivers [batchSize]uint32
	sum := 0
	for i := range packets {
		receivers[i] = packets[i].to
		sum += packets[i].packet.Path.Len()
	}
	p.sum += sum
	p.nodes(receivers[:len(packets)])
}

// pairs prefetches what the exchanges of the given timers need: each timer's node, and the peer that the node is about
// to choose. There must be at most pairsPerBatch timers. The peers are predicted with a copy of the nodes' random
// generator. A wrong prediction costs only time.
func (p *prefetcher) pairs(due []nodeTimer) {
	s := p.sim
	if first, _ := s.cfg.Graph.Adjacency(); first != nil {
		for i := range due {
			p.sum += first[due[i].node]
		}
	}

	generator := *s.nodeRandom
	random := rand.New(&generator)
	var pairs [batchSize]uint32
	for i := range due {
		pairs[2*i] = due[i].node
		pairs[2*i+1] = s.peers.random(due[i].node, random)
	}
	p.nodes(pairs[:2*len(due)])
}

// nodes reads what the given nodes need to handle a packet.
func (p *prefetcher) nodes(nodes []uint32) {
	all := p.sim.nodes
	sum := 0
	for _, i := range nodes {
		sum += int(all[i].ID())
	}
	if !p.sim.estimates.aggregates {
		for _, i := range nodes {
			sum += all[i].Store().End()
		}
	}
	p.sum += sum
	p.protocols(nodes)
}
