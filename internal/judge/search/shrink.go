package search

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"gossip/internal/base/text"
)

// A seed does not fix the timing of a program, so a case fails only in some of its runs, and has to be repeated.
const (
	finalRepeats     = 8 // how often the case that is reported is run
	candidateRepeats = 4 // how often each smaller candidate is run, if the machine can handle that many runs at once
)

// The search looks for smaller cases for shrinkTime. For a slow program, it looks for minShrinkSteps times the recovery
// of a quick run, if that is longer.
const (
	shrinkTime     = 30 * time.Second
	minShrinkSteps = 3
)

// repeats is the result of running one case several times. Inconclusive runs do not count, and a failure counts only
// if it has the symptom that is sought.
type repeats struct {
	testCase
	runs, failures int
	example        *trial // one of the runs that failed; nil if none did
}

func (r repeats) failsAtAll() bool { return r.failures > 0 }

// failsOften reports whether at least half of the runs failed.
func (r repeats) failsOften() bool { return r.failures > 0 && 2*r.failures >= r.runs }

// shrunk is the result of a shrinking. Its example can come from an earlier run of the case than its counts.
type shrunk struct {
	repeats
	goal
	isSmaller bool // the case is not the original one
}

// goal says which failure a shrinking must keep, and how long its runs wait for it.
type goal struct {
	sought symptom
	waits  waits
}

// shrink looks for a smaller form of a failing case, and counts how often that form fails. If ctx ends, it returns what
// it has found so far. Its steps are milestones while isAnnounced returns true.
func (s *searcher) shrink(ctx context.Context, original testCase, sought symptom, isAnnounced func() bool) shrunk {
	g := goal{sought: sought, waits: s.quickWaits(sought)}
	steps := s.findSteps(ctx, original, g, isAnnounced)

	// Remove the faults that only drop messages if no run has ever dropped a message, because they have had no effect.
	// This happens with a program that only calls services.
	last := &steps[len(steps)-1]
	if len(steps) > 1 && !s.hasDropped.Load() {
		last.faults = slices.DeleteFunc(slices.Clone(last.faults), timedFault.dropsMessages)
	}

	s.report(isAnnounced(), "counting how often a run of %v fails", last.testCase)
	chosen, counted := s.chooseReliable(ctx, steps, g)
	counted.example = cmp.Or(counted.example, steps[chosen].example)
	return shrunk{repeats: counted, goal: g, isSmaller: chosen > 0}
}

// findSteps returns the original case, followed by ever smaller forms of it that have failed.
func (s *searcher) findSteps(ctx context.Context, original testCase, g goal, isAnnounced func() bool) []repeats {
	ctx, cancel := context.WithTimeout(ctx, max(shrinkTime, minShrinkSteps*g.waits.recovery))
	defer cancel()
	deadline, _ := ctx.Deadline()

	// Each reducer proposes smaller cases, of which at most one becomes the next step. The reducers that shorten the
	// runs most come first. removeFaults is listed twice, so that it can remove more faults from its own result.
	reducers := []func(testCase) []testCase{
		s.minimize, keepOneFault, s.shorten, s.removeNodes, removeFaults, removeFaults, s.simplifyLinks,
	}
	steps := []repeats{{testCase: original}}
	for _, reduce := range reducers {
		if ctx.Err() != nil {
			break
		}

		last := steps[len(steps)-1]
		left := time.Until(deadline).Round(time.Second)
		s.report(asStatus, "shrinking a run of %v, for up to %v", last.testCase, left)

		step := s.chooseSmallest(ctx, reduce(last.testCase), g)
		isLessReliable := last.failsOften() && !step.failsOften()
		if step.failsAtAll() && !isLessReliable {
			steps = append(steps, step)
			s.report(isAnnounced(), "shrunk to %v", step.testCase)
		}
	}
	return steps
}

