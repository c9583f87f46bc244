package tuning

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/runspec"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// Simulation says how to repeat a simulation.
type Simulation struct {
	Runs    int      `json:"runs"`
	Command string   `json:"command"`
	Args    []string `json:"args"` // the words of Command after "gossip"
}

// simulation returns the command for the checker's settings and the extra arguments in more.
func (c checker) simulation(runs int, more []string, metrics ...string) Simulation {
	return c.command(runs, more, metricWords(metrics...), c.runWords(runs))
}

func metricWords(metrics ...string) []string {
	return []string{"--metrics", strings.Join(metrics, ",")}
}

func (c checker) runWords(runs int) []string {
	return []string{"--runs", strconv.Itoa(runs), "--seed", fmt.Sprint(c.Seed)}
}

// command returns the simulation with the checker's settings and with further arguments, which must set the runs.
func (c checker) command(runs int, more ...[]string) Simulation {
	args := slices.Concat([]string{"simulate"}, c.net.words(c.Settings, int(c.nodes)), slices.Concat(more...))
	return Simulation{Runs: runs, Command: "gossip " + text.ShellLine(args...), Args: args}
}

// errPoolDeath ends a simulation early; see checker.fatalRuns.
var errPoolDeath = errors.New("the pool declared a live member dead")

// run returns the runs of a simulation, at all its points. what names the simulation in errors and progress reports.
func (c checker) run(ctx context.Context, what string, s Simulation) ([]experiment.Run, error) {
	return c.runMore(ctx, what, s, nil)
}

// runMore is like run, but reuses the earlier runs of the same simulation, if it had fewer runs then.
func (c checker) runMore(ctx context.Context, what string, s Simulation, earlier []experiment.Run) (
	[]experiment.Run, error) {
	sweep, err := c.net.sweep.Variant(s.Args[1:]...)
	if err != nil {
		return nil, fmt.Errorf("set up the simulation of %s: %w", what, err)
	}
	design, err := experiment.NewDesign(sweep)
	if err != nil {
		return nil, fmt.Errorf("set up the simulation of %s: %w", what, err)
	}
	if err := design.Fit(cmp.Or(c.Memory, math.MaxInt64)); err != nil {
		return nil, problem.WithHint(fmt.Errorf("simulate %s: %w", what, err), "use fewer nodes")
	}
	if c.fatalRuns > 0 {
		design.Make = failAfterPoolDeaths(c.fatalRuns)
	}

	made, err := design.MakeMoreRuns(ctx, earlier, func(done, total int, running float64) {
		if c.Progress != nil {
			c.Progress(what, done, total, running)
		}
	})
	if err != nil {
		return nil, fmt.Errorf("simulate %s: %w", what, err)
	}

	runs := make([]experiment.Run, len(made))
	for i, run := range made {
		runs[i] = *run
	}
	return runs, nil
}

// failAfterPoolDeaths returns a function for Design.Make that ends each run at its first pool death, and fails with
// errPoolDeath once that has happened in the given number of runs.
func failAfterPoolDeaths(fatalRuns int) func(context.Context, *sim.Worker, runspec.Config) (experiment.Run, error) {
	var count atomic.Int64
	return func(ctx context.Context, w *sim.Worker, cfg runspec.Config) (run experiment.Run, err error) {
		cfg.EndsAtPoolDeath = true
		run.Result, err = w.Run(ctx, cfg)
		if err != nil || len(run.Deaths.Pool) == 0 {
			return run, err
		}

		failed := count.Add(1)
		if failed >= int64(fatalRuns) {
			return run, errPoolDeath
		}
		return run, nil
	}
}

// wholeSeconds formats x seconds as the value of a flag, rounded up.
func wholeSeconds(x float64) string { return fmt.Sprintf("%.0fs", math.Ceil(seconds(x).Seconds())) }

// valuesOf returns the values of a metric in the runs that have it.
func valuesOf(runs []experiment.Run, metric string) (values []float64) {
	for _, run := range runs {
		if value, ok := run.Value(metric); ok {
			values = append(values, value)
		}
	}
	return values
}

func sumOf(runs []experiment.Run, metric string) (sum float64) {
	for _, value := range valuesOf(runs, metric) {
		sum += value
	}
	return sum
}

func meanOf(runs []experiment.Run, metric string) float64 {
	return sumOf(runs, metric) / float64(len(runs))
}
