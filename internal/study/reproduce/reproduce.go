package reproduce

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
)

// Options are the options of Tables.
type Options struct {
	Runs    int    // of each point; 0: as many as the table says
	Seed    uint64 // see experiment.RunSeed
	Quick   bool   // smaller networks and fewer runs, for tests
	Workers int    // runs at the same time; 0: one for each processor

	Spambase *Spambase // nil: tables leave out what needs it
}

// Table is one experiment with its targets, ready to be run.
type Table struct {
	Name    string `json:"name"`
	Title   string `json:"title"`
	Source  string `json:"source"`  // of the targets
	Setting string `json:"setting"` // what is run, in words
	Command string `json:"command"` // for a shell; one command for each series, separated by "; "

	series  []series
	options Options
}

// series is a sweep of simulate, and the targets of its points.
type series struct {
	args    string // of gossip simulate; * stands for the values of the points
	inputs  string // further arguments of the printed command, for files that measure passes to the runs
	runs    int    // of each point
	points  []point
	measure measure // nil: only the metrics of the simulator are needed

	isShortened bool // Options.Runs has lowered runs
}

// point is one value of a sweep.
type point struct {
	value   string // "" if nothing varies
	name    string
	figures []figure
}

// measure makes a run, or several with the same seed. It can add measured values to the metrics.
type measure func(context.Context, *sim.Worker, sim.Config) (experiment.Run, error)

// Tables returns all experiments.
func Tables(o Options) []Table {
	tables := []Table{
		demers1(o.Quick), demers2(o.Quick), demers3(o.Quick), demers45(o.Quick),
		rounds(o.Quick), averaging(o.Quick), pushSum(o.Quick), flood(o.Quick), plumtreeTable(o.Quick),
		sampling(o.Quick), hyParView(o.Quick), swim(o.Quick), lifeguard(o.Quick),
		gossipSub(o.Quick), bitcoin(o.Quick), droppers(o.Quick), liars(o.Quick),
		memberlist(o.Quick), incidents(o.Quick),
		cassandra(o.Quick), chitchat(o.Quick), ringTable(o.Quick), purge(o.Quick),
		bloomTable(o.Quick), compression(o.Quick, o.Spambase), priority(o.Quick), learning(o.Quick, o.Spambase),
	}
	for i := range tables {
		t := &tables[i]
		t.options = o
		var commands []string
		for k := range t.series {
			s := &t.series[k]
			if o.Runs > 0 {
				s.runs, s.isShortened = o.Runs, o.Runs < s.runs
			}
			var values []string
			for _, p := range s.points {
				values = append(values, p.value)
			}
			s.args = strings.Replace(s.args, "*", strings.Join(values, ","), 1)
			s.args += fmt.Sprintf(" --runs %d --seed %d", s.runs, o.Seed)
			commands = append(commands, "gossip simulate "+s.args+s.inputs)
		}
		t.Command = strings.Join(commands, "; ")
	}
	return tables
}

// Lookup returns the experiment with the given name.
func Lookup(name string, o Options) (Table, error) {
	var names []string
	for _, t := range Tables(o) {
		if text.SameName(t.Name, name) {
			return t, nil
		}
		names = append(names, t.Name)
	}
	hint := "the experiments are " + strings.Join(names, ", ")
	if near := text.Nearest(name, names); len(near) > 0 {
		hint = "did you mean " + text.Or(near) + "?"
	}
	return Table{}, problem.Usagef("unknown experiment %q", name).WithHint(hint)
}

// Result has the measured values of a table, each with its targets and its verdict.
type Result struct {
	Table
	Runs        int     `json:"runs"` // of a point; the largest number, if series differ
	Seed        uint64  `json:"seed"`
	Seconds     float64 `json:"seconds"`
	Series      int     `json:"series"`          // number of points in all series
	Finished    int     `json:"series_finished"` // number of finished points; only these have rows
	Rows        []Row   `json:"rows"`
	Interrupted bool    `json:"-"` // some points are missing
}

