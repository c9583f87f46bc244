package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/sim"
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

	caption []string // the sentences of the caption
}

func (r *Report) paperTable() (t paperTable) {
	if len(r.design.Swept) == 0 {
		t.keyColumns = 1
		t.head = []string{"Metric", "Value"}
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
	settings := fmt.Sprintf("Settings: %s, seed %d; gossip %s.", text.Printable(r.subtitle()),
		r.design.Scenario.Seed.Value, text.Printable(r.design.Version))
	t.caption = []string{settings, values}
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
	d := r.design
	for _, axis := range d.Swept {
		t.head = append(t.head, d.Scenario.Heading(axis.Name))
	}
	t.keyColumns = len(d.Swept)

	var columns []paperColumn
	for _, m := range r.columns() {
		c := r.paperColumn(m)
		columns = append(columns, c)
		t.head = append(t.head, c.title)
	}

	for _, p := range r.Points {
		keys := r.paperKeys(p)
		means := slices.Clone(keys)
		differences := slices.Clone(keys)
		for _, c := range columns {
			means = append(means, c.meanText(p))
			differences = append(differences, c.differenceText(p))
		}

		t.rows = append(t.rows, means)
		if p.baseline != nil {
			t.differenceRows = append(t.differenceRows, differences)
		}
	}

	t.differenceHeading = "Difference from " +
		r.baselineText(func(name string) string { return d.Scenario.SettingText(name, d.Baseline[name]) })
}

// paperKeys returns the first cells of a point's row, which hold its swept values.
func (r *Report) paperKeys(p Summary) []string {
	cells := r.sweptTexts(p)
	for i, axis := range r.design.Swept {
		if axis.Name != "topology" { // keep the cell of the topology, which also has its parameters
			value := r.design.Scenario.ValueText(axis.Name, p.Values[axis.Name])
			cells[i] = text.Printable(value)
		}
	}
	return cells
}

// A paperColumn formats the values of a metric.
type paperColumn struct {
	metric, title string
	unit          float64 // the values are divided by this, such as 1000 for KB
}

// paperColumn returns the column of a metric. For bytes, it chooses the largest unit that some mean reaches.
func (r *Report) paperColumn(m sim.Metric) paperColumn {
	name, unitText := r.metricLabel(m)
	c := paperColumn{metric: m.Name, unit: 1}
	if m.Unit == "bytes" {
		for _, largerText := range []string{" (KB)", " (MB)", " (GB)"} {
			larger := 1000 * c.unit
			if r.anyStat(m.Name, func(s *Stat) bool { return s.Mean >= larger }) {
				c.unit = larger
				unitText = largerText
			}
		}
	}
	c.title = text.Capitalized(text.Words(name)) + unitText
	return c
}

func (c paperColumn) meanText(p Summary) string {
	if s := p.Metrics[c.metric]; s != nil {
		converted := c.inUnit(*s)
		return statText(&converted)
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

// inUnit converts a mean and its interval to the column's unit. It omits an interval that is too small to affect the
// four digits shown of the mean.
func (c paperColumn) inUnit(s Stat) Stat {
	const negligible = 1e-5 // as a fraction of the mean
	if s.CI95 != nil && *s.CI95 < negligible*math.Abs(s.Mean) {
		s.CI95 = nil
	}

	s.Mean /= c.unit
	if s.CI95 != nil {
		s.CI95 = new(*s.CI95 / c.unit)
	}
	if s.CI95 != nil && *s.CI95 >= 10 { // with such a wide interval, decimal places are meaningless
		s.Mean = cmp.Or(math.Round(s.Mean), 0) // cmp.Or turns -0 into 0
		s.CI95 = new(math.Round(*s.CI95))
	}
	return s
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
