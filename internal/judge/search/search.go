package search

import (
	"context"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"gossip/internal/judge"
)

// The defaults of a search.
const (
	DefaultRuns = 100
	// DefaultRecovery lets a node that retries every few seconds pass, with a wide margin.
	DefaultRecovery = time.Minute
	// DefaultTimeout lets a request outlast the faults of a run, so that a node may wait for its peers.
	DefaultTimeout = 30 * time.Second
)

// Options describes a search.
type Options struct {
	// Base is a valid config without faults and limits. The cases are drawn from its seed. Each case overrides the
	// settings of Base, except those that Fixed lists.
	Base  judge.Config
	Fixed Fixed

	Runs    int  // the number of runs that must pass
	Crashes bool // the cases may have crashes, which Maelstrom's challenges do not require a program to survive
	Cores   int  // the number of cores of the machine; see Parallel

	// RecordDir is the directory for the files of a failure. "" means a new directory in the working directory.
	RecordDir string

	// Judge makes a run. It keeps the logs of the run in the directory logs, unless that is "". It may be called
	// from any goroutine.
	Judge func(ctx context.Context, cfg judge.Config, logs string) (*judge.Result, error)

	// Progress is called with a description of what the search is doing. A milestone is a status that is worth
	// keeping on the screen. Calls do not overlap.
	Progress func(status string, isMilestone bool)
}

// Parallel returns how many runs may look for a failure at once. While a failure is being shrunk, up to twice as many
// runs can be under way. A run mostly waits, so a core can handle several. The overall limit bounds the memory of
// their processes.
func (o *Options) Parallel() int {
	const perCore, limit = 6, 16
	return min(perCore*o.Cores, limit)
}

// Fixed says which settings of Options.Base all runs keep.
type Fixed struct {
	// Topology holds the command-line arguments that give the topology, or is nil if the topology is not fixed. A
	// fixed topology also fixes the number of nodes.
	Topology []string

	Nodes, Duration, Rate, Concurrency, Latency, Loss bool

	Recovery bool // the recovery time does not grow for a slow program
	Timeout  bool // quick runs keep the timeout too
}

// searcher is the state of a search.
type searcher struct {
	Options
	logs string // a temporary directory, with a subdirectory for each run that keeps logs

	// setups is a semaphore that limits how many runs start their processes at once. Starting takes most of the CPU
	// time of a run, so many simultaneous starts would delay the other runs.
	setups chan struct{}

	hasDropped atomic.Bool // some run has dropped a message, or has ended with an error and so may have dropped one

	mu    sync.Mutex
	slots int // how many runs the machine can handle at once
	pace  pace
}

// Run searches for a failure. It returns an error if the program cannot be run or fails its setup, or if ctx ends
// before a failure is found. All runs have ended when it returns.
func Run(ctx context.Context, o Options) (*Result, error) {
	logs, err := os.MkdirTemp("", "gossip-search-*")
	if err != nil {
		return nil, fmt.Errorf("create a directory for the logs of the runs: %w", err)
	}
	defer os.RemoveAll(logs)
	s := &searcher{Options: o, logs: logs, setups: make(chan struct{}, o.Cores), slots: o.Parallel()}

	began := time.Now()
	e := &exploration{searcher: s}
	defer e.clearSuspect()
	failed, err := e.run(ctx) // the first run that has failed; nil if all have passed
	if err != nil {
		return nil, err
	}

	r := e.result()
	if failed != nil && !failed.hasBegun {
		// The run has failed in its setup. No fault can be the cause, so there is nothing to shrink.
		unshrunk := shrunk{repeats: repeats{testCase: failed.testCase}, goal: goal{waits: s.patientWaits()}}
		r.setFailure(s, failed, unshrunk)
		if o.RecordDir != "" {
			r.Failure.save(o.RecordDir)
		}
		return nil, failed.err
	}
	if failed != nil {
		r.setFailure(s, failed, e.shrinkFailure(ctx, failed))
		r.Failure.save(o.RecordDir)
	}

	r.setElapsed(time.Since(began))
	return r, nil
}

// The values of the argument isMilestone of report.
const (
	asMilestone = true
	asStatus    = false
)

func (s *searcher) report(isMilestone bool, format string, args ...any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.Progress(fmt.Sprintf(format, args...), isMilestone)
}

func (s *searcher) currentSlots() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.slots
}
