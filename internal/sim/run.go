package sim

import (
	"cmp"
	"context"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

// Run makes one run. If the context ends first, it returns the context's error.
func Run(ctx context.Context, cfg Config) (Result, error) { return NewWorker().Run(ctx, cfg) }

// Worker makes one run after the other and reuses its memory. Only one goroutine may use it.
type Worker struct {
	sim      *simulation
	progress runProgress
}

func NewWorker() *Worker { return &Worker{sim: new(simulation)} }

func (w *Worker) Run(ctx context.Context, cfg Config) (Result, error) {
	if err := cfg.Validate(); err != nil {
		return Result{}, err
	}
	s := w.sim
	s.progress = &w.progress
	if !cfg.Protocol.Info().IsAdded {
		return s.run(ctx, cfg)
	}
	if err := TryOnce(ctx, cfg.Protocol); err != nil {
		return Result{}, err
	}
	var r Result
	err := s.runGuarded(ctx, cfg, func() (err error) {
		if r, err = s.run(ctx, cfg); err != nil {
			return err
		}
		return s.guard.checkEnd(r.End)
	})
	if err != nil {
		w.sim = new(simulation) // a protocol that hangs still uses the old one
		return Result{}, err
	}
	return r, nil
}

func (s *simulation) run(ctx context.Context, cfg Config) (Result, error) {
	if err := s.prepare(ctx, cfg); err != nil {
		return Result{}, err
	}
	if err := s.start(ctx); err != nil {
		return Result{}, err
	}
	run := s.runQueue
	if cfg.Rounds.Synchronous {
		run = s.rounds.run
	}
	end, err := run(ctx)
	s.batches.flush()
	if err := cmp.Or(err, ctx.Err()); err != nil {
		return Result{}, err
	}
	r := Result{End: end}
	s.setMetrics(&r)
	return r, nil
}

// Node returns a node of the current or last run, for an Observer or for what the metrics do not measure. The
// caller must not change it.
func (w *Worker) Node(id gossip.NodeID) *gossip.Node { return &w.sim.nodes[id-1] }

// asyncCarrier puts packets into the queue, with the latency of their link.
type asyncCarrier simulation

func (c *asyncCarrier) carry(from, to uint32, p *gossip.Packet) {
	s := (*simulation)(c)
	s.queue.push(event{
		at:   s.links.arrivalTime(from, to, s.now),
		from: from, to: to, index: s.packets.put(p), breakCount: s.faults.breakCount,
	})
}

// contextCheckEvery is how many events or nodes we handle between two checks of the context. An event with a long
// text or a large model can take milliseconds.
const contextCheckEvery = 64

func (s *simulation) runQueue(ctx context.Context) (trace.End, error) {
	until := int64(s.cfg.until())
	if s.worksInCycles() {
		s.queue.push(event{at: int64(RoundLength(s.cfg.Protocol)), from: fromClock})
	}
	for events := 0; s.queue.len > 0; events++ {
		if events%contextCheckEvery == 0 && ctx.Err() != nil {
			return "", ctx.Err()
		}
		if events%progressEvery == 0 {
			s.noteProgress()
		}
		if s.isOver() {
			return s.endReason(), nil
		}
		if !s.queue.due(until) {
			s.now = until
			return trace.Expired, nil
		}
		e := s.queue.pop()
		s.now = e.at
		switch {
		case e.from == fromClient:
			s.publish(e.to, int(e.index))
		case e.from == fromTimeline:
			s.batches.flush()
			s.faults.apply(&s.cfg.Faults[e.index])
		case e.from == fromClock:
			if end := s.endCycle(); end != "" {
				return end, nil
			}
		default:
			s.handleNodeEvent(e)
		}
	}
	return s.endReason(), nil
}

// handleNodeEvent handles a timer, or the next stage of a packet.
func (s *simulation) handleNodeEvent(e *event) {
	switch {
	case e.from == fromUplink:
		s.uplinks.wake(e.to)
	case e.from == fromBatches:
		s.batches.isAwaited = false
		s.batches.flush()
	case e.from == fromProcessing:
		s.finishProcessing(e.index)
	case e.index < 0:
		s.fireTimer(nodeTimer{e.to, e.index, e.breakCount})
	default:
		s.arrive(e)
	}
}

// arrive passes a packet to its receiver, unless the link broke meanwhile. It waits for a paused one.
func (s *simulation) arrive(e *event) {
	p := s.packets.packet(e.index)
	switch f := &s.faults; {
	case f.dead != nil && (f.silent(e.to) || f.lost(e.from, e.to, e.breakCount)):
		s.lose(e.from, e.to, p)
	case f.isPaused(e.to):
		later := *e
		f.waiting = append(f.waiting, func() { s.arrive(&later) })
		return
	case s.processing.on && s.startProcessing(e, p):
		return
	default:
		s.receive(e.from, e.to, p)
	}
	s.packets.release(e.index)
}

// isOver reports whether nothing can change any more. The caller notices itself when the queue is empty.
// But a node that does not learn of a fault may ask an unreachable peer for ever. Such a run is over when
// all live nodes have all messages.
func (s *simulation) isOver() bool {
	switch {
	case s.stateSpreads():
		return false
	case s.members.on:
		return s.membersAreDone()
	case s.pending() || s.worksInCycles():
		return false
	case s.active.givesUp:
		return s.tally.covered() || s.now >= s.active.nextCheck && s.hasGivenUp()
	case s.active.endless:
		return s.tally.covered() || s.now >= s.active.nextCheck && s.stuck()
	case s.active.counted:
		return s.tally.nothingInFlight() &&
			(s.active.count == 0 || s.now >= s.active.nextCheck && s.noneReachable())
	}
	unnoticedFault := len(s.faults.active) > 0 || s.faults.breakCount > 0 && !s.faults.standingLinks
	neverRests := unnoticedFault || len(s.cfg.Writes) > 0
	return neverRests && s.tally.copiesInFlight == 0 && (s.tally.covered() || s.isCutOff()) && !s.copiesLinger()
}

// isCutOff reports whether the nodes that lack a message have waited long for it, behind nodes that do not pass
// it on.
func (s *simulation) isCutOff() bool {
	return s.audience.isPartial && s.now >= s.active.nextCheck && s.stuck()
}

// copiesLinger reports whether a live node holds copies back. It is for protocols that only react.
func (s *simulation) copiesLinger() bool { return s.links.lingers && s.anyActive() }

// endReason returns why a run ended in which nothing can change any more.
func (s *simulation) endReason() trace.End {
	switch t := &s.tally; {
	case t.incomplete == 0 && t.accepted > 0 && s.audience.living > 0:
		return trace.Covered
	case t.incomplete > t.heldByNone && (s.active.endless && !s.active.givesUp || s.active.count > 0):
		return trace.Stuck
	}
	return trace.Quiet
}
