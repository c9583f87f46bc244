package report

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
)

// The curves of a timeline.
const affectedCurve, healthyCurve = "affected by a fault", "healthy"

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
		return r.timelineChart(f), nil
	case r.design.Scenario.Chart == "" && r.hasMetric("coverage"):
		return r.seriesChart(f.asSeries(delayClock, plotOf("coverage")))
	}
	return render.Chart{}, otherShardsError()
}

// hasTimelines reports whether all runs have recorded a timeline. Runs from merged shards lack it if the shards were
// run for another figure.
func (r *Report) hasTimelines() bool {
	for _, p := range r.Points {
		if slices.ContainsFunc(p.Runs, func(run experiment.Run) bool { return run.Series[sim.DeadHealthy] == nil }) {
			return false
		}
	}
	return true
}

// timelineChart plots how many members are suspected and declared dead over time, with a panel for each point.
func (r *Report) timelineChart(f Figure) render.Chart {
	c := render.Chart{
		Title:    "Members suspected and declared dead",
		Subtitle: r.subtitleWith(nil), // the panels show the faults as bands
		Keys:     append(r.curveKeys(""), "state"),
		X:        r.timeAxis("time"),
		Y:        newAxis("members", "members", false),
	}

	end := 1.0 // the end of the longest run, but at least 1 second or round
	for _, p := range r.Points {
		for _, run := range p.Runs {
			end = max(end, run.Series[sim.DeadHealthy].End())
		}
	}

	for _, p := range r.Points {
		if len(p.Runs) > 0 {
			c.Panels = append(c.Panels, r.timelinePanel(f, p, end))
		}
	}
	c.Series = c.Panels[0].Plots[0].Series // not drawn; a chart with panels takes its legend from Series
	c.Caption = r.timelineCaption(end)
	return c
}

// timelinePanel returns the panel of a point, for the times from 0 to end.
func (r *Report) timelinePanel(f Figure, p Summary, end float64) render.Panel {
	point := r.newCurve(Figure{}, p) // an empty curve that has the name and the keys of the point
	return render.Panel{
		Title: point.Name,
		Bands: p.addFaultBands(nil, end, false),
		Plots: []render.Subplot{
			f.countsPlot("suspected", point.Keys, p, sim.SuspectedAffected, sim.SuspectedHealthy, end),
			f.countsPlot("declared dead", point.Keys, p, sim.DeadAffected, sim.DeadHealthy, end),
		},
	}
}

// timelineCaption returns the text below a timeline whose x axis goes from 0 to end.
func (r *Report) timelineCaption(end float64) string {
	peak := fmt.Sprintf("Each value is the peak within %s %s", text.Rounded(end/curveSteps), r.unitOf("time"))
	if r.design.Runs > 1 {
		peak += ", averaged over the runs"
	}
	sentences := []string{"A member counts while at least one node lists it so.", peak + "."}

	if r.design.Scenario.Text("among") != "" {
		sentences = append(sentences, "Only the members selected by --among count.")
	}
	if len(r.Points) == 1 {
		sentences = append(sentences, r.verdict(r.Points[0])...)
	}
	return strings.Join(sentences, " ")
}

// countsPlot plots the numbers of affected and healthy members, averaged over the runs of a point. keys holds the
// swept values of that point.
func (f Figure) countsPlot(
	title string, keys []string, p Summary, affected, healthy string, end float64,
) render.Subplot {
	series := func(name, key string) render.Series {
		s := render.Series{Name: f.legendName(name), Keys: slices.Concat(keys, []string{title})}
		times, peaks := p.peaks(key, end)
		addSeries(&s, times, peaks, sim.Metric{})
		s.Low, s.High = nil, nil // a timeline has no intervals
		return s
	}

	return render.Subplot{Title: title, Series: []render.Series{
		series(affectedCurve, affected),
		series(healthyCurve, healthy),
	}}
}

// peaks divides the times from 0 to end into even steps, and returns the peak of a curve within each.
func (p Summary) peaks(key string, end float64) (times []float64, peaks []*Stat) {
	previous := 0.0
	for step := range curveSteps + 1 {
		at := end * float64(step) / curveSteps
		var values []float64
		for _, run := range p.Runs {
			values = append(values, run.Series[key].Peak(previous, at))
		}

		times = append(times, at)
		peaks = append(peaks, p.statOfRuns(values))
		previous = at
	}
	return times, peaks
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
	timeline, _ := plan.Timeline(p.Setup.Topology.N, p.Runs[0].Seed) // cannot fail: the runs have used this plan
	for _, span := range timeline.Spans(forever) {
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
