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
	number int // the number of the case in the search; 0 for a run of the shrinking

	outcome  outcome
	result   *judge.Result // nil if there is an error
	err      error
	logs     string // the log directory of a run with the long recovery; removed unless the run has failed
	hasBegun bool   // the setup has succeeded
	wasAlone bool   // the search allowed only one run at a time when this run began
}

type outcome uint8

const (
	passed     outcome = iota
	failed             // the run is invalid, or the program broke the protocol
	overloaded         // the run is inconclusive
	noSuccess          // the faults let no write succeed, which can happen to a correct program
	aborted            // the search cannot go on
)

// try runs a case with the long or the short recovery. If onStall is not nil, try calls it once when the run has
// stalled for the time of the short recovery.
func (s *searcher) try(ctx context.Context, c testCase, isLong bool, onStall func()) *trial {
	t := &trial{testCase: c, wasAlone: s.currentSlots() == 1}
	cfg, err := s.config(c)
	if isLong && err == nil {
		t.logs, err = os.MkdirTemp(s.logs, "")
	}
	if err != nil {
		t.outcome = aborted
		t.err = err
		return t
	}

	var lastStall time.Duration // the length of the stall at the latest round of incomplete reads
	cfg.Recovery = s.recovery(isLong)
	cfg.Patience = func(current judge.Stall) time.Duration {
		stall := current.Length
		if stall < lastStall { // the reads have made progress, which has ended the previous stall
			s.learnStall(lastStall)
		}
		lastStall = stall
		if stall >= s.recovery(shortRecovery) && onStall != nil {
			onStall()
			onStall = nil
		}
		return s.recovery(isLong)
	}

	s.judgeTrial(ctx, t, cfg)
	t.outcome = t.classify(ctx)
	if t.outcome != failed && t.logs != "" {
		_ = os.RemoveAll(t.logs) // if this fails, Run removes the parent directory later
	}

	// A run that passed has recovered from its last stall too. Ignore that stall if it took three quarters of the
	// recovery time or more, because the run may then have recovered only by luck.
	if t.outcome == passed && 4*lastStall < 3*s.recovery(isLong) {
		s.learnStall(lastStall)
	}

	// A run that ended with an error has no counts, so assume that it has dropped messages.
	if t.outcome != aborted && (t.err != nil || t.result.Messages.Dropped > 0) {
		s.hasDropped.Store(true)
	}

	s.learnLoad(t.outcome)
	return t
}

// judgeTrial makes the run of a trial, and sets its result or its error.
func (s *searcher) judgeTrial(ctx context.Context, t *trial, cfg judge.Config) {
	// Hold the semaphore until the workload begins, or until the run ends if its setup fails. The wait cannot last
	// forever, because the runs that hold the semaphore end with ctx.
	s.setups <- struct{}{}
	endSetup := sync.OnceFunc(func() { <-s.setups })
	defer endSetup()

	cfg.Began = func() {
		t.hasBegun = true
		endSetup()
	}
	t.result, t.err = s.Judge(ctx, cfg, t.logs)
}

func (t *trial) classify(ctx context.Context) outcome {
	isRealProblem := func(p verdict.Problem) bool { return p.Kind != verdict.NoSuccess }
	switch {
	case ctx.Err() != nil, errors.Is(t.err, problem.Invalid): // problem.Invalid is a usage error, not an invalid run
		return aborted
	case errors.Is(t.err, problem.Inconclusive):
		return overloaded
	case t.err != nil:
		return failed
	case t.result.Outcome == judge.Inconclusive:
		return overloaded
	case t.result.IsValid:
		return passed
	case len(t.faults) > 0 && !slices.ContainsFunc(t.result.Problems, isRealProblem):
		return noSuccess
	}
	return failed
}

// learnStall takes note of a stall that the program has recovered from.
func (s *searcher) learnStall(stall time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.longestStall = max(s.longestStall, stall)
}

// learnLoad adapts the number of slots to the machine: it halves them after an overloaded run, and otherwise adds one.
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
