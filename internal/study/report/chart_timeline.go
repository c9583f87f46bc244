package report

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
)

// TimelineTitle is the title of a timeline.
const TimelineTitle = "Members suspected and declared dead"

// The titles of the plots that count members.
const suspectedPlot, deadPlot = "suspected", "declared dead"

const (
	maxPanels = 6
	maxBands  = 6 // with more faults than this, all faults of one kind share a band
)

// prefersTimeline reports whether the timeline is the default figure. A design that can have a timeline gets it if
// there are faults or packet loss. Without either, the timeline would be empty, and is chosen only for lack of
// messages to plot.
func prefersTimeline(d *experiment.Design) bool {
	if checkTimeline(d) != nil || sweepsNumber(d) || d.AllLearn() {
		return false
	}
	canFlap := func(p scenario.Point) bool { return len(p.Setup.Faults) > 0 || p.Setup.Links.LosesPackets() }
	return d.AnyPoint(canFlap) || !d.AnyPoint(scenario.Point.Publishes)
}

// checkTimeline returns an error if the design cannot be shown as a timeline.
func checkTimeline(d *experiment.Design) error {
	aggregatesOrLearns := d.AnyPoint(scenario.Point.Aggregates) || d.AnyPoint(scenario.Point.Learns)
	switch {
	case !allPoints(d, detectsFailures):
		return problem.Usagef("--chart timeline needs a membership in which each node lists all members").
			WithHint("use --membership swim or phi, or a preset such as consul-lan")
	case d.Scenario.Command == settings.Run && aggregatesOrLearns:
		return problem.Usagef("real processes record no timeline during aggregation or learning").
			WithHint("use gossip simulate")
	case len(d.Points) > maxPanels:
		return problem.Usagef("the timeline would have %d panels; the maximum is %d", len(d.Points), maxPanels).
			WithHint("sweep over fewer values, or omit --chart")
	case d.Scenario.Metric != "":
		return problem.Usagef("--metric does not apply to --chart timeline").
			WithHint("omit --metric or --chart")
	}
	return nil
}

// timelineOrSubstitute returns the timeline. Merged shards may lack it. The coverage over time then takes its place,
// unless --chart asks for the timeline, or there is no coverage.
func (r *Report) timelineOrSubstitute(f Figure) (render.Chart, error) {
	switch {
	case r.hasTimelines():
		return r.timelineChart(f)
	case r.design.Scenario.Chart == "" && r.hasMetric("coverage"):
		return r.seriesChart(f.asSeries(delayClock, plotOf("coverage")))
	}
	return render.Chart{}, otherShardsError()
}

// hasTimelines reports whether all runs have recorded a timeline. Runs from merged shards lack it if the shards were
// run for another figure.
func (r *Report) hasTimelines() bool {
	for _, p := range r.Points {
		if slices.ContainsFunc(p.Runs, func(run experiment.Run) bool {
			return run.Series[measure.DeadHealthy] == nil
		}) {
			return false
		}
	}
	return true
}

// timelineChart plots the members that are suspected and declared dead over time, with a panel for each point. It shows
// the members of a single run one by one, and counts those of several runs.
func (r *Report) timelineChart(f Figure) (render.Chart, error) {
	c := render.Chart{
		Title:    TimelineTitle,
		Subtitle: r.subtitleWith(nil), // the panels show the faults as bands
		Keys:     append(r.curveKeys(""), "state"),
		X:        r.timeAxis("time"),
		Y:        newAxis("members", "members", false),
	}

	end := 1.0 // the end of the longest run, but at least 1 second or round
	for _, p := range r.Points {
		for _, run := range p.Runs {
			end = max(end, endOf(run))
		}
	}

	if r.needsSplit(f) {
		r.drawSplit(&c, f, end)
		return c, nil
	}

	// The curves of splitPlots come first, because users select curves by their numbers.
	counts := r.countPanels(f.levelPlots, end)
	c.Data = curvesOf(slices.Concat(r.countPanels(f.splitPlots, end), counts))
	if r.design.Runs == 1 {
		err := r.drawMembers(&c, f, end)
		return c, err
	}

	c.Panels = counts
	c.Series = curvesOf(counts[:1]) // not drawn; a chart with panels takes its legend from Series
	c.Caption = r.timelineCaption(levelsMeaning, r.peaksMeaning(end), "With --runs 1, each member has a row.")
	return c, nil
}

