package report

import (
	"slices"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/model/trace"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// Result is what simulate prints with -o json. Times are in Unit.
type Result struct {
	Seed        uint64            `json:"seed"`
	Runs        int               `json:"runs"`   // the number of planned runs per point
	Unit        string            `json:"unit"`   // the unit of times: rounds or s
	Faults      []string          `json:"faults"` // the faults, in the syntax of --fault
	Points      []pointResult     `json:"points"`
	Interrupted bool              `json:"interrupted"`        // some runs were not finished
	FileIDs     []int             `json:"file_ids,omitempty"` // see topology.FileInfo.IDs
	TraceHash   string            `json:"trace_hash,omitempty"`
	Data        scenario.DataInfo `json:"data,omitzero"` // only if a protocol learns

	// Each note is in one of these lists; see listFor.
	Notes       []string `json:"notes,omitempty"`       // all notes that the other lists lack, the most important first
	Warnings    []string `json:"warnings,omitempty"`    // warnings, limits of the model, and nodes that the times omit
	Readings    []string `json:"readings,omitempty"`    // how the input files were read
	Adaptations []string `json:"adaptations,omitempty"` // the parameters that were changed to fit the others

	Baseline text.Object `json:"baseline,omitempty"` // the values of --baseline

	Per      measure.Per `json:"per,omitempty"`       // the kind of the rows of the points
	RowUnits text.Object `json:"row_units,omitempty"` // the unit of each metric in these rows

	scenario.Provenance
}

// pointResult is the result of one point.
type pointResult struct {
	Params  text.Object       `json:"params"`
	Faults  []string          `json:"faults,omitzero"` // the faults with this point's values, if a fault is swept
	Runs    int               `json:"runs"`            // the number of finished runs
	Metrics text.Object       `json:"metrics"`
	End     map[trace.End]int `json:"end"`             // how many runs ended in which way
	Hops    []float64         `json:"hops"`            // mean number of deliveries at hop 0, 1, ...
	Curve   []CyclePoint      `json:"curve,omitempty"` // only if the protocol learns
	Flaps   []measure.Flap    `json:"flaps,omitempty"` // see Summary.Flaps

	// Deaths and StillDead are the sums over the runs; see measure.Result.
	Deaths    measure.Deaths `json:"deaths,omitzero"`
	StillDead measure.Deaths `json:"still_dead,omitzero"`

	Results []runResult `json:"results,omitempty"` // the individual runs, with --per run
	Notes   []string    `json:"notes,omitempty"`   // the caveats about this point that not all points have

	Differences text.Object `json:"differences,omitempty"` // the differences from the point's baseline, by metric

	// Rows is an empty list if the point has the rows of Report.RowResults, which belong in it. It is the last field,
	// so that they can be appended to the printed point.
	Rows []RowResult `json:"rows,omitzero"`
}

type runResult struct {
	Run     int         `json:"run"` // the number of the run, from 1
	Seed    uint64      `json:"seed"`
	End     trace.End   `json:"end"`
	Live    int         `json:"living"` // the number of live nodes at the end
	Metrics text.Object `json:"metrics"`
	Hops    []int       `json:"hops"`
	Hash    string      `json:"trace_hash,omitempty"`
}

// Result returns the report as JSON shows it.
func (r *Report) Result() Result {
	s := r.design.Scenario
	result := Result{
		Seed:        s.Seed.Value,
		Runs:        r.design.Runs,
		Unit:        r.unitOf("time"),
		Faults:      r.design.Faults(),
		Interrupted: r.Interrupted,
		FileIDs:     r.design.File.IDs,
		TraceHash:   r.traceHash(),
		Data:        s.Data,
		Per:         s.Per,
		RowUnits:    r.rowUnits(),
		Provenance:  r.design.Provenance(r.design.Runs),
	}

	for _, axis := range r.design.Swept {
		if v, isFixed := r.design.Baseline[axis.Name]; isFixed {
			result.Baseline.Add(s.ColumnName(axis.Name), v)
		}
	}
	metrics := r.metrics()
	for _, p := range r.Points {
		result.Points = append(result.Points, r.pointResult(p, metrics))
	}

	r.addNotes(&result)
	return result
}

// addNotes adds all notes to a result that has its points.
func (r *Report) addNotes(result *Result) {
	noted := r.notedMetrics()
	if r.studiesIncident() && !r.choosesMetrics() { // programs also read the metrics that the text of an incident omits
		omitted := []string{"false_positives", "coverage", "t_avg", "t_last"}
		noted = scenario.MetricNames(r.applicable(slices.Concat(noted, omitted)))
	}

	// These two kinds say how the command line became the field "scenario". Results that are repeated from that field,
	// or merged from shards, cannot have them, and must still be equal. The command prints them on standard error.
	notes := r.notesWithOrigin(noted, note.Arguments, note.Default)
	for _, n := range notes {
		if r.isAboutSomePoints(n) {
			for _, i := range n.points() {
				result.Points[i].Notes = append(result.Points[i].Notes, n.String())
			}
		}
	}

	notes = slices.DeleteFunc(notes, func(n cellNote) bool { return n.isRestated })
	for _, n := range r.unmarked(notes, r.pointAsTyped) {
		list := result.listFor(n)
		*list = append(*list, n.String())
	}
	result.Warnings = append(result.Warnings, r.missedNodesNotes(noted)...)
}

// listFor returns the field that a note belongs in.
func (r *Result) listFor(n note.Note) *[]string {
	switch {
	case n.Kind == note.Unused: // programs find these among the notes, even if the text calls them warnings
		return &r.Notes
	case n.IsWarning(), n.Kind == note.Model:
		return &r.Warnings
	case n.Kind == note.Graph, n.Kind == note.Latency, n.Kind == note.Data:
		return &r.Readings
	case n.Kind == note.Param:
		return &r.Adaptations
	}
	return &r.Notes
}

func (r *Report) pointResult(p Summary, metrics []measure.Metric) pointResult {
	sums := r.incidentOf(p)
	result := pointResult{
		Runs:  len(p.Runs),
		End:   p.Ends,
		Hops:  text.OrEmpty(p.Hops),
		Curve: p.learningCurve(),
		Flaps: p.Flaps(),

		Deaths:    sums.Deaths,
		StillDead: sums.StillDead,
	}
	for _, setting := range p.Settings {
		result.Params.Add(r.design.Scenario.ColumnName(setting.Name), setting.Value)
	}
	if len(r.design.Scenario.FaultAxes) > 0 {
		result.Faults = p.Faults()
	}

	for _, m := range metrics {
		if st := p.Metrics[m.Name]; st != nil {
			result.Metrics.Add(m.Name, st)
		}
		if d := p.difference(m.Name); d != nil {
			result.Differences.Add(m.Name, d)
		}
	}

	if r.design.Scenario.HasRows() {
		result.Rows = []RowResult{}
	}
	if r.design.Scenario.ListsRuns() {
		for _, run := range p.Runs {
			result.Results = append(result.Results, newRunResult(run, metrics))
		}
	}
	return result
}

func newRunResult(run experiment.Run, metrics []measure.Metric) runResult {
	result := runResult{
		Run:  run.Number + 1,
		Seed: run.Seed,
		End:  run.End,
		Live: run.Live,
		Hops: text.OrEmpty(run.Hops),
		Hash: run.Hash,
	}
	for m, value := range run.Values {
		if slices.Contains(metrics, m) {
			result.Metrics.Add(m.Name, value)
		}
	}
	return result
}
