package sim

import (
	"context"
	"math/rand/v2"
	"slices"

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
// In averaging, nodes act one after the other, and each exchange ends before the next begins (Jelasity et al. 2005,
// section 3). The order of the nodes is redrawn in each round, because only then is the variance multiplied by the
// paper's factor of 0.303 per round; a fixed order would give 0.294. The order is also random if connections are
// limited, so that no node is always first.
type rounds struct {
	sim    *simulation
	length int64 // the length of a round, in ns
	phase  phase
	round  int64 // the number of the current round, from 0

	hasBegun bool // round 0 has begun

	nextRound blocks[packetInFlight] // packets that arrive in the next round
	heldOver  blocks[packetInFlight] // the packets that the previous round put into nextRound
	control   blocks[packetInFlight] // control packets that arrive in this round
	exchanges blocks[packetInFlight] // packets of the current exchange
	messages  blocks[packetInFlight] // packets with messages that arrive in this round
	feedback  blocks[packetInFlight] // feedback about these messages

	ctx          context.Context
	cancelChecks int  // the number of calls of cancelled
	wasCancelled bool // the last result of cancelled

	contactLimit int     // the most contacts that a node accepts in a round; 0 means no limit
	contacts     []int32 // the number of contacts that each node has accepted in this round
	requests     []event // the requests from clients in this round

	due []nodeTimer // the buffer for the timers that fire in this round

	// Timers that fire exactly one round after they are set bypass the queue; see simulation.schedule.
	spareTimers  []nodeTimer // the second buffer for nextTimers; the two are swapped in each round
	nextTimers   []nodeTimer // the bypassing timers, which fire after the timers of the queue
	nextTimersAt int64       // when nextTimers fire, in ns
}

// phase is a part of a round. It decides when the packets that are sent in it arrive.
type phase uint8

const (
	phaseExternal phase = iota // faults and clients
	phaseContacts              // timers and control packets
	phaseMessages              // packets with messages
	phaseFeedback              // the feedback about these messages
)

type packetInFlight struct {
	from, to   uint32
	breakCount uint32
	packet     gossip.Packet
}

// prepare sets up a run. It reuses the memory of the previous run.
func (r *rounds) prepare(ctx context.Context, s *simulation) {
	*r = rounds{
		sim:          s,
		ctx:          ctx,
		length:       int64(s.cfg.Protocol.RoundLength()),
		contactLimit: s.cfg.Rounds.ConnectionLimit,

		nextRound: r.nextRound.reuse(),
		heldOver:  r.heldOver.reuse(),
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
	sent := r.listFor(p.Kind).add()
	sent.from, sent.to = from, to
	sent.breakCount = r.sim.faults.breakCount
	sent.packet.Set(p)
}

// listFor returns the list for packets of this kind that are sent now.
func (r *rounds) listFor(kind *gossip.PacketKind) *blocks[packetInFlight] {
	switch {
	case r.phase == phaseContacts && kind.Phase == gossip.ExchangePhase:
		return &r.exchanges
	case r.phase == phaseContacts && kind.Phase == gossip.MessagePhase:
		return &r.messages
	case r.phase == phaseContacts:
		return &r.control
	case r.phase == phaseMessages && kind.Phase == gossip.FeedbackPhase:
		return &r.feedback
	}
	return &r.nextRound
}

// cancelled reports whether the context has ended, but looks at the context only once in contextCheckEvery calls.
//
// It is called within a round, because a single round can take minutes if there are many nodes, or if they hunt for
// long. A node hunts by trying peer after peer, until a peer accepts its contact.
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
		return true // an accepted contact makes the node stop hunting
	}
	if int(r.contacts[peer-1]) >= r.contactLimit {
		return false
	}
	r.contacts[peer-1]++
	return true
}

func (r *rounds) run(ctx context.Context) (trace.End, error) {
	end, err := r.runUntilEnd(ctx)
	isAtLimit := r.round >= r.finalRound()
	if !isAtLimit { // the run needs no further round, but the messages cost its packets
		r.sim.tally.countPostponed()
	}
	return end, err
}

func (r *rounds) finalRound() int64 { return int64(r.sim.cfg.TimeLimit()) / r.length }

