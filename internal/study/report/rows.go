package report

import (
	"iter"
	"slices"
	"strconv"

	"gossip/internal/files/nodename"
	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
)

// This file defines the rows of --per, which all formats share.

// A row has the values of some metrics for one time, message, node or run of a point.
type row struct {
	run  *experiment.Run // the run of a node or a run; nil if the values are means over the runs
	time float64
	id   int // the ID of a node, or the number of a message

	// values has an element for each metric, which is nil if the row lacks the value. The value of a single run is in
	// the field Mean.
	values []*Stat
}

// rowKind returns what the rows stand for, or "" if the report has none.
func (r *Report) rowKind() measure.Per {
	if r.design.Scenario.ListsRuns() {
		return measure.PerRun
	}
	return r.design.Scenario.Per
}

// averagesRows reports whether the values of the rows are means over the runs.
func (r *Report) averagesRows() bool {
	return r.rowKind() == measure.PerTime || r.rowKind() == measure.PerMessage
}

// rowMetrics lists the metrics of the rows in CSV and JSON.
func (r *Report) rowMetrics() []measure.Metric {
	if r.design.Scenario.HasRows() {
		return r.design.RowMetrics
	}
	return r.metrics()
}

// unitInRows returns the unit of a metric in the rows, in which a total over time is a rate.
func (r *Report) unitInRows(m measure.Metric) string {
	switch {
	case r.rowKind() != measure.PerTime || !m.IsTotal():
		return r.unitOf(m.Unit)
	case r.design.Scenario.IsSynchronous():
		return m.Unit + "/round"
	}
	return m.Unit + "/s"
}

// rowsOf returns all rows of a point, with the values of these metrics.
func (r *Report) rowsOf(p Summary, metrics []measure.Metric) iter.Seq[row] {
	switch kind := r.rowKind(); {
	case len(p.Runs) == 0: // the experiment was interrupted before this point
		return slices.Values([]row(nil))
	case kind == measure.PerTime:
		return slices.Values(p.timeRows(metrics, p.rowTimes(p.step())))
	case kind == measure.PerMessage:
		return slices.Values(p.messageRows(metrics))
	case kind == measure.PerNode:
		return p.nodeRows(metrics)
	}
	return p.runRows(metrics)
}

// timeRows returns a row for each of the ascending times.
func (p Summary) timeRows(metrics []measure.Metric, times []float64) []row {
	rows := make([]row, len(times))
	for _, m := range metrics {
		for i, value := range p.overTime(m, times) {
			rows[i].time = times[i]
			rows[i].values = append(rows[i].values, value)
		}
	}
	return rows
}

// messageRows returns a row for each message after the warm-up.
func (p Summary) messageRows(metrics []measure.Metric) []row {
	rows := make([]row, p.Setup.Load.Count)
	for _, m := range metrics {
		for i, value := range p.perMessage(m) {
			rows[i].id = i + 1
			rows[i].values = append(rows[i].values, value)
		}
	}
	return rows[len(rows)-p.measuredMessages():]
}

// measuredMessages returns the number of messages after the warm-up.
func (p Summary) measuredMessages() int { return max(p.Setup.Load.Count-p.Setup.Load.Warmup, 0) }

// nodeRows returns a row for each node of each run that has a value of some requested metric.
func (p Summary) nodeRows(metrics []measure.Metric) iter.Seq[row] {
	return func(yield func(row) bool) {
		for i := range p.Runs {
			run := &p.Runs[i]
			remaining := make([]measure.Column, len(metrics)) // the cells of the nodes that have no row yet
			for k, m := range metrics {
				remaining[k] = run.Rows[m.Name]
			}

			for _, id := range p.nodesWithRows(run) {
				values := make([]*Stat, len(metrics))
				for k, cells := range remaining {
					if len(cells) > 0 && cells[0].ID == id {
						values[k] = &Stat{Mean: cells[0].Value}
						remaining[k] = cells[1:]
					}
				}
				if !yield(row{run: run, id: id, values: values}) {
					return
				}
			}
		}
	}
}

// nodesWithRows returns the IDs of the nodes of a run that have a row, ascending.
func (p Summary) nodesWithRows(run *experiment.Run) (ids []int) {
	hasRow := make([]bool, p.Setup.Topology.N+1)
	for _, m := range p.Setup.Request.Metrics {
		for id := range run.Rows[m.Name].All {
			hasRow[id] = true
		}
	}

	for id := range hasRow {
		if hasRow[id] {
			ids = append(ids, id)
		}
	}
	return ids
}

// runRows returns a row for each run.
func (p Summary) runRows(metrics []measure.Metric) iter.Seq[row] {
	return func(yield func(row) bool) {
		for i := range p.Runs {
			run := &p.Runs[i]
			values := make([]*Stat, len(metrics))
			for k, m := range metrics {
				if value, exists := run.Value(m.Name); exists {
					values[k] = &Stat{Mean: value}
				}
			}
			if !yield(row{run: run, values: values}) {
				return
			}
		}
	}
}

// A fact is a column of the rows that is not a metric.
type fact struct {
	name string
	text func(Summary, row) string
}

// rowFacts returns the columns that come before the metrics in CSV.
func (r *Report) rowFacts() []fact {
	number := func(name string, of func(Summary, row) int) fact {
		return fact{name, func(p Summary, x row) string { return strconv.Itoa(of(p, x)) }}
	}
	id := number(string(r.rowKind()), func(_ Summary, x row) int { return x.id })
	run := number("run", func(_ Summary, x row) int { return x.run.Number + 1 })
	runs := number("runs", func(p Summary, _ row) int { return len(p.Runs) })
	planned := number("runs_planned", func(Summary, row) int { return r.design.Runs })
	seed := fact{"seed", func(_ Summary, x row) string { return strconv.FormatUint(x.run.Seed, 10) }}

	switch r.rowKind() {
	case measure.PerTime:
		return []fact{runs, planned, {"time", func(_ Summary, x row) string { return formatNumber(x.time) }}}
	case measure.PerMessage:
		return []fact{runs, planned, id}
	case measure.PerRun:
		end := fact{"end", func(_ Summary, x row) string { return string(x.run.End) }}
		return []fact{run, planned, seed, end, number("living", func(_ Summary, x row) int { return x.run.Live })}
	}

	facts := []fact{run, planned, seed, id}
	if names := nodename.FromFile(r.design.File); names.Names != nil || names.IDs != nil {
		facts = append(facts, fact{"name", func(_ Summary, x row) string { return names.Name(x.id) }})
	}
	return facts
}
