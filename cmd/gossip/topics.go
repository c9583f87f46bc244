package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/experiment"
	"gossip/internal/gossip"
	"gossip/internal/human"
	"gossip/internal/nodecmd"
	"gossip/internal/sim"
	"gossip/topology"
)

// newTopic returns a help topic: a command that cannot run. With -o json it prints the data behind its text,
// if there are any.
func newTopic(c *cli, name, summary, text string, data any) *cobra.Command {
	cmd := &cobra.Command{Use: name, Short: summary, Long: text}
	cmd.SetHelpFunc(func(cmd *cobra.Command, args []string) {
		if c.wantsJSON() && data != nil {
			_ = c.printJSON(data) // flush returns the error again
			return
		}
		cmd.Parent().HelpFunc()(cmd, args)
	})
	return cmd
}

// entry returns the lines of a list in a help text: a name, and beside it what it means.
func entry(name, text string) string {
	const column = 22 // where the text begins
	lines := human.Wrap(text, human.Width-column)
	return fmt.Sprintf("  %-*s%s\n", column-2, name, strings.Join(lines, "\n"+strings.Repeat(" ", column)))
}

func newTopologiesTopic(c *cli) *cobra.Command {
	text := "The kinds of topology, and which numbers of nodes n they take:\n\n"
	for _, kind := range topology.Kinds() {
		summary := kind.Summary
		if kind.Nodes != "any number" {
			summary += "; nodes: " + kind.Nodes
		}
		text += entry(kind.Synopsis(), summary)
		for _, param := range kind.Params {
			name := human.Words(param.Name)
			if !param.Positional() {
				name = "--" + param.Flag
			}
			if param.Default != "" {
				name += " (default " + param.Default + ")"
			}
			text += entry("", fmt.Sprintf("%s: %s; %s", name, param.Doc, param.Bounds))
		}
	}
	return newTopic(c, "topologies", "Who knows whom: the kinds of graphs",
		text+"\ngossip describe-topology KIND measures one.", nil)
}

func newProtocolsTopic(c *cli) *cobra.Command {
	text := "The protocols, which --protocol NAME chooses. The default is " + nodecmd.DefaultProtocol + ".\n\n"
	for _, info := range gossip.Protocols() {
		text += entry(info.Name, info.Summary)
	}
	return newTopic(c, "protocols", "How messages spread",
		text+"\ngossip describe-protocol NAME explains one, and what --param NAME=VALUE sets.", nil)
}

func newScenariosTopic(c *cli) *cobra.Command {
	return newTopic(c, "scenarios", "Sweeps, and experiments in files", `
Wherever gossip simulate takes a number, it takes several: a list like 1e3,1e4,1e5, or a range like 1..5
or 0..50%:10%, which goes from 0 to 50% in steps of 10%. This holds for flags, for parameters of protocols
and of topologies, and --protocol and TOPOLOGY take lists of names. All combinations make the rows of one
table, and with --plot a figure.

A scenario is such an experiment in a TOML file, for gossip simulate --scenario FILE, and for gossip run
FILE, which runs it in real processes. Its keys are the names of the flags, and "topology". Flags on the
command line override it. The table params has the parameters of the protocol, and comes last:

  topology = "random 6"
  num-nodes = [100, 1000]
  protocol = "rumor"
  fault = ["crash 30% at 100ms"]
  until = "10s"
  [params]
  k = "1..5"`, nil)
}

func newMetricsTopic(c *cli) *cobra.Command {
	text := "The metrics of gossip simulate; -o json adds the source of each:\n\n" + metricEntries(false)
	text += "\nA time that did not come, such as that to full coverage, has no value in that run. " +
		"Protocols that compute a mean have " + human.And(experiment.AggregateMetrics()) +
		"; all others have all but those of aggregation. gossip help describe-membership has more."
	return newTopic(c, "simulate-metrics", "What the metrics of simulate mean", text, sim.Metrics())
}

// metricEntries lists the metrics of memberships, or all others.
func metricEntries(ofMemberships bool) (text string) {
	for _, m := range sim.Metrics() {
		if m.NeedsMembership() == ofMemberships {
			unit := strings.Replace(m.Unit, "time", "s, or rounds", 1)
			text += entry(m.Name, fmt.Sprintf("%s [%s]", strings.TrimPrefix(m.Doc, "membership: "), unit))
		}
	}
	return text
}

func newExitCodesTopic(c *cli) *cobra.Command {
	text := "Every command ends with one of these exit codes:\n\n"
	for _, e := range exitCodes() {
		text += fmt.Sprintf("  %3d  %s\n", e.Code, e.Meaning)
	}
	text += `
With -o json an error is one JSON line on stderr, with the same code in it:

  {"error":"no network named \"demo\" is running",
   "hint":"gossip start-network -N demo","code":10}`
	return newTopic(c, "exit-codes", "What the exit codes mean", text, exitCodes())
}

func newGlossaryTopic(c *cli) *cobra.Command {
	text := "Words that help and results use:\n\n"
	for _, term := range [][2]string{
		{"anti-entropy", "two nodes compare all that they have, and send each other what is missing"},
		{"coverage", "the part of the living nodes that has a message; the rest is the residue"},
		{"cycle", "what a node does by itself after each interval; articles say cycle time or period"},
		{"degree", "how many peers a node has"},
		{"delivery", "the first arrival of a message at a node; later ones are duplicates"},
		{"diameter", "how many hops the two nodes that are farthest apart need"},
		{"fanout", "how many peers a node contacts in a cycle"},
		{"flooding", "each node sends what is new to all its peers"},
		{"gossip", "nodes tell what they know to some others, who tell it on, until all know it"},
		{"hop", "one step of a message from a node to a peer"},
		{"key", "a name in the shared state of a network: a register, a counter or a set"},
		{"membership", "how nodes find their peers and notice who is gone; what one knows is its view"},
		{"message", "a text, with the node that accepted it and the time"},
		{"node", "a participant of the network: a process, or a simulated one"},
		{"origin", "the node to which a client gave the message"},
		{"path", "the nodes that a copy of a message visited, the origin first"},
		{"peer", "a node that another one knows and sends to"},
		{"push, pull", "to send news unasked; to ask for them"},
		{"relay", "a node sends a message on to a peer; the relay limit is how often it may do so"},
		{"round", "a step of a synchronous simulation, in which each node has one cycle"},
		{"rumor mongering", "a node pushes what is new to random peers, until it loses interest"},
		{"slice", "a process that runs the nodes of one host, in a network on several machines"},
		{"topology", "the graph that says who is a peer of whom"},
	} {
		text += entry(term[0], term[1])
	}
	return newTopic(c, "glossary", "What the words mean", text, nil)
}
