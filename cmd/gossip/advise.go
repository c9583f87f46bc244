package main

import (
	"context"

	"github.com/spf13/cobra"

	"gossip/internal/advise"
	"gossip/internal/experiment"
	"gossip/internal/flags"
	"gossip/internal/problem"
	"gossip/internal/text"
	"gossip/topology"
)

func newAdviseCommand(c *cli) *cobra.Command {
	var q advise.Question
	var o advise.Options
	seed := flags.Seed{Value: experiment.PresetSeed, Given: true}
	cmd := &cobra.Command{
		Use:   "advise",
		Short: "Recommend a protocol and settings for a reliability goal",
		Long: `
Recommend a protocol and its settings, so that a message reaches every live node with the given probability
despite packet loss and crashed nodes. Formulas predict the minimum degree, fanout or k that each protocol
needs, and simulations check the predictions.

The table has one row with the prediction for each protocol. The row below it has the simulation results: how
many runs reached all live nodes, and the mean time to the last delivery. PAYLOAD and CONTROL count the
packets that the whole network sends per message. --theory skips the simulations and prints the formulas
instead.

Among the protocols that meet --reliability, the command recommends the one that sends the fewest packets,
or the fastest one with --prefer time. The recommendation comes with two commands: one starts the recommended
network, and the other repeats its simulation.

Times assume a latency of 10ms per packet. For a protocol that works in rounds, a round takes one interval of
the protocol.

--loss models a datagram network. The links of start-network lose no packets unless you also pass --loss to
it.

` + exitStatus(exitGoal),
		Example: `  gossip advise --num-nodes 1000 --reliability 0.9999
  gossip advise --num-nodes 1000 --loss 5% --crash 10% --reliability 0.9999
  gossip advise --num-nodes 200 --crash 30% --topology full --prefer time
  gossip advise --num-nodes 1e6 --theory -o json`,
		Args: wants(),
		RunE: func(cmd *cobra.Command, _ []string) error {
			o.Seed = seed.Value
			return runAdvise(cmd.Context(), c, q, o)
		},
	}
	chance := func(value *float64, name string, preset, low, high float64, usage string) {
		cmd.Flags().Var(flags.Number(value, preset, low, high, "fraction",
			"a fraction (like 0.02 or 2%)"), name, usage)
	}
	fs := cmd.Flags()
	fs.VarP(flags.Int(&q.Nodes, 1000, advise.MinNodes, advise.MaxNodes), "num-nodes", "n",
		"number of nodes, including crashed ones")
	addNodesAlias(cmd, &q.Nodes)
	chance(&q.Loss, "loss", 0, 0, advise.MaxChance, "`probability` that a packet is lost, like 5% or 0.05")
	chance(&q.Crash, "crash", 0, 0, advise.MaxChance,
		"fraction of the nodes that have crashed, like 10% or 0.1")
	chance(&q.Reliability, "reliability", 0.9999, advise.MinReliability, advise.MaxReliability,
		"required `probability` that a message reaches all live nodes")
	fs.Var(flags.Choice(&q.Topology, topology.Random, topology.Full), "topology",
		"`kind` of topology: random (a random regular graph) or full (a complete graph)")
	fs.Var(flags.Int(&q.Degree, 0, 0, advise.MaxDegree), "degree",
		"number of peers per node in the random topology (default: as many as each protocol needs)")
	fs.Var(flags.Choice(&q.Prefer, advise.PreferMessages, advise.PreferTime), "prefer",
		"`cost` to minimize: messages (fewest packets) or time (fastest delivery)")
	fs.Var(&seed, "seed", "random seed for the simulations; the same seed gives the same results")
	fs.BoolVar(&o.Theory, "theory", false,
		"print only the predictions and their formulas; run no simulations")
	registerCompletions(cmd, map[string]completer{
		"topology": completeWords(topology.Random, topology.Full),
		"prefer":   completeWords(string(advise.PreferMessages), string(advise.PreferTime)),
	})
	return cmd
}

func runAdvise(ctx context.Context, c *cli, q advise.Question, o advise.Options) error {
	c.setGCPercent(experiment.GCSmallRuns)
	show := c.progress()
	o.Progress = func(what string, done, total int) {
		show("simulating %s: %s of %s", what, text.Thousands(done), text.Count(total, "run"))
	}
	answer, err := advise.Run(ctx, q, o)
	c.eraseProgress()
	if err != nil {
		return err
	}
	err = c.print(answer)
	if err == nil && answer.Recommended == nil {
		err = &problem.Error{Kind: problem.Missed, Text: "no protocol meets the reliability target",
			Hint: "lower --reliability, or allow a higher --degree"}
	}
	return err
}
