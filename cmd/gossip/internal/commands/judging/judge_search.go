package judging

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge"
	"gossip/internal/judge/program"
	"gossip/internal/judge/search"
)

// searchFlags are the flags of judge and judge test that can accompany --search.
const searchFlags = "search crashes workload seed num-nodes duration rate concurrency latency loss duplicate " +
	"recovery timeout init-timeout first-value queue-clients probe logs trace ui no-browser listen output " +
	"bin node-count time-limit latency-dist topology nemesis"

// parse reads the arguments TOPOLOGY [PARAM], and checks the flags.
func (o *judgeOptions) parse(cmd *cobra.Command, c *running.Command, topology []string) error {
	isSearch := o.searchRuns > 0
	if isSearch {
		if err := checkSearchFlags(cmd.LocalFlags()); err != nil {
			return err
		}
	}

	o.typedTopology = topology
	if err := o.complete(cmd.Context(), c, topology); err != nil {
		return err
	}

	if isSearch && o.Network.Table != nil { // --latency gives each link its own value, as --latency world does
		return problem.Usagef("--search does not take --latency %s", o.network.Text("latency")).
			WithHint("give a delay such as 100ms, or omit --latency")
	}
	return nil
}

// run judges the program in one run, or in a search.
func (o *judgeOptions) run(ctx context.Context, c *running.Command) error {
	if o.searchRuns > 0 {
		return o.search(ctx, c)
	}

	result, err := o.judgeUntilFailure(ctx, c, o.repeats, func(int) error { return nil })
	return o.conclude(ctx, c, result, err)
}

// checkSearchFlags refuses the flags that do not apply to a search.
func checkSearchFlags(fs *pflag.FlagSet) error {
	allowed := strings.Fields(searchFlags)
	for _, name := range helppage.FlagNames(fs) {
		if fs.Changed(name) && !slices.Contains(allowed, name) {
			return problem.Usagef("--search does not take --%s, which is for a single run", name).
				WithHint("omit --" + name + " or --search")
		}
	}

	if fs.Changed("latency-dist") && !fs.Changed("latency") {
		return problem.Usagef("with --search, --latency-dist needs --latency").
			WithHint("add --latency, or omit both so that the search draws them")
	}
	return nil
}

// searchOptions returns the options of a search, which varies only the settings that the user did not give.
func (o *judgeOptions) searchOptions() (search.Options, error) {
	isGiven := o.network.IsGiven
	s := search.Options{
		Base:      o.Config,
		Runs:      o.searchRuns,
		Crashes:   o.crashes,
		RecordDir: o.logs,
		Cores:     runtime.GOMAXPROCS(0),
		Fixed: search.Fixed{
			Nodes:       isGiven("num-nodes"),
			Duration:    isGiven("duration"),
			Rate:        isGiven("rate"),
			Concurrency: isGiven("concurrency"),
			Latency:     isGiven("latency"),
			Loss:        isGiven("loss"),
			Recovery:    isGiven("recovery"),
			Timeout:     isGiven("timeout"),
		},
	}

	if len(o.typedTopology) > 0 {
		s.Fixed.Topology = o.typedTopology
	}
	if !s.Fixed.Recovery {
		s.Base.Recovery = search.DefaultRecovery
	}
	if !s.Fixed.Timeout {
		s.Base.Timeout = search.DefaultTimeout
	}

	// Check the program and the log directory at once, so that the search does not fail after minutes.
	group, err := program.Open(program.Command{Args: o.Program, Flag: o.programFlag, LogDir: o.logs})
	if err != nil {
		return s, err
	}
	return s, group.Close()
}

// search looks for a run that the program fails, and reports it.
func (o *judgeOptions) search(ctx context.Context, c *running.Command) error {
	opts, err := o.searchOptions()
	if err != nil {
		return err
	}
	opts.Judge = func(ctx context.Context, cfg judge.Config, logs string) (*judge.Result, error) {
		return o.runProgram(ctx, c, cfg, logs)
	}

	show := c.Progress()
	opts.Progress = func(status string, isMilestone bool) {
		if !isMilestone {
			show("%s", status)
			return
		}
		c.EraseProgress()
		c.UnlessJSON().Inform("%s", status)
	}

	c.UnlessJSON().Inform("searching with seed %d: %s, up to %d at once", o.Spec.Seed, text.Count(opts.Runs, "run"),
		opts.Parallel())
	result, err := search.Run(ctx, opts)
	c.EraseProgress()
	if err != nil {
		return o.printJudgment(c, nil, err)
	}
	return o.concludeSearch(ctx, c, result)
}

// concludeSearch prints the result of a search. It returns the error that decides the exit code.
func (o *judgeOptions) concludeSearch(ctx context.Context, c *running.Command, result *search.Result) error {
	switch {
	case result.Outcome == judge.Inconclusive:
		return o.printJudgment(c, result, &problem.Error{
			Kind: problem.Inconclusive,
			Text: "the search is inconclusive",
			Hint: judge.LoadHint,
		})
	case result.Failure == nil:
		if o.trace != "" || o.ui {
			c.Note("no run has failed, so there is no trace to write or show")
		}
		return o.printJudgment(c, result, nil)
	}

	if err := result.Failure.SaveErr; err != nil {
		c.Warn("the record was not saved: %s; choose a directory with --logs", err.Error())
	}
	err := o.printJudgment(c, result, searchError(result))
	return o.showValue(ctx, c, result.Failure.Result, err)
}

// searchError returns the error for a search that has found a failure.
func searchError(result *search.Result) error {
	failure := result.Failure
	if failure.Err != nil { // the run has ended with an error instead of a verdict
		return failure.Err
	}

	hint := fmt.Sprintf("after a fix, run the command above, and then search again with --seed %d", result.Seed)
	invalid := &problem.Error{Kind: problem.Missed, Text: "the search found an invalid run", Hint: hint}

	trace := filepath.Join(failure.Record, search.TraceFile)
	_, err := os.Stat(trace)
	hasTrace := err == nil && failure.Record != ""
	if hasTrace && len(failure.Result.Lost) > 0 {
		return invalid.WithCommand(replayCommand(trace))
	}
	return invalid
}