func (r *rounds) runUntilEnd(ctx context.Context) (trace.End, error) {
	s := r.sim
	finalRound := r.finalRound()
	for {
		if err := r.beginRound(); err != nil {
			return "", err
		}

		s.tally.countPostponed()
		s.tally.separatesRounds = r.round >= finalRound || s.now >= s.sampler.next
		r.runRound()
		if ctx.Err() != nil {
			return "", ctx.Err()
		}

		if s.worksInCycles() && r.round > 0 { // round 0 is the start, so the first cycle ends with round 1
			if end := s.endCycle(); end != "" {
				return end, nil
			}
		}
		switch {
		case r.isOver():
			return s.endReason(), nil
		case r.round >= finalRound:
			return trace.Expired, nil
		}
	}
}

// beginRound takes the sample of the previous round, and moves the clock to the next one.
func (r *rounds) beginRound() error {
	if !r.hasBegun {
		r.hasBegun = true
		return nil
	}

	s := r.sim
	if err := s.sampler.sampleIfDue(); err != nil {
		return err
	}
	s.noteProgress()
	r.round++
	s.now = r.round * r.length
	return nil
}

// isOver reports whether nothing can change after this round.
func (r *rounds) isOver() bool {
	s := r.sim
	if s.isOver() {
		return true
	}

	hasEvents := s.hasPendingInput() || s.queue.len > 0 || len(r.nextTimers) > 0 || r.nextRound.len > 0
	goesOnWithoutEvents := s.cfg.Protocol.Pairing() != gossip.NoPairing || s.learning.on
	return !hasEvents && !goesOnWithoutEvents
}

const (
	batchSize     = 32 // how many nodes or packets are prefetched together
	pairsPerBatch = batchSize / 2
)

// runRound runs the steps that the comment of rounds lists.
func (r *rounds) runRound() {
	s := r.sim
	r.heldOver, r.nextRound = r.nextRound, r.heldOver
	r.nextRound.len = 0
	due := r.applyExternal()

	// The packets from the previous round arrive as if they were sent now.
	r.phase = phaseContacts
	for i := range r.heldOver.len {
		held := r.heldOver.at(i)
		list := r.listFor(held.packet.Kind)
		*list.add() = *held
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

	// Clients come last, so that their messages begin to spread in the next round.
	r.phase = phaseExternal
	for _, e := range r.requests {
		s.serveClient(e.to, int(e.index))
	}
	r.requests = r.requests[:0]
}

// shuffle gives the same order as rand.Shuffle. It first draws the positions for a batch of swaps, and then makes these
// swaps, so that the processor can fetch the timers of the batch in parallel.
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

// applyExternal empties the queue up to this round. It applies the faults, saves the requests from clients for the end
// of the round, and returns the timers that fire.
func (r *rounds) applyExternal() []nodeTimer {
	s := r.sim

	var bypassing []nodeTimer
	if len(r.nextTimers) > 0 && r.nextTimersAt <= s.now {
		bypassing = r.nextTimers
		r.nextTimers = r.spareTimers[:0]
		r.spareTimers = bypassing
	}

	r.due = r.due[:0]
	for s.queue.due(s.now) {
		e := s.queue.pop()
		switch e.from {
		case fromClient:
			r.requests = append(r.requests, *e)
		case fromTimeline:
			s.faults.apply(&s.cfg.Faults[e.index])
		default:
			r.due = append(r.due, e.timer())
		}
	}

	if len(r.due) == 0 {
		return bypassing // without copying them
	}
	r.due = append(r.due, bypassing...)
	return r.due
}

// receiveAll lets all packets of a list arrive, including the packets that are added to the list meanwhile.
func (r *rounds) receiveAll(l *blocks[packetInFlight]) {
	s := r.sim
	for i := 0; i < l.len && !r.cancelled(); i++ {
		if i%batchSize == 0 && l.len-i > 1 && s.prefetcher.on {
			s.prefetcher.packets(l.batch(i))
		}

		p := l.at(i)
		switch {
		case s.hasFaults() && (s.faults.silent(p.to) || s.faults.hasBrokenSince(p.from, p.to, p.breakCount)):
			s.lose(p.from, p.to, &p.packet)
		case s.faults.isPaused(p.to):
			*r.nextRound.add() = *p // the packet waits for the next round
		default:
			s.receive(p.from, p.to, &p.packet)
		}
	}
	l.len = 0
}
