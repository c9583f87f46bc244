package search

import (
	"context"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"gossip/internal/judge"
	"gossip/internal/model/link"
	"gossip/topology"
)

// A seed does not fix the timing of a program, so a case fails only in some of its runs.
const (
	finalRepeats     = 8 // of the case that is reported
	candidateRepeats = 4 // at most; fewer if there are more candidates than the slots allow
)

// repeats is the result of running one case several times. Inconclusive runs do not count.
type repeats struct {
	testCase
	runs, failures int
	example        *trial // that failed; nil if none did
}

func (r repeats) failsOften() bool { return r.failures > 0 && 2*r.failures >= r.runs }

// shrink returns a smaller case than one that fails, with its repeats under the long recovery. If no smaller one fails,
// it returns those of the given case. If ctx ends, it returns what it has.
func (s *searcher) shrink(ctx context.Context, original testCase) repeats {
	steps := []repeats{{testCase: original}}
	for _, reduce := range []func(testCase) []testCase{
		keepOneFault, dropFaults, dropFaults, s.dropNodes, s.simplifyLinks, s.shorten,
	} {
		last := steps[len(steps)-1]
		s.report(false, "shrinking a run of %v", last.testCase)
		if step, ok := s.chooseSmallest(ctx, reduce(last.testCase)); ok {
			steps = append(steps, step)
		}
	}
	best, isOriginal := s.chooseReliable(ctx, steps)
	if !s.hasDropped.Load() { // as in a program that only calls services
		best.faults = slices.DeleteFunc(slices.Clone(best.faults), timedFault.dropsMessages)
	}
	s.report(false, "repeating a run of %v, for up to %v", best, s.recovery(true)+best.duration)
	r := s.repeat(ctx, []testCase{best}, finalRepeats, true)[0]
	if r.failures == 0 && !isOriginal { // the short recovery was too short
		s.report(false, "repeating the first run, because the small one passes")
		return s.repeat(ctx, []testCase{original}, finalRepeats, true)[0]
	}
	return r
}

// chooseSmallest runs candidates, of which the smallest comes first. It returns the first that fails often, or else the
// first that fails at all.
func (s *searcher) chooseSmallest(ctx context.Context, candidates []testCase) (repeats, bool) {
	if len(candidates) == 0 {
		return repeats{}, false
	}
	results := s.repeat(ctx, candidates, min(max(s.currentSlots()/len(candidates), 1), candidateRepeats), false)
	for _, fits := range []func(repeats) bool{repeats.failsOften, func(r repeats) bool { return r.failures > 0 }} {
		if i := slices.IndexFunc(results, fits); i >= 0 {
			return results[i], true
		}
	}
	return repeats{}, false
}

// chooseReliable returns the last step that fails often, or else the one of the last few that fails most often.
func (s *searcher) chooseReliable(ctx context.Context, steps []repeats) (best testCase, isOriginal bool) {
	const maxFallbacks = 2
	last := len(steps) - 1
	if step := steps[last]; last == 0 || step.runs > 1 && step.failures == step.runs {
		return step.testCase, last == 0
	}
	chosen, most := last, 0
	for i := last; i >= max(last-maxFallbacks, 0); i-- {
		s.report(false, "checking how often a run of %v fails", steps[i].testCase)
		r := s.repeat(ctx, []testCase{steps[i].testCase}, finalRepeats, false)[0]
		if r.failures > most {
			chosen, most = i, r.failures
		}
		if r.failsOften() {
			break
		}
	}
	return steps[chosen].testCase, chosen == 0
}

// repeat runs each case several times.
func (s *searcher) repeat(ctx context.Context, cases []testCase, times int, isLong bool) []repeats {
	results := make([]repeats, len(cases))
	var mu sync.Mutex
	var runs errgroup.Group
	if !isLong { // long runs mostly wait, and would take many minutes one after the other
		runs.SetLimit(s.currentSlots())
	}
	for i, c := range cases {
		r := &results[i]
		r.testCase = c
		for range times {
			runs.Go(func() error {
				t := s.try(ctx, c, isLong, nil)
				mu.Lock()
				defer mu.Unlock()
				switch t.outcome {
				case failed:
					r.runs, r.failures, r.example = r.runs+1, r.failures+1, t
				case passed, empty:
					r.runs++
				}
				return nil
			})
		}
	}
	_ = runs.Wait() // none fails
	return results
}

