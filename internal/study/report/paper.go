package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
)

// A paperTable is the table of results with readable names and units, before it is written as LaTeX or Markdown. Its
// texts contain only printable characters.
type paperTable struct {
	keyColumns int // the number of leading columns that hold words; the other columns hold numbers
	head       []string
	rows       [][]string

	// With a baseline, a heading and more rows follow.
	differenceHeading string
	differenceRows    [][]string

	caption   []string // the sentences of the caption
	footnotes []string // the sentence for each mark, in the order of markOf
}

// markSeparator stands between the number of a cell and its marks. No printable text contains it.
const markSeparator = "\x00"

func (r *Report) paperTable() (t paperTable) {
	marked, notes := r.splitFootnotes(r.notesWithOrigin(r.notedMetrics()))
	for _, n := range marked {
		t.footnotes = append(t.footnotes, sentenceOf(text.Printable(n.Text)))
	}

	values := "Values are means ± half the width of their 95% confidence intervals (Student's t)."
	if r.design.Runs == 1 {
		values = "Each value is from a single run."
	}

	switch {
	case r.design.Scenario.Per != "":
		rows := r.rowTable()
		r.fillWithRows(&t, rows)
		values = cmp.Or(rows.meaning, values)
		if rows.shortening != "" {
			values += " " + rows.shortening + "."
		}
	case len(r.design.Swept) == 0:
		t.keyColumns = 1
		t.head = []string{"Metric", "Value"}
		for _, m := range r.rows() {
			p := r.Points[0]
			mean := r.scaleOf(m).meanText(p, m.Name)
			t.rows = append(t.rows, []string{r.paperTitle(m), mean})
		}
	default:
		r.fillWithPoints(&t, marked.marks())
	}

	t.caption = r.caption(values, notes)
	return t
}

// caption returns the sentences of a caption. values says what the numbers of the table are.
func (r *Report) caption(values string, notes []cellNote) []string {
	settings := fmt.Sprintf("Settings: %s, seed %d; gossip %s.", text.Printable(r.subtitle()),
		r.design.Scenario.Seed.Value, text.Printable(r.design.Version))
	caption := []string{settings, values}
	if r.design.Baseline != nil && r.design.Scenario.Per == "" {
		caption = append(caption, "Differences are between runs with the same seed.")
		if slices.ContainsFunc(r.mainMetrics(), isFraction) {
			caption = append(caption, "Differences of percentages are in percentage points.")
		}
		if explanation := r.explainDifferences(r.mainMetrics()); explanation != "" {
			caption = append(caption, explanation)
		}
	}

	for _, n := range notes {
		caption = append(caption, n.Sentence())
	}
	for _, line := range r.statusLines() {
		caption = append(caption, sentenceOf(line))
	}
	return caption
}

// sentenceOf makes a sentence of the text of a note.
func sentenceOf(words string) string { return text.Capitalized(words) + "." }

// fillWithPoints makes a row for each point of a sweep.
func (r *Report) fillWithPoints(t *paperTable, marks map[cell]string) {
	d := r.design
	for _, axis := range d.Swept {
		t.head = append(t.head, d.Scenario.Heading(axis.Name))
	}
	t.keyColumns = len(d.Swept)

	columns := r.mainMetrics()
	scales := r.scalesOfColumns(columns)
	for _, m := range columns {
		t.head = append(t.head, r.paperTitle(m))
	}

	for i, p := range r.Points {
		keys := r.paperKeys(p)
		means := slices.Clone(keys)
		differences := slices.Clone(keys)
		for k, m := range columns {
			mean := scales[k].meanText(p, m.Name)
			means = append(means, mean+markSeparator+marks[cell{point: i, metric: m.Name}])
			differences = append(differences, scales[k].differenceText(p.difference(m.Name)))
		}

		t.rows = append(t.rows, means)
		if p.baseline != nil {
			t.differenceRows = append(t.differenceRows, differences)
		}
	}

	t.differenceHeading = "Difference from " +
		r.baselineText(func(name string) string { return paperSetting(d.Scenario, name, d.Baseline[name]) })
}

// paperKeys returns the first cells of a point's row, which hold its swept values.
func (r *Report) paperKeys(p Summary) (cells []string) {
	for _, axis := range r.design.Swept {
		value := paperValue(r.design.Scenario, axis.Name, p.sweptValue(axis.Name))
		cells = append(cells, text.Printable(value))
	}
	return cells
}

// paperTitle returns the heading of a metric, with its unit.
func (r *Report) paperTitle(m measure.Metric) string {
	name, unit := r.metricLabel(m)
	if scaleName := r.scaleOf(m).name; scaleName != "" {
		unit = " (" + scaleName + ")"
	}
	return text.Capitalized(text.Words(name)) + unit
}

// withMarks returns a function that formats a cell. It applies formatNumber to the number, and puts the marks of the
// cell into marksFormat, which has one verb.
func withMarks(formatNumber func(string) string, marksFormat string) func(string) string {
	return func(cell string) string {
		number, marks, _ := strings.Cut(cell, markSeparator)
		if marks == "" {
			return formatNumber(number)
		}
		return formatNumber(number) + fmt.Sprintf(marksFormat, marks)
	}
}

// formatRow formats the cells of a row. It applies formatKey to the key columns, and formatValue to the others.
func (t paperTable) formatRow(row []string, formatKey, formatValue func(string) string) (cells []string) {
	for i, cell := range row {
		if i < t.keyColumns {
			cells = append(cells, formatKey(cell))
		} else {
			cells = append(cells, formatValue(cell))
		}
	}
	return cells
}
