package report

import (
	"cmp"
	"io"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/files/textfile"
	"gossip/internal/model/measure"
	"gossip/internal/model/trace"
	"gossip/internal/study/scenario"
)

// WriteCSV writes a line for each point, or for each row of --per.
func (r *Report) WriteCSV(out io.Writer) error {
	w := textfile.NewCSVWriter(out)
	if r.rowKind() != "" {
		r.writeRows(w)
	} else {
		r.writePoints(w)
	}
	return w.Flush()
}

// faultsColumn is the name of the column with the faults. The column exists only if there are faults.
const faultsColumn = "faults"

// settingNames lists the names of all settings of all points.
func (r *Report) settingNames() []string {
	var names []string
	for _, p := range r.design.Points {
		for _, s := range p.Settings {
			if !slices.Contains(names, s.Name) {
				names = append(names, s.Name)
			}
		}
	}
	if len(r.design.Faults()) > 0 {
		names = append(names, faultsColumn)
	}
	return names
}

// columnNames returns the names that the settings with these keys have in CSV.
func (r *Report) columnNames(keys []string) (names []string) {
	for _, key := range keys {
		names = append(names, r.design.Scenario.ColumnName(key))
	}
	return names
}

// settingTexts returns the cells of a point for the columns with these names. A setting that the point lacks is empty.
func (r *Report) settingTexts(p Summary, names []string) []string {
	cells := make([]string, len(names))
	for _, s := range p.Settings {
		cells[slices.Index(names, s.Name)] = s.Value.Text
	}
	if i := slices.Index(names, faultsColumn); i >= 0 {
		cells[i] = strings.Join(p.Faults(), "; ")
	}
	return cells
}

// writePoints writes a line for each point.
func (r *Report) writePoints(w *textfile.CSVWriter) {
	settings := r.settingNames()
	metrics := r.metrics()
	compared := r.comparedMetrics()

	head := append(r.columnNames(settings), "runs", "runs_planned")
	for _, m := range metrics {
		head = append(head, statColumns(m)...)
	}
	for _, end := range trace.Ends() {
		head = append(head, "end_"+string(end))
	}
	for _, m := range compared {
		head = append(head, differenceColumns(m)...)
	}
	order := r.columnOrder(head, settings)
	w.Write(order.apply(scenario.DistinctColumns(head, settings)))

	for _, p := range r.Points {
		row := append(r.settingTexts(p, settings), strconv.Itoa(len(p.Runs)), strconv.Itoa(r.design.Runs))
		for _, m := range metrics {
			row = append(row, statCells(p.Metrics[m.Name], p.RunsWith(m.Name))...)
		}
		for _, end := range trace.Ends() {
			row = append(row, strconv.Itoa(p.Ends[end]))
		}
		for _, m := range compared {
			row = append(row, differenceCells(p.difference(m.Name), len(p.Runs))...)
		}
		w.Write(order.apply(row))
	}
}

// writeRows writes a line for each row of each point.
func (r *Report) writeRows(w *textfile.CSVWriter) {
	settings := r.settingNames()
	facts := r.rowFacts()
	metrics := r.rowMetrics()
	compared := r.comparedMetrics()

	head := r.rowHeader(settings, facts, metrics)
	order := r.columnOrder(head, settings)
	w.Write(order.apply(head))

	for _, p := range r.Points {
		line := r.settingTexts(p, settings)
		for x := range r.rowsOf(p, metrics) {
			line = line[:len(settings)]
			for _, f := range facts {
				line = append(line, f.text(p, x))
			}
			line = x.appendValues(line, len(p.Runs))
			for _, m := range compared { // only the rows of runs can have a baseline
				line = append(line, optionalCell(p.runDifference(*x.run, m.Name)))
			}
			w.Write(order.apply(line))
		}
	}
}

// metricPrefix begins the column of a metric whose name is also that of a setting.
const metricPrefix = "metric_"

