package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/model/trace"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// This file has the notes that keep a result from being misread.

// A caveat warns about the means of some metrics, at the points at which it applies.
type caveat struct {
	text string // the sentence; METRICS in it stands for the names of the metrics that it concerns
	hint string // see note.Note.Hint

	metrics func(measure.Metric) bool // selects the metrics that the caveat can concern; nil means all
	applies func(p Summary, metric string) bool

	notWith    []measure.Per // the kinds of rows that do not have the problem
	isRestated bool          // see cellNote.isRestated
}

// inFamilies returns a test of whether a metric belongs to one of some families.
func inFamilies(families ...measure.Family) func(measure.Metric) bool {
	return func(m measure.Metric) bool { return m.IsIn(families...) }
}

// hasFamily reports whether one of the named metrics belongs to one of some families.
func hasFamily(metrics []string, families ...measure.Family) bool {
	return slices.ContainsFunc(metrics, func(name string) bool { return scenario.MetricNamed(name).IsIn(families...) })
}

// allCaveats lists the caveats, the most important first.
func (r *Report) allCaveats() []caveat {
	return []caveat{{
		text:    "the estimates are biased, because mass was lost or added",
		hint:    "see mass_error",
		metrics: func(m measure.Metric) bool { return m.IsBiasedByMass },
		applies: func(p Summary, _ string) bool { return p.isBiasedByMass() },
	}, {
		text:    "the preset has no protocol for messages, so the figures of messages are not those of its system",
		hint:    "gossip presets " + r.design.Scenario.Preset.Name + " says how to measure the system's own gossip",
		metrics: func(m measure.Metric) bool { return m.HasNeed(settings.Spreading) },
		applies: func(Summary, string) bool { return hasForeignProtocol(r.design) },
	}, {
		text:    "the time limit cut short METRICS",
		hint:    "raise --until",
		applies: r.isCutShort,
		notWith: []measure.Per{measure.PerTime},
	}, {
		text:    "runs ended too soon to measure METRICS",
		hint:    "set their length with --until",
		metrics: measure.Metric.NeedsObservation,
		applies: func(p Summary, _ string) bool { return p.isTooShortForMembership() },
	}, {
		text:       "times count only the nodes reached, and some runs had a coverage below 95%",
		metrics:    inFamilies(measure.DeliveryTimes),
		applies:    func(p Summary, _ string) bool { return p.missesNodes() },
		notWith:    []measure.Per{measure.PerNode},
		isRestated: true,
	}, {
		text:    "the means mix runs that spread with runs that stopped early",
		hint:    "see --per run",
		metrics: func(m measure.Metric) bool { return m.Family == measure.Coverage || m.Name == r.reachMetric() },
		applies: func(p Summary, _ string) bool { return p.hasTwoGroups() },
		notWith: []measure.Per{measure.PerRun, measure.PerNode},
	}, {
		text:    "nodes that have restarted or joined lack earlier messages, which lowers the coverage",
		hint:    "delivery_ratio counts who got a message",
		metrics: inFamilies(measure.Coverage),
		applies: func(p Summary, _ string) bool { return p.hasLostCoverage() },
	}, {
		text:    "the coverage includes late repair by reconciliation",
		hint:    "--until sets a deadline",
		metrics: inFamilies(measure.Coverage),
		applies: dependsOnReconciliation,
	}, {
		text:    "METRICS may include late repair by reconciliation",
		hint:    "--until sets a deadline",
		metrics: inFamilies(measure.Reach, measure.Observed),
		applies: dependsOnReconciliation,
	}, {
		text:    "the times count nodes that started after a publication, and caught up",
		metrics: inFamilies(measure.DeliveryTimes, measure.Milestones),
		applies: func(p Summary, _ string) bool {
			return slices.ContainsFunc(p.Runs, func(run experiment.Run) bool { return run.HasLatecomers })
		},
	}, {
		text:    "the times mix runs with a fast origin and runs with a slow one",
		hint:    "--upload can give the origin one rate, as in 1=10MB",
		metrics: inFamilies(measure.DeliveryTimes, measure.Milestones),
		applies: func(p Summary, _ string) bool { return p.mixesOriginUploads() },
		notWith: []measure.Per{measure.PerRun},
	}, {
		text:    "keep-alives waited behind large messages, so live nodes were declared dead",
		hint:    "raise the rate or the membership's timeouts",
		applies: func(p Summary, _ string) bool { return p.delaysKeepAlives() },
	}, r.fanoutCaveat()}
}

// caveats returns a note for each caveat that applies to some value of the shown metrics.
func (r *Report) caveats(shown []string) (notes []cellNote) {
	for _, c := range r.allCaveats() {
		cells := r.cellsOf(c, shown)
		if len(cells) == 0 {
			continue
		}
		sentence := strings.Replace(c.text, "METRICS", metricsText(cells), 1)
		notes = append(notes, cellNote{
			Note:       note.Note{Text: sentence, Hint: c.hint},
			cells:      cells,
			isRestated: c.isRestated,
		})
	}
	return notes
}

