package study

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/netspec"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/host"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
	"gossip/internal/real/proc"
	"gossip/internal/study/advise"
	"gossip/internal/study/advise/tuning"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

const adviseHelp = `
Recommend settings for a network. The flags choose one of three questions:

  by default         Which protocol reaches every live node with the probability
                     --reliability, despite packet loss and crashed nodes?
  --membership swim  Which settings detect failures in time, with few false
                     alarms?
  --fault            Which settings keep live members from being declared dead
                     during an incident?

[details]
CHOOSING A PROTOCOL

Among the protocols that meet --reliability, the command recommends the one that sends the fewest packets, or the
fastest one with --prefer time. It prints one command that starts the recommended network, and one that repeats its
simulation.

Formulas predict the smallest degree, or the smallest parameter fanout or k, that each protocol needs. Simulations
then check the predictions. --theory skips the simulations, and prints the formulas instead.

The table has two rows for each protocol. The first is the prediction. The second has the simulation results: how many
runs reached all live nodes, and the mean time to the last delivery. COPIES and CONTROL count the packets with and
without the message that the whole network sends for it.

TOPOLOGY must be random-regular [DEGREE] or full. Times assume a latency of 10ms per packet. If a protocol works in
rounds, a round takes one interval of the protocol. --loss models a network that drops packets, as with UDP. The
links of start-network lose no packets unless you pass --loss there too.

TUNING FAILURE DETECTION

With --membership swim, the command starts from the settings of --preset, and changes as few as possible to meet your
goals: --detect, --false-alarms and --pause. It changes only settings that the system of the preset offers.
Without a goal, it reports what the preset achieves.

The output has the figures before and after the change, a block for your configuration file, and a command that
repeats the simulation. If no settings meet the goals, the command shows the closest ones, and exits with code 3.

Formulas predict the figures, and simulations check them. A goal is "met" if the simulations confirm it. It is "not
refuted" if they are too small to confirm it, as happens with rare false alarms.

--pause is the time for which a node may stall, as in a garbage collection, before even one other node declares it
dead. A node that loses its network is declared dead sooner than one that stalls. The command therefore also measures
the longest stall and the longest outage that most members tolerate.

TOLERATING AN INCIDENT

Describe the incident with --fault, or in a --scenario file of gossip simulate. The command simulates it, and tries
one change of the settings after another, until no live member is declared dead by a majority of the others (the
metric pool_deaths). With --among, only the members that you name must stay alive.

If only a few nodes declare live members dead, the command names these nodes instead of changing a setting. If no
setting helps, it names the nodes to repair or remove, and exits with code 3.

`

// adviseOptions are the flags of advise. The command gives advice either on a protocol or on failure detection.
type adviseOptions struct {
	question   advise.Question // the question for advice on a protocol
	membership membershipAdvice
	network    netspec.ScenarioArgs // readScenario passes these flags on
	seed       flags.Seed
	theory     bool
	alias      nodesAlias
}

// NewAdvise returns the command advise.
func NewAdvise(c *running.Command) *cobra.Command {
	// The seed is marked as given so that the help shows its default.
	opts := &adviseOptions{seed: flags.Seed{Value: experiment.DefaultSeed, Given: true}}

	cmd := &cobra.Command{
		Use:   "advise [TOPOLOGY [PARAM]]",
		Short: "Recommend a protocol, or settings for failure detection",
		Long: adviseHelp +
			exit.StatusWith(map[int]string{exit.GoalMissed: "goal not met: no protocol or settings achieve it"}),
		Example: `  gossip advise --num-nodes 1000 --reliability 0.9999
  gossip advise --num-nodes 1000 --loss 5% --crash 10% --reliability 0.9999
  gossip advise full --num-nodes 200 --crash 30% --prefer time
  gossip advise --num-nodes 1e6 --theory -o json
  gossip advise --membership swim -n 100 --loss 2% --detect 9s
  gossip advise -n 30 --fault 'pause 7..9 for 12s every 40s to 2m'
  gossip advise --membership swim --zone-sizes 50,30,20 --latency 1ms \
    --latency-between 40ms --pause 15s --false-alarms 1/cluster/week`,
		Args: cobra.ArbitraryArgs,
		PreRunE: func(cmd *cobra.Command, args []string) error {
			return opts.parse(cmd, c, args)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			if opts.membership.task != nil {
				return opts.membership.run(cmd.Context(), c, opts.theory)
			}
			return runAdvise(cmd.Context(), c, opts.question, opts.protocolOptions())
		},
		ValidArgsFunction: completeAdvisedTopology,
	}
	opts.addFlags(cmd)
	syntax.MarkTakesTopology(cmd)
	netspec.ExplainRefusals(cmd, settings.Advise)
	return cmd
}

