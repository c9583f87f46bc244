package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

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
	maxBands  = 6 // with more faults, those of a kind share a band
)

// prefersTimeline reports whether the timeline is the default. It is not for messages in a network without faults
// and loss, where it would be empty.
func prefersTimeline(d *experiment.Design) bool {
	canFlap := func(p scenario.Point) bool { return len(p.Setup.Faults) > 0 || p.Setup.Links.LosesPackets() }
	return checkTimeline(d) == nil && !slices.ContainsFunc(d.Swept, scenario.Axis.IsNumeric) && !d.AllLearn() &&
		(d.AnyPoint(canFlap) || !d.AnyPoint(scenario.Point.Publishes))
}

func checkTimeline(d *experiment.Design) error {
	switch {
	case d.AnyPoint(func(p scenario.Point) bool { return !detectsFailures(p) }):
		return problem.Usagef("--chart timeline needs a membership in which each node lists all members").
			WithHint("use --membership swim or phi, or a preset such as consul-lan")
	case d.Scenario.Command == settings.Run && (d.AnyPoint(scenario.Point.Aggregates) || d.AnyPoint(scenario.Point.Learns)):
		return problem.Usagef("real processes record no timeline during aggregation or learning").
			WithHint("use gossip simulate")
	case len(d.Points) > maxPanels:
		return problem.Usagef("the timeline would have %d panels; the maximum is %d", len(d.Points), maxPanels).
			WithHint("sweep over fewer values, or omit --chart to plot a metric")
	case d.Scenario.Metric != "":
		return problem.Usagef("--metric does not apply to --chart timeline").WithHint("omit one of the two flags")
	}
	return nil
}

// hasTimelines reports whether all runs have recorded one. Those of shards may have been made for another figure.
func (r *Report) hasTimelines() bool {
	return !slices.ContainsFunc(r.Points, func(p Summary) bool {
		return slices.ContainsFunc(p.Runs, func(run experiment.Run) bool { return run.Timeline == nil })
	})
}

func (r *Report) timelineChart(f Figure) render.Chart {
	c := render.Chart{
		Title: "Members suspected and declared dead", Subtitle: r.captionWith(nil),
		Keys: append(r.curveKeys(""), "state"), X: r.timeAxis("time"), Y: newAxis("members", "members", false),
	}
	end := 1.0
	for _, p := range r.Points {
		for _, run := range p.Runs {
			end = max(end, run.Timeline.End)
		}
	}
	for _, p := range r.Points {
		if len(p.Runs) == 0 {
			continue
		}
		var suspected, dead []sim.MemberCounts
		for _, run := range p.Runs {
			suspected, dead = append(suspected, run.Timeline.Suspected), append(dead, run.Timeline.Dead)
		}
		panel := r.newCurve(Figure{}, p)
		c.Panels = append(c.Panels, render.Panel{Title: panel.Name, Bands: r.faultBands(p, end), Plots: []render.Subplot{
			f.countsPlot("suspected", panel.Keys, suspected, end), f.countsPlot("declared dead", panel.Keys, dead, end)}})
	}
	c.Series = c.Panels[0].Plots[0].Series
	c.Caption = fmt.Sprintf("A member counts while at least one node lists it so. Each value is the peak within %s %s",
		text.Rounded(end/curveSteps), r.unitOf("time"))
	if r.design.Runs > 1 {
		c.Caption += ", averaged over the runs"
	}
	noFlaps := "No live member was declared dead."
	if r.design.Scenario.Text("among") != "" {
		c.Caption += ". Only the members selected by --among count"
		noFlaps = "None of them flapped."
	}
	if c.Caption += "."; len(r.Points) == 1 {
		c.Caption += " " + cmp.Or(r.flapText(r.Points[0]), noFlaps)
	}
	return c
}

// countsPlot shows the mean of the counts of some runs. keys are the values of their point.
func (f Figure) countsPlot(title string, keys []string, runs []sim.MemberCounts, end float64) render.Subplot {
	series := func(name string, curveOf func(sim.MemberCounts) []sim.Point) render.Series {
		s := render.Series{Name: f.nameOf(name), Keys: append(slices.Clip(keys), title), Y: make([]float64, curveSteps+1)}
		for step := range s.Y {
			s.X = append(s.X, end*float64(step)/curveSteps)
		}
		for _, run := range runs {
			for step, peak := range peaks(curveOf(run), s.X) {
				s.Y[step] += peak / float64(len(runs))
			}
		}
		return s
	}
	return render.Subplot{Title: title, Series: []render.Series{
		series(affectedCurve, func(c sim.MemberCounts) []sim.Point { return c.Affected }),
		series(healthyCurve, func(c sim.MemberCounts) []sim.Point { return c.Healthy }),
	}}
}

// peaks returns for each of some ascending times the highest value of a step curve since the time before. Samples would
// miss a member that is dead for only a moment.
func peaks(curve []sim.Point, times []float64) (highest []float64) {
	value := 0.0
	for _, t := range times {
		peak := value
		for ; len(curve) > 0 && curve[0].Time <= t; curve = curve[1:] {
			value, peak = curve[0].Value, max(peak, curve[0].Value)
		}
		highest = append(highest, peak)
	}
	return highest
}

// faultBands returns the times at which the faults of a point are in force.
func (r *Report) faultBands(p Summary, end float64) (bands []render.Band) {
	plan, unit := p.Setup.Faults, float64(time.Second)
	if r.design.Scenario.IsSynchronous() {
		unit = float64(sim.RoundLength(p.Setup.Protocol))
	}
	line, _ := plan.Timeline(p.Setup.Topology.N, p.Runs[0].Seed) // the runs have used this plan
	for _, span := range line.Spans(math.MaxInt64) {
		interval := [2]float64{float64(span.At) / unit, min(float64(span.Until)/unit, end)}
		if interval[0] > end {
			break
		}
		label := plan[span.Number].WithoutTimes()
		if len(plan) > maxBands {
			label = plan[span.Number].Kind
		}
		i := slices.IndexFunc(bands, func(b render.Band) bool { return b.Label == label })
		if i < 0 {
			i, bands = len(bands), append(bands, render.Band{Label: label})
		}
		bands[i].Intervals = append(bands[i].Intervals, interval)
	}
	return bands
}
