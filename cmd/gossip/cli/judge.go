package cli

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge"
	"gossip/internal/judge/program"
	"gossip/internal/judge/verdict"
)

func newJudgeCommand(c *cli) *cobra.Command {
	o := &judgeOptions{Config: judge.DefaultConfig()}
	cmd := &cobra.Command{
		Use:   "judge [TOPOLOGY [PARAM]] [flags] -- PROGRAM [ARGUMENT]...",
		Short: "Run your own node program through faults, and judge it",
		Long: `
Run copies of your own program as the nodes of a network, send them requests while faults occur, and decide
whether they work. The program speaks Maelstrom's protocol: one JSON message per line on standard input and
standard output. It runs with your rights and without a sandbox. doc/guides/own-node.md shows how to write one.

The program can call the services seq-kv, lin-kv, lww-kv and lin-tso. doc/reference/judge.md is the reference.

After --duration and the last fault, the network heals, and the judge waits for the time of --recovery. Then it
reads every live node once more. The run is invalid if such a read lacks a value, has one twice or is not
answered, if any read has a value that no client sent, or if a figure misses its limit. For a lost value, the
report says why each node lacks it.

The default TOPOLOGY is grid; see gossip help topologies. Broadcast nodes are told their neighbors in it, but
may send to any node.
Faults and the report number the nodes from 1, and the program calls them n0, n1 and so on: node 1 is n0. Faults
accept both; see gossip help faults.

` + exitStatusWith(map[int]string{
			exitDone:   "the run is valid",
			exitFailed: "the program broke the protocol or exited",
			exitUsage:  "the command line is invalid, or the program cannot be run",
			exitGoal:   "the run is invalid, or a figure misses its limit",
			exitBusy:   "the port of --listen is in use",
		}, exitGoal, exitBusy),
		Example: `  gossip judge -- python3 node.py
  gossip judge grid -n 25 --rate 100 --latency 100ms \
    --fault 'partition 50% from 5s to 15s' --ui -- python3 node.py
  gossip judge -w g-counter -n 3 --fault 'crash n2 at 5s for 2s' -- ./counter
  gossip judge -n 25 --rate 100 --latency 100ms -o json \
    --max-messages-per-op 30 --max-latency 600ms -- ./mynode`,
		Args: checkJudgeArguments,
		RunE: func(cmd *cobra.Command, args []string) error {
			dash := cmd.ArgsLenAtDash()
			o.Program = args[dash:]
			if err := o.complete(cmd.Context(), c, args[:dash]); err != nil {
				return err
			}
			return runJudge(cmd.Context(), c, o)
		},
		ValidArgsFunction: completeJudge,
	}
	o.addFlags(cmd)
	return cmd
}

// checkJudgeArguments requires a program after --, and at most a topology before it.
func checkJudgeArguments(cmd *cobra.Command, args []string) error {
	const hint = "put -- before the program and its arguments, as in gossip judge -- python3 node.py"
	switch dash := cmd.ArgsLenAtDash(); {
	case dash < 0 || dash == len(args):
		return problem.Usagef("judge needs a PROGRAM after --").WithHint(hint)
	case dash > 2:
		return problem.Usagef("unexpected argument %q for judge", args[2]).WithHint(hint)
	}
	return nil
}

// completeJudge offers topologies, and after -- files. Cobra appends a -- of its own while it completes, so only
// the command line of the process shows whether the user typed one.
func completeJudge(cmd *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if dash := cmd.ArgsLenAtDash(); dash >= 0 && dash < len(args) || hasDash(os.Args) {
		return nil, cobra.ShellCompDirectiveDefault
	}
	return completeTopology(cmd, args, word)
}

func hasDash(args []string) bool { return slices.Contains(args[:len(args)-1], "--") }

func runJudge(ctx context.Context, c *cli, o *judgeOptions) error {
	result, err := o.judge(ctx, c)
	if err != nil {
		return err
	}
	if err := c.print(result); err != nil {
		return err
	}
	if err := o.showValue(ctx, c, result); err != nil {
		return err
	}
	if result.IsValid {
		return nil
	}
	return settledError{&problem.Error{Kind: problem.Missed, Text: "the run is invalid", Hint: o.nextStep(result)}}
}

// judge runs the program. No process of the program is left when it returns.
func (o *judgeOptions) judge(ctx context.Context, c *cli) (*judge.Result, error) {
	group, err := program.Open(program.Command{Args: o.Program, LogDir: o.logs})
	if err != nil {
		return nil, err
	}
	o.Start = group.Start
	show := c.progress()
	o.Progress = func(status string) { show("%s", status) }
	result, err := judge.Run(ctx, o.Config)
	c.eraseProgress()
	if closeErr := group.Close(); closeErr != nil {
		c.note("warning: %s", text.Printable(closeErr.Error()))
	}
	return result, explainShadowed(err, o.Program[0])
}

// explainShadowed adds a hint to the error of a program from PATH, if the working directory has one of the same
// name. "node" is both Node.js and a likely name for a user's program.
func explainShadowed(err error, name string) error {
	info, statErr := os.Stat(name)
	if err == nil || statErr != nil || strings.Contains(name, "/") || !info.Mode().IsRegular() {
		return err
	}
	name = text.Printable(name)
	return problem.WithHint(err, strings.TrimSpace(fmt.Sprintf(
		"%s was looked up in PATH; to run the file in this directory, write ./%[1]s\n%s", name,
		problem.HintOf(err))))
}

// showValue writes the trace, and shows it in the web UI until ctx ends, if these were asked for.
func (o *judgeOptions) showValue(ctx context.Context, c *cli, result *judge.Result) error {
	if result.Explanation == nil && (o.trace != "" || o.ui) {
		c.note("warning: no value was submitted, so there is no trace to write or show")
		return nil
	}
	if o.trace != "" {
		if err := saveFile(o.trace, result.WriteTrace); err != nil {
			return fmt.Errorf("write the trace: %w", err)
		}
	}
	if !o.ui {
		return nil
	}
	dir, err := os.MkdirTemp("", "gossip-judge-*") // --trace may be a pipe, or change while the page is open
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	trace := filepath.Join(dir, "trace.jsonl")
	if err := saveFile(trace, result.WriteTrace); err != nil {
		return fmt.Errorf("write the trace: %w", err)
	}
	return o.page.open(ctx, c, trace, url.Values{"show": {"replay"}})
}

// nextStep returns the hint for an invalid run.
func (o *judgeOptions) nextStep(result *judge.Result) string {
	next := "add --logs DIR to keep the log of every node"
	switch {
	case result.Problems[0].Kind == verdict.LimitMissed:
		next = "the nodes are correct, but miss a limit"
	case len(result.Lost) > 0 && o.trace != "":
		next = "gossip replay " + text.Printable(text.ShellArgument(o.trace)) + " shows how the value spread"
	case len(result.Lost) > 0 && !o.ui:
		next = "add --ui to see how a lost value spread, or --logs DIR to keep the logs"
	case o.logs != "":
		next = "the logs of the nodes are in " + text.Printable(o.logs)
	}
	return fmt.Sprintf("%s\n--seed %d repeats the requests and faults", next, o.Spec.Seed)
}