func (o *adviseOptions) addFlags(cmd *cobra.Command) {
	fs := cmd.Flags()
	q := &o.question
	fs.VarP(flags.New(&q.Nodes, defaultAdviceNodes, "int", parseAdviceNodes, strconv.Itoa), "num-nodes", "n",
		"number of nodes, including crashed ones")
	o.alias.addTo(fs)
	o.network.Scenario = scenario.New(fs, settings.Advise)
	o.network.AddFileFlag(cmd)

	addFraction := func(value *float64, name string, initial, low, high float64, usage string) {
		fs.Var(flags.Number(value, initial, low, high, "fraction", "a fraction (like 0.02 or 2%)"), name, usage)
	}
	addFraction(&q.Crash, "crash", 0, 0, advise.MaxChance,
		"fraction of the nodes that have crashed, like 10% or 0.1")
	addFraction(&q.Reliability, "reliability", 0.9999, advise.MinReliability, advise.MaxReliability,
		"required `probability` that a message reaches all live nodes")

	fs.Var(flags.New(&q.Topology, topology.Random, "name", readAdvisedTopology, strings.Clone), "topology",
		"`kind` of topology: random-regular or full (a complete graph)")
	fs.Lookup("topology").DefValue = topology.UsualName(topology.Random)
	fs.Var(flags.Int(&q.Degree, 0, 0, advise.MaxDegree), "degree",
		"number of peers per node in the random-regular topology (default: as many as each protocol needs)")
	fs.Var(flags.Choice(&q.Prefer, advise.PreferMessages, advise.PreferTime), "prefer",
		"`cost` to minimize: messages (fewest packets) or time (fastest delivery)")

	fs.Var(&o.seed, "seed", "random seed for the simulations; the same seed gives the same results")
	fs.BoolVar(&o.theory, "theory", false,
		"print only the predictions and their formulas; run no simulations")
	complete.Register(cmd, map[string]complete.Func{
		"topology": complete.Words(topology.UsualName(topology.Random), topology.Full),
		"prefer":   complete.Words(string(advise.PreferMessages), string(advise.PreferTime)),
	})
	o.membership.addFlags(cmd)

	settings.MarkEveryday(fs, "num-nodes", "crash", "reliability", "membership", "preset", "detect", "theory",
		"scenario")
	helppage.GroupFlags(cmd,
		helppage.FlagGroup{Title: "Flags:"},
		helppage.FlagGroup{Title: "Protocol Flags:", Flags: protocolAdviceFlags},
		helppage.FlagGroup{
			Title: "Failure Detection Flags:",
			Flags: "membership " + detectionGoalFlags + " " + latencyAdviceFlags,
		})
}

// parse reads the arguments, and checks the flags for the kind of advice that they ask for.
func (o *adviseOptions) parse(cmd *cobra.Command, c *running.Command, args []string) error {
	if err := o.alias.apply(cmd.Flags(), &o.question.Nodes); err != nil {
		return err
	}
	if len(args) > 0 { // the advice chooses the topology if it is nil
		o.network.Topology = scenario.NormalizeTopology(args)
	}
	given, err := o.readScenario(cmd, c)
	if err != nil {
		return err
	}

	isForMembership, err := isMembershipAdvice(cmd.Flags(), given)
	if err == nil && !isForMembership {
		err = setAdvisedTopology(cmd.Flags(), o.network.Topology)
	}
	if err != nil {
		return err
	}

	if o.theory {
		warnUnused(c, "seed", "with --theory, which runs no simulations")
	}
	if isForMembership {
		return o.membership.parse(cmd.Context(), c, given, o.theory)
	}
	return o.parseQuestion()
}

// parseQuestion completes and checks the question for advice on a protocol.
func (o *adviseOptions) parseQuestion() error {
	var network settings.Network
	o.network.Apply(&network, nil)
	o.question.Loss = network.Links.Loss

	if err := checkProtocolNodes(strconv.Itoa(o.question.Nodes)); err != nil {
		return problem.Usagef(`invalid value "%d" for --num-nodes: %v`, o.question.Nodes, err).
			WithHint("the formulas of the protocols do not hold for fewer nodes; use gossip simulate")
	}
	return advise.Validate(o.question, o.protocolOptions())
}

