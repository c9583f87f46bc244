package report

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/files/textfile"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
)

// Result is what simulate prints with -o json. Times are in Unit.
type Result struct {
	Seed        uint64            `json:"seed"`
	Runs        int               `json:"runs"`   // planned for each point
	Unit        string            `json:"unit"`   // of times: rounds or s
	Faults      []string          `json:"faults"` // as --fault takes them
	Points      []pointResult     `json:"points"`
	Interrupted bool              `json:"interrupted"`        // some runs were not finished
	FileIDs     []int             `json:"file_ids,omitempty"` // see Design
	TraceHash   string            `json:"trace_hash,omitempty"`
	Data        scenario.DataInfo `json:"data,omitzero"`   // only if a protocol learns
	Notes       []string          `json:"notes,omitempty"` // about means that are easy to misread
	// about limits of the model, and nodes that the times omit
	Warnings []string `json:"warnings,omitempty"`
}

// pointResult is one combination of values.
type pointResult struct {
	Params  orderedObject   `json:"params"`
	Faults  []string        `json:"faults,omitzero"` // with the values of this point, if a fault is swept
	Runs    int             `json:"runs"`            // finished ones
	Metrics orderedObject   `json:"metrics"`
	End     map[sim.End]int `json:"end"`               // how many runs ended in which way
	Hops    []float64       `json:"hops"`              // mean number of deliveries at hop 0, 1, ...
	Curve   []CyclePoint    `json:"curve,omitempty"`   // only if the protocol learns
	Flaps   []sim.Flap      `json:"flaps,omitempty"`   // see Summary.Flaps
	Results []runResult     `json:"results,omitempty"` // with --every-run
}

type runResult struct {
	Run     int           `json:"run"` // from 1
	Seed    uint64        `json:"seed"`
	End     sim.End       `json:"end"`
	Living  int           `json:"living"` // nodes at the end
	Metrics orderedObject `json:"metrics"`
	Hops    []int         `json:"hops"`
	Hash    string        `json:"trace_hash,omitempty"`
}

// orderedObject is a JSON object that keeps the order of its names.
type orderedObject []entry

type entry struct {
	name  string
	value any
}

// MarshalJSON implements json.Marshaler.
func (o orderedObject) MarshalJSON() ([]byte, error) {
	text := []byte("{")
	for i, e := range o {
		value, err := json.Marshal(e.value)
		if err != nil {
			return nil, err
		}
		if i > 0 {
			text = append(text, ',')
		}
		text = fmt.Appendf(text, "%q:%s", e.name, value)
	}
	return append(text, '}'), nil
}

// Result returns the report as JSON shows it.
func (r *Report) Result() Result {
	s, metrics := r.design.Scenario, r.metrics()
	names := r.notedMetrics()
	result := Result{
		Seed: s.Seed.Value, Runs: r.design.Runs, Unit: r.unitOf("time"), Faults: r.design.Faults(),
		Interrupted: r.Interrupted, FileIDs: r.design.File.IDs, TraceHash: r.traceHash(), Notes: r.caveats(names),
		Warnings: slices.Concat(r.design.ModelNotes, r.missedNodesNotes(names...)), Data: s.Data,
	}
	for _, p := range r.Points {
		result.Points = append(result.Points, r.pointResult(p, metrics))
	}
	return result
}

func (r *Report) pointResult(p Summary, metrics []sim.Metric) pointResult {
	result := pointResult{Runs: len(p.Runs), End: p.Ends, Hops: text.OrEmpty(p.Hops), Curve: p.learningCurve(),
		Flaps: p.Flaps()}
	for _, setting := range p.Settings {
		result.Params = append(result.Params, entry{setting.Name, setting.Value})
	}
	if len(r.design.Scenario.FaultAxes) > 0 {
		result.Faults = p.Faults()
	}
	for _, m := range metrics {
		if st := p.Metrics[m.Name]; st != nil {
			result.Metrics = append(result.Metrics, entry{m.Name, st})
		}
	}
	if !r.design.Scenario.IsOn("every-run") {
		return result
	}
	for _, run := range p.Runs {
		one := runResult{Run: run.Number + 1, Seed: run.Seed, End: run.End, Living: run.Living,
			Hops: text.OrEmpty(run.Hops), Hash: run.Hash}
		for m, value := range run.Values {
			if slices.Contains(metrics, m) {
				one.Metrics = append(one.Metrics, entry{m.Name, value})
			}
		}
		result.Results = append(result.Results, one)
	}
	return result
}

// WriteCSV writes a line for each point, or for each run.
func (r *Report) WriteCSV(out io.Writer) error {
	w := textfile.NewCSVWriter(out)
	if r.design.Scenario.IsOn("every-run") {
		r.writeRuns(w)
	} else {
		r.writePoints(w)
	}
	return w.Flush()
}

// faultsColumn is the name of the column with the faults. It exists only if there are faults.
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

func (r *Report) writePoints(w *textfile.CSVWriter) {
	settings, metrics := r.settingNames(), r.metrics()
	head := append(slices.Clone(settings), "runs", "runs_planned")
	for _, m := range metrics {
		for _, figure := range []string{"_mean", "_sd", "_ci95", "_min", "_max", "_runs"} {
			head = append(head, m.Name+figure)
		}
	}
	for _, end := range sim.Ends() {
		head = append(head, "end_"+string(end))
	}
	w.Write(head)
	for _, p := range r.Points {
		row := append(r.settingTexts(p, settings), strconv.Itoa(len(p.Runs)), strconv.Itoa(r.design.Runs))
		for _, m := range metrics {
			row = append(row, statCells(p.Metrics[m.Name], p.RunsWith(m.Name))...)
		}
		for _, end := range sim.Ends() {
			row = append(row, strconv.Itoa(p.Ends[end]))
		}
		w.Write(row)
	}
}

// writeRuns writes a line for each run. A setting with the name of a metric gets a prefix: messages is both.
func (r *Report) writeRuns(w *textfile.CSVWriter) {
	settings, metrics := r.settingNames(), r.metrics()
	var head []string
	for _, name := range settings {
		if slices.Contains(scenario.MetricNames(sim.Metrics()), name) {
			name = "param_" + name
		}
		head = append(head, name)
	}
	head = append(head, "run", "runs_planned", "seed", "end", "living")
	for _, m := range metrics {
		head = append(head, m.Name)
	}
	w.Write(head)
	for _, p := range r.Points {
		cells := r.settingTexts(p, settings)
		for _, run := range p.Runs {
			row := append(slices.Clone(cells), strconv.Itoa(run.Number+1), strconv.Itoa(r.design.Runs),
				strconv.FormatUint(run.Seed, 10), string(run.End), strconv.Itoa(run.Living))
			for _, m := range metrics {
				text := ""
				if value, ok := run.Value(m.Name); ok {
					text = formatNumber(value)
				}
				row = append(row, text)
			}
			w.Write(row)
		}
	}
}

// statCells returns the CSV cells of a metric. They are empty if no run has it.
func statCells(s *Stat, runs int) []string {
	if s == nil {
		return make([]string, 6)
	}
	cells := []string{formatNumber(s.Mean), "", "",
		formatNumber(s.Min), formatNumber(s.Max), strconv.Itoa(runs)}
	if s.SD != nil {
		cells[1], cells[2] = formatNumber(*s.SD), formatNumber(*s.CI95)
	}
	return cells
}

// formatNumber writes a number in the shortest form that is exact.
func formatNumber(x float64) string { return strconv.FormatFloat(x, 'g', -1, 64) }