// Run runs a table. If the context ends first, the result has the finished points.
func (t Table) Run(ctx context.Context, progress experiment.Progress) (Result, error) {
	began := time.Now()
	r := Result{Table: t, Seed: t.options.Seed, Rows: []Row{}}
	total, done := 0, 0
	for _, s := range t.series {
		r.Series += len(s.points)
		r.Runs = max(r.Runs, s.runs)
		total += s.runs * len(s.points)
	}
	for _, s := range t.series {
		results, err := s.run(ctx, t.options.Workers, func(runs, _ int, running float64) {
			if progress != nil {
				progress(done+runs, total, running)
			}
		})
		if err != nil {
			return r, fmt.Errorf("%s: %w", t.Name, err)
		}
		for i, p := range s.points {
			runs := results.Points[i].Runs
			if len(runs) < s.runs {
				break
			}
			for _, f := range p.figures {
				row, err := f.row(runs)
				if err != nil {
					return r, fmt.Errorf("%s, %s: %w", t.Name, p.name, err)
				}
				if row.Case = p.name; s.isShortened {
					row.withholdFailure()
				}
				r.Rows = append(r.Rows, row)
			}
			r.Finished++
		}
		done += results.Made
		if r.Interrupted = results.Interrupted; r.Interrupted {
			break
		}
	}
	r.Seconds = time.Since(began).Seconds()
	return r, nil
}

func (s *series) run(ctx context.Context, workers int, progress experiment.Progress) (*report.Report, error) {
	design, err := experiment.ParseDesign(shellWords(s.args)...)
	if err != nil {
		return nil, err
	}
	// pushSumRun makes the runs for all values of --error, so we need only the first of these points.
	points := design.Points[:0]
	for group := range slices.Chunk(design.Points, len(design.Points)/len(s.points)) {
		points = append(points, group[0])
	}
	design.Points, design.Workers = points, workers
	if s.measure != nil {
		design.Make = s.measure
	}
	return report.Run(ctx, design, progress)
}

// WriteText writes what was run, and a table of the figures with notes.
func (r Result) WriteText(p text.Page) error {
	p.Printf("%s: %s\n", r.Name, r.Title)
	p.Paragraph("Source: " + r.Source)
	p.Paragraph("Setup: " + r.Setting)
	ran := fmt.Sprintf("Up to %s per series, seed %d, %s s",
		text.Count(r.Runs, "run"), r.Seed, text.Rounded(r.Seconds))
	if r.options.Quick {
		ran += "; --quick: fewer series, and networks may be smaller than described above"
	}
	p.Paragraph(ran)
	for command := range strings.SplitSeq(r.Command, "; ") {
		p.Printf("  %s\n", text.FoldCommand(command))
	}
	p.Printf("\n")
	switch {
	case len(r.Rows) == 0:
	case hasOwnTolerances(r.Rows):
		writeTargetRows(p, r.Rows)
	default:
		writeRows(p, r.Rows)
	}
	if r.Interrupted {
		p.Printf("interrupted: %s of %s series finished; the others have no verdict\n",
			text.Thousands(r.Finished), text.Thousands(r.Series))
	}
	return nil
}

// Results is what reproduce prints with -o json.
type Results struct {
	Agrees      *bool    `json:"agrees"` // no figure differs without a known reason; null: not known
	Tables      []Result `json:"tables"`
	Interrupted bool     `json:"interrupted"`

	judged       bool     // some figure has a verdict
	failed       int      // number of figures that differ without a known reason
	failedTables []string // names of their tables
}

// Add adds the result of a table.
func (r *Results) Add(result Result) {
	r.Tables = append(r.Tables, result)
	r.Interrupted = r.Interrupted || result.Interrupted
	before := r.failed
	for _, row := range result.Rows {
		r.judged = r.judged || row.Verdict != Unjudged && row.Verdict != ForComparison
		if row.Failed {
			r.failed++
		}
	}
	if r.failed > before {
		r.failedTables = append(r.failedTables, result.Name)
	}
	r.Agrees = nil
	if r.failed > 0 || r.judged && !r.Interrupted {
		r.Agrees = new(r.failed == 0)
	}
}

// Disagreement returns an error if figures differ without a known reason.
func (r *Results) Disagreement() error {
	message := fmt.Sprintf("%d results differ significantly from their targets", r.failed)
	switch r.failed {
	case 0:
		return nil
	case 1:
		message = "1 result differs significantly from its target"
	}
	return &problem.Error{Kind: problem.Missed,
		Text: message + " in " + text.And(r.failedTables),
		Hint: "try another --seed or more --runs to tell random variation from a real difference"}
}

// shellWords splits arguments at spaces that are not in single quotes.
func shellWords(args string) (words []string) {
	for i, part := range strings.Split(args, "'") {
		if i%2 == 1 {
			words = append(words, part)
		} else {
			words = append(words, strings.Fields(part)...)
		}
	}
	return words
}

// pick chooses between the quick and the full size of a table.
func pick[T any](quick bool, quickOne, fullOne T) T {
	if quick {
		return quickOne
	}
	return fullOne
}

// powerText writes a power of ten: 1e3.
func powerText(n int) string { return strings.Replace(fmt.Sprintf("%.0e", float64(n)), "e+0", "e", 1) }
