package report

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// This file has the notes that keep a result from being misread.

// caveats returns the notes about means that are easy to misread.
func (r *Report) caveats(shown []string) []string {
	notes := slices.Concat(r.notesOfPoints(twoGroupsNote), r.notesOfPoints(slowUploadNote), r.noEffectNotes())
	if slices.ContainsFunc(shown, isDeliveryTime) {
		notes = append(notes, r.notesOfPoints(originClassNote)...)
	}
	if slices.Contains(shown, "t_last") {
		notes = append(notes, r.notesOfPoints(func(p Summary) string { return earlyLastNote(p, shown) })...)
	}
	if slices.Contains(shown, "between_messages") && slices.Contains(shown, "messages") &&
		r.hasMetric("between_membership") {
		notes = append(notes, "between_messages includes the packets of the membership "+
			"(between_membership), and messages does not (member_messages)")
	}
	notes = append(notes, r.runLengthNotes(shown)...)
	notes = append(notes, r.design.CompressionNotes()...)
	showsAlarms := slices.ContainsFunc(shown, func(name string) bool {
		return strings.HasPrefix(name, "false_positive") || strings.HasPrefix(name, "false_alarm")
	})
	if showsAlarms && (r.design.Scenario.Metrics != nil || studiesDetection(r.design)) {
		notes = append(notes, r.noFalsePositiveNotes()...)
	}
	return notes
}

func (r *Report) shownMetrics() []string {
	if len(r.design.Swept) == 0 {
		return scenario.MetricNames(r.rows())
	}
	return scenario.MetricNames(r.columns())
}

// notedMetrics names the metrics about which JSON and CSV have notes: all, or in a sweep the main ones.
func (r *Report) notedMetrics() []string {
	if s := r.design.Scenario; len(r.design.Swept) == 0 || s.Metrics != nil || s.ShowsAll {
		return scenario.MetricNames(r.metrics())
	}
	names := []string{"t_avg", "t_last", r.design.Scenario.Metric}
	if studiesDetection(r.design) {
		names = append(names, "false_positives", "member_bandwidth")
	}
	if studiesMembership(r.design) {
		names = append(names, "member_load")
	}
	return scenario.MetricNames(r.measured(names))
}

// runLengthNotes names the shown metrics that depend on the length of a run with faults, if there are any.
func (r *Report) runLengthNotes(shown []string) []string {
	var means, idle []string
	for _, quantity := range []string{"load", "bytes", "bandwidth"} {
		if name := "member_" + quantity; slices.Contains(shown, name) && r.hasMetric(name) {
			means, idle = append(means, name), append(idle, "member_idle_"+quantity)
		}
	}
	if len(means) == 0 || len(r.design.Scenario.FaultTexts()) == 0 {
		return nil
	}
	return []string{"the reaction to faults is averaged over the whole run, so the length of the run affects " +
		text.And(means) + ", but not " + text.And(idle)}
}

// noFalsePositiveNotes says what it proves if points have no false positive. With a constant rate r, the chance of
// none in h node-hours is e^(-r h), which is 5 % for r = ln(20) / h.
func (r *Report) noFalsePositiveNotes() []string {
	var hours []float64
	for _, p := range r.Points {
		if alarms := p.Metrics["false_alarms"]; alarms != nil && alarms.Max > 0 {
			continue // from the warm-up
		}
		if count, each := p.Metrics["false_positives"], p.Metrics["node_hours"]; count != nil && count.Max == 0 &&
			each != nil && each.Mean > 0 {
			hours = append(hours, each.Mean*float64(p.RunsWith("node_hours")))
		}
	}
	if len(hours) == 0 {
		return nil
	}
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
	return []string{fmt.Sprintf("no false positive in %s: under these conditions the rate is below %s per node "+
		"and hour, with 95%% confidence; a longer --until or more --runs lower this bound",
		observed, text.Rounded(math.Log(20)/least))}
}

