package report

import (
	"fmt"
	"math"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
)

// This file has the notes that add facts to a result, without changing how it is to be read.

// backgroundNotes returns these notes for a reader of the shown metrics.
func (r *Report) backgroundNotes(shown []string) (notes []string) {
	showsAlarms := hasFamily(shown, measure.FalseDeaths)
	asksForAlarms := r.design.Scenario.Metrics != nil || studiesDetection(r.design) // not shown merely by default
	if showsAlarms && asksForAlarms {
		notes = append(notes, r.noFalsePositiveNotes()...)
	}

	notes = append(notes, r.runLengthNotes(shown)...)
	showsBoth := slices.Contains(shown, "between_messages") && slices.Contains(shown, "messages")
	if showsBoth && r.hasMetric("between_membership") {
		notes = append(notes, "between_messages includes the packets of the membership "+
			"(between_membership), and messages does not (member_messages)")
	}
	return notes
}

// runLengthNotes returns a note if the runs have faults, and the shown metrics include the mean cost of the membership.
// With faults, that mean depends on the length of a run. Its idle variant does not.
func (r *Report) runLengthNotes(shown []string) []string {
	var means, idle []string
	for _, m := range measure.Metrics() {
		if m.IdleVariant != "" && slices.Contains(shown, m.Name) && r.hasMetric(m.Name) {
			means = append(means, m.Name)
			idle = append(idle, m.IdleVariant)
		}
	}

	isAveragedOverRun := len(means) > 0 && r.rowKind() != measure.PerTime
	if !isAveragedOverRun || len(r.design.Scenario.FaultTexts()) == 0 {
		return nil
	}
	return []string{"the reaction to faults is averaged over the whole run, so the length of the run affects " +
		text.And(means) + ", but not " + text.And(idle)}
}

// noFalsePositiveNotes returns a note with an upper bound for the rate of false positives, if some points have none.
// With a constant rate r, the probability of none in h node-hours is e^(-r h), which is 5 % for r = ln(20) / h.
func (r *Report) noFalsePositiveNotes() []string {
	var hours []float64 // for each point without a false positive, the node-hours of all its runs
	for _, p := range r.Points {
		if alarms := p.Metrics["false_alarms"]; alarms != nil && alarms.Max > 0 {
			// The point gets no note. Alarms that began in the settle time can occur without a false positive.
			continue
		}
		falsePositives := p.Metrics["false_positives"]
		nodeHours := p.Metrics["node_hours"]
		hasNone := falsePositives != nil && falsePositives.Max == 0
		if hasNone && nodeHours != nil && nodeHours.Mean > 0 {
			hours = append(hours, nodeHours.Mean*float64(p.RunsWith("node_hours")))
		}
	}
	if len(hours) == 0 {
		return nil
	}

	least := slices.Min(hours)
	maxRate := math.Log(20) / least
	const format = "no false positive in %s, so the rate is below %s per node and hour (95%% confidence)"
	return []string{fmt.Sprintf(format, r.nodeHoursText(hours), text.Rounded(maxRate))}
}

// nodeHoursText says how long some points were observed, as in "at least 12 node-hours at 2 of 3 points". hours has
// the node-hours of each of these points.
func (r *Report) nodeHoursText(hours []float64) string {
	least := slices.Min(hours)
	observed := text.Rounded(least) + " node-hours"
	if text.Rounded(least) == "1" {
		observed = "1 node-hour"
	}
	if !NearlyEqual(least, slices.Max(hours)) {
		observed = "at least " + observed
	}
	if len(r.Points) > 1 {
		observed += fmt.Sprintf(" at %d of %d points", len(hours), len(r.Points))
	}
	return observed
}
