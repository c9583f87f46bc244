package report

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// Report is the result of an experiment, ready to be shown.
type Report struct {
	design      *experiment.Design
	Points      []Summary
	Made        int  // the number of finished runs
	Interrupted bool // some runs were not finished
}

// Run makes the runs of a design. If ctx ends first, the report has the finished runs, and there is no error.
func Run(ctx context.Context, d *experiment.Design, progress experiment.Progress) (*Report, error) {
	made, err := d.MakeRuns(ctx, progress)
	if err != nil {
		return nil, err
	}
	return New(d, made), nil
}

// New summarizes the runs, which are ordered by point. A nil run was not finished.
func New(d *experiment.Design, made []*experiment.Run) *Report {
	r := &Report{design: d}
	for i := range d.Points {
		var runs []experiment.Run
		for _, run := range made[i*d.Runs : (i+1)*d.Runs] {
			if run != nil {
				runs = append(runs, *run)
			}
		}
		r.Points = append(r.Points, summarize(&d.Points[i], runs))
		r.Made += len(runs)
	}

	r.Interrupted = r.Made < len(made)
	if d.Baseline != nil {
		r.assignBaselines()
	}
	return r
}

// Design returns the design that the runs belong to.
func (r *Report) Design() *experiment.Design { return r.design }

// traceHash combines the hashes of all runs into one. It returns "" without --trace-hash.
func (r *Report) traceHash() string {
	if !r.design.Scenario.IsOn("trace-hash") {
		return ""
	}
	var hashes []string
	for _, p := range r.Points {
		for _, run := range p.Runs {
			hashes = append(hashes, run.Hash)
		}
	}
	return trace.CombineHashes(hashes)
}

// Notes returns the notes for CSV output. They are separate, because CSV has no place for notes.
func (r *Report) Notes() []string { return r.notes(r.notedMetrics()) }

// TableNotes returns the notes that accompany a LaTeX or Markdown table.
func (r *Report) TableNotes() []string { return r.notes(r.shownMetrics()) }

// notes returns what a reader of the shown metrics should know.
func (r *Report) notes(shown []string) (notes []string) {
	for _, note := range append(r.missedNodesNotes(shown...), r.caveats(shown)...) {
		notes = append(notes, wrapNote(note))
	}
	if hash := r.traceHash(); hash != "" {
		notes = append(notes, "trace hash "+hash)
	}
	if r.Interrupted {
		notes = append(notes, r.interruptedText()+" finished")
	}
	return notes
}

func (r *Report) interruptedText() string {
	planned := r.design.Runs * len(r.design.Points)
	return fmt.Sprintf("interrupted: %s of %s", text.Thousands(r.Made), text.Count(planned, "run"))
}

func (r *Report) hasMetric(metric string) bool {
	return slices.ContainsFunc(r.Points, func(p Summary) bool { return p.Metrics[metric] != nil })
}

// metrics lists the metrics of --metrics, or else all metrics for which some run has a value.
func (r *Report) metrics() []sim.Metric {
	if chosen := r.design.Scenario.Metrics; chosen != nil {
		return chosen
	}
	missing := func(m sim.Metric) bool { return !r.hasMetric(m.Name) }
	return slices.DeleteFunc(slices.Clone(sim.Metrics()), missing)
}

// WriteText writes what all points have in common, and then a table.
func (r *Report) WriteText(page text.Page) error {
	r.head().Write(page)
	page.Printf("\n")
	if len(r.design.Swept) > 0 {
		cell := func(p Summary, metric string) string { return statText(p.Metrics[metric]) }
		r.pointTable(r.Points, cell).Write(page)
	} else {
		r.metricTable().Write(page)
		if hops := r.Points[0].Hops; len(hops) > 0 && r.design.Scenario.ShowsAll {
			page.Printf("\n")
			page.Paragraph("mean deliveries: " + hopsText(hops))
		}
	}

	if r.design.Baseline != nil {
		r.writeDifferences(page)
	}
	if r.design.Scenario.IsOn("every-run") {
		page.Printf("\n")
		r.runTable().Write(page)
	}

	r.writeFlaps(page)
	for _, note := range r.notes(r.shownMetrics()) {
		page.Printf("\n%s\n", note)
	}
	if all := len(r.metrics()); len(r.shownMetrics()) < all {
		page.Printf("\n--metrics all shows all %d metrics; gossip help simulate-metrics defines them.\n", all)
	}
	return nil
}

