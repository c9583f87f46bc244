package search

import (
	"context"
	"fmt"
	"os"
	"strings"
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
	// Base is a valid config without faults and limits. Its seed draws the cases, which replace the settings that
	// are not Fixed.
	Base    judge.Config
	Fixed   Fixed
	Runs    int  // that must pass
	Crashes bool // are among the faults
	Cores   int  // of the machine; see Parallel
	// RecordDir gets the files of the failure. If it is "", they go into a new directory in the working directory.
	RecordDir string

	// Judge makes a run, and keeps its logs in a directory unless that is "". Any goroutine may call it.
	Judge func(ctx context.Context, cfg judge.Config, logs string) (*judge.Result, error)
	// Progress is told what the search is doing. A milestone is worth keeping on the screen. Calls do not overlap.
	Progress func(status string, isMilestone bool)
}

// Parallel returns the largest number of runs at once. As many again can be under way to shrink one of them. A run
// mostly waits, so a core can take several; the limit bounds the memory of their processes.
func (o *Options) Parallel() int {
	const perCore, limit = 6, 16
	return min(perCore*o.Cores, limit)
}

// Fixed says which settings of Options.Base all runs keep.
type Fixed struct {
	Topology                                          []string // as the command line has it; it fixes the nodes too
	Nodes, Duration, Rate, Concurrency, Latency, Loss bool
	Recovery                                          bool // it does not grow for a slow program
}

// searcher is the state of a search.
type searcher struct {
	Options
	logs string // a temporary directory, with one for each run that keeps logs
	// setups has a value for each run whose processes are starting. That takes most of the CPU time of a run, and
	// would hold up the others if all did it at once.
	setups chan struct{}

	hasDropped atomic.Bool // some run has dropped a message, or may have

	mu    sync.Mutex
	slots int // how many runs the machine can take at once
	// slowest is the longest time for which the reads of a run were stalled, and then made progress.
	slowest time.Duration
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
	began, e := time.Now(), &exploration{searcher: s}
	defer e.stopShrinking()
	first, err := e.run(ctx)
	if err != nil {
		return nil, err
	}
	r := e.result()
	if first != nil && !first.hasBegun { // no fault has caused this, so there is nothing to shrink
		if r.setFailure(s, first, repeats{}); o.RecordDir != "" {
			r.Failure.save(o.RecordDir)
		}
		return nil, first.err
	}
	if first != nil {
		s.report(true, "run %d fails: %s\nshrinking and repeating it takes a minute or two; Ctrl-C shows it now",
			first.number, strings.TrimPrefix(first.summary(), "invalid: "))
		r.setFailure(s, first, e.shrunk(ctx, first))
		r.Failure.save(o.RecordDir)
	}
	r.setElapsed(time.Since(began))
	return r, nil
}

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

// recovery returns for how long the reads of a run may be stalled. Both the short and the long recovery grow with the
// time that the program has needed. A node that sends to a random peer needs a multiple of its usual time now and then.
func (s *searcher) recovery(isLong bool) time.Duration {
	const shortFactor, minShort, longFactor, maxLong = 2, 5 * time.Second, 8, 10 * time.Minute
	s.mu.Lock()
	defer s.mu.Unlock()
	long := s.Base.Recovery
	if !s.Fixed.Recovery {
		long = max(long, min(longFactor*s.slowest, maxLong).Round(time.Second))
	}
	if isLong {
		return long
	}
	return min(max(shortFactor*s.slowest, minShort), long)
}
