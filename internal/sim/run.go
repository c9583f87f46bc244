package sim

import (
	"cmp"
	"context"

	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
)

// Run simulates one run. If the context ends first, Run returns the context's error.
func Run(ctx context.Context, cfg runspec.Config) (measure.Result, error) {
	return NewWorker().Run(ctx, cfg)
}

// Worker simulates one run after another, and reuses its memory between them. Only one goroutine may use it.
type Worker struct {
	sim      *simulation
	progress runProgress
}

func NewWorker() *Worker { return &Worker{sim: new(simulation)} }

// Run is like the function Run, but reuses the memory of the worker's previous run.
func (w *Worker) Run(ctx context.Context, cfg runspec.Config) (measure.Result, error) {
	if err := cfg.Validate(); err != nil {
		return measure.Result{}, err
	}

	w.sim.progress = &w.progress
	r, err := w.sim.runChecked(ctx, cfg)
	if err != nil {
		w.sim = new(simulation) // if the user's code hangs, its goroutine still uses the old simulation
	}
	return r, err
}

// runChecked is run, with the checks that a user's protocol or membership needs.
func (s *simulation) runChecked(ctx context.Context, cfg runspec.Config) (measure.Result, error) {
	if !cfg.Protocol.HasUsersCode() {
		return s.run(ctx, cfg)
	}

	// A user's code is checked for mistakes, both in small trial runs and during this run.
	if err := TryOnce(ctx, cfg.Protocol); err != nil {
		return measure.Result{}, err
	}
	return s.runAndCheck(ctx, cfg, func(r measure.Result) error { return s.guard.checkEnd(r.End) })
}

func (s *simulation) run(ctx context.Context, cfg runspec.Config) (measure.Result, error) {
	if err := s.prepare(ctx, cfg); err != nil {
		return measure.Result{}, err
	}
	if err := s.start(ctx); err != nil {
		return measure.Result{}, err
	}

	r, err := s.runToEnd(ctx)
	if err != nil {
		return r, err
	}

	latest := r
	if s.members.hasEndedEarly && cfg.ObservesAfterEnd() {
		s.members.isObserving = true
		if latest, err = s.runToEnd(ctx); err != nil {
			return latest, err
		}
		r.TakeObservation(&latest)
	}

	s.setCurves(&r, &latest)
	return r, nil
}

// runToEnd handles events until the run ends, and returns the metrics at that time. The run can go on afterwards.
func (s *simulation) runToEnd(ctx context.Context) (measure.Result, error) {
	run := s.runQueue
	if s.cfg.Rounds.Synchronous {
		run = s.rounds.run
	}
	end, err := run(ctx)
	s.batches.flush()
	if err := cmp.Or(err, ctx.Err()); err != nil {
		return measure.Result{}, err
	}

	r := measure.Result{End: end, IdleFaults: s.faults.watch.Idle(s.cfg.Faults)}
	random := *s.nodeRandom
	if err := s.observers.measureTwice(&r); err != nil {
		return measure.Result{}, err
	}
	s.setMetrics(&r)
	*s.nodeRandom = random // a user's protocol may draw random numbers to measure a node

	if ctx.Err() != nil { // the metrics of the graph may be missing or wrong
		return measure.Result{}, ctx.Err()
	}
	return r, nil
}

// Node returns a node of the current or the last run. It is meant for an Observer, and for inspecting state that the
// metrics do not measure. The caller must not change the node.
func (w *Worker) Node(id gossip.NodeID) *gossip.Node { return &w.sim.nodes[id-1] }

// asyncCarrier puts packets into the queue, with the latency of their link.
type asyncCarrier simulation

func (c *asyncCarrier) carry(from, to uint32, p *gossip.Packet) {
	s := (*simulation)(c)
	s.queue.push(event{
		at:         s.links.arrivalTime(from, to, s.now),
		from:       from,
		to:         to,
		index:      s.packets.put(p),
		breakCount: s.faults.breakCount,
	})
}

// contextCheckEvery is how many events or nodes we handle between two checks of the context. An event with a long
// text or a large model can take milliseconds.
const contextCheckEvery = 64

