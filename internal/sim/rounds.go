package sim

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

// rounds runs the nodes in the synchronous rounds of the papers. A round has these steps:
//
//  1. The timers of all nodes fire, and the nodes contact peers.
//  2. The control packets of these contacts arrive, and the replies to them. Nodes still have the messages
//     that they had at the start of the round.
//  3. The messages that were sent in steps 1 and 2 arrive.
//  4. The feedback about these messages arrives.
//
// Anything else that a node sends in response to a message arrives in the next round. So flooding takes one round
// per hop.
//
// In averaging, nodes act one after the other, and each exchange ends before the next begins (Jelasity et
// al. 2005, section 3). Their order is random in each round. With a fixed order the variance would fall by
// the factor .294 per round, and not by .303 as in the paper. The order is also random if connections are
// limited, so that no node is always first.
type rounds struct {
	sim    *simulation
	length int64 // the length of a round, in ns
	phase  phase
	round  int64 // the number of the current round, from 0

	nextRound blocks[packetInFlight] // packets that arrive in the next round
	lastRound blocks[packetInFlight] // packets from the last round
	control   blocks[packetInFlight] // control packets that arrive in this round
	exchanges blocks[packetInFlight] // packets of the current exchange
	messages  blocks[packetInFlight] // packets with messages that arrive in this round
	feedback  blocks[packetInFlight] // feedback about these messages

	ctx          context.Context
	cancelChecks int  // the number of calls of cancelled
	wasCancelled bool // the last result of cancelled

	contactLimit int     // the most contacts that a node accepts in a round; 0 means no limit
	contacts     []int32 // the number of contacts that each node has accepted in this round
	published    []event // the requests from clients in this round

	due          []nodeTimer // the timers that fire in this round
	spareTimers  []nodeTimer // the second buffer for nextTimers; the two are swapped in each round
	nextTimers   []nodeTimer // the timers that fire in the next round, after the timers in the queue
	nextTimersAt int64       // when nextTimers fire, in ns
}

// phase is a part of a round. It decides when the packets that are sent in it arrive.
type phase uint8

const (
	phaseExternal phase = iota // faults and clients
	phaseContacts              // timers and control packets
	phaseMessages              // packets with messages
	phaseFeedback
)

type packetInFlight struct {
	from, to   uint32
	breakCount uint32
	packet     gossip.Packet
}

// RoundLength returns the virtual time of a round: the interval of the protocol, or a second.
func RoundLength(protocol *gossip.Protocol) time.Duration {
	if interval, ok := protocol.Interval(); ok {
		return interval
	}
	return time.Second
}

// prepare sets up a run. It reuses the memory of the previous run.
func (r *rounds) prepare(ctx context.Context, s *simulation) {
	*r = rounds{
		sim:          s,
		ctx:          ctx,
		length:       int64(RoundLength(s.cfg.Protocol)),
		contactLimit: s.cfg.Rounds.ConnectionLimit,

		nextRound: r.nextRound.reuse(),
		lastRound: r.lastRound.reuse(),
		control:   r.control.reuse(),
		exchanges: r.exchanges.reuse(),
		messages:  r.messages.reuse(),
		feedback:  r.feedback.reuse(),

		due:         r.due,
		spareTimers: r.spareTimers[:0],
		nextTimers:  r.nextTimers[:0],
	}

	if r.contactLimit > 0 {
		r.contacts = make([]int32, s.n)
	}
	if s.cfg.Protocol.Info().Aggregates() { // every node has a timer in every round
		r.spareTimers = slices.Grow(r.spareTimers, s.n)
		r.nextTimers = slices.Grow(r.nextTimers, s.n)
	}
}

func (r *rounds) carry(from, to uint32, p *gossip.Packet) {
	f := r.listFor(p.Kind).add()
	f.from, f.to = from, to
	f.breakCount = r.sim.faults.breakCount
	f.packet.Set(p)
}

// listFor returns the list for packets of this kind that are sent now.
func (r *rounds) listFor(kind *gossip.PacketKind) *blocks[packetInFlight] {
	to := &r.nextRound
	switch {
	case r.phase == phaseContacts && kind.Phase == gossip.ExchangePhase:
		to = &r.exchanges
	case r.phase == phaseContacts && kind.Phase == gossip.MessagePhase:
		to = &r.messages
	case r.phase == phaseContacts:
		to = &r.control
	case r.phase == phaseMessages && kind.Phase == gossip.FeedbackPhase:
		to = &r.feedback
	}
	return to
}

// cancelled reports whether the context has ended. It is called within a round, because a single round can take
// minutes if there are many nodes, or if they hunt far. Only some of the calls look at the context.
func (r *rounds) cancelled() bool {
	r.cancelChecks++
	if r.cancelChecks%contextCheckEvery == 0 {
		r.wasCancelled = r.ctx.Err() != nil
	}
	return r.wasCancelled
}