// metricTable returns the table for a report with a single point. It has a row for each metric.
func (r *Report) metricTable() *text.Table {
	var t text.Table
	t.Row("METRIC", "MEAN", "±95% CI", "SD", "MIN", "MAX", "UNIT")
	for _, m := range r.rows() {
		st := r.Points[0].Metrics[m.Name]
		if st == nil {
			t.Row(m.Name, "-", "-", "-", "-", "-", r.unitOf(m.Unit))
			continue
		}

		shown := *st
		if st.hasTooFewEqualRuns(r.Points[0].RunsWith(m.Name)) {
			shown.CI95 = nil // an interval of 0 would claim too much
		}
		mean, ci := meanText(shown)
		sd := "-"
		if st.SD != nil {
			sd = text.FourDigits(*st.SD)
		}
		t.Row(m.Name, mean, ci, sd, text.FourDigits(st.Min), text.FourDigits(st.Max),
			r.unitOf(m.Unit)+statRunsNote(st))
	}
	return &t
}

// pointTable returns a table with a row for each of the points, and a column for each metric. cell returns the text for
// a metric at a point.
func (r *Report) pointTable(points []Summary, cell func(p Summary, metric string) string) *text.Table {
	heads := r.sweptHeads()
	t := text.Table{Keys: len(heads)}
	if r.Interrupted {
		heads = append(heads, "RUNS")
	}
	columns := r.columns()
	for _, m := range columns {
		head := strings.ToUpper(m.Name)
		if m.Unit == "time" || strings.HasSuffix(m.Unit, "/s") || strings.HasSuffix(m.Unit, "/h") {
			head += " [" + r.unitOf(m.Unit) + "]"
		}
		heads = append(heads, head)
	}
	t.Row(heads...)

	for _, p := range points {
		if len(p.Runs) == 0 {
			continue // the experiment was interrupted before this point
		}
		row := r.sweptTexts(p)
		if r.Interrupted {
			row = append(row, text.Thousands(len(p.Runs)))
		}
		for _, m := range columns {
			row = append(row, cell(p, m.Name))
		}
		t.Row(row...)
	}
	return &t
}

// runTable returns a table with a row for each run.
func (r *Report) runTable() *text.Table {
	heads := append(r.sweptHeads(), "RUN")
	t := text.Table{Keys: len(heads)}
	columns := r.columns()
	for _, m := range columns {
		heads = append(heads, strings.ToUpper(m.Name))
	}
	t.Row(append(heads, "ENDED", "SEED")...)

	for _, p := range r.Points {
		for _, run := range p.Runs {
			row := append(r.sweptTexts(p), strconv.Itoa(run.Number+1))
			for _, m := range columns {
				cell := "-"
				if value, ok := run.Value(m.Name); ok {
					cell = text.FourDigits(value)
				}
				row = append(row, cell)
			}
			t.Row(append(row, string(run.End), strconv.FormatUint(run.Seed, 10))...)
		}
	}
	return &t
}

// sweptHeads returns the headings of the columns for the swept settings.
func (r *Report) sweptHeads() (heads []string) {
	for _, axis := range r.design.Swept {
		heads = append(heads, strings.ToUpper(r.nameOf(axis.Name)))
	}
	return heads
}

// sweptTexts returns the values of the swept settings at a point.
func (r *Report) sweptTexts(p Summary) (cells []string) {
	for _, axis := range r.design.Swept {
		cell := p.Values[axis.Name].Shown()
		if axis.Name == "topology" { // add its parameters, as in "random 3"
			for _, s := range p.Settings {
				if s.Owner == "topology" {
					cell += " " + s.Value.Text
				}
			}
		}
		cells = append(cells, text.Printable(cell))
	}
	return cells
}

// nameOf returns the name under which the user has given a setting.
func (r *Report) nameOf(setting string) string { return r.design.Scenario.AsTyped(setting) }

// unitOf returns the unit of a metric as it is shown: times are in rounds or seconds.
func (r *Report) unitOf(unit string) string {
	switch {
	case unit != "time":
		return unit
	case r.design.Scenario.IsSynchronous():
		return "rounds"
	}
	return "s"
}
