package search

import (
	"context"
	"errors"
	"os"
	"slices"
	"sync"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/judge"
	"gossip/internal/judge/verdict"
)

// trial is one run of a case.
type trial struct {
	testCase
	number int // of the case in the search; 0 for one of the shrinking

	outcome  outcome
	result   *judge.Result // nil if there is an error
	err      error
	logs     string // "" unless it has failed with the long recovery
	hasBegun bool   // its setup has succeeded
	wasAlone bool   // it began when the machine had only one slot
}

type outcome uint8

const (
	passed     outcome = iota
	failed             // the run is invalid, or the program broke the protocol
	overloaded         // the run is inconclusive
	empty              // its faults let no write succeed, which a correct program may do
	aborted            // the search cannot go on
)

// try makes a run with the long recovery, or else with the short one. It calls suspect once if the run is stalled for
// the time of the short one. That may be nil.
func (s *searcher) try(ctx context.Context, c testCase, isLong bool, suspect func()) *trial {
	t := &trial{testCase: c, wasAlone: s.currentSlots() == 1}
	cfg, err := s.config(c)
	if isLong && err == nil {
		t.logs, err = os.MkdirTemp(s.logs, "")
	}
	if err != nil {
		t.outcome, t.err = aborted, err
		return t
	}
	var lastStall time.Duration
	cfg.Recovery = s.recovery(isLong)
	cfg.Patience = func(stall time.Duration) time.Duration {
		if stall < lastStall {
			s.learnStall(lastStall)
		}
		if lastStall = stall; stall >= s.recovery(false) && suspect != nil {
			suspect()
			suspect = nil
		}
		return s.recovery(isLong)
	}
	s.setups <- struct{}{} // the runs that hold it end with ctx
	endSetup := sync.OnceFunc(func() { <-s.setups })
	cfg.Began = func() {
		t.hasBegun = true
		endSetup()
	}
	t.result, t.err = s.Judge(ctx, cfg, t.logs)
	endSetup()
	if t.outcome = t.classify(ctx); t.outcome != failed && t.logs != "" {
		_ = os.RemoveAll(t.logs) // Run tries again
	}
	// A run that passes only at the end of its recovery may have been lucky rather than slow.
	if t.outcome == passed && 4*lastStall < 3*s.recovery(isLong) {
		s.learnStall(lastStall)
	}
	if t.outcome != aborted && (t.err != nil || t.result.Messages.Dropped > 0) {
		s.hasDropped.Store(true)
	}
	s.learnLoad(t.outcome)
	return t
}

func (t *trial) classify(ctx context.Context) outcome {
	showsSomething := func(p verdict.Problem) bool { return p.Kind != verdict.NoSuccess }
	switch {
	case ctx.Err() != nil, errors.Is(t.err, problem.Invalid):
		return aborted
	case errors.Is(t.err, problem.Inconclusive), t.err == nil && t.result.Outcome == judge.Inconclusive:
		return overloaded
	case t.err != nil:
		return failed
	case t.result.IsValid:
		return passed
	case len(t.faults) > 0 && !slices.ContainsFunc(t.result.Problems, showsSomething):
		return empty
	}
	return failed
}

func (s *searcher) learnStall(stall time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.slowest = max(s.slowest, stall)
}

// learnLoad adapts the slots to the machine.
func (s *searcher) learnLoad(o outcome) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if o == overloaded {
		s.slots = max(s.slots/2, 1)
	} else {
		s.slots = min(s.slots+1, s.Parallel())
	}
}

// summary says in one line why a run did not pass.
func (t *trial) summary() string { return judge.Summarize(t.result, t.err) }
