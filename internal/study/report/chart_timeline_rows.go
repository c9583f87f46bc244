package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/study/render"
)

// This file draws the timeline of a single run, which has a row for each member.

const (
	maxPanelRows = 30
	maxChartRows = 72 // the rows of all panels together

	downName = "really down" // the entry in the legend for a member that has crashed or left
)

// A memberHistory is what happened to one member in a run.
type memberHistory struct {
	node    int
	periods []measure.Period
	outages []render.Bar // the times in which the member was really down
}

// drawMembers fills a timeline with a panel of rows for each point, for the times from 0 to end.
func (r *Report) drawMembers(c *render.Chart, f Figure, end float64) error {
	points := r.finishedPoints()
	limit := min(maxPanelRows, maxChartRows/len(points))
	var bars []render.Bar // the bars of all panels
	for _, p := range points {
		members, err := p.memberHistories()
		if err != nil {
			return err
		}

		shown, omitted := mostImportant(members, limit)
		plot := render.Subplot{Title: r.rowsTitle(*p, omitted), Rows: r.memberRows(shown, end)}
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

// memberHistories returns the members that were suspected, dead or really down in the only run of the point.
func (p Summary) memberHistories() ([]memberHistory, error) {
	run := p.Runs[0]
	cfg, err := p.Setup.Config(run.Seed) // which nodes a fault draws depends on the graph and the origins of the run
	if err != nil {
		return nil, fmt.Errorf("find the faults of the run: %w", err)
	}

	byNode := make(map[int]memberHistory)
	for node, outages := range p.outagesOf(cfg.Faults, endOf(run)) {
		if cfg.IsAmong(node) {
			byNode[node] = memberHistory{node: node, outages: outages}
		}
	}
	for _, period := range run.Periods {
		m := byNode[period.Node]
		m.node = period.Node
		m.periods = append(m.periods, period)
		byNode[m.node] = m
	}
	return slices.Collect(maps.Values(byNode)), nil
}

// outagesOf returns the times up to end in which nodes had crashed or left, by node ID.
func (p Summary) outagesOf(changes fault.Timeline, end float64) map[int][]render.Bar {
	outages := make(map[int][]render.Bar)
	for _, change := range changes {
		at := p.inUnits(change.At)
		if at > end {
			break
		}

		for _, node := range change.Nodes {
			switch change.Kind {
			case fault.Down:
				outage := render.Bar{Grade: render.Absent, From: at, Until: end, IsOpen: true}
				outages[node] = append(outages[node], outage)
			case fault.Up:
				latest := &outages[node][len(outages[node])-1]
				latest.Until = at
				latest.IsOpen = false
			}
		}
	}
	return outages
}

// mostImportant splits the members into at most limit that get a row, ascending by ID, and the others, of which the
// most important comes first.
//
// The worse level is more important. Within a level, it is the longer time at that level. Only the time in which a
// member was running counts, so that many real crashes cannot displace a false death.
func mostImportant(members []memberHistory, limit int) (shown, omitted []memberHistory) {
	members = slices.SortedFunc(slices.Values(members), func(a, b memberHistory) int {
		return cmp.Or(
			cmp.Compare(b.worstLevel(), a.worstLevel()),
			cmp.Compare(b.wronglyAtWorst(), a.wronglyAtWorst()),
			cmp.Compare(a.node, b.node))
	})

	count := min(limit, len(members))
	shown, omitted = members[:count], members[count:]
	slices.SortFunc(shown, func(a, b memberHistory) int { return cmp.Compare(a.node, b.node) })
	return shown, omitted
}

// worstLevel returns the worst level of the member, or 0 if no node noticed that it was down.
func (m memberHistory) worstLevel() (worst measure.Level) {
	for _, period := range m.periods {
		worst = max(worst, period.Level)
	}
	return worst
}

// wronglyAtWorst returns how long the member was at its worst level although it was running.
func (m memberHistory) wronglyAtWorst() (total float64) {
	worst := m.worstLevel()
	for _, period := range m.periods {
		if period.Level != worst {
			continue
		}

		length := period.Until - period.From
		for _, outage := range m.outages {
			overlap := min(period.Until, outage.Until) - max(period.From, outage.From)
			length -= max(0, overlap)
		}
		total += length
	}
	return total
}

func (r *Report) memberRows(members []memberHistory, end float64) *render.Rows {
	page := text.Page{Label: nodename.FromFile(r.design.File).Label}
	rows := &render.Rows{End: end}
	for _, m := range members {
		row := render.Row{Label: page.Node(m.node), Bars: slices.Clone(m.outages)}
		for _, period := range m.periods {
			row.Bars = append(row.Bars, render.Bar{
				Grade:  gradeOf(period.Level),
				From:   period.From,
				Until:  period.Until,
				IsOpen: period.IsOpen,
			})
		}
		rows.All = append(rows.All, row)
	}
	return rows
}

// rowsTitle returns the text above the rows of a point, which accounts for the members without a row.
func (r *Report) rowsTitle(p Summary, omitted []memberHistory) string {
	switch {
	case len(omitted) > 0:
		return omittedMembersText(omitted)
	case len(p.Runs[0].Periods) > 0:
		return ""
	case r.design.Scenario.Text("among") != "":
		return "No selected member was suspected."
	}
	return "No member was suspected."
}

// omittedMembersText says how many members have no row, and how many of them were declared dead.
func omittedMembersText(omitted []memberHistory) string {
	dead := 0
	for _, m := range omitted {
		if m.worstLevel() > measure.Suspected {
			dead++
		}
	}

	deadText := "none"
	if dead > 0 {
		deadText = text.Thousands(dead)
	}
	return fmt.Sprintf("%s left out, %s declared dead; --among selects others.",
		text.Count(len(omitted), "member"), deadText)
}
