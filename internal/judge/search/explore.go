package search

import (
	"cmp"
	"context"
	"sync"
	"time"

	"gossip/internal/base/text"
)

// maxOverloadsAlone is how many runs in a row may be inconclusive although each had the search to itself.
const maxOverloadsAlone = 2

// exploration makes the drawn runs until one fails. One goroutine owns it.
type exploration struct {
	*searcher
	drawn   int
	pending []*trial // to be made again
	running int

	passes         []testCase
	repeated       int    // runs that were inconclusive
	overloadsAlone int    // see maxOverloadsAlone
	lastOverload   *trial // nil unless the search has given up

	shrinking *shrinking // of a run that is stalled; nil if there is none
}

// shrinking is a call of searcher.shrink that is under way.
type shrinking struct {
	number int // of the run
	cancel context.CancelFunc
	result chan repeats
}

// run returns the first run that fails, or nil if all pass or the search gives up. It ends the other runs, but not the
// shrinking.
func (e *exploration) run(ctx context.Context) (*trial, error) {
	runsCtx, cancel := context.WithCancel(ctx)
	var runs sync.WaitGroup
	defer runs.Wait()
	defer cancel()
	ended, suspects := make(chan *trial, e.Parallel()), make(chan *trial)
	for len(e.passes) < e.Runs && e.lastOverload == nil {
		for next := e.next(); next != nil; next = e.next() {
			runs.Go(func() {
				t := e.try(runsCtx, next.testCase, true, func() {
					select {
					case suspects <- next:
					case <-runsCtx.Done():
					}
				})
				t.number = next.number
				ended <- t
			})
		}
		select {
		case t := <-suspects:
			e.suspect(ctx, t)
		case t := <-ended:
			switch t.outcome {
			case aborted:
				return nil, cmp.Or(ctx.Err(), t.err)
			case failed:
				return t, nil
			}
			e.count(t)
		}
	}
	return nil, nil
}

// next returns the run to begin now, or nil. The shrinking needs the machine more than further cases do.
func (e *exploration) next() (t *trial) {
	switch {
	case e.running >= e.currentSlots() || e.shrinking != nil:
		return nil
	case len(e.pending) > 0:
		t, e.pending = e.pending[0], e.pending[1:]
	case e.drawn < e.Runs:
		e.drawn++
		t = &trial{testCase: e.draw(e.drawn), number: e.drawn}
	default:
		return nil
	}
	e.running++
	return t
}

// count handles a run that has not failed.
func (e *exploration) count(t *trial) {
	if e.running--; e.shrinking != nil && e.shrinking.number == t.number {
		e.stopShrinking()
		e.report(true, "run %d has not failed; the search goes on", t.number)
	}
	switch t.outcome {
	case passed:
		e.passes, e.overloadsAlone = append(e.passes, t.testCase), 0
		const milestones = 10
		count := len(e.passes)
		isMilestone := count*milestones/e.Runs > (count-1)*milestones/e.Runs && count < e.Runs
		e.report(isMilestone, "%s of %s passed", text.Thousands(count), text.Count(e.Runs, "run"))
	case empty:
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
		e.pending, e.repeated = append(e.pending, t), e.repeated+1
		e.report(true, "run %d is inconclusive, because the machine was overloaded; it will be repeated", t.number)
	}
}

// suspect begins to shrink a run that is stalled, unless another one is being shrunk.
func (e *exploration) suspect(ctx context.Context, t *trial) {
	if e.shrinking != nil {
		return
	}
	e.report(true, "run %d is a suspect: its reads have made no progress for %v; it fails after %v", t.number,
		e.recovery(false).Round(time.Second), e.recovery(true))
	ctx, cancel := context.WithCancel(ctx)
	s := &shrinking{number: t.number, cancel: cancel, result: make(chan repeats, 1)}
	e.shrinking = s
	go func() { s.result <- e.shrink(ctx, t.testCase) }() // stopShrinking or shrunk waits for it
}

func (e *exploration) stopShrinking() {
	if s := e.shrinking; s != nil {
		s.cancel()
		<-s.result
		e.shrinking = nil
	}
}

// shrunk returns the small case for a run that has failed. That of another suspect will do if it fails too, and
// is no larger than this run.
func (e *exploration) shrunk(ctx context.Context, first *trial) repeats {
	if s := e.shrinking; s != nil {
		defer s.cancel()
		e.shrinking = nil
		r := <-s.result
		isNoLarger := r.nodes <= first.nodes && len(r.faultTexts()) <= len(first.faultTexts())
		if s.number == first.number || r.failures > 0 && isNoLarger {
			return r
		}
	}
	return e.shrink(ctx, first.testCase)
}
