package study

import (
	"context"
	"math"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/files/nodename"
	"gossip/internal/live/load"
	"gossip/internal/model/filler"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
)

// NewBench returns the command bench.
func NewBench(c *running.Command) *cobra.Command {
	var plan load.Plan
	var from string
	var given *settings.Given
	cmd := &cobra.Command{
		Use:   "bench [--rate R | --window W] [--messages N]",
		Short: "Measure throughput and latency under load",
		Long: `
Benchmark the running network. The command sends messages, waits until they have reached every node, and
reports throughput, latency, copies and bytes per delivery, CPU time and memory use.

By default the load is closed-loop: there is one client per node, and each client keeps up to --window
messages in flight (sent, but not yet acknowledged by its node). This keeps the network busy, so the latency
is measured under full load.

With --rate the load is open-loop: the clients together send R messages per second, evenly spaced. The
report then also shows the latency from each message's scheduled send time, which includes any delay in
sending it.

Without --messages, the benchmark normally takes at most ten seconds. Ctrl-C stops it early and prints the results
so far. A message that does not reach every node in time is not an error, but lowers the delivered percentage.

Other traffic during the benchmark is included in the copies, bytes and CPU time. "bench CPU" is the CPU
time that this command itself used. Byzantine nodes are left out of all figures, unless --from names one. The
messages remain stored in the network, marked as read.

` + exit.Status(exit.TimedOut, exit.Inconclusive, exit.NotRunning, exit.NoSuchNode),
		Example: `  gossip bench
  gossip bench --rate 1000 --from 1
  gossip bench --window 256 --size 1KiB --messages 50000 -o json`,
		Args: syntax.Wants(),
		PreRunE: func(cmd *cobra.Command, _ []string) (err error) {
			if err := checkPlan(plan, given); err != nil {
				return err
			}

			plan.Patient = !cmd.Flags().Changed("timeout")
			plan.From, err = parseOrigin(c, from)
			return err
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runBench(cmd.Context(), c, plan, given)
		},
	}

	given = settings.Bind(cmd.Flags(), settings.Bench)
	addPlanFlags(cmd.Flags(), &plan)
	cmd.Flags().Var(flags.Text(&from, "all", `"all" or a node ID`), "from",
		"`node` to send the messages to, or \"all\" for every node in turn")
	complete.Register(cmd, map[string]complete.Func{"from": completeOrigins(c)})
	settings.MarkEveryday(cmd.Flags(), "from")
	return cmd
}

func addPlanFlags(fs *pflag.FlagSet, plan *load.Plan) {
	const maxWindow = 1 << 16
	defaults := load.DefaultPlan()
	fs.Var(flags.Int(&plan.Window, defaults.Window, 1, maxWindow), "window",
		"keep up to `W` unacknowledged messages in flight per client")
	fs.DurationVar(&plan.Timeout, "timeout", defaults.Timeout,
		"maximum time to wait for deliveries after the last message is sent")
}

// checkPlan checks the flags of the plan beyond what their parsers check.
func checkPlan(plan load.Plan, given *settings.Given) error {
	if given.IsGiven("rate") && given.IsGiven("window") {
		return problem.Usagef("--rate and --window cannot be used together").
			WithHint("use --rate for a fixed send rate, or --window to send as fast as the network allows")
	}
	if plan.Timeout < time.Millisecond || plan.Timeout > 10*time.Minute {
		return problem.Usagef("--timeout must be from 1ms to 10m, not %v", plan.Timeout)
	}
	return nil
}

func runBench(ctx context.Context, c *running.Command, plan load.Plan, given *settings.Given) error {
	network, err := c.Open()
	if err != nil {
		return err
	}
	if plan.From != 0 {
		if err := network.CheckNode(plan.From); err != nil {
			return err
		}
	}

	if err := setLoad(c, &plan, given, network.Record()); err != nil {
		return err
	}

	result, err := load.Run(ctx, load.ClusterNetwork{Network: network}, plan, func(n note.Note) { c.PrintNotes(n) })
	if err != nil {
		return err
	}
	if err := c.PrintFor(network.Record(), result); err != nil {
		return err
	}

	noteRemainingMessages(c, plan.Size)
	return ctx.Err() // an interrupted command has an exit code of its own
}

// noteRemainingMessages says what a benchmark with texts of this size leaves behind.
func noteRemainingMessages(c *running.Command, size int) {
	state := "marked as read; get-messages NODE unread omits them"
	if size < filler.MinMarkedSize {
		state = "and are too short to be marked as read"
	}
	c.UnlessJSON().Note("the messages remain stored, %s", state)
}

// setLoad copies the settings of the load into the plan, and checks them against the running network.
func setLoad(c *running.Command, plan *load.Plan, given *settings.Given, rec record.Network) error {
	n := &settings.Network{Node: rec.NodeSettings()}
	given.Apply(n, nil)

	plan.Rate = n.Load.Rate
	plan.Size = n.Load.Size
	plan.Entropy = filler.DefaultEntropy
	if n.Load.Entropy != nil {
		plan.Entropy = *n.Load.Entropy
	}
	sizeAsTyped := given.Flag("size").Text
	hasUnit := strings.HasSuffix(sizeAsTyped, "B") // as in 100B or 1KiB
	if hasUnit {
		plan.SizeText = sizeAsTyped
	}

	if given.IsGiven("messages") {
		plan.Messages = n.Load.Count
	} else {
		// Without --messages, the benchmark sends as many messages as the time allows. The default Count of 1 would
		// make Check report that settings such as --rate have no effect.
		n.Load.Count = math.MaxInt
	}

	notes, err := given.Check(n)
	c.PrintNotes(note.Of(note.General, notes...)...)
	return err
}

// completeOrigins offers the values of --from.
func completeOrigins(c *running.Command) complete.Func {
	return func(cmd *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
		ids, directive := complete.Nodes(c)(cmd, args, word)
		all := cobra.CompletionWithDesc("all", "every node in turn")
		return append([]cobra.Completion{all}, ids...), directive
	}
}

// parseOrigin parses the value of --from. It returns the node that gets the messages, or 0 for all nodes.
func parseOrigin(c *running.Command, arg string) (int, error) {
	if arg == "all" {
		return 0, nil
	}
	return nodeargs.WithNames(c, func(names nodename.Table) (int, error) {
		id, err := names.Find(arg)
		if err != nil && names.Len() == 0 { // the nodes have no names, so the error should not suggest one
			err = problem.Usagef(`it must be "all" or a node ID`).WithCommand(text.ListNodes())
		}
		if err != nil {
			return 0, problem.Wrap(err, "invalid value %q for --from", arg)
		}
		return id, nil
	})
}
