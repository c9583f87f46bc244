package cli

import (
	"context"
	"fmt"
	"io"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
)

type simulateOptions struct {
	scenarioArgs
	trace string
	ui    bool // show it on the page instead of running it here
	page  pageFlags
	open  nodecmd.OpenFlag // only for run
	shard experiment.Shard // zero: all runs
	merge bool             // the arguments are parts of shards
	figureOptions
	figure report.Figure
}

// checkFigure refuses a --plot that cannot be drawn.
func (o *simulateOptions) checkFigure(d *experiment.Design) error {
	if o.plot == "" && o.Metric != "" {
		return problem.Usagef("--metric needs --plot").
			WithHint("add --plot FILE, or use --metrics to choose the metrics to print")
	}
	if o.plot == "" && o.Chart != "" {
		return problem.Usagef("--chart needs --plot").WithHint("add --plot FILE")
	}
	if err := o.checkPlot(); err != nil || o.plot == "" {
		return err
	}
	return o.chooseFigure(d)
}

func (o *simulateOptions) chooseFigure(d *experiment.Design) (err error) {
	if o.figure, err = report.ChooseFigure(d); err != nil {
		return err
	}
	o.figure.OmitsBands = !o.bands.or(true) && !o.plotsCSV()
	return o.figure.NameCurves(d, o.legend)
}

func (o *simulateOptions) saveFigure(c *cli, r *report.Report) error {
	if o.plot == "" {
		return nil
	}
	chart, err := r.Chart(o.figure)
	if err != nil {
		return err
	}
	return o.savePlot(c, chart)
}

// checkTrace refuses a --trace that cannot be written.
func (o *simulateOptions) checkTrace(d *experiment.Design) error {
	switch {
	case o.trace == "":
		return nil
	case o.Command == settings.Run:
		return problem.Usagef("--trace works only in the simulator").
			WithHint("gossip simulate --scenario FILE --trace FILE")
	case o.trace == "-":
		return problem.Usagef("--trace cannot write to standard output (-)").
			WithHint("the results go to standard output; give a file name for the trace")
	case len(d.Points) > 1:
		return problem.Usagef("--trace records a single run, but the sweep has %s points",
			text.Thousands(len(d.Points))).
			WithHint("give each flag one value, or use --trace-hash, which also works for sweeps")
	}
	return checkWritable("the trace", o.trace)
}

// writeTrace writes the trace of the first run, if it was asked for. The file appears only when it is
// complete.
func (o *simulateOptions) writeTrace(ctx context.Context, d *experiment.Design) error {
	if o.trace == "" {
		return nil
	}
	trace, err := parallel.Interruptible(ctx, func() (func(context.Context, io.Writer) error, error) {
		return d.Trace()
	})
	if err != nil {
		return err
	}
	err = saveFile(o.trace, func(out io.Writer) error { return trace(ctx, out) })
	if err != nil && ctx.Err() == nil {
		return fmt.Errorf("write the trace: %w", err)
	}
	return err
}

// checkFiles refuses to overwrite a file that is read, and to write two things to one file.
func (o *simulateOptions) checkFiles(d *experiment.Design) error {
	type file struct {
		what, path string
		written    bool
	}
	files := []file{{"--scenario", o.file, false}, {"the topology file", d.Points[0].Setup.Topology.Path, false}}
	for _, input := range o.InputFiles() {
		files = append(files, file{"--" + input.Flag, input.Path, false})
	}
	files = append(files, file{"--trace", o.trace, true}, file{"--plot", o.plot, true})
	for i, f := range files {
		for _, other := range files[:i] {
			if f.written && f.path != "" && other.path != "" && sameFile(f.path, other.path) {
				return problem.Usagef("%s and %s are the same file, %s", other.what, f.what, f.path).
					WithHint("choose a different file for " + f.what)
			}
		}
	}
	return nil
}
