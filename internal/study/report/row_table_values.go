package report

import (
	"fmt"
	"slices"
	"strconv"

	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/model/measure"
)

// This file makes the tables of nodes and of runs, whose values are each from a single run.

// layoutsOfValues returns the possible tables, the most readable first. A few rows are listed, and more rows are
// replaced by their distribution.
func (r *Report) layoutsOfValues(metrics []measure.Metric) []*rowTable {
	points := r.finishedPoints()
	count := 0
	for _, p := range points {
		count += r.countRows(*p)
	}
	if count <= maxLines {
		return []*rowTable{r.listOfRows(metrics)}
	}

	var columns []distribution
	for _, m := range metrics {
		columns = append(columns, r.distributionsOf(m, points)...)
	}
	tables := []*rowTable{
		r.statisticsDown(columns, len(metrics)),
		r.statisticsAcross(columns, 5, 50, 95),
		r.statisticsAcross(columns, 50),
	}

	if related := r.meansAgainst(metrics); related != nil {
		tables = slices.Insert(tables, 0, related)
	}

	subject := text.Count(count, "run")
	if r.rowKind() == measure.PerNode {
		subject = fmt.Sprintf("%s of %s", text.Count(count, "node"), text.Count(r.Made, "run"))
	}
	for _, t := range tables {
		t.shortening = "The table sums up " + subject
		t.meaning = fmt.Sprintf("Values are statistics of single %ss.", r.rowKind())
	}
	return tables
}

// countRows returns the number of nodes or runs that have a row at a point.
func (r *Report) countRows(p Summary) (count int) {
	if r.rowKind() == measure.PerRun {
		return len(p.Runs)
	}
	for i := range p.Runs {
		count += len(p.nodesWithRows(&p.Runs[i]))
	}
	return count
}

// listOfRows returns a table with a line for each node or run.
func (r *Report) listOfRows(metrics []measure.Metric) *rowTable {
	t := &rowTable{keys: []heading{{name: "run"}}, meaning: "Each value is from a single run."}
	if r.rowKind() == measure.PerNode {
		t.keys = append(t.keys, heading{name: "node"})
	} else {
		t.details = []heading{{name: "ended"}, {name: "seed"}}
	}

	scales := r.scalesOfColumns(metrics)
	for i, m := range metrics {
		t.columns = append(t.columns, r.rowHeading(m, scales[i]))
	}

	page := text.Page{Label: nodename.FromFile(r.design.File).Label}
	for _, p := range r.finishedPoints() {
		for x := range r.rowsOf(*p, metrics) {
			cells := []string{strconv.Itoa(x.run.Number + 1)}
			if r.rowKind() == measure.PerNode {
				cells = append(cells, page.Node(x.id))
			}
			for i, value := range x.values {
				cells = append(cells, scales[i].statText(value))
			}
			if r.rowKind() == measure.PerRun {
				cells = append(cells, string(x.run.End), strconv.FormatUint(x.run.Seed, 10))
			}
			t.lines = append(t.lines, tableLine{point: p, cells: cells})
		}
	}
	return t
}

// distributionsOf returns the distribution of a metric at each of the points.
func (r *Report) distributionsOf(m measure.Metric, points []*Summary) (all []distribution) {
	in := r.scaleOf(m)
	for _, p := range points {
		d := distribution{population: r.populationOf(*p, m), heading: r.rowHeading(m, in), in: in, of: p}
		for i := range d.values {
			d.values[i] /= in.factor
		}
		all = append(all, d)
	}
	return all
}

// statisticsDown returns a table with a column for each distribution. For one metric, it also has a histogram.
func (r *Report) statisticsDown(columns []distribution, metrics int) *rowTable {
	t := &rowTable{keys: []heading{{name: "statistic"}}}
	for _, d := range columns {
		t.columns = append(t.columns, r.columnsOfPoints([]heading{d.heading}, []*Summary{d.of})...)
	}

	statistics := r.statisticsOf(columns, 5, 25, 50, 75, 95)
	if metrics == 1 {
		statistics = append(statistics, histogramOf(columns, string(r.rowKind())+"s")...)
	}
	for _, s := range statistics {
		cells := []string{s.title}
		for _, d := range columns {
			cells = append(cells, s.text(d))
		}
		t.lines = append(t.lines, tableLine{cells: cells})
	}
	return t
}

// statisticsAcross returns a table with a line for each distribution, which has these percentiles.
func (r *Report) statisticsAcross(lines []distribution, percents ...int) *rowTable {
	t := &rowTable{keys: []heading{{name: "metric"}}}
	statistics := r.statisticsOf(lines, percents...)
	for _, s := range statistics {
		t.columns = append(t.columns, heading{name: s.name, title: text.Capitalized(s.title)})
	}

	for _, d := range lines {
		cells := []string{d.heading.name}
		if unit := d.heading.unit; unit != "" {
			cells[0] += " [" + unit + "]"
		}
		for _, s := range statistics {
			cells = append(cells, s.text(d))
		}
		t.lines = append(t.lines, tableLine{point: d.of, cells: cells})
	}
	return t
}

// statisticsOf lists the statistics that describe some distributions, with these percentiles.
func (r *Report) statisticsOf(all []distribution, percents ...int) []statistic {
	statistics := []statistic{
		locationStatistic("mean", "mean", func(values []float64) float64 { return StatOf(values).Mean }),
		{"sd", "standard deviation", distribution.deviationText},
		locationStatistic("min", "minimum", slices.Min),
	}
	for _, percent := range percents {
		statistics = append(statistics, percentileStatistic(percent))
	}
	statistics = append(statistics, locationStatistic("max", "maximum", slices.Max))

	if slices.ContainsFunc(all, func(d distribution) bool { return d.missing() > 0 }) {
		title := fmt.Sprintf("%ss without a value", r.rowKind())
		count := func(d distribution) string { return text.Thousands(d.missing()) }
		statistics = append(statistics, statistic{"no value", title, count})
	}
	return statistics
}