// acceptsContact counts a contact in this round, and reports whether the peer accepts it.
func (r *rounds) acceptsContact(peer gossip.NodeID) bool {
	if r.cancelled() {
		return true // the caller stops hunting
	}
	if int(r.contacts[peer-1]) >= r.contactLimit {
		return false
	}
	r.contacts[peer-1]++
	return true
}

func (r *rounds) run(ctx context.Context) (trace.End, error) {
	s := r.sim
	lastRound := int64(s.cfg.until()) / r.length
	for {
		r.runRound()
		if ctx.Err() != nil {
			return "", ctx.Err()
		}

		if s.worksInCycles() && r.round > 0 {
			if end := s.endCycle(); end != "" {
				return end, nil
			}
		}
		switch {
		case r.isOver():
			return s.endReason(), nil
		case r.round >= lastRound:
			return trace.Expired, nil
		}

		s.noteProgress()
		r.round++
		s.now = r.round * r.length
	}
}

// isOver reports whether nothing can change after this round.
func (r *rounds) isOver() bool {
	s := r.sim
	if s.isOver() {
		return true
	}

	hasEvents := s.pending() || s.queue.len > 0 || len(r.nextTimers) > 0 || r.nextRound.len > 0
	return !hasEvents && s.cfg.Protocol.Pairing() == gossip.NoPairing && !s.learning.on
}

const (
	batchSize     = 32 // how many nodes or packets are prefetched together
	pairsPerBatch = batchSize / 2
)

func (r *rounds) runRound() {
	s := r.sim
	r.lastRound, r.nextRound = r.nextRound, r.lastRound
	r.nextRound.len = 0
	due := r.applyExternal()

	r.phase = phaseContacts
	for i := range r.lastRound.len {
		f := r.lastRound.at(i)
		list := r.listFor(f.packet.Kind)
		*list.add() = *f
	}
	if r.contactLimit > 0 {
		clear(r.contacts)
	}
	if r.contactLimit > 0 || s.estimates.aggregates {
		shuffle(due, s.networkRandom)
	}

	for i := range due {
		if r.cancelled() {
			return
		}
		if i%pairsPerBatch == 0 && s.prefetcher.on {
			s.prefetcher.pairs(due[i:min(i+pairsPerBatch, len(due))])
		}
		s.fireTimer(due[i])
		r.receiveAll(&r.exchanges)
	}
	if r.round > 0 {
		r.drawPairs()
	}
	r.receiveAll(&r.control)

	r.phase = phaseMessages
	r.receiveAll(&r.messages)
	r.phase = phaseFeedback
	r.receiveAll(&r.feedback)

	r.phase = phaseExternal
	for _, e := range r.published { // too late for the contacts of this round
		s.publish(e.to, int(e.index))
	}
	r.published = r.published[:0]
}

// shuffle gives the same order as rand.Shuffle. It draws a batch of places before it swaps, so that the
// processor fetches the timers at these places in parallel.
func shuffle(timers []nodeTimer, random *rand.Rand) {
	var places [128]int
	for last := len(timers) - 1; last > 0; last -= len(places) {
		batch := places[:min(len(places), last)]
		for k := range batch {
			batch[k] = random.IntN(last - k + 1)
		}
		for k, place := range batch {
			timers[last-k], timers[place] = timers[place], timers[last-k]
		}
	}
}

// applyExternal applies the faults of this round, collects its messages, and returns the timers that fire.
func (r *rounds) applyExternal() []nodeTimer {
	s := r.sim

	var regular []nodeTimer // the timers that bypass the queue; see simulation.schedule
	if len(r.nextTimers) > 0 && r.nextTimersAt <= s.now {
		regular = r.nextTimers
		r.nextTimers = r.spareTimers[:0]
		r.spareTimers = regular
	}

	due := r.due[:0]
	for s.queue.due(s.now) {
		e := s.queue.pop()
		switch e.from {
		case fromClient:
			r.published = append(r.published, *e)
		case fromTimeline:
			s.faults.apply(&s.cfg.Faults[e.index])
		default:
			due = append(due, e.timer())
		}
	}

	r.due = due
	if len(due) == 0 {
		return regular
	}
	r.due = append(due, regular...)
	return r.due
}

// receiveAll lets all packets of a list arrive, including the packets that are added to the list meanwhile.
func (r *rounds) receiveAll(l *blocks[packetInFlight]) {
	s := r.sim
	for i := 0; i < l.len && !r.cancelled(); i++ {
		if i%batchSize == 0 && l.len-i > 1 && s.prefetcher.on {
			s.prefetcher.packets(l.batch(i))
		}

		f := l.at(i)
		switch {
		case s.faults.dead != nil && (s.faults.silent(f.to) || s.faults.lost(f.from, f.to, f.breakCount)):
			s.lose(f.from, f.to, &f.packet)
		case s.faults.isPaused(f.to):
			*r.nextRound.add() = *f // the packet waits for the next round
		default:
			s.receive(f.from, f.to, &f.packet)
		}
	}
	l.len = 0
}