func (o *adviseOptions) protocolOptions() advise.Options {
	return advise.Options{Seed: o.seed.Value, Theory: o.theory}
}

const defaultAdviceNodes = 1000

// parseAdviceNodes parses --num-nodes. The kind of advice is not known yet, so it accepts the wider range, which advice
// on failure detection supports. parseQuestion checks the narrower range for advice on a protocol. If a value is
// outside both ranges, the error states the narrower range.
func parseAdviceNodes(arg string) (nodes int, err error) {
	if err := flags.Int(&nodes, 0, tuning.MinNodes, advise.MaxNodes).Set(arg); err == nil {
		return nodes, nil
	}
	return 0, checkProtocolNodes(arg)
}

// checkProtocolNodes checks that arg is a number of nodes that advice on a protocol supports.
func checkProtocolNodes(arg string) error {
	return flags.Int(new(int), 0, advise.MinNodes, advise.MaxNodes).Set(arg)
}

// runAdvise recommends a protocol.
func runAdvise(ctx context.Context, c *running.Command, q advise.Question, o advise.Options) error {
	c.SetGCPercent(experiment.GCSmallRuns)
	o.Progress = adviceProgress(c)
	o.Memory = proc.LimitHeap()
	o.CanStart = func(nodes, links int) bool { return host.Cost{Nodes: nodes, Links: links}.Check() == nil }
	answer, err := advise.Run(ctx, q, o)
	c.EraseProgress()
	if err != nil {
		return err
	}

	c.PrintNotes(answer.Notes...)
	if err := c.Print(answer); err != nil {
		return err
	}
	if answer.Recommended == nil {
		return &problem.Error{
			Kind: problem.Missed,
			Text: "no protocol meets the reliability target",
			Hint: "lower --reliability, or allow a higher --degree",
		}
	}
	return nil
}

// readScenario returns the flags and the scenario file as a scenario of gossip simulate. So a file may have every key
// that simulate takes, and means the same in both commands.
func (o *adviseOptions) readScenario(cmd *cobra.Command, c *running.Command) (*scenario.Scenario, error) {
	if list := o.membership.membership; settings.LooksLikeList(list) {
		return nil, netspec.ListRefusal(settings.Advise, "membership", list)
	}
	if _, err := catalog.LookupMembership(o.membership.membership); err != nil {
		return nil, problem.AsUsage(err)
	}

	var simulation simulateOptions
	simulation.addFlags(new(cobra.Command), settings.Simulate)
	simulation.FilePath = o.network.FilePath
	simulation.Topology = o.network.Topology
	for _, flag := range o.simulationFlags(cmd.Flags()) {
		name, value, _ := strings.Cut(flag, "=")
		if err := simulation.FlagSet.Set(name, value); err != nil {
			return nil, problem.AsUsage(err)
		}
	}

	if err := simulation.ReadSettings(cmd.Context()); err != nil {
		return nil, err
	}
	if !simulation.Seed.Given {
		simulation.Seed.Value = experiment.DefaultSeed
	}

	c.PrintNotes(note.Of(note.General, simulation.InputNotes...)...)
	if keys := outputKeys(simulation.FlagSet); keys != nil {
		c.Note("%s: gossip advise does not use %s", simulation.FilePath, text.And(keys))
	}
	return simulation.Scenario, nil
}

// simulationFlags returns the given flags that gossip simulate has too, as NAME=VALUE.
func (o *adviseOptions) simulationFlags(fs *pflag.FlagSet) []string {
	// The topology is an argument of gossip simulate, and not a flag.
	isTopology := func(flag string) bool { return strings.HasPrefix(flag, "topology=") }
	given := slices.DeleteFunc(o.network.GivenFlags().Settings, isTopology)
	for _, name := range []string{"preset", "membership", "seed"} {
		if fs.Changed(name) {
			given = append(given, name+"="+fs.Lookup(name).Value.String())
		}
	}

	if fs.Changed("num-nodes") || fs.Changed("nodes") {
		given = append(given, "num-nodes="+strconv.Itoa(o.question.Nodes))
	}
	return given
}

// outputKeys returns the given flags of gossip simulate that only choose what it prints or plots.
func outputKeys(fs *pflag.FlagSet) (names []string) {
	fs.Visit(func(f *pflag.Flag) {
		section := settings.SectionOf(f) // the flags of plots have no section
		isAboutOutput := section == "" || section == settings.OutputSection
		if isAboutOutput && f.Name != "among" {
			names = append(names, f.Name)
		}
	})
	return names
}