// endOf returns the time at which a run with a timeline ended.
func endOf(run experiment.Run) float64 { return run.Series[measure.DeadHealthy].End() }

// A countPlotter returns the plots of a point for the times from 0 to end. keys holds the swept values of the point.
type countPlotter func(p Summary, keys []string, end float64) []render.Subplot

// countPanels returns a panel of curves for each point.
func (r *Report) countPanels(plotsOf countPlotter, end float64) (panels []render.Panel) {
	for _, p := range r.finishedPoints() {
		point := r.newCurve(Figure{}, *p) // an empty curve that has the name and the keys of the point
		panels = append(panels, render.Panel{
			Title: point.Name,
			Bands: p.addFaultBands(nil, end, false),
			Plots: plotsOf(*p, point.Keys, end),
		})
	}
	return panels
}

func curvesOf(panels []render.Panel) (curves []render.Series) {
	for _, panel := range panels {
		for _, plot := range panel.Plots {
			curves = append(curves, plot.Series...)
		}
	}
	return curves
}

// timelineCaption returns the text below a timeline. It begins with the given sentences, which explain the picture.
func (r *Report) timelineCaption(sentences ...string) string {
	if r.design.Scenario.Text("among") != "" {
		sentences = append(sentences, "Only the members selected by --among count.")
	}
	if len(r.Points) == 1 {
		sentences = append(sentences, r.verdict(r.Points[0])...)
	}
	return strings.Join(sentences, " ")
}

// peaksMeaning explains the values of meanPeaks.
func (r *Report) peaksMeaning(end float64) string {
	peak := fmt.Sprintf("Each value is the peak within %s %s", text.Rounded(end/curveSteps), r.unitOf("time"))
	if r.design.Runs > 1 {
		peak += ", averaged over the runs"
	}
	return peak + "."
}

// meanPeaks divides the times from 0 to end into even steps. It returns the peak of a run's curve within each step,
// averaged over the runs of the point.
func (p Summary) meanPeaks(curveOf func(experiment.Run) measure.Curve, end float64) (s render.Series) {
	var curves []measure.Curve
	for _, run := range p.Runs {
		curves = append(curves, curveOf(run))
	}

	var times []float64
	var peaks []*Stat
	previous := 0.0
	for step := range curveSteps + 1 {
		at := end * float64(step) / curveSteps
		var values []float64
		for _, curve := range curves {
			values = append(values, curve.Peak(previous, at))
		}

		times = append(times, at)
		peaks = append(peaks, p.statOfRuns(values))
		previous = at
	}

	addSeries(&s, times, peaks, measure.Metric{})
	s.Low, s.High = nil, nil // a timeline has no intervals
	return s
}

// faultBands returns the intervals in which faults are active at any point, up to the time end.
func (r *Report) faultBands(end float64) (bands []render.Band) {
	sweepsFault := slices.ContainsFunc(r.design.Swept, func(axis scenario.Axis) bool {
		_, isOfFault := r.design.Scenario.FaultAxisNamed(axis.Name)
		return isOfFault
	})

	for _, p := range r.Points {
		if len(p.Runs) > 0 {
			bands = p.addFaultBands(bands, end, sweepsFault)
		}
	}
	return bands
}

// addFaultBands adds the intervals in which the faults of the point are active, up to the time end. If byKind is set,
// all faults of one kind share a band.
func (p Summary) addFaultBands(bands []render.Band, end float64, byKind bool) []render.Band {
	const forever = math.MaxInt64 // the end of a fault that has none
	plan := p.Setup.Faults
	for _, span := range p.timelineOf(p.Runs[0]).Spans(forever) {
		from := p.inUnits(span.At)
		if from > end {
			break // the remaining spans begin even later
		}
		interval := [2]float64{from, min(p.inUnits(span.Until), end)}

		label := plan[span.Number].WithoutTimes()
		if byKind || len(plan) > maxBands {
			label = plan[span.Number].Kind
		}
		i := slices.IndexFunc(bands, func(b render.Band) bool { return b.Label == label })
		if i < 0 {
			i = len(bands)
			bands = append(bands, render.Band{Label: label})
		}
		if !slices.Contains(bands[i].Intervals, interval) {
			bands[i].Intervals = append(bands[i].Intervals, interval)
		}
	}
	return bands
}
