package report

import (
	"cmp"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
)

// This file chooses the table that shows the rows of --per to a reader, and lays it out for text and for papers.

// maxLines is the most lines that a table of rows should have below its headings.
const maxLines = 25

// A rowTable shows the rows of --per, shortened if they are too many.
type rowTable struct {
	keys    []heading // the columns that identify a line; the swept settings come before them if the lines have points
	columns []heading // the columns of numbers
	details []heading // further columns at the right, which a paper omits
	lines   []tableLine

	metrics    []measure.Metric // the metrics that the table shows
	shortening string           // says what the table shows in place of all rows; "" if it has all
	meaning    string           // says what the numbers are, for a caption
}

// A heading names a column of a rowTable.
type heading struct {
	name  string
	title string   // the name in a paper; "" means the capitalized name
	unit  string   // "" if the name implies the unit
	point *Summary // the point that the column is about; nil if it is about all
}

// A tableLine has a cell for each key, column and detail of a rowTable.
type tableLine struct {
	point *Summary // the point that the line is about; nil if it is about all
	cells []string
}

// rowTable returns the table for --per. Unless the user has named the metrics, it has as many as fit.
func (r *Report) rowTable() *rowTable {
	if r.fittedRows != nil {
		return r.fittedRows
	}

	metrics := r.mainRowMetrics()
	isNamed := r.choosesMetrics() || r.design.Scenario.Metric != ""
	dispensable := r.dispensableRowMetrics(metrics)
	for {
		t, fits := r.bestRowTable(metrics)
		if fits || isNamed || len(dispensable) == 0 {
			t.metrics = metrics
			r.fittedRows = t
			return t
		}
		metrics = slices.DeleteFunc(slices.Clone(metrics), func(m measure.Metric) bool { return m == dispensable[0] })
		dispensable = dispensable[1:]
	}
}

// mainRowMetrics lists the metrics that the table for --per has if it has space for them.
func (r *Report) mainRowMetrics() []measure.Metric {
	if r.design.Scenario.HasRows() {
		return r.design.RowMetrics
	}
	return r.mainMetrics()
}

// dispensableRowMetrics lists the metrics in the order in which a table that is too large omits them. The first metric
// and that of --against always stay.
func (r *Report) dispensableRowMetrics(metrics []measure.Metric) []measure.Metric {
	others := slices.Clone(metrics[min(1, len(metrics)):])
	slices.Reverse(others)
	return slices.DeleteFunc(others, func(m measure.Metric) bool { return m == r.design.Against.Metric })
}

// bestRowTable returns the first layout that fits a terminal, or else the last one.
func (r *Report) bestRowTable(metrics []measure.Metric) (t *rowTable, fits bool) {
	layouts := r.layoutsOfValues
	if r.averagesRows() {
		layouts = r.layoutsOfMeans
	}

	for _, t = range layouts(metrics) {
		if len(t.lines) <= maxLines && r.textOf(t).Fits() {
			return t, true
		}
	}
	return t, false
}

// finishedPoints returns the points that have runs.
func (r *Report) finishedPoints() (points []*Summary) {
	for i := range r.Points {
		if len(r.Points[i].Runs) > 0 {
			points = append(points, &r.Points[i])
		}
	}
	return points
}

// rowHeading returns the heading for the values of a metric in a scale.
func (r *Report) rowHeading(m measure.Metric, in scale) heading {
	title, _ := r.metricLabel(m)
	h := heading{name: m.Name, title: text.Capitalized(text.Words(title))}

	unit := r.unitInRows(m)
	isRate := unit != r.unitOf(m.Unit) || isRateUnit(unit)
	switch {
	case in.isSymbol:
		h.unit = strings.Replace(unit, r.unitOf(m.Unit), in.name, 1)
	case in.name != "" && m.Unit == "bytes":
		h.unit = strings.Replace(unit, "bytes", in.name, 1)
	case in.name != "":
		h.unit = in.name + " " + unit
	case isRate || m.Unit == "time" || hasUsersUnit(m):
		h.unit = unit
	}
	return h
}

