package cli

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/model/settings"
	"gossip/topology"
)

func newRunCommand(c *cli) *cobra.Command {
	opts := new(simulateOptions)
	cmd := &cobra.Command{
		Use:   "run [TOPOLOGY [PARAM]]",
		Short: "Run an experiment with real processes",
		Long: `
Run an experiment with real processes instead of the simulator. The command takes the arguments and flags of gossip
simulate, including lists and ranges. Without -n or a scenario file, it starts 16 nodes. Each run starts a temporary
network and stops it afterwards.

gossip run FILE is short for gossip run --scenario FILE; see gossip help scenarios. A file that sets neither num-nodes
nor a preset has 1000 nodes, as in gossip simulate. If the only argument names both a file and a topology, it means
the file.

Nodes keep no spare copies of new messages, as in the simulator.

The metrics are defined as in gossip simulate. A note says if one of --metrics is not measured here. With a
membership in which every node knows all members, such as swim, a run waits until all nodes have declared the crashed
ones dead.

With --per, a metric that real nodes cannot give is refused, and the default columns and --metrics all leave it out.
With --per time, coverage and residue are exact, because nodes record when they get a message; they are refused if
nodes crash or restart during the run. For estimates, test errors, view_accuracy, traffic and the metrics of protocols,
the nodes are polled. The rows are then at least 100ms apart, or one cycle for learning. A row has no value if the nodes
were too slow to answer.

When many nodes share a few CPU cores, the measured times are meaningful only if link latency outweighs CPU
time. The default latency is 5ms..20ms, as in the simulator.

If a node ends or is suspended without a --fault, or the machine is frozen for 3 seconds, that run does not count.
The command then reports the finished runs, and fails with the cause.

The flags of gossip simulate that are not listed here work only in the simulator, and are refused.
Aggregation protocols cannot be combined with --fault. A run of protocol learning lasts until --until, by default for
100 cycles; --param interval=100ms makes these take 10 seconds.

` + exitStatus(exitTimedOut, exitInconclusive, exitBusy),
		Example: `  gossip run circular -n 8 --protocol flood,dedup
  gossip run -n 32 --latency 50ms..200ms --runs 5 -o json
  gossip run experiment.toml`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := opts.readForRun(cmd.Context(), c, args); err != nil {
				return err
			}

			release := holdSignals() // the temporary network must be stopped
			defer release()
			return runSimulate(cmd.Context(), c, opts)
		},
		ValidArgsFunction: completeTopologyOrFile,
	}

	opts.addFlags(cmd, settings.Run)
	explainRefusals(cmd, settings.Run)
	opts.open.AddTo(cmd.Flags())
	for _, name := range []string{"trace", "trace-hash"} {
		cmd.Flags().Lookup(name).Hidden = true // they are declared only because earlier releases accepted them
	}

	groupFlags(cmd, sweepFlagGroups()...)
	c.addTableFormats(cmd)

	c.checks[cmd] = func(ctx context.Context, args []string) error {
		if err := opts.readForRun(ctx, c, args); err != nil {
			return err
		}
		return opts.checkDesign(ctx)
	}
	return cmd
}

// readForRun fills the scenario from the command line of gossip run, whose arguments are a topology or a file.
func (o *simulateOptions) readForRun(ctx context.Context, c *cli, args []string) error {
	if len(args) == 1 && namesScenario(args[0]) {
		o.useFileArgument(c, args[0])
	} else {
		o.Topology = args
	}
	if err := o.read(ctx); err != nil {
		return err
	}

	if o.IsGiven("trace-hash") {
		c.warn("--trace-hash has no effect, because only the simulator repeats its events exactly")
	}
	return nil
}

// namesScenario reports whether an argument is an existing file, or looks like the path of a missing one.
func namesScenario(arg string) bool {
	if info, err := os.Stat(arg); err == nil && !info.IsDir() {
		return true
	}

	first, _, _ := strings.Cut(arg, " ") // the parameter of a topology may follow, as in 'random 3..5'
	return arg == "" || strings.ContainsAny(first, "./") || filepath.Ext(arg) == ".toml"
}

// useFileArgument makes the argument of gossip run FILE the scenario file.
func (o *simulateOptions) useFileArgument(c *cli, path string) {
	if o.file != "" {
		c.warn("--scenario has no effect, because the argument %s is the scenario file", path)
	}
	if _, err := topology.Lookup(path); err == nil {
		c.note("%s is read as a scenario file, and not as the topology of that name", path)
	}
	o.file = path
}

// completeTopologyOrFile is like completeTopology, but the shell offers files if no topology matches.
func completeTopologyOrFile(cmd *cobra.Command, args []string, word string) (
	[]cobra.Completion, cobra.ShellCompDirective) {
	offers, directive := completeTopology(cmd, args, word)
	if len(args) == 0 {
		directive = cobra.ShellCompDirectiveDefault
	}
	return offers, directive
}
