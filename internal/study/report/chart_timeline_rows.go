package report

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/study/render"
)

// This file draws the timeline of a single run, which has a row for each member.

const (
	maxPanelRows = 30
	maxChartRows = 72 // the rows of all panels together

	downName = "really down" // the entry in the legend for a member that has crashed or left
)

// drawMembers fills a timeline with a panel of rows for each point, for the times from 0 to end.
func (r *Report) drawMembers(c *render.Chart, f Figure, end float64) error {
	points := r.finishedPoints()
	limit := min(maxPanelRows, maxChartRows/len(points))
	var bars []render.Bar // the bars of all panels
	for _, p := range points {
		timeline, err := p.timelineOfOnlyRun(limit)
		if err != nil {
			return err
		}

		plot := render.Subplot{Title: timeline.Remark, Rows: r.memberRows(timeline, end)}
		c.Panels = append(c.Panels, render.Panel{
			Title: r.newCurve(Figure{}, *p).Name,
			Bands: p.bandsOfOnlyRun(end),
			Plots: []render.Subplot{plot},
		})
		for _, row := range plot.Rows.All {
			bars = append(bars, row.Bars...)
		}
	}

	sentences := []string{levelsMeaning}
	if slices.ContainsFunc(bars, func(b render.Bar) bool { return b.IsOpen }) {
		sentences = append(sentences, "A pointed bar outlasts the run.")
	}
	c.Caption = r.timelineCaption(sentences...)
	c.Y.Label = "member"

	c.Series = TimelineLegend(bars)
	for i, entry := range c.Series {
		c.Series[i].Name = f.legendName(entry.Name)
	}
	return nil
}

// TimelineLegend returns an entry for each level, and one for the outages if the bars include some.
func TimelineLegend(bars []render.Bar) (entries []render.Series) {
	for _, shown := range levels {
		entries = append(entries, render.Series{Name: shown.name, Grade: shown.grade})
	}
	if slices.ContainsFunc(bars, func(b render.Bar) bool { return b.Grade == render.Absent }) {
		entries = append(entries, render.Series{Name: downName, Grade: render.Absent})
	}
	return entries
}

// bandsOfOnlyRun returns the bands of the faults. If the run is over before end, one more band covers the remaining
// time, in which the empty rows would otherwise look like a recovery.
func (p Summary) bandsOfOnlyRun(end float64) []render.Band {
	runEnd := endOf(p.Runs[0])
	bands := p.addFaultBands(nil, runEnd, false)
	if runEnd < end {
		bands = append(bands, render.Band{Label: "after the run", Intervals: [][2]float64{{runEnd, end}}})
	}
	return bands
}

// timelineOfOnlyRun returns the timeline of the only run of the point, with at most limit members.
func (p Summary) timelineOfOnlyRun(limit int) (MemberTimeline, error) {
	run := p.Runs[0]
	cfg, err := p.Setup.Config(run.Seed) // which nodes a fault draws depends on the graph and the origins of the run
	if err != nil {
		return MemberTimeline{}, fmt.Errorf("find the faults of the run: %w", err)
	}
	return newMemberTimeline(run, cfg, p.timeUnit(), limit), nil
}

func (r *Report) memberRows(timeline MemberTimeline, end float64) *render.Rows {
	page := text.Page{Label: nodename.FromFile(r.design.File).Label}
	rows := &render.Rows{End: end}
	for _, member := range timeline.Members {
		rows.All = append(rows.All, render.Row{Label: page.Node(member.Node), Bars: member.Bars})
	}
	return rows
}