// notesOfPoints returns the notes of the first few points that have one, and counts the others.
func (r *Report) notesOfPoints(noteOf func(Summary) string) (notes []string) {
	const listed = 3
	for _, p := range r.Points {
		switch note := noteOf(p); {
		case note == "":
		case len(r.design.Swept) == 0:
			notes = append(notes, note)
		default:
			notes = append(notes, "with "+r.pointName(p)+", "+note)
		}
	}
	if more := len(notes) - listed; more > 0 {
		notes = append(notes[:listed], "the same holds for "+text.Count(more, "more point"))
	}
	return notes
}

// twoGroupsNote says if the messages of some runs stayed near their origin while those of the others spread.
// No run is then close to the mean.
func twoGroupsNote(p Summary) string {
	const minGap, minRatio = 0.25, 2 // between the coverage of the groups
	var coverage []float64
	for _, run := range p.Runs {
		if value, ok := run.Value("coverage"); ok {
			coverage = append(coverage, value)
		}
	}
	slices.Sort(coverage)
	for i := 1; i < len(coverage); i++ {
		if low, high := coverage[i-1], coverage[i]; high-low >= minGap && high >= minRatio*low {
			return fmt.Sprintf("the means mix two groups of runs: the spread stopped early in %d of %d, at a "+
				"coverage of at most %s, and the others reached at least %s; --every-run lists them",
				i, len(coverage), text.FourDigits(low), text.FourDigits(high))
		}
	}
	return ""
}

func isDeliveryTime(metric string) bool {
	m := scenario.MetricNamed(metric)
	return m.Unit == "time" && m.HasNeed(settings.Spreading)
}

// missedNodesNotes says if the metrics include delivery times of runs that missed many nodes, and names the worst
// point.
func (r *Report) missedNodesNotes(metrics ...string) []string {
	const enough = 0.95 // coverage
	missing := slices.DeleteFunc(slices.Clone(r.Points), func(p Summary) bool {
		return p.Metrics["coverage"] == nil || p.Metrics["coverage"].Min >= enough
	})
	if len(missing) == 0 || !slices.ContainsFunc(metrics, isDeliveryTime) {
		return nil
	}
	coverage := func(p Summary) float64 { return p.Metrics["coverage"].Mean }
	worst := slices.MinFunc(missing, func(a, b Summary) int { return cmp.Compare(coverage(a), coverage(b)) })
	const note = "the times count only the nodes that were reached, and runs missed more than 5% of the nodes"
	if len(r.Points) == 1 {
		return []string{note + "; the mean coverage is " + text.FourDigits(coverage(worst))}
	}
	return []string{fmt.Sprintf("%s at %d of %d points; the lowest mean coverage is %s, with %s",
		note, len(missing), len(r.Points), text.FourDigits(coverage(worst)), r.pointName(worst))}
}

// originClassNote says if the runs fall into groups, because each has one origin and draws its class of upload.
func originClassNote(p Summary) string {
	const minRatio = 1.2 // between the times of the groups
	times := p.timesByOriginUpload()
	meanOf := func(rate int64) float64 { return StatOf(times[rate]).Mean }
	rates := slices.Sorted(maps.Keys(times))
	slices.SortStableFunc(rates, func(a, b int64) int { return cmp.Compare(meanOf(a), meanOf(b)) })
	if len(rates) < 2 || meanOf(rates[len(rates)-1]) < minRatio*meanOf(rates[0]) {
		return ""
	}
	var groups []string
	for _, rate := range rates {
		groups = append(groups, fmt.Sprintf("%s s in %s with %s", text.FourDigits(meanOf(rate)),
			text.Amount(len(times[rate]), "run"), p.Setup.Upload.RateText(rate)))
	}
	count := "two"
	if len(groups) > 2 {
		count = fmt.Sprint(len(groups))
	}
	return fmt.Sprintf("the means mix %s groups of runs, because each run draws the upload of the origin: t_avg is "+
		"%s; to measure one group, use --from %d and add %[3]d=%s to --upload",
		count, text.And(groups), max(p.Setup.Load.Node, 1), p.Setup.Upload.RateText(rates[0]))
}

