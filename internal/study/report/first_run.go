package report

import (
	"gossip/internal/base/note"
	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
)

// FirstRun has the parts of a report for an output that shows only the first run of a design, and arranges the parts
// itself, as the web UI does. They are those of gossip simulate --runs 1.
type FirstRun struct {
	report *Report
}

// MetricRow is a row in the table of a single run.
type MetricRow struct {
	Metric measure.Metric
	Text   string // the value with its unit, or "-"
}

// NewFirstRun summarizes the first run of a design.
func NewFirstRun(d *experiment.Design, run experiment.Run) FirstRun {
	made := make([]*experiment.Run, len(d.Points)*d.Runs)
	made[0] = &run
	return FirstRun{New(d, made)}
}

// Notes returns the notes, including those that explain the values in the table.
func (f FirstRun) Notes() note.List {
	r := f.report
	return r.unmarked(r.notes(r.shownMetrics()), r.pointAsTyped)
}

// Table returns the metrics that the flags name, or else the default metrics.
func (f FirstRun) Table() (rows []MetricRow) {
	const valueColumn = 1
	for _, m := range f.report.rows() {
		rows = append(rows, MetricRow{Metric: m, Text: f.report.metricRow(m)[valueColumn]})
	}
	return rows
}

// Verdict returns the sentences that follow the table. It returns nil if there are none.
func (f FirstRun) Verdict() []string {
	r := f.report
	return r.shownVerdict(r.Points[0], r.shownMetrics())
}

// Timeline returns the rows of the timeline, and the bands of the faults. The run needs Request.Listings.
func (f FirstRun) Timeline() (MemberTimeline, []render.Band, error) {
	p := f.report.Points[0]
	timeline, err := p.timelineOfOnlyRun(maxPanelRows)
	return timeline, p.addFaultBands(nil, endOf(p.Runs[0]), false), err
}

// IgnoresMessage reports whether the run is an incident that has a message only because that is the default, so that
// the table says nothing about that message.
func (f FirstRun) IgnoresMessage() bool {
	r := f.report
	point := r.design.Points[0]
	onlyPublishes := point.Publishes() && !point.Writes()
	return onlyPublishes && r.studiesIncident() && r.messageMetrics() == nil
}
