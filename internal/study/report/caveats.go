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

// caveats returns the notes about means that are easy to misread. shown names the metrics that the reader sees.
func (r *Report) caveats(shown []string) []string {
	notes := slices.Concat(r.notesOfPoints(twoGroupsNote), r.notesOfPoints(slowUploadNote), r.noEffectNotes())
	if slices.ContainsFunc(shown, isDeliveryTime) {
		notes = append(notes, r.notesOfPoints(originClassNote)...)
	}
	if slices.Contains(shown, "t_last") {
		notes = append(notes, r.notesOfPoints(func(p Summary) string { return earlyLastNote(p, shown) })...)
	}

	showsBoth := slices.Contains(shown, "between_messages") && slices.Contains(shown, "messages")
	if showsBoth && r.hasMetric("between_membership") {
		notes = append(notes, "between_messages includes the packets of the membership "+
			"(between_membership), and messages does not (member_messages)")
	}
	notes = append(notes, r.runLengthNotes(shown)...)
	notes = append(notes, r.design.CompressionNotes()...)

	showsAlarms := slices.ContainsFunc(shown, func(name string) bool {
		return strings.HasPrefix(name, "false_positive") || strings.HasPrefix(name, "false_alarm")
	})
	asksForAlarms := r.design.Scenario.Metrics != nil || studiesDetection(r.design) // not shown merely by default
	if showsAlarms && asksForAlarms {
		notes = append(notes, r.noFalsePositiveNotes()...)
	}
	return notes
}

// shownMetrics names the metrics in the table of results.
func (r *Report) shownMetrics() []string {
	if len(r.design.Swept) == 0 {
		return scenario.MetricNames(r.rows())
	}
	return scenario.MetricNames(r.columns())
}

// notedMetrics names the metrics for which JSON and CSV have notes. These are all metrics in the output, except that a
// sweep without --metrics has notes only for its main metrics.
func (r *Report) notedMetrics() []string {
	s := r.design.Scenario
	if len(r.design.Swept) == 0 || s.Metrics != nil || s.ShowsAll {
		return scenario.MetricNames(r.metrics())
	}

	names := []string{"t_avg", "t_last", s.Metric}
	if studiesDetection(r.design) {
		names = append(names, "false_positives", "member_bandwidth")
	}
	if studiesMembership(r.design) {
		names = append(names, "member_load")
	}
	return scenario.MetricNames(r.measured(names))
}