// timesByOriginUpload returns t_avg of each run by the upload of its origin, if a run has only one origin.
func (s *Summary) timesByOriginUpload() map[int64][]float64 {
	setup, times := *s.Setup, make(map[int64][]float64)
	if !settings.HasClasses(setup.Upload.String()) || setup.Load.DrawsOrigins() && setup.Load.Count > 1 {
		return nil
	}
	setup.Load.Count, setup.Load.Size = 1, 0 // only the origin is needed
	for _, run := range s.Runs {
		if seconds, ok := run.Value("t_avg"); ok { // so the run was made, and its settings are valid
			messages, _, _ := setup.Workload(setup.Topology.N, run.Seed)
			uploads, _ := setup.Upload.Assign(setup.Topology.N, run.Seed)
			rate := uploads.Of(messages[0].Origin - 1)
			times[rate] = append(times[rate], seconds)
		}
	}
	return times
}

// noEffectNotes names the swept settings that change nothing. All points have the same seeds, so their runs are
// then equal.
func (r *Report) noEffectNotes() (notes []string) {
	for _, axis := range r.design.Swept {
		if !r.Interrupted && !r.dependsOn(axis) {
			notes = append(notes, r.nameOf(axis.Name)+" has no effect here: these values give the same results")
		}
	}
	return notes
}

// dependsOn reports whether two points that differ only in one setting have different results.
func (r *Report) dependsOn(axis scenario.Axis) bool {
	first := make(map[string][]experiment.Run) // by the other settings
	for _, p := range r.Points {
		others := curveName(r.design, p.Values, axis.Name)
		if runs, found := first[others]; !found {
			first[others] = p.Runs
		} else if !slices.EqualFunc(runs, p.Runs, haveSameMetrics) {
			return true
		}
	}
	return false
}

// haveSameMetrics ignores the number of events, which includes timers that had nothing to do.
func haveSameMetrics(a, b experiment.Run) bool {
	a.Set("events", 0)
	b.Set("events", 0)
	return maps.Equal(maps.Collect(a.Values), maps.Collect(b.Values))
}

// earlyLastNote says why the mean of t_last is below that of an earlier time, if one of the shown ones is.
func earlyLastNote(p Summary, shown []string) string {
	last := p.Metrics["t_last"]
	for _, name := range []string{"t_avg", "t_50", "t_90", "t_99", "t_100"} {
		earlier := p.Metrics[name]
		if last == nil || earlier == nil || !slices.Contains(shown, name) {
			continue
		}
		if lacking := p.RunsWith("t_last") - p.RunsWith(name); lacking > 0 && last.Mean < earlier.Mean {
			return fmt.Sprintf("t_last is below %s because it includes %s in which the spread stopped too early "+
				"to have a %s", name, text.Count(lacking, "run"), name)
		}
	}
	return ""
}

// wrapNote breaks a note into lines for the terminal.
func wrapNote(note string) string { return strings.Join(text.Wrap("note: "+note, text.Width), "\n") }

// slowUploadNote says if a membership has declared live nodes dead while large packets kept their links busy.
func slowUploadNote(p Summary) string {
	const largeFrom = 10_000 // bytes
	s, declared := p.Setup, p.Metrics["false_positives"]
	isLimited := s.Upload.String() != "" || s.Links.Bandwidth > 0
	if !isLimited || s.Load.Size < largeFrom || declared == nil || declared.Mean == 0 {
		return ""
	}
	return "live nodes were declared dead, which interrupts their transfers; keep-alives wait behind large " +
		"messages, so raise the rate or the timeouts that gossip describe-membership " +
		s.Protocol.Membership().Name + " lists"
}