// columnsOfPoints returns a column for each metric and point. The columns of a metric are adjacent.
func (r *Report) columnsOfPoints(ofMetrics []heading, points []*Summary) (columns []heading) {
	for _, h := range ofMetrics {
		for _, p := range points {
			if len(r.design.Swept) > 0 {
				h.point = p
			}
			columns = append(columns, h)
		}
	}
	return columns
}

// hasPointLines reports whether each line is about one point.
func (t *rowTable) hasPointLines() bool { return len(t.lines) > 0 && t.lines[0].point != nil }

// columnName names a point above its column. cells are its swept values. A word needs no name of its setting.
func (r *Report) columnName(cells []string) string {
	for i, axis := range r.design.Swept {
		if axis.IsNumeric() {
			cells[i] = r.nameOf(axis.Name) + " " + cells[i]
		}
	}
	return strings.Join(cells, ", ")
}

// textOf lays a table out for a terminal. The units are beside the names, or below them if it fits only in that way.
func (r *Report) textOf(t *rowTable) *text.Table {
	var keys []heading
	if t.hasPointLines() {
		for _, name := range r.sweptHeads() {
			keys = append(keys, heading{name: name})
		}
	}
	keys = append(keys, t.keys...)

	var names, units, namesWithUnits, points []string
	for _, h := range slices.Concat(keys, t.columns, t.details) {
		name := strings.ToUpper(h.name)
		var unit, point string
		if h.unit != "" {
			unit = "[" + h.unit + "]"
		}
		if h.point != nil {
			point = r.columnName(r.sweptLabels(*h.point))
		}
		if h.point != nil && h.point != t.columns[0].point { // only the column of the first point names the metric
			name, unit = "", ""
		}

		names = append(names, name)
		units = append(units, unit)
		namesWithUnits = append(namesWithUnits, strings.TrimSpace(name+" "+unit))
		points = append(points, point)
	}

	unitsBeside := r.textBelow(t, len(keys), namesWithUnits, points)
	unitsBelow := r.textBelow(t, len(keys), names, units, points)
	if !unitsBeside.Fits() && unitsBelow.Fits() {
		return unitsBelow
	}
	return unitsBeside
}

// textBelow returns the lines of a table below those headings that are not empty.
func (r *Report) textBelow(t *rowTable, keys int, headings ...[]string) *text.Table {
	table := &text.Table{Keys: keys}
	for _, cells := range headings {
		if cmp.Or(cells...) != "" {
			table.Row(cells...)
		}
	}

	for _, line := range t.lines {
		var swept []string
		if line.point != nil {
			swept = r.sweptLabels(*line.point)
		}
		table.Row(append(swept, line.cells...)...)
	}
	return table
}

// fillWithRows makes the headings and the rows of a paper from a table.
func (r *Report) fillWithRows(paper *paperTable, t *rowTable) {
	if t.hasPointLines() {
		for _, axis := range r.design.Swept {
			paper.head = append(paper.head, r.design.Scenario.Heading(axis.Name))
		}
	}
	paper.keyColumns = len(paper.head) + len(t.keys)

	for _, h := range slices.Concat(t.keys, t.columns) {
		title := h.paperTitle()
		if h.point != nil {
			title += ", " + r.columnName(r.paperKeys(*h.point))
		}
		paper.head = append(paper.head, title)
	}

	for _, line := range t.lines {
		var swept []string
		if line.point != nil {
			swept = r.paperKeys(*line.point)
		}
		paper.rows = append(paper.rows, append(swept, line.cells[:len(t.keys)+len(t.columns)]...))
	}
}

func (h heading) paperTitle() string {
	title := cmp.Or(h.title, text.Capitalized(h.name))
	if h.unit == "" {
		return title
	}
	return title + " (" + h.unit + ")"
}

// roundFactor returns the element with an index of the sequence 1, 2, 5, 10, 20, 50 and so on.
func roundFactor(index int) int {
	factor := []int{1, 2, 5}[index%3]
	for range index / 3 {
		factor *= 10
	}
	return factor
}
