package judging

import (
	"os"
	"slices"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/judge"
)

// NewJudge returns the command judge.
func NewJudge(c *running.Command) *cobra.Command {
	o := &judgeOptions{Config: judge.DefaultConfig()}
	cmd := &cobra.Command{
		Use:   "judge [TOPOLOGY [PARAM]] [flags] -- PROGRAM [ARGUMENT]...",
		Short: "Run your own node program through faults, and judge it",
		Long: `
Run copies of your own program as the nodes of a network, send them requests while faults occur, and decide
whether they work. The program speaks Maelstrom's protocol: one JSON message per line on standard input and
standard output. It runs with your rights and without a sandbox. doc/guides/own-node.md shows how to write one.

The default TOPOLOGY is grid; see gossip help topologies. In the broadcast workload, each node is told its neighbors,
but may send to any node. The program can also call Maelstrom's services seq-kv, lin-kv, lww-kv and lin-tso.

The program and the report call the nodes n0, n1 and so on. A --fault accepts these names, and also node numbers,
where 1 is n0; see gossip help faults.

To use a command line written for Maelstrom, see gossip help judge test. doc/reference/judge.md is the full reference.

THE VERDICT

Clients send requests for the time of --duration. After the last request and the last fault, the network heals. The
judge then reads every live node until it has all values, for at most the time of --recovery. The run is invalid if:

  - a node's final read lacks a value, has one twice, or is not answered
  - any read has a value that no client sent
  - a result misses a limit that you set, such as --max-latency

The report gives the verdict and its cause. If the load on the machine may have caused the failure, the run is
inconclusive.

SEARCHING FOR A FAILURE

--search makes many short runs on small random graphs, with random latencies and faults. It reduces the first run that
fails to a smaller one, and saves the record of that run. It also prints a command that repeats the run until it fails
again.

The search does not vary TOPOLOGY, -n, --duration, --rate, --concurrency, --latency or --loss if you give them. In a
search, --recovery defaults to 1m, and --timeout to 30s.

` + judgeExitStatus(),
		Example: `  gossip judge -- python3 node.py
  gossip judge --search -- python3 node.py
  gossip judge grid -n 25 --rate 100 --latency 100ms \
    --fault 'partition 50% from 5s to 15s' --ui -- python3 node.py
  gossip judge -w g-counter -n 3 --fault 'crash n2 at 5s for 2s' -- ./counter
  gossip judge -n 25 --rate 100 --latency 100ms -o json \
    --max-messages-per-op 30 --max-latency 600ms -- ./mynode`,
		Args: checkJudgeArguments,
		PreRunE: func(cmd *cobra.Command, args []string) error {
			dash := cmd.ArgsLenAtDash()
			o.Program = args[dash:]
			o.givenSettings = listGivenSettings(cmd.LocalFlags(), args[:dash])
			return o.parse(cmd, c, args[:dash])
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return o.run(cmd.Context(), c)
		},
		ValidArgsFunction: completeJudge,
	}

	o.addFlags(cmd, c)
	syntax.MarkTakesProgram(cmd)
	cmd.AddCommand(newJudgeTestCommand(c))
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

// completeJudge offers topologies before --, and files after it.
func completeJudge(cmd *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	dash := cmd.ArgsLenAtDash()
	hasArgsAfterDash := dash >= 0 && dash < len(args)
	// If no argument follows --, dash does not tell whether the user has typed the --, because Cobra appends one of its
	// own while it completes. os.Args has only what the user has typed.
	if hasArgsAfterDash || hasDash(os.Args) {
		return nil, cobra.ShellCompDirectiveDefault
	}
	return complete.Topology(cmd, args, word)
}

// hasDash reports whether -- occurs before the last argument, which is the word that is being completed.
func hasDash(args []string) bool { return slices.Contains(args[:len(args)-1], "--") }
