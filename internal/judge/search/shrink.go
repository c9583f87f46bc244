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

// A seed does not fix the timing of a program, so a case fails only in some of its runs, and has to be repeated.
const (
	finalRepeats     = 8 // how often the case that is reported is run
	candidateRepeats = 4 // how often each smaller candidate is run, if the machine can handle that many runs at once
)

// repeats is the result of running one case several times. Inconclusive runs do not count.
type repeats struct {
	testCase
	runs, failures int
	example        *trial // one of the runs that failed; nil if none did
}

func (r repeats) failsAtAll() bool { return r.failures > 0 }

// failsOften reports whether at least half of the runs failed.
func (r repeats) failsOften() bool { return r.failures > 0 && 2*r.failures >= r.runs }

// shrink looks for a smaller form of a failing case. It runs that form several times with the long recovery, and
// returns the result. If no smaller case fails, it does the same with the original. If ctx ends, it returns what it has
// found so far.
func (s *searcher) shrink(ctx context.Context, original testCase) repeats {
	// Each reducer proposes smaller cases, of which at most one becomes the next step. removeFaults is listed twice,
	// so that it can remove more faults from its own result.
	reducers := []func(testCase) []testCase{
		keepOneFault, removeFaults, removeFaults, s.removeNodes, s.simplifyLinks, s.shorten,
	}
	steps := []repeats{{testCase: original}} // each step is smaller than the one before
	for _, reduce := range reducers {
		last := steps[len(steps)-1]
		s.report(asStatus, "shrinking a run of %v", last.testCase)
		if step, ok := s.chooseSmallest(ctx, reduce(last.testCase)); ok {
			steps = append(steps, step)
		}
	}

	best, isOriginal := s.chooseReliable(ctx, steps)

	// Remove the faults that only drop messages if no run has ever dropped a message, because they have had no effect.
	// This happens with a program that only calls services.
	if !s.hasDropped.Load() {
		best.faults = slices.DeleteFunc(slices.Clone(best.faults), timedFault.dropsMessages)
	}

	s.report(asStatus, "repeating a run of %v, for up to %v", best, s.recovery(longRecovery)+best.duration)
	r := s.repeatOne(ctx, best, longRecovery)
	if r.failures == 0 && !isOriginal { // the small case failed only because the short recovery was too short
		s.report(asStatus, "repeating the first run, because the small one passes")
		return s.repeatOne(ctx, original, longRecovery)
	}
	return r
}

// chooseSmallest runs candidates that are ordered from small to large. It returns the first candidate that fails
// often, or else the first that fails at all.
func (s *searcher) chooseSmallest(ctx context.Context, candidates []testCase) (repeats, bool) {
	if len(candidates) == 0 {
		return repeats{}, false
	}

	slotsEach := max(s.currentSlots()/len(candidates), 1)
	results := s.repeat(ctx, candidates, min(slotsEach, candidateRepeats), shortRecovery)
	if i := slices.IndexFunc(results, repeats.failsOften); i >= 0 {
		return results[i], true
	}
	if i := slices.IndexFunc(results, repeats.failsAtAll); i >= 0 {
		return results[i], true
	}
	return repeats{}, false
}

// chooseReliable chooses the step to report, and says whether that is step 0, the original case. It takes the last step
// if that step was run several times and always failed. Otherwise it runs the steps again, from the last one backward.
// It stops at a step that fails often, or after going back by maxFallbacks steps. Of the steps that it has run, it
// takes the one with the most failures.
func (s *searcher) chooseReliable(ctx context.Context, steps []repeats) (best testCase, isOriginal bool) {
	const maxFallbacks = 2
	last := len(steps) - 1
	isReliable := steps[last].runs > 1 && steps[last].failures == steps[last].runs
	if last == 0 || isReliable {
		return steps[last].testCase, last == 0
	}

	chosen := last
	mostFailures := 0
	for i := last; i >= max(last-maxFallbacks, 0); i-- {
		s.report(asStatus, "checking how often a run of %v fails", steps[i].testCase)
		r := s.repeatOne(ctx, steps[i].testCase, shortRecovery)
		if r.failures > mostFailures {
			chosen = i
			mostFailures = r.failures
		}
		if r.failsOften() {
			break
		}
	}
	return steps[chosen].testCase, chosen == 0
}

// repeatOne runs one case finalRepeats times.
func (s *searcher) repeatOne(ctx context.Context, c testCase, isLong bool) repeats {
	return s.repeat(ctx, []testCase{c}, finalRepeats, isLong)[0]
}

// repeat runs each case several times.
func (s *searcher) repeat(ctx context.Context, cases []testCase, times int, isLong bool) []repeats {
	results := make([]repeats, len(cases))
	var mu sync.Mutex
	var runs errgroup.Group
	if !isLong { // long runs have no limit: they mostly wait, and would take many minutes one after the other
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
					r.runs++
					r.failures++
					r.example = t
				case passed, noSuccess:
					r.runs++
				}
				return nil
			})
		}
	}

	_ = runs.Wait() // the functions return no error
	return results
}

