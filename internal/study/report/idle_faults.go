package report

import (
	"fmt"
	"maps"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/model/fault"
)

// idleFaultNotes returns a note for each fault that has touched nothing in some runs. Such runs look like those of a
// protocol that survives the fault.
func (r *Report) idleFaultNotes() (notes []string) {
	for number, typed := range r.design.TypedFaults() {
		runsByReason, runs := r.countIdleRuns(number)
		for _, reason := range slices.Sorted(maps.Keys(runsByReason)) {
			note := reason.Note(typed)
			if idle := runsByReason[reason]; idle < runs {
				note = fmt.Sprintf("in %s of %s, %s", text.Thousands(idle), text.Count(runs, "run"), note)
			}
			notes = append(notes, note)
		}
	}
	return notes
}

// countIdleRuns counts the runs in which the fault with a number was idle, and all runs that have the fault. It leaves
// out the control of a sweep over the fault, such as the point 0%.
func (r *Report) countIdleRuns(number int) (runsByReason map[fault.Idleness]int, runs int) {
	runsByReason = make(map[fault.Idleness]int)
	isZero := func(p Summary) bool { return p.Setup.Faults[number].IsZero() }
	isAlwaysZero := !slices.ContainsFunc(r.Points, func(p Summary) bool { return !isZero(p) })

	for _, p := range r.Points {
		if isZero(p) && !isAlwaysZero {
			continue
		}
		runs += len(p.Runs)
		for _, run := range p.Runs {
			if reason, isIdle := run.IdleFaults[number]; isIdle {
				runsByReason[reason]++
			}
		}
	}
	return runsByReason, runs
}
