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
	logs     string // the log directory; removed unless the run has failed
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

// symptom says how a run has failed: the kind of its first problem, or "error" if the program broke the protocol.
type symptom string

func symptomOf(r *judge.Result, err error) symptom {
	if err != nil {
		return "error"
	}

	// A lack of success mostly follows from the next problem, if there is one.
	first := r.Problems[0]
	if first.Kind == verdict.NoSuccess {
		first = r.Problems[len(r.Problems)-1]
	}
	return symptom(first.Kind)
}

func (t *trial) symptom() symptom { return symptomOf(t.result, t.err) }

// tryPatiently makes a run that decides the verdict: it fails only when a stall reaches the limit. It calls onStall
// after each round of incomplete reads.
func (s *searcher) tryPatiently(ctx context.Context, c testCase, onStall func(judge.Stall)) *trial {
	var lastStall time.Duration // the length of the stall at the latest round of incomplete reads
	t := s.try(ctx, c, s.patientWaits(), func(stall judge.Stall) time.Duration {
		if stall.Length < lastStall { // the reads have made progress, which has ended the previous stall
			s.learnPace(lastStall, 0)
		}
		lastStall = stall.Length
		onStall(stall)
		return s.stallLimit()
	})

	// A run that passed has recovered from its last stall too. Ignore a time of three quarters of the limit or more,
	// because the run may then have recovered only by luck, or only through its final reads.
	if t.outcome == passed {
		usual := func(d time.Duration) time.Duration {
			if 4*d >= 3*s.stallLimit() {
				return 0
			}
			return d
		}
		recovery := time.Duration(t.result.RecoveryMS * float64(time.Millisecond))
		s.learnPace(usual(lastStall), usual(recovery))
	}
	return t
}

// try runs a case. For patience, which may be nil, see judge.Config.Patience.
func (s *searcher) try(ctx context.Context, c testCase, w waits, patience func(judge.Stall) time.Duration) *trial {
	t := &trial{testCase: c, wasAlone: s.currentSlots() == 1}
	cfg, err := s.config(c)
	if err == nil {
		t.logs, err = os.MkdirTemp(s.logs, "")
	}
	if err != nil {
		t.outcome = aborted
		t.err = err
		return t
	}

	cfg.Recovery = w.recovery
	cfg.Timeout = w.timeout
	cfg.Patience = patience
	s.judgeTrial(ctx, t, cfg)
	t.outcome = t.classify(ctx)
	if t.outcome != failed {
		_ = os.RemoveAll(t.logs) // if this fails, Run removes the parent directory later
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
