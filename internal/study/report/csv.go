package report

import (
	"cmp"
	"io"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/files/textfile"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
)

// WriteCSV writes a line for each point, or with --every-run for each run.
func (r *Report) WriteCSV(out io.Writer) error {
	w := textfile.NewCSVWriter(out)
	if r.design.Scenario.IsOn("every-run") {
		r.writeRuns(w)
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
		for _, suffix := range []string{"_mean", "_sd", "_ci95", "_min", "_max", "_runs"} {
			head = append(head, m.Name+suffix)
		}
	}
	for _, end := range trace.Ends() {
		head = append(head, "end_"+string(end))
	}
	for _, m := range compared {
		head = append(head, m.Name+"_diff_mean", m.Name+"_diff_ci95", m.Name+"_diff_significant", m.Name+"_diff_runs")
	}
	w.Write(scenario.DistinctColumns(head, settings))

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
		w.Write(row)
	}
}

// writeRuns writes a line for each run. A setting that has the same name as a metric, such as messages, gets a prefix.
func (r *Report) writeRuns(w *textfile.CSVWriter) {
	settings := r.settingNames()
	metrics := r.metrics()
	compared := r.comparedMetrics()

	var head []string
	for _, name := range r.columnNames(settings) {
		if slices.Contains(scenario.MetricNames(sim.Metrics()), name) {
			name = "param_" + name
		}
		head = append(head, name)
	}
	head = append(head, "run", "runs_planned", "seed", "end", "living")
	for _, m := range metrics {
		head = append(head, m.Name)
	}
	for _, m := range compared {
		head = append(head, m.Name+"_diff")
	}
	w.Write(scenario.DistinctColumns(head, settings))

	for _, p := range r.Points {
		cells := r.settingTexts(p, settings)
		for _, run := range p.Runs {
			row := append(slices.Clone(cells), strconv.Itoa(run.Number+1), strconv.Itoa(r.design.Runs),
				strconv.FormatUint(run.Seed, 10), string(run.End), strconv.Itoa(run.Live))
			for _, m := range metrics {
				row = append(row, optionalCell(run.Value(m.Name)))
			}
			for _, m := range compared {
				row = append(row, optionalCell(p.runDifference(run, m.Name)))
			}
			w.Write(row)
		}
	}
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
func (r *Report) comparedMetrics() []sim.Metric {
	if r.design.Baseline == nil {
		return nil
	}
	return r.metrics()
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