// cellsOf returns the values of the shown metrics to which a caveat applies.
func (r *Report) cellsOf(c caveat, shown []string) (cells []cell) {
	if slices.Contains(c.notWith, r.design.Scenario.Per) {
		return nil
	}

	for i, p := range r.Points {
		for _, metric := range shown {
			canConcern := c.metrics == nil || c.metrics(scenario.MetricNamed(metric))
			if canConcern && p.Metrics[metric] != nil && c.applies(p, metric) {
				cells = append(cells, cell{point: i, metric: metric})
			}
		}
	}
	return cells
}

// missedNodesNotes returns the caveat about missed nodes as a warning of the JSON, if it concerns some of the metrics.
// It names the worst point.
func (r *Report) missedNodesNotes(metrics []string) []string {
	withMisses := slices.DeleteFunc(slices.Clone(r.Points), func(p Summary) bool { return !p.missesNodes() })
	if len(withMisses) == 0 || !hasFamily(metrics, measure.DeliveryTimes) {
		return nil
	}

	coverage := func(p Summary) float64 { return p.Metrics["coverage"].Mean }
	worst := slices.MinFunc(withMisses, func(a, b Summary) int { return cmp.Compare(coverage(a), coverage(b)) })
	const note = "the times count only the nodes that were reached, and runs missed more than 5% of the nodes"
	if len(r.Points) == 1 {
		return []string{note + "; the mean coverage is " + text.FourDigits(coverage(worst))}
	}
	return []string{fmt.Sprintf("%s at %d of %d points; the lowest mean coverage is %s, with %s",
		note, len(withMisses), len(r.Points), text.FourDigits(coverage(worst)), r.pointAsTyped(worst))}
}

// hasMassError reports whether an aggregation lost or gained more mass in some run than rounding explains.
func (s *Summary) hasMassError() bool {
	const rounding = 1e-9
	massError := s.Metrics["mass_error"]
	return massError != nil && massError.Max > rounding
}

// isBiasedByMass reports whether the estimates of some run settled on a wrong value, while the mass had changed.
func (s *Summary) isBiasedByMass() bool { return s.hasMassError() && s.Ends[trace.Settled] > 0 }

// missesNodes reports whether the messages missed many nodes in some run.
func (s *Summary) missesNodes() bool {
	const enoughCoverage = 0.95
	return slices.ContainsFunc(s.Runs, func(run experiment.Run) bool {
		hasReachedNearlyAll := isOfAllMessages(run, "t_99") // later restarts may have lowered the coverage
		return run.ValueOrNaN("coverage") < enoughCoverage && !hasReachedNearlyAll
	})
}

// reachedFraction returns the coverage of a run, or its delivery ratio if restarts have made the coverage lower.
func reachedFraction(run experiment.Run) (fraction float64, exists bool) {
	coverage, exists := run.Value("coverage")
	ratio, _ := run.BuiltInValue("delivery_ratio")
	return max(coverage, ratio), exists
}

// hasLostCoverage reports whether notably fewer nodes hold the messages at the end than have received them.
func (s *Summary) hasLostCoverage() bool {
	const notable = 0.01
	hasLoss := func(run experiment.Run) bool {
		reached, _ := reachedFraction(run)
		return reached-run.ValueOrNaN("coverage") > notable
	}
	return slices.ContainsFunc(s.Runs, hasLoss) && s.NeedsDeliveryRatio()
}

// hasTwoGroups reports whether the messages stayed near their origin in some runs, and spread in the others. No run is
// then close to the mean.
func (s *Summary) hasTwoGroups() bool {
	const minGap, minRatio = 0.25, 2 // the least difference and ratio between the coverages of the two groups
	var coverage []float64
	for _, run := range s.Runs {
		if value, ok := reachedFraction(run); ok {
			coverage = append(coverage, value)
		}
	}

	slices.Sort(coverage)
	smallest := max(len(coverage)/20, 1) // each group needs 5 % of the runs, or it hardly moves the mean
	for i := smallest; i <= len(coverage)-smallest; i++ {
		low, high := coverage[i-1], coverage[i]
		if high-low >= minGap && high >= minRatio*low {
			return true
		}
	}
	return false
}

// dependsOnReconciliation reports whether reconciliation made a notable fraction of the deliveries of some message,
// although it is not a part of the protocol. Nodes reconcile when a link between them comes up.
func dependsOnReconciliation(p Summary, metric string) bool {
	const notable = 0.01
	info := p.Setup.Protocol.Info()
	mayReconcileItself := info.RepairsLoss() || info.IsAdded // a user's protocol does not declare whether it does
	if mayReconcileItself {
		return false
	}

	countsFirstDeliveries := scenario.MetricNamed(metric).Family == measure.Reach
	sum := 0.0
	for _, run := range p.Runs {
		if countsFirstDeliveries {
			sum += run.Repaired.First
		} else {
			sum += run.Repaired.Held
		}
	}
	return sum > notable*float64(len(p.Runs))
}

// delaysKeepAlives reports whether a membership has declared live nodes dead while large packets kept their links busy.
func (s *Summary) delaysKeepAlives() bool {
	const largeFrom = 10_000 // bytes
	isLimited := s.Setup.Upload.String() != "" || s.Setup.Links.Bandwidth > 0
	falsePositives := s.Metrics["false_positives"]
	hasFalsePositives := falsePositives != nil && falsePositives.Mean != 0
	return isLimited && s.Setup.Load.Size >= largeFrom && hasFalsePositives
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
		others := Figure{}.curveName(r.design, p.Values, axis.Name) // the values of the other swept settings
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
