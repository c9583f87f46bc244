package search

import (
	"cmp"
	"context"
	"sync"
	"time"

	"gossip/internal/base/text"
)

// maxOverloadsAlone is the number of inconclusive runs in a row at which the search gives up. A run counts only if it
// began when the search had already slowed down to one run at a time.
const maxOverloadsAlone = 2

// exploration runs the drawn cases until one fails. One goroutine owns it.
type exploration struct {
	*searcher
	drawn   int      // the number of cases drawn so far
	pending []*trial // the runs to repeat
	running int      // the number of runs in progress

	passes         []testCase // the cases that have passed
	repeated       int        // the number of inconclusive runs that were repeated
	overloadsAlone int        // the inconclusive runs since the last pass that count toward maxOverloadsAlone
	lastOverload   *trial     // the run after which the search gave up; nil if it has not given up

	// shrinking is the shrinking of a suspect, or nil. A suspect is a run that has stalled, but has not failed yet.
	shrinking *shrinking
}

// shrinking is a call of searcher.shrink that is in progress.
type shrinking struct {
	number int // the number of the run that is being shrunk
	cancel context.CancelFunc
	result chan repeats
}

// run returns the first run that fails, or nil if all pass or the search gives up. Before it returns, it cancels the
// other runs, but not the shrinking.
func (e *exploration) run(ctx context.Context) (*trial, error) {
	runsCtx, cancel := context.WithCancel(ctx)
	var runs sync.WaitGroup
	defer runs.Wait()
	defer cancel()

	ended := make(chan *trial, e.Parallel())
	suspects := make(chan *trial) // runs that are still going, but have stalled for the short recovery time
	runCase := func(planned *trial) {
		onStall := func() {
			select {
			case suspects <- planned:
			case <-runsCtx.Done():
			}
		}
		t := e.try(runsCtx, planned.testCase, longRecovery, onStall)
		t.number = planned.number
		ended <- t
	}

	for len(e.passes) < e.Runs && e.lastOverload == nil {
		for next := e.next(); next != nil; next = e.next() {
			runs.Go(func() { runCase(next) })
		}

		select {
		case t := <-suspects:
			e.shrinkSuspect(ctx, t)
		case t := <-ended:
			switch t.outcome {
			case aborted:
				return nil, cmp.Or(ctx.Err(), t.err)
			case failed:
				return t, nil
			}
			e.handleEnd(t)
		}
	}
	return nil, nil
}

// next returns the run to begin now, or nil. No run begins during a shrinking, so that the shrinking gets the machine.
func (e *exploration) next() (t *trial) {
	switch {
	case e.running >= e.currentSlots() || e.shrinking != nil:
		return nil
	case len(e.pending) > 0:
		t = e.pending[0]
		e.pending = e.pending[1:]
	case e.drawn < e.Runs:
		e.drawn++
		t = &trial{testCase: e.draw(e.drawn), number: e.drawn}
	default:
		return nil
	}
	e.running++
	return t
}

// handleEnd handles a run that has ended without failing.
func (e *exploration) handleEnd(t *trial) {
	e.running--
	if e.shrinking != nil && e.shrinking.number == t.number {
		e.stopShrinking()
		e.report(asMilestone, "run %d has not failed; the search goes on", t.number)
	}

	switch t.outcome {
	case passed:
		e.passes = append(e.passes, t.testCase)
		e.overloadsAlone = 0
		e.reportPasses()
	case noSuccess: // repeat the case without its faults
		t.faults = nil
		e.pending = append(e.pending, t)
	case overloaded:
		if t.wasAlone {
			e.overloadsAlone++
		}
		if e.overloadsAlone == maxOverloadsAlone {
			e.lastOverload = t
			return
		}
		e.pending = append(e.pending, t)
		e.repeated++
		e.report(asMilestone, "run %d is inconclusive, because the machine was overloaded; it will be repeated",
			t.number)
	}
}

// reportPasses reports how many runs have passed. Each further tenth of the runs is a milestone, except the last.
func (e *exploration) reportPasses() {
	count := len(e.passes)
	tenths := func(passes int) int { return passes * 10 / e.Runs }
	isMilestone := tenths(count) > tenths(count-1) && count < e.Runs
	e.report(isMilestone, "%s of %s passed", text.Thousands(count), text.Count(e.Runs, "run"))
}

// shrinkSuspect begins to shrink a run that is stalled, unless another run is being shrunk.
func (e *exploration) shrinkSuspect(ctx context.Context, t *trial) {
	if e.shrinking != nil {
		return
	}
	e.report(asMilestone, "run %d is a suspect: its reads have made no progress for %v; it fails after %v", t.number,
		e.recovery(shortRecovery).Round(time.Second), e.recovery(longRecovery))

	ctx, cancel := context.WithCancel(ctx)
	s := &shrinking{number: t.number, cancel: cancel, result: make(chan repeats, 1)}
	e.shrinking = s
	go func() { s.result <- e.shrink(ctx, t.testCase) }() // stopShrinking or shrinkFailure waits for this goroutine
}

func (e *exploration) stopShrinking() {
	if s := e.shrinking; s != nil {
		s.cancel()
		<-s.result
		e.shrinking = nil
	}
}

// shrinkFailure returns the shrunk case for first, the first run that has failed. If a suspect is being shrunk,
// shrinkFailure waits for the result. It uses that result if the suspect was first itself, or if the result also fails
// and is no larger than first. Otherwise it shrinks first.
func (e *exploration) shrinkFailure(ctx context.Context, first *trial) repeats {
	if s := e.shrinking; s != nil {
		defer s.cancel()
		e.shrinking = nil
		r := <-s.result

		isNoLarger := r.nodes <= first.nodes && len(r.faultTexts()) <= len(first.faultTexts())
		if s.number == first.number || (r.failures > 0 && isNoLarger) {
			return r
		}
	}
	return e.shrink(ctx, first.testCase)
}