// The functions below return smaller forms of a case, the smallest first.

// keepOneFault tries no fault, and each fault alone.
func keepOneFault(c testCase) (smaller []testCase) {
	faults := c.faults
	c.faults = nil
	smaller = append(smaller, c)
	for _, f := range faults {
		c.faults = []timedFault{f}
		smaller = append(smaller, c)
	}
	if len(faults) <= 1 {
		return smaller[:len(faults)] // the last is c itself
	}
	return smaller
}

// dropFaults tries without each half of the faults, and without each one.
func dropFaults(c testCase) (smaller []testCase) {
	faults := c.faults
	if len(faults) <= 2 { // keepOneFault has tried these
		return nil
	}
	without := func(from, to int) {
		c.faults = slices.Delete(slices.Clone(faults), from, to)
		smaller = append(smaller, c)
	}
	if half := len(faults) / 2; half > 1 {
		without(half, len(faults))
		without(0, half)
	}
	for i := range faults {
		without(i, i+1)
	}
	return smaller
}

// dropNodes tries a line of each smaller size. A fault whose nodes are gone hits the last one.
func (o *Options) dropNodes(c testCase) (smaller []testCase) {
	if o.Fixed.Nodes || o.Fixed.Topology != nil {
		return nil
	}
	for nodes := minNodes; nodes < c.nodes; nodes++ {
		small := c
		small.topology, small.nodes, small.faults = topology.Line, nodes, slices.Clone(c.faults)
		for i, f := range c.faults {
			kept := slices.DeleteFunc(slices.Clone(f.nodes), func(id int) bool { return id > nodes })
			if len(kept) == 0 || len(kept) == nodes {
				kept = []int{nodes}
			}
			small.faults[i].nodes = kept
		}
		smaller = append(smaller, small)
	}
	return smaller
}

// simplifyLinks tries no latency and a constant one, and one client for each node.
func (o *Options) simplifyLinks(c testCase) (smaller []testCase) {
	latencies, concurrencies := []link.Latency{c.latency}, []judge.Concurrency{c.concurrency}
	if c.meanLatency > 0 {
		latencies = slices.Compact([]link.Latency{link.Constant(0), link.Constant(c.meanLatency), c.latency})
	}
	if !o.Fixed.Concurrency && c.concurrency.Count > 1 {
		concurrencies = []judge.Concurrency{{}, c.concurrency}
	}
	for _, latency := range latencies {
		for _, concurrency := range concurrencies {
			small := c
			small.latency, small.concurrency = latency, concurrency
			smaller = append(smaller, small)
		}
	}
	return smaller[:len(smaller)-1] // the last is c itself
}

// shorten tries a lower rate, and a workload that ends soon after the last fault has begun. The faults move to the
// beginning, but not so far that they race with the start of the nodes.
func (o *Options) shorten(c testCase) (smaller []testCase) {
	const lead, tail = 500 * time.Millisecond, time.Second
	short := c
	short.faults = slices.Clone(c.faults)
	first, last := c.duration, time.Duration(0)
	for _, f := range c.faults {
		if f.kind != loss {
			first, last = min(first, f.from), max(last, f.from)
		}
	}
	shift := max(min(first, last)-lead, 0)
	short.duration = min(c.duration, last-shift+tail)
	for i, f := range c.faults {
		short.faults[i].from = max(f.from-shift, 0)
		short.faults[i].until = min(f.until-shift, short.duration+maxFaultOverrun)
	}
	cases := []testCase{c}
	if !o.Fixed.Duration && short.duration < c.duration && short.rate*short.duration.Seconds() >= 1 {
		cases = []testCase{short, c}
	}
	for _, small := range cases {
		if slower := small; !o.Fixed.Rate && c.rate > minRate && small.duration >= tail {
			slower.rate = minRate
			smaller = append(smaller, slower)
		}
		smaller = append(smaller, small)
	}
	return smaller[:len(smaller)-1] // the last is c itself
}
