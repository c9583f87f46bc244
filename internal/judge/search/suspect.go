package search

import (
	"context"
	"strings"
	"sync/atomic"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/judge"
)

// suspect is a run that has stalled but has not failed yet, and that is being shrunk meanwhile.
type suspect struct {
	number      int         // the number of the run
	isAnnounced atomic.Bool // the user has been told what is wrong with the run so far
	cancel      context.CancelFunc
	shrunk      chan shrunk // gets the result of the shrinking
}

// handleStall makes a stalled run the suspect, unless another run is. It announces the suspect when the stall has
// lasted twice as long, so that a correct program that is merely slow rarely causes an announcement.
func (e *exploration) handleStall(ctx context.Context, t *trial, stall judge.Stall) {
	if e.suspect == nil && stall.Length >= e.suspectStall() {
		var sought symptom
		stall.Inspect(func(r *judge.Result) { sought = symptomOf(r, nil) })
		e.beginShrinking(ctx, t, sought)
	}

	isSuspect := e.suspect != nil && e.suspect.number == t.number
	if isSuspect && !e.suspect.isAnnounced.Load() && stall.Length >= 2*e.suspectStall() {
		e.announce(t, stall)
	}
}

func (e *exploration) beginShrinking(ctx context.Context, t *trial, sought symptom) {
	ctx, cancel := context.WithCancel(ctx)
	s := &suspect{number: t.number, cancel: cancel, shrunk: make(chan shrunk, 1)}
	e.suspect = s

	// clearSuspect or shrinkFailure waits for this goroutine.
	go func() {
		result := e.shrink(ctx, t.testCase, sought, s.isAnnounced.Load)
		if s.isAnnounced.Load() && ctx.Err() == nil && !e.hasFailed.Load() {
			e.report(asMilestone, "while the verdict is pending, %s:\n%s", result.describe("a"),
				foldCommand(e.repeatCommand(result)))
		}
		s.shrunk <- result
	}()
}

// announce reports what is wrong with a stalled run so far.
func (e *exploration) announce(t *trial, stall judge.Stall) {
	var problems strings.Builder
	stall.Inspect(func(r *judge.Result) { r.WriteProblems(text.Page{Writer: &problems}) })

	left := (e.stallLimit() - stall.Length).Round(time.Second)
	e.report(asMilestone, "run %d will fail in %v unless it recovers; shrinking it meanwhile. So far:\n%s", t.number,
		left, problems.String())
	e.suspect.isAnnounced.Store(true)
}

// clearSuspect ends the shrinking of the suspect, if there is one.
func (e *exploration) clearSuspect() {
	if s := e.suspect; s != nil {
		s.cancel()
		<-s.shrunk
		e.suspect = nil
	}
}

// shrinkFailure returns the shrunk case for first, the first run that has failed. It uses the shrinking of the suspect
// if it can, and otherwise shrinks first.
func (e *exploration) shrinkFailure(ctx context.Context, first *trial) shrunk {
	e.hasFailed.Store(true)
	isAnnounced := e.suspect != nil && e.suspect.isAnnounced.Swap(true)
	if !isAnnounced {
		e.report(asMilestone, "run %d fails (%s); shrinking it, or press Ctrl-C to see it now", first.number,
			first.symptom())
	}

	if s := e.suspect; s != nil {
		result := <-s.shrunk
		s.cancel()
		e.suspect = nil
		if e.standsFor(result, s.number, first) {
			return result
		}
	}
	return e.shrink(ctx, first.testCase, first.symptom(), func() bool { return true })
}

// standsFor reports whether the shrunk form of the run with the given number shows the failure of first. It does not
// if another run has since passed with a longer recovery than the quick runs had: they may have been too short.
func (e *exploration) standsFor(result shrunk, number int, first *trial) bool {
	if result.sought != first.symptom() || result.waits.recovery < e.currentPace().longestRecovery {
		return false
	}

	isNoLarger := result.nodes <= first.nodes && len(result.faultTexts()) <= len(first.faultTexts())
	return number == first.number || (result.example != nil && isNoLarger)
}
