package study

import (
	"context"
	"fmt"
	"io"
	"net/url"

	"gossip/cmd/gossip/internal/netspec"
	"gossip/cmd/gossip/internal/plotfile"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/webui"
	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/files/outfile"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
)

// simulateOptions are the arguments and flags of simulate and run.
type simulateOptions struct {
	netspec.ScenarioArgs
	trace string // the file of --trace
	ui    bool   // show the experiment in the web UI instead of running it in this command
	webUI webui.Flags
	open  nodecmd.OpenFlag // only gossip run declares this flag

	shard experiment.Shard // the shard to run; the zero value means all runs
	merge bool             // the arguments are the files that --shard has written

	plotfile.ChartOptions
	// plan sets these fields.
	experiment *experiment.Design
	figure     report.Figure // the figure for --plot
	query      url.Values    // the query of the web UI's URL, for --ui
}

// checkFigure refuses a --plot that cannot be drawn.
func (o *simulateOptions) checkFigure(d *experiment.Design) error {
	if o.Plot == "" && o.Metric != "" && !o.MetricIsColumn() {
		return problem.Usagef("--metric needs --plot").
			WithHint("add --plot FILE, or use --metrics to choose the metrics to print")
	}
	if o.Plot == "" && o.Chart != "" {
		return problem.Usagef("--chart needs --plot").WithHint("add --plot FILE")
	}

	if err := o.CheckPlot(); err != nil {
		return err
	}
	if o.Plot == "" {
		return nil
	}
	return o.chooseFigure(d)
}

func (o *simulateOptions) chooseFigure(d *experiment.Design) (err error) {
	if o.figure, err = report.ChooseFigure(d); err != nil {
		return err
	}
	o.figure.IsCSV = o.PlotsCSV()
	drawsBands := o.Bands.Or(true)
	o.figure.OmitsBands = !drawsBands && !o.PlotsCSV() // a CSV file always has the intervals
	return o.figure.NameCurves(d, o.Legend)
}

func (o *simulateOptions) saveFigure(c *running.Command, r *report.Report) error {
	if o.Plot == "" {
		return nil
	}

	o.figure.Warn = func(warning string) { c.Warn("%s", warning) }
	chart, err := r.Chart(o.figure)
	if err != nil {
		return err
	}
	return o.SavePlot(c, chart)
}

// checkTrace refuses a --trace that cannot be written.
func (o *simulateOptions) checkTrace(d *experiment.Design) error {
	switch {
	case o.trace == "":
		return nil
	case o.Command == settings.Run:
		row, _ := netspec.SimulateRow("trace")
		return row.Refusal(o.Command)
	case o.trace == "-":
		return problem.Usagef("--trace cannot write to standard output (-)").
			WithHint("the results go to standard output; give a file name for the trace")
	case len(d.Points) > 1:
		return problem.Usagef("--trace records a single run, but the sweep has %s points",
			text.Thousands(len(d.Points))).
			WithHint("give each flag one value, or use --trace-hash, which also works for sweeps")
	}
	return outfile.Check("the trace", o.trace)
}

// writeTrace writes the trace of the first run, if it was asked for. The file appears only when it is
// complete.
func (o *simulateOptions) writeTrace(ctx context.Context, c *running.Command, d *experiment.Design) error {
	if o.trace == "" {
		return nil
	}

	runAndWrite, err := parallel.Interruptible(ctx, func() (func(context.Context, io.Writer) error, error) {
		return d.Trace()
	})
	if err != nil {
		return err
	}

	err = c.SaveTrace(o.trace, func(out io.Writer) error { return runAndWrite(ctx, out) })
	if err == nil {
		return nil
	}
	if ctx.Err() != nil { // the run was interrupted
		return err
	}
	return fmt.Errorf("write the trace: %w", err)
}

// checkFiles refuses an output file that is also an input file or another output file.
func (o *simulateOptions) checkFiles(d *experiment.Design) error {
	type file struct {
		what, path string
		written    bool
	}
	files := []file{ // the inputs come first, so each output only needs comparing with the files before it
		{what: "--scenario", path: o.FilePath},
		{what: "the topology file", path: d.Points[0].Setup.Topology.Path},
	}
	for _, input := range o.InputFiles() {
		files = append(files, file{what: "--" + input.Flag, path: input.Path})
	}
	files = append(files,
		file{what: "--trace", path: o.trace, written: true},
		file{what: "--plot", path: o.Plot, written: true})

	for i, f := range files {
		if !f.written || f.path == "" {
			continue
		}
		for _, other := range files[:i] {
			if other.path != "" && outfile.Same(f.path, other.path) {
				return problem.Usagef("%s and %s are the same file, %s", other.what, f.what, f.path).
					WithHint("choose a different file for " + f.what)
			}
		}
	}
	return nil
}