// runQueue runs the asynchronous model: it handles the events of the queue in order, until the run ends.
func (s *simulation) runQueue(ctx context.Context) (trace.End, error) {
	until := int64(s.cfg.TimeLimit())
	if s.worksInCycles() {
		s.queue.push(event{at: int64(s.cfg.Protocol.RoundLength()), from: fromClock})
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
		for !s.queue.due(min(until, s.sampler.next)) {
			if s.sampler.next >= until {
				s.now = until
				return trace.Expired, nil
			}
			if err := s.sampler.sample(); err != nil {
				return "", err
			}
		}

		e := s.queue.pop()
		s.now = e.at
		switch {
		case e.from == fromClient:
			s.serveClient(e.to, int(e.index))
		case e.from == fromTimeline:
			s.batches.flush()
			s.sampler.countLiveTime()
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

// handleNodeEvent handles a node's timer, or an event that moves packets on: through an uplink, compression or
// processing, or to their receiver.
func (s *simulation) handleNodeEvent(e *event) {
	switch {
	case e.from == fromUplink:
		s.uplinks.wake(e.to)
	case e.from == fromBatches:
		s.batches.isFlushQueued = false
		s.batches.flush()
	case e.from == fromProcessing:
		s.finishProcessing(e.index)
	case e.isTimer():
		s.fireTimer(e.timer())
	default:
		s.arrive(e)
	}
}

// arrive passes a packet to its receiver, unless the link broke while the packet was in flight. If the receiver is
// paused, the packet waits until it resumes.
func (s *simulation) arrive(e *event) {
	p := s.packets.packet(e.index)
	f := &s.faults

	switch {
	case s.hasFaults() && (f.silent(e.to) || f.hasBrokenSince(e.from, e.to, e.breakCount)):
		s.lose(e.from, e.to, p)
	case f.isPaused(e.to):
		later := *e // the queue reuses the memory of e
		f.waiting = append(f.waiting, func() { s.arrive(&later) })
		return
	case s.processing.on:
		isHeld := s.startProcessing(e, p)
		if isHeld {
			return
		}
		s.receive(e.from, e.to, p)
	default:
		s.receive(e.from, e.to, p)
	}

	s.packets.release(e.index)
}

// isOver reports whether nothing can change any more. It does not detect an empty queue; the caller does that.
func (s *simulation) isOver() bool {
	switch {
	case s.stateSpreads():
		return false
	case s.members.on:
		return s.membersAreDone()
	case s.hasPendingInput() || s.worksInCycles() || s.cfg.RunsIdle():
		return false
	case s.active.givesUp:
		return (s.tally.covered() && s.hasFinishedSending()) || (s.isCheckDue() && s.hasGivenUp())
	case s.active.endless:
		if s.tally.covered() {
			return s.hasFinishedSending()
		}
		return s.isCheckDue() && s.hasFinishedSending() && s.stuck() // stuck comes last, because it delays the check
	case s.active.tracked:
		if !s.tally.nothingInFlight() {
			return false
		}
		return s.active.count == 0 || (s.isCheckDue() && s.noneReachable())
	}

	// The protocol only reacts to events, so its run normally ends when the queue is empty. But a node that does not
	// learn of a fault may ask an unreachable peer forever, and nodes with shared state never rest. Such a run is over
	// when the messages have spread as far as they can.
	hasUnnoticedFault := len(s.faults.active) > 0 || (s.faults.breakCount > 0 && !s.faults.standingLinks)
	neverRests := hasUnnoticedFault || len(s.cfg.Writes) > 0
	if !neverRests || s.tally.copiesInFlight != 0 {
		return false
	}
	return (s.tally.covered() || s.isCutOff()) && !s.copiesLinger()
}

// isCutOff reports whether the messages have long stopped spreading in a run whose audience is only a part of the
// nodes. Nodes outside the audience do not forward messages, so they can cut the other nodes off from each other.
func (s *simulation) isCutOff() bool {
	return s.audience.isPartial && s.isCheckDue() && s.stuck()
}

// copiesLinger reports whether a live node holds copies back for a batch. It is valid only for a protocol that merely
// reacts to events, whose nodes have no other reason to be active.
func (s *simulation) copiesLinger() bool { return s.links.lingers && s.anyActive() }

// endReason returns the reason for the end of a run in which nothing can change any more.
func (s *simulation) endReason() trace.End {
	t := &s.tally
	if t.incomplete == 0 && t.accepted > 0 && s.audience.live > 0 {
		return trace.Covered
	}

	missingMessageHasSource := t.incomplete > t.sourceless
	nodesKeepTrying := (s.active.endless && !s.active.givesUp) || s.active.count > 0
	if missingMessageHasSource && nodesKeepTrying {
		return trace.Stuck
	}
	return trace.Quiet
}
