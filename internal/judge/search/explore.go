package search

import (
	"cmp"
	"context"
	"sync"
	"sync/atomic"

	"gossip/internal/base/text"
	"gossip/internal/judge"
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
	hasGivenUp     bool       // overloadsAlone has reached maxOverloadsAlone

	// unsettled is the inconclusive run that keeps the search from passing, or nil. That is the first one that got as
	// far as its workload, or else the one after which the search gave up.
	unsettled *trial

	suspect   *suspect    // nil if there is none
	hasFailed atomic.Bool // a run has failed, so the verdict is no longer pending
}

// stalledRun is a run that waits until the exploration has looked at its stall.
type stalledRun struct {
	*trial
	stall   judge.Stall
	handled chan struct{}
}

// run returns the first run that fails, or nil if all pass or the search gives up. Before it returns, it cancels the
// other runs, but not the shrinking.
func (e *exploration) run(ctx context.Context) (*trial, error) {
	runsCtx, cancel := context.WithCancel(ctx)
	var runs sync.WaitGroup
	defer runs.Wait()
	defer cancel()

	ended := make(chan *trial, e.Parallel())
	stalls := make(chan stalledRun)
	runCase := func(planned *trial) {
		t := e.tryPatiently(runsCtx, planned.testCase, func(stall judge.Stall) {
			run := stalledRun{trial: planned, stall: stall, handled: make(chan struct{})}
			select {
			case stalls <- run:
				<-run.handled
			case <-runsCtx.Done():
			}
		})
		t.number = planned.number
		ended <- t
	}

	for len(e.passes) < e.Runs && !e.hasGivenUp {
		for next := e.next(); next != nil; next = e.next() {
			runs.Go(func() { runCase(next) })
		}

		select {
		case run := <-stalls:
			e.handleStall(ctx, run.trial, run.stall)
			close(run.handled)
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

// next returns the run to begin now, or nil. No run begins while there is a suspect, so that
// the shrinking gets the machine.
func (e *exploration) next() (t *trial) {
	switch {
	case e.running >= e.currentSlots() || e.suspect != nil:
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
	if s := e.suspect; s != nil && s.number == t.number {
		e.clearSuspect()
		if s.isAnnounced.Load() && t.outcome == passed {
			e.report(asMilestone, "run %d has recovered; the search goes on", t.number)
		}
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
		e.handleOverload(t)
	}
}

// handleOverload repeats an inconclusive run, unless the search gives up. If the repetition fails, that settles the
// run. If it passes, that settles nothing: a bug need not show in every run of a case.
func (e *exploration) handleOverload(t *trial) {
	if t.wasAlone {
		e.overloadsAlone++
	}
	e.hasGivenUp = e.overloadsAlone == maxOverloadsAlone
	if t.hasBegun || e.hasGivenUp {
		e.unsettled = cmp.Or(e.unsettled, t)
	}
	if e.hasGivenUp {
		return
	}

	e.pending = append(e.pending, t)
	e.repeated++
	e.report(asMilestone, "run %d is inconclusive, because the machine was overloaded; it will be repeated", t.number)
}

// reportPasses reports how many runs have passed. Each further tenth of the runs is a milestone, except the last,
// and except while there is a suspect.
func (e *exploration) reportPasses() {
	count := len(e.passes)
	tenths := func(passes int) int { return passes * 10 / e.Runs }
	isMilestone := tenths(count) > tenths(count-1) && count < e.Runs && e.suspect == nil
	e.report(isMilestone, "%s of %s passed", text.Thousands(count), text.Count(e.Runs, "run"))
}