// The functions below return smaller forms of a case, the smallest first.

// keepOneFault tries the case without faults, and with each fault alone.
func keepOneFault(c testCase) (smaller []testCase) {
	if len(c.faults) > 0 {
		smaller = append(smaller, c.withFaults(nil))
	}
	if len(c.faults) > 1 {
		for _, f := range c.faults {
			smaller = append(smaller, c.withFaults([]timedFault{f}))
		}
	}
	return smaller
}

// removeFaults tries the case without each half of its faults, and without each single fault.
func removeFaults(c testCase) (smaller []testCase) {
	count := len(c.faults)
	if count <= 2 { // keepOneFault has tried all smaller sets of faults
		return nil
	}

	addWithout := func(from, to int) {
		rest := slices.Delete(slices.Clone(c.faults), from, to)
		smaller = append(smaller, c.withFaults(rest))
	}
	if half := count / 2; half > 1 { // a half that is a single fault is covered by the loop below
		addWithout(half, count)
		addWithout(0, half)
	}
	for i := range count {
		addWithout(i, i+1)
	}
	return smaller
}

// removeNodes tries the line topology with each smaller number of nodes. A fault that would then hit no node or all
// nodes hits the last node instead.
func (o *Options) removeNodes(c testCase) (smaller []testCase) {
	if o.Fixed.Nodes || o.Fixed.Topology != nil {
		return nil
	}

	for nodes := minNodes; nodes < c.nodes; nodes++ {
		small := c.withFaults(slices.Clone(c.faults))
		small.topology = topology.Line
		small.nodes = nodes
		for i, f := range c.faults {
			kept := slices.DeleteFunc(slices.Clone(f.nodes), func(id int) bool { return id > nodes })
			if len(kept) == 0 || len(kept) == nodes {
				kept = []int{nodes} // the ID of the last node
			}
			small.faults[i].nodes = kept
		}
		smaller = append(smaller, small)
	}
	return smaller
}

// simplifyLinks tries the case without latency, with a constant latency, and with one client per node.
func (o *Options) simplifyLinks(c testCase) (smaller []testCase) {
	latencies := []link.Latency{c.latency}
	if c.meanLatency > 0 { // the latency was drawn, not given by the user
		latencies = slices.Compact([]link.Latency{link.Constant(0), link.Constant(c.meanLatency), c.latency})
	}
	concurrencies := []judge.Concurrency{c.concurrency}
	if !o.Fixed.Concurrency && c.concurrency.Count > 1 {
		concurrencies = []judge.Concurrency{{}, c.concurrency} // the zero value is one client per node
	}

	for _, latency := range latencies {
		for _, concurrency := range concurrencies {
			small := c
			small.latency = latency
			small.concurrency = concurrency
			smaller = append(smaller, small)
		}
	}
	return smaller[:len(smaller)-1] // without the last combination, which is c itself
}

// The times of a shortened workload.
const (
	// shortLead is the time before the first fault. It keeps the faults from racing with the start of the nodes.
	shortLead = 500 * time.Millisecond
	// shortTail is the time from the beginning of the last fault to the end of the workload.
	shortTail = time.Second
)

// shorten tries the case with a shorter workload, and with a lower rate.
func (o *Options) shorten(c testCase) (smaller []testCase) {
	cases := []testCase{c}
	short := c.withShortWorkload()
	hasOperations := short.rate*short.duration.Seconds() >= 1
	if !o.Fixed.Duration && short.duration < c.duration && hasOperations {
		cases = []testCase{short, c}
	}

	canLowerRate := !o.Fixed.Rate && c.rate > minRate
	for _, small := range cases {
		if canLowerRate && small.duration >= shortTail {
			slower := small
			slower.rate = minRate
			smaller = append(smaller, slower)
		}
		smaller = append(smaller, small)
	}
	return smaller[:len(smaller)-1] // without the last combination, which is c itself
}

// withShortWorkload moves the faults to the beginning, and ends the workload soon after the last fault has begun.
func (c testCase) withShortWorkload() testCase {
	// Find when the first and the last fault begin. Loss does not count, because it always begins at 0.
	first, last := c.duration, time.Duration(0)
	for _, f := range c.faults {
		if f.kind != loss {
			first = min(first, f.from)
			last = max(last, f.from)
		}
	}
	first = min(first, last)         // 0 if the loop has found no fault
	shift := max(first-shortLead, 0) // how much earlier the faults begin

	short := c.withFaults(slices.Clone(c.faults))
	short.duration = min(c.duration, last-shift+shortTail)
	for i, f := range c.faults {
		short.faults[i].from = max(f.from-shift, 0)
		short.faults[i].until = min(f.until-shift, short.duration+maxFaultOverrun)
	}
	return short
}
