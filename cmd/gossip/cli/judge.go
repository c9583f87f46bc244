package cli

import (
	"context"
	"os"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"gossip/internal/base/problem"
	"gossip/internal/judge"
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

After --duration and the last fault, the network heals. The judge then reads every live node until the reads are
complete, for at most the time of --recovery. The run is invalid if a last read lacks a value, has one twice or is not
answered, if any read has a value that no client sent, or if a figure misses its limit. The report has the verdict
and its cause. If the load of the machine may have caused the failure, the run is inconclusive.

--search makes many short runs on small random graphs, with random latencies and faults. It shrinks the first run that
fails, saves its record, and prints a command that repeats it until it fails. A topology, -n, --duration, --rate,
--concurrency, --latency and --loss stay fixed if you give them. In a search, the default of --recovery is 1m, and that
of --timeout 30s.

The default TOPOLOGY is grid; see gossip help topologies. Broadcast nodes are told their neighbors in it, but
may send to any node. The program and the report call the nodes n0, n1 and so on. Faults accept these names, and also
numbers from 1; see gossip help faults.

gossip judge test takes the command lines of Maelstrom; see gossip help judge test.

` + judgeExitStatus(),
		Example: `  gossip judge -- python3 node.py
  gossip judge --search -- python3 node.py
  gossip judge grid -n 25 --rate 100 --latency 100ms \
    --fault 'partition 50% from 5s to 15s' --ui -- python3 node.py
  gossip judge -w g-counter -n 3 --fault 'crash n2 at 5s for 2s' -- ./counter
  gossip judge -n 25 --rate 100 --latency 100ms -o json \
    --max-messages-per-op 30 --max-latency 600ms -- ./mynode`,
		Args: checkJudgeArguments,
		RunE: func(cmd *cobra.Command, args []string) error {
			dash := cmd.ArgsLenAtDash()
			o.Program = args[dash:]
			o.givenSettings = listGivenSettings(cmd.LocalFlags(), args[:dash])
			return o.run(cmd, c, args[:dash])
		},
		ValidArgsFunction: completeJudge,
	}

	o.addFlags(cmd, c)
	cmd.AddCommand(newJudgeTestCommand(c))

	c.checks[cmd] = func(ctx context.Context, args []string) error {
		dash := cmd.ArgsLenAtDash()
		o.Program = args[dash:]
		return o.complete(ctx, c, args[:dash])
	}
	return cmd
}

// checkJudgeArguments requires a program after --, and at most a topology before it.
func checkJudgeArguments(cmd *cobra.Command, args []string) error {
	const hint = "put -- before the program and its arguments, as in gossip judge -- python3 node.py"
	dash := cmd.ArgsLenAtDash() // how many arguments precede --; -1 if there is no --
	switch {
	case dash < 0 || dash == len(args):
		return problem.Usagef("judge needs a PROGRAM after --").WithHint(hint)
	case dash > 2: // more than TOPOLOGY PARAM
		return problem.Usagef("unexpected argument %q for judge", args[2]).WithHint(hint)
	}
	return nil
}

// joinSearchRuns rewrites judge --search RUNS as --search=RUNS, because the flag parser accepts an optional value only
// after an equals sign.
func joinSearchRuns(args []string) []string {
	i := slices.Index(args, "--search")
	if i < 0 || i+1 == len(args) {
		return args
	}
	isFlagOfJudge := slices.Contains(args[:i], "judge") && !slices.Contains(args[:i], "--")
	if !isFlagOfJudge {
		return args
	}

	if _, err := strconv.Atoi(args[i+1]); err != nil { // the next word is not a number of runs
		return args
	}
	return slices.Replace(slices.Clone(args), i, i+2, args[i]+"="+args[i+1])
}

// completeJudge offers topologies before --, and files after it.
func completeJudge(cmd *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	dash := cmd.ArgsLenAtDash()
	hasArgsAfterDash := dash >= 0 && dash < len(args)
	// If no argument follows --, dash does not tell whether the user has typed the --, because Cobra appends one of its
	// own while it completes. os.Args has only what the user has typed.
	if hasArgsAfterDash || hasDash(os.Args) {
		return nil, cobra.ShellCompDirectiveDefault
	}
	return completeTopology(cmd, args, word)
}

// hasDash reports whether -- occurs before the last argument, which is the word that is being completed.
func hasDash(args []string) bool { return slices.Contains(args[:len(args)-1], "--") }