// chooseSmallest runs candidates that are ordered from small to large. It returns the first candidate that fails
// often, or else the one that fails most.
//
// The runs of a candidate have different seeds. A bug may depend on which requests are made and which messages are
// lost, and the original seed does not keep these in a smaller case.
func (s *searcher) chooseSmallest(ctx context.Context, candidates []testCase, g goal) repeats {
	if len(candidates) == 0 {
		return repeats{}
	}

	slotsEach := max(s.shrinkSlots()/len(candidates), 1)
	results := s.repeat(ctx, candidates, min(slotsEach, candidateRepeats), successiveSeeds, g)
	if i := slices.IndexFunc(results, repeats.failsOften); i >= 0 {
		return results[i]
	}
	return slices.MaxFunc(results, func(a, b repeats) int { return a.failures - b.failures })
}

// chooseReliable repeats the last step, and returns its index and the result. If that step fails rarely, it also
// repeats the step before, and prefers that one if it fails more often.
func (s *searcher) chooseReliable(ctx context.Context, steps []repeats, g goal) (int, repeats) {
	count := func(step int) repeats {
		return s.repeat(ctx, []testCase{steps[step].testCase}, finalRepeats, sameSeed, g)[0]
	}

	last := len(steps) - 1
	counted := count(last)
	failsRarely := 4*counted.failures < counted.runs
	if last == 0 || !failsRarely {
		return last, counted
	}

	before := count(last - 1)
	if before.failures > counted.failures {
		return last - 1, before
	}
	return last, counted
}

// shrinkSlots returns how many quick runs may be under way. They are smaller than the drawn runs.
func (s *searcher) shrinkSlots() int { return 2 * s.currentSlots() }

// The values of the argument seedStep of repeat.
const (
	sameSeed        = 0
	successiveSeeds = 1
)

// repeat makes several quick runs of each case, and adds seedStep to the seed after each. The result for a case has the
// seed of its example.
func (s *searcher) repeat(ctx context.Context, cases []testCase, times int, seedStep uint64, g goal) []repeats {
	results := make([]repeats, len(cases))
	var mu sync.Mutex
	var runs errgroup.Group
	runs.SetLimit(s.shrinkSlots())

	for i, c := range cases {
		r := &results[i]
		r.testCase = c
		for number := range uint64(times) {
			seeded := c
			seeded.seed += number * seedStep
			runs.Go(func() error {
				t := s.try(ctx, seeded, g.waits, nil)

				mu.Lock()
				defer mu.Unlock()
				if t.outcome == overloaded || t.outcome == aborted {
					return nil
				}
				r.runs++
				if t.outcome == failed && t.symptom() == g.sought {
					r.failures++
					r.example = t
					r.seed = t.seed
				}
				return nil
			})
		}
	}

	_ = runs.Wait() // the functions return no error
	return results
}

// describe says how often the case fails, as in "this smaller run fails 3 of 8 times". The argument is the first word.
func (r shrunk) describe(article string) string {
	subject := article + " quicker run"
	if r.isSmaller {
		subject = article + " smaller run"
	}

	switch {
	case r.runs == 0:
		return subject + " was not repeated"
	case r.failures == 0:
		return fmt.Sprintf("%s fails rarely, in none of %s", subject, text.Count(r.runs, "repetition"))
	}
	return fmt.Sprintf("%s fails %d of %s", subject, r.failures, text.Count(r.runs, "time"))
}

// repeatsToShow returns how many runs it takes to see the failure with a probability of 99%, as a round number.
func (r repeats) repeatsToShow() int {
	const missProbability, step, most = 0.01, 5, 100

	// Estimate the chance of a failure on the low side, because the case was chosen for having failed.
	chance := max(float64(r.failures)-0.5, 0.25) / float64(r.runs+1)
	needed := math.Log(missProbability) / math.Log(1-chance)
	return min(step*int(math.Ceil(needed/step)), most)
}

// repeatCommand returns the command line that repeats a shrunk case until it fails.
func (o *Options) repeatCommand(r shrunk) string {
	return o.command(r.testCase, r.waits, r.repeatsToShow())
}