// runLengthNotes returns a note if the runs have faults, and the shown metrics include the mean cost of the membership.
// With faults, that mean depends on the length of a run. The corresponding member_idle_ metric does not.
func (r *Report) runLengthNotes(shown []string) []string {
	var means, idle []string
	for _, quantity := range []string{"load", "bytes", "bandwidth"} {
		if name := "member_" + quantity; slices.Contains(shown, name) && r.hasMetric(name) {
			means = append(means, name)
			idle = append(idle, "member_idle_"+quantity)
		}
	}

	if len(means) == 0 || len(r.design.Scenario.FaultTexts()) == 0 {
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
	return []string{fmt.Sprintf("no false positive in %s: under these conditions the rate is below %s per node "+
		"and hour, with 95%% confidence; a longer --until or more --runs lower this bound",
		r.nodeHoursText(hours), text.Rounded(maxRate))}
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

// notesOfPoints returns the notes of the first few points for which noteOf has a note, and a count of the other such
// points.
func (r *Report) notesOfPoints(noteOf func(Summary) string) (notes []string) {
	const listed = 3
	for _, p := range r.Points {
		note := noteOf(p)
		if note == "" {
			continue
		}
		if len(r.design.Swept) > 0 {
			note = "with " + r.pointName(p) + ", " + note
		}
		notes = append(notes, note)
	}

	if more := len(notes) - listed; more > 0 {
		notes = append(notes[:listed], "the same holds for "+text.Count(more, "more point"))
	}
	return notes
}

// twoGroupsNote returns a note if the messages stayed near their origin in some runs, and spread in the others. No run
// is then close to the mean.
func twoGroupsNote(p Summary) string {
	const minGap, minRatio = 0.25, 2 // the least difference and ratio between the coverages of the two groups
	var coverage []float64
	for _, run := range p.Runs {
		if value, ok := run.Value("coverage"); ok {
			coverage = append(coverage, value)
		}
	}

	// Look for a gap in the sorted values. If the gap lies between coverage[i-1] and coverage[i], the lower group has i
	// runs.
	slices.Sort(coverage)
	for i := 1; i < len(coverage); i++ {
		low, high := coverage[i-1], coverage[i]
		if high-low >= minGap && high >= minRatio*low {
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

// missedNodesNotes returns a note if the metrics include delivery times, and some runs missed many nodes. The note
// names the worst point.
func (r *Report) missedNodesNotes(metrics ...string) []string {
	const enoughCoverage = 0.95
	withMisses := slices.DeleteFunc(slices.Clone(r.Points), func(p Summary) bool {
		return p.Metrics["coverage"] == nil || p.Metrics["coverage"].Min >= enoughCoverage
	})
	if len(withMisses) == 0 || !slices.ContainsFunc(metrics, isDeliveryTime) {
		return nil
	}

	coverage := func(p Summary) float64 { return p.Metrics["coverage"].Mean }
	worst := slices.MinFunc(withMisses, func(a, b Summary) int { return cmp.Compare(coverage(a), coverage(b)) })
	const note = "the times count only the nodes that were reached, and runs missed more than 5% of the nodes"
	if len(r.Points) == 1 {
		return []string{note + "; the mean coverage is " + text.FourDigits(coverage(worst))}
	}
	return []string{fmt.Sprintf("%s at %d of %d points; the lowest mean coverage is %s, with %s",
		note, len(withMisses), len(r.Points), text.FourDigits(coverage(worst)), r.pointName(worst))}
}

// originClassNote returns a note if the delivery times of the runs fall into groups. That can happen if each run has a
// single origin, and draws the upload class of that origin at random.
func originClassNote(p Summary) string {
	const minRatio = 1.2 // the least ratio between the times of the slowest and the fastest group
	times := p.timesByOriginUpload()
	if len(times) < 2 {
		return ""
	}

	meanOf := func(rate int64) float64 { return StatOf(times[rate]).Mean }
	rates := slices.Sorted(maps.Keys(times))
	slices.SortStableFunc(rates, func(a, b int64) int { return cmp.Compare(meanOf(a), meanOf(b)) })
	fastest, slowest := rates[0], rates[len(rates)-1]
	if meanOf(slowest) < minRatio*meanOf(fastest) {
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
	origin := max(p.Setup.Load.Node, 1) // suggest node 1 if the origin is not fixed
	return fmt.Sprintf("the means mix %s groups of runs, because each run draws the upload of the origin: t_avg is "+
		"%s; to measure one group, use --from %d and add %[3]d=%s to --upload",
		count, text.And(groups), origin, p.Setup.Upload.RateText(fastest))
}

// timesByOriginUpload groups the t_avg of the runs by the upload rate of their origin. It returns nil if there are no
// upload classes, or if a run can have several origins.
func (s *Summary) timesByOriginUpload() map[int64][]float64 {
	setup := *s.Setup // a copy, because its load is changed below
	hasSeveralOrigins := setup.Load.DrawsOrigins() && setup.Load.Count > 1
	if !settings.HasClasses(setup.Upload.String()) || hasSeveralOrigins {
		return nil
	}

	// To find the origin, it suffices to draw one message without a text.
	setup.Load.Count = 1
	setup.Load.Size = 0

	times := make(map[int64][]float64)
	for _, run := range s.Runs {
		seconds, ok := run.Value("t_avg")
		if !ok {
			continue
		}
		// These calls cannot fail, because the run was made with the same settings.
		messages, _, _ := setup.Workload(setup.Topology.N, run.Seed)
		uploads, _ := setup.Upload.Assign(setup.Topology.N, run.Seed)
		rate := uploads.Of(messages[0].Origin - 1) // Of takes an index, and IDs begin at 1
		times[rate] = append(times[rate], seconds)
	}
	return times
}

// noEffectNotes returns a note for each swept setting that changes nothing. All points use the same seeds, so the
// values of such a setting give identical runs.
func (r *Report) noEffectNotes() (notes []string) {
	for _, axis := range r.design.Swept {
		if !r.Interrupted && !r.dependsOn(axis) {
			notes = append(notes, r.nameOf(axis.Name)+" has no effect here: these values give the same results")
		}
	}
	return notes
}

// dependsOn reports whether any two points that differ only in the value of an axis have different results.
func (r *Report) dependsOn(axis scenario.Axis) bool {
	first := make(map[string][]experiment.Run) // the runs of the first point for each combination of the other settings
	for _, p := range r.Points {
		others := curveName(r.design, p.Values, axis.Name) // the values of the other swept settings
		runs, found := first[others]
		if !found {
			first[others] = p.Runs
			continue
		}
		if !slices.EqualFunc(runs, p.Runs, haveSameMetrics) {
			return true
		}
	}
	return false
}

// haveSameMetrics reports whether two runs have equal metrics. It ignores the number of events, which includes timers
// that had nothing to do.
func haveSameMetrics(a, b experiment.Run) bool {
	a.Set("events", 0) // a and b are copies
	b.Set("events", 0)
	return maps.Equal(maps.Collect(a.Values), maps.Collect(b.Values))
}

// earlyLastNote returns a note if the mean of t_last is below the mean of another shown time, such as t_90. Within one
// run, t_last is always the latest. But the means can cover different runs, because a run may lack the other time.
func earlyLastNote(p Summary, shown []string) string {
	last := p.Metrics["t_last"]
	for _, name := range []string{"t_avg", "t_50", "t_90", "t_99", "t_100"} {
		other := p.Metrics[name]
		if last == nil || other == nil || !slices.Contains(shown, name) {
			continue
		}
		if lacking := p.RunsWith("t_last") - p.RunsWith(name); lacking > 0 && last.Mean < other.Mean {
			return fmt.Sprintf("t_last is below %s because it includes %s in which the spread stopped too early "+
				"to have a %s", name, text.Count(lacking, "run"), name)
		}
	}
	return ""
}

// wrapNote breaks a note into lines for the terminal.
func wrapNote(note string) string { return strings.Join(text.Wrap("note: "+note, text.Width), "\n") }

// slowUploadNote returns a note if a membership has declared live nodes dead while large packets kept their links busy.
func slowUploadNote(p Summary) string {
	const largeFrom = 10_000 // bytes
	s := p.Setup
	isLimited := s.Upload.String() != "" || s.Links.Bandwidth > 0
	falsePositives := p.Metrics["false_positives"]
	hasFalsePositives := falsePositives != nil && falsePositives.Mean != 0
	if !isLimited || s.Load.Size < largeFrom || !hasFalsePositives {
		return ""
	}
	return "live nodes were declared dead, which interrupts their transfers; keep-alives wait behind large " +
		"messages, so raise the rate or the timeouts that gossip describe-membership " +
		s.Protocol.Membership().Name + " lists"
}
