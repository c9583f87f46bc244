package search

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/judge"
)

// Result is the verdict of a search. Its fields are the JSON output; see doc/reference/judge.md.
type Result struct {
	Outcome  judge.Outcome `json:"verdict"`
	IsValid  bool          `json:"valid"`
	Program  []string      `json:"program"`
	Workload string        `json:"workload"`
	Seed     uint64        `json:"seed"`

	Passed    int     `json:"passed"`
	Repeated  int     `json:"repeated"` // the number of inconclusive runs that were repeated
	ElapsedMS float64 `json:"elapsed_ms"`

	Tried    []string       `json:"tried"`  // the ranges of settings in the runs that passed
	Faults   map[string]int `json:"faults"` // for each kind of fault, how many of the runs that passed had it
	NotTried []string       `json:"not_tried"`

	Failure   *Failure   `json:"failure,omitempty"`
	Unsettled *Unsettled `json:"unsettled,omitempty"` // nil unless the search is inconclusive

	elapsed time.Duration
}

// Unsettled is a run that did not pass, possibly because of the load of the machine.
type Unsettled struct {
	Run     int    `json:"run"`
	Text    string `json:"text"` // what was wrong with the run, in one line
	Command string `json:"command"`

	result *judge.Result // nil if the run has ended with an error
}

// result describes the runs that have passed.
func (e *exploration) result() *Result {
	r := &Result{
		Outcome:  judge.Valid,
		IsValid:  true,
		Program:  e.Base.Program,
		Workload: text.Respell(e.Base.Workload, judge.Workloads()),
		Seed:     e.Base.Spec.Seed,
		Passed:   len(e.passes),
		Repeated: e.repeated,
		Tried:    e.describeTried(),
		Faults:   make(map[string]int),
	}
	if t := e.unsettled; t != nil {
		r.Outcome = judge.Inconclusive
		r.IsValid = false
		command := e.command(t.testCase, e.patientWaits(), 1)
		r.Unsettled = &Unsettled{Run: t.number, Text: t.summary(), Command: command, result: t.result}
	}

	for _, c := range e.passes {
		for _, kind := range faultKinds() {
			if c.has(kind) {
				r.Faults[kind]++
			}
		}
	}

	for _, kind := range faultKinds() {
		isFixedLoss := kind == loss && e.Base.Network.Loss != 0 // with --loss, every run has tried loss
		switch {
		case kind == crash && !e.Crashes:
			r.NotTried = append(r.NotTried, "crashes (add --crashes)")
		case r.Faults[kind] == 0 && !isFixedLoss:
			r.NotTried = append(r.NotTried, kind)
		}
	}
	if e.Base.Network.Duplicate == 0 {
		r.NotTried = append(r.NotTried, "duplicated messages (add --duplicate 5%)")
	}
	r.NotTried = append(r.NotTried, "larger networks", "longer workloads",
		fmt.Sprintf("faults of more than %v", maxFaultLength), "limits on messages and latency")
	return r
}

func (e *exploration) describeTried() []string {
	if len(e.passes) == 0 {
		return []string{}
	}

	var topologies []string
	for _, c := range e.passes {
		topologies = append(topologies, c.topology)
	}
	slices.Sort(topologies)
	topologies = slices.Compact(topologies)

	latency := "latency " + e.Base.Network.Latency.String()
	if !e.Fixed.Latency {
		latency = "a mean latency of " + span(e.passes, func(c testCase) time.Duration { return c.meanLatency })
	}

	nodes := span(e.passes, func(c testCase) int { return c.nodes })
	clients := span(e.passes, func(c testCase) int { return c.concurrency.Clients(c.nodes) })
	rate := span(e.passes, func(c testCase) float64 { return c.rate })
	duration := span(e.passes, func(c testCase) time.Duration { return c.duration })
	return []string{
		nodes + " nodes (" + strings.Join(topologies, ", ") + ")",
		clients + " clients",
		rate + " operations per second for " + duration,
		latency,
	}
}