// rowHeader returns the header for rows that have the settings with these keys, the facts and the metrics.
func (r *Report) rowHeader(keys []string, facts []fact, metrics []measure.Metric) []string {
	settings := r.columnNames(keys)
	values := r.valueColumns(metrics)

	// Programs that use --every-run rely on the columns of the settings, such as degree, so a later metric yields.
	for i, name := range values {
		if r.design.Scenario.Per == "" && isLaterMetric(name) && slices.Contains(settings, name) {
			values[i] = metricPrefix + name
		}
	}

	taken := values
	if r.rowKind() == measure.PerRun { // programs rely on param_messages, even if the metric messages has no column
		usual := slices.DeleteFunc(scenario.MetricNames(measure.Metrics()), isLaterMetric)
		taken = slices.Concat(values, usual)
	}
	for i, name := range settings {
		if slices.Contains(taken, name) {
			settings[i] = "param_" + name
		}
	}

	header := settings
	for _, f := range facts {
		header = append(header, f.name)
	}
	return scenario.DistinctColumns(append(header, values...), keys)
}

// isLaterMetric reports whether a name is that of a metric which the releases that introduced --every-run do not have,
// or have only with a membership.
func isLaterMetric(name string) bool {
	m, isMetric := measure.LookupMetric(name)
	return isMetric && (m.NeedsRequest() || m.IsAddedLater)
}

// valueColumns names the columns that the metrics have in a row.
func (r *Report) valueColumns(metrics []measure.Metric) (names []string) {
	for _, m := range metrics {
		if r.averagesRows() {
			names = append(names, statColumns(m)...)
		} else {
			names = append(names, m.Name)
		}
	}
	for _, m := range r.comparedMetrics() {
		names = append(names, m.Name+"_diff")
	}
	return names
}

// appendValues appends the CSV cells of a row's values to a line. runs is the number of finished runs of the point.
func (x row) appendValues(line []string, runs int) []string {
	for _, value := range x.values {
		switch {
		case value == nil && x.run == nil:
			line = append(line, statCells(nil, 0)...)
		case x.run == nil:
			line = append(line, statCells(value, cmp.Or(value.Runs, runs))...)
		case value == nil:
			line = append(line, "")
		default:
			line = append(line, formatNumber(value.Mean))
		}
	}
	return line
}

// statColumns names the columns of statCells.
func statColumns(m measure.Metric) (names []string) {
	for _, suffix := range []string{"_mean", "_sd", "_ci95", "_min", "_max", "_runs"} {
		names = append(names, m.Name+suffix)
	}
	return names
}

// statCells returns the six CSV cells of a metric: mean, sd, ci95, min, max and runs. They are empty if no run has it.
func statCells(s *Stat, runs int) []string {
	if s == nil {
		return make([]string, 6)
	}

	var sd, ci string
	if s.SD != nil {
		sd = formatNumber(*s.SD)
		ci = formatNumber(*s.CI95)
	}
	return []string{formatNumber(s.Mean), sd, ci, formatNumber(s.Min), formatNumber(s.Max), strconv.Itoa(runs)}
}

// comparedMetrics returns the metrics that have columns for their differences.
func (r *Report) comparedMetrics() []measure.Metric {
	if r.design.Baseline == nil {
		return nil
	}
	return r.metrics()
}

// differenceColumns names the columns of differenceCells.
func differenceColumns(m measure.Metric) []string {
	return []string{m.Name + "_diff_mean", m.Name + "_diff_ci95", m.Name + "_diff_significant", m.Name + "_diff_runs"}
}

// differenceCells returns the four CSV cells of a difference: mean, ci95, significant and runs. They are empty if d is
// nil. runs is the number of finished runs of the point.
func differenceCells(d *Difference, runs int) []string {
	if d == nil {
		return make([]string, 4)
	}

	var ci, significant string
	if d.CI95 != nil {
		ci = formatNumber(*d.CI95)
		significant = strconv.FormatBool(*d.IsSignificant)
	}
	pairs := cmp.Or(d.Runs, runs) // d.Runs is 0 if every run has a difference
	return []string{formatNumber(d.Mean), ci, significant, strconv.Itoa(pairs)}
}

func optionalCell(x float64, exists bool) string {
	if !exists {
		return ""
	}
	return formatNumber(x)
}

// formatNumber writes a number in the shortest form that is exact.
func formatNumber(x float64) string { return strconv.FormatFloat(x, 'g', -1, 64) }
