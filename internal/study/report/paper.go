package report

import (
	"cmp"
	"fmt"
	"math"

	"gossip/internal/base/text"
	"gossip/internal/sim"
)

// A paperTable is the table of results in words and units, before it is written as LaTeX or Markdown. All its texts are
// printable.
type paperTable struct {
	keys int // the number of first columns that have words; the others have numbers
	head []string
	rows [][]string

	// With a baseline, a heading and more rows follow.
	differenceHeading string
	differenceRows    [][]string

	caption []string // sentences
}

func (r *Report) paperTable() (t paperTable) {
	if len(r.design.Swept) == 0 {
		t.keys, t.head = 1, []string{"Metric", "Value"}
		for _, m := range r.rows() {
			c := r.paperColumn(m)
			t.rows = append(t.rows, []string{c.title, c.meanText(r.Points[0])})
		}
	} else {
		r.fillWithPoints(&t)
	}
	values := "Values are means ± half the width of their 95% confidence intervals (Student's t)."
	if r.design.Runs == 1 {
		values = "Each value is from a single run."
	}
	t.caption = []string{fmt.Sprintf("Settings: %s, seed %d; gossip %s.", text.Printable(r.caption()),
		r.design.Scenario.Seed.Value, text.Printable(r.design.Version)), values}
	if r.design.Baseline != nil {
		t.caption = append(t.caption, "Differences are between runs with the same seed.")
		if explanation := r.explainDifferences(r.columns()); explanation != "" {
			t.caption = append(t.caption, explanation)
		}
	}
	return t
}

// fillWithPoints makes a row for each point of a sweep.
func (r *Report) fillWithPoints(t *paperTable) {
	d, given := r.design, r.design.Scenario
	for _, axis := range d.Swept {
		t.keys, t.head = t.keys+1, append(t.head, given.Heading(axis.Name))
	}
	var columns []paperColumn
	for _, m := range r.columns() {
		columns = append(columns, r.paperColumn(m))
		t.head = append(t.head, columns[len(columns)-1].title)
	}
	for _, p := range r.Points {
		var means, differences []string
		for i, cell := range r.sweptTexts(p) {
			if name := d.Swept[i].Name; name != "topology" {
				cell = text.Printable(given.ValueText(name, p.Values[name]))
			}
			means, differences = append(means, cell), append(differences, cell)
		}
		for _, c := range columns {
			means, differences = append(means, c.meanText(p)), append(differences, c.differenceText(p))
		}
		if t.rows = append(t.rows, means); p.baseline != nil {
			t.differenceRows = append(t.differenceRows, differences)
		}
	}
	t.differenceHeading = "Difference from " +
		r.baselineText(func(name string) string { return given.SettingText(name, d.Baseline[name]) })
}

// A paperColumn has the values of a metric.
type paperColumn struct {
	metric, title string
	unit          float64 // the values are multiples of it
}

// paperColumn writes bytes in the largest unit that a mean reaches.
func (r *Report) paperColumn(m sim.Metric) paperColumn {
	name, unit := r.metricLabel(m)
	c := paperColumn{metric: m.Name, unit: 1}
	for _, larger := range []string{" (KB)", " (MB)", " (GB)"} {
		if m.Unit == "bytes" && r.anyStat(m.Name, func(s *Stat) bool { return s.Mean >= 1000*c.unit }) {
			c.unit, unit = 1000*c.unit, larger
		}
	}
	c.title = text.Capitalized(text.Words(name)) + unit
	return c
}

func (c paperColumn) meanText(p Summary) string {
	if s := p.Metrics[c.metric]; s != nil {
		return statText(new(c.inUnit(*s)))
	}
	return statText(nil)
}

func (c paperColumn) differenceText(p Summary) string {
	d := p.difference(c.metric)
	if d != nil {
		d.Stat = c.inUnit(d.Stat)
	}
	return differenceText(d)
}

// inUnit converts the mean and its interval. It omits an interval that is far below the four digits of the mean.
func (c paperColumn) inUnit(s Stat) Stat {
	const negligible = 1e-5 // of the mean
	if s.CI95 != nil && *s.CI95 < negligible*math.Abs(s.Mean) {
		s.CI95 = nil
	}
	if s.Mean /= c.unit; s.CI95 != nil {
		s.CI95 = new(*s.CI95 / c.unit)
	}
	if s.CI95 != nil && *s.CI95 >= 10 { // neither needs a decimal
		s.Mean, s.CI95 = cmp.Or(math.Round(s.Mean), 0), new(math.Round(*s.CI95)) // cmp.Or turns -0 into 0
	}
	return s
}

// written returns the cells of a row as two functions write words and numbers.
func (t paperTable) written(row []string, words, number func(string) string) (cells []string) {
	for i, cell := range row {
		if i < t.keys {
			cells = append(cells, words(cell))
		} else {
			cells = append(cells, number(cell))
		}
	}
	return cells
}