// span formats the range of values that a setting has in the given cases, such as "2 to 6".
func span[T cmp.Ordered](cases []testCase, setting func(testCase) T) string {
	low, high := setting(cases[0]), setting(cases[0])
	for _, c := range cases {
		low = min(low, setting(c))
		high = max(high, setting(c))
	}
	if low == high {
		return fmt.Sprint(low)
	}
	return fmt.Sprintf("%v to %v", low, high)
}

func (r *Result) setElapsed(elapsed time.Duration) {
	r.elapsed = elapsed
	r.ElapsedMS = text.Milliseconds(elapsed)
}

// Summary returns the verdict in one line.
func (r *Result) Summary() string {
	if r.Failure != nil {
		return judge.Summarize(r.Failure.Result, r.Failure.Err)
	}
	if r.Unsettled != nil {
		return r.Unsettled.Text
	}
	return string(judge.Valid)
}

// WasOverloaded reports whether the report of the failed or unsettled run warns of the load of the machine.
func (r *Result) WasOverloaded() bool {
	var shown *judge.Result
	if r.Failure != nil {
		shown = r.Failure.Result
	} else if r.Unsettled != nil {
		shown = r.Unsettled.result
	}
	return shown != nil && shown.IsOverloaded
}

// WriteText writes the verdict, and then the failure, the unsettled run, or what was tried.
func (r *Result) WriteText(p text.Page) error {
	switch {
	case r.Failure != nil:
		r.Failure.writeText(p)
		return nil
	case r.Unsettled != nil:
		r.writeUnsettled(p)
		return nil
	}

	// Suppose that a bug shows in the fraction p of all runs. The search then misses it with the probability
	// (1-p)^Passed. percent is the p at which that probability is 5%.
	const missProbability = 0.05
	percent := 100 * (1 - math.Pow(missProbability, 1/float64(r.Passed)))
	p.Printf("verdict: %s\n  This is no proof: a bug that shows in less than %.2g%% of such runs may remain.\n\n",
		r.Outcome, percent)

	runs := fmt.Sprintf("%s passed in %v", text.Thousands(r.Passed), r.elapsed.Round(time.Second))
	if r.Repeated > 0 {
		runs += ", " + text.Thousands(r.Repeated) + " repeated because the machine was overloaded"
	}
	var faults []string
	for _, kind := range faultKinds() {
		if r.Faults[kind] > 0 {
			faults = append(faults, kind+" in "+text.Count(r.Faults[kind], "run"))
		}
	}

	var table text.Table
	table.Row("program", text.Printable(text.ShellLine(r.Program...)))
	table.Row("search", fmt.Sprintf("%s, seed %d", r.Workload, r.Seed))
	table.Row("runs", runs)
	table.Row("tried", strings.Join(r.Tried, "; "))
	table.Row("faults", cmp.Or(strings.Join(faults, ", "), "none"))
	table.Row("not tried", strings.Join(r.NotTried, ", "))
	return table.Write(p)
}

func (r *Result) writeUnsettled(p text.Page) {
	u := r.Unsettled
	writeVerdict(p, r.Outcome, u.result, u.Text)

	words := fmt.Sprintf("%s passed, but run %d did not, and the machine was too busy to tell why. Repeat it:",
		text.Count(r.Passed, "run"), u.Run)
	writeCommand(p, words, u.Command)
}

// writeVerdict writes an outcome and the problems of a run. If the run has no result, it writes the summary instead.
func writeVerdict(p text.Page, outcome judge.Outcome, result *judge.Result, summary string) {
	p.Printf("verdict: %s\n", outcome)
	if result == nil {
		p.Printf("%s\n", text.Indent(strings.Join(text.Wrap(summary, text.Width-2), "\n")))
		return
	}
	result.WriteProblems(p)
	result.WriteWarnings(p)
}

// writeCommand writes a command line below the sentences that introduce it.
func writeCommand(p text.Page, words, command string) {
	p.Printf("\n%s\n%s\n", strings.Join(text.Wrap(words, text.Width), "\n"), foldCommand(command))
}

// foldCommand returns a command line in indented lines that fit a terminal.
func foldCommand(command string) string {
	folded := text.FoldCommand(text.Printable(command))
	return text.Indent(strings.ReplaceAll(folded, text.NoBreak, " "))
}
