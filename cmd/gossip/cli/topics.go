package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"gossip/internal/base/text"
	"gossip/internal/plugin/catalog"
	"gossip/topology"
)

// newTopic returns a help topic: a command that cannot run. The topic prints the text help. With -o json, it prints
// data instead, unless data is nil.
func newTopic(c *cli, name, summary, help string, data any) *cobra.Command {
	cmd := &cobra.Command{Use: name, Short: summary, Long: help}
	cmd.SetHelpFunc(func(cmd *cobra.Command, args []string) {
		if c.wantsJSON() && data != nil {
			_ = c.printJSON(data) // c.flush reports a failed write later
			return
		}
		cmd.Parent().HelpFunc()(cmd, args)
	})
	return cmd
}

func newNodeNamesTopic(c *cli) *cobra.Command {
	return newTopic(c, "node-names", "How to refer to the nodes of a graph file by name", `
Nodes have the IDs 1, 2, 3 and so on. If the topology is a file, they also keep the names that they have in
it. Wherever a command takes a node, you can write:

  3, Gossip-Node-3   the node with the ID 3; a number is always an ID
  Berlin             the node that the file calls Berlin; case matters
  name:17            the node that the file calls 17, which may have another ID
  name:all           the node that the file calls all, which is also a keyword

In a list, a fault or a write, put a name in double or single quotes if it contains |, -> or a keyword such as
at. Within quotes, a backslash escapes a quote or a backslash. A range of two names, such as name:0..name:9,
has all IDs from that of the first to that of the second.

  gossip send-message Berlin hello
  gossip add-node --peers 'Berlin,New York'
  gossip fault 'cut "New York" -> all'
  gossip simulate file cities.txt --from Paris --fault 'crash Berlin at 5ms'

The words hubs and random select nodes only after a number, as in 'crash 5 hubs'. A name comes first: if a
node is called 5 hubs, that fault means the node, and so does --from hubs if a node is called hubs.

If several nodes have the same name, use their IDs. gossip list-nodes shows the IDs and names of a running
network.`, nil)
}

const graphFileHelp = `
The format of a file is detected from its content and its extension. Self-loops are dropped, repeated edges are
merged, and a note says so. An edge links both directions, each of which can have its own latency. If a file is
ambiguous, the error names the flag that decides it: --graph-format, --graph-header, --node-columns or --edge-column.
A file whose reading is implausible, such as YAML or a list whose first line has wrong counts, is refused unless
--graph-format gives its format.
`

func newTopologiesTopic(c *cli) *cobra.Command {
	help := "A topology is the graph that determines the peers of each node. These kinds are available; " +
		"n is the number of nodes. Their usual names work too, such as ring, random-regular, power-law or Turán.\n\n"

	for _, kind := range topology.Kinds() {
		summary := kind.Summary
		if kind.Nodes != "any number" {
			summary += "; nodes: " + kind.Nodes
		}
		help += entry(kind.Synopsis(), summary)

		for _, param := range kind.Params {
			name := text.Words(param.Name)
			if !param.Positional() {
				name = "--" + param.Flag
			}
			if param.Default != "" {
				name += " (default " + param.Default + ")"
			}
			help += entry("", fmt.Sprintf("%s: %s; %s", name, param.Doc, param.Bounds))
		}
	}

	return newTopic(c, "topologies", "The kinds of graph that connect the nodes",
		help+graphFileHelp+"\nRun gossip describe-topology TOPOLOGY to see the properties of a graph.", nil)
}

func newProtocolsTopic(c *cli) *cobra.Command {
	help := "Select a protocol with --protocol NAME. The default is " + catalog.DefaultProtocol + ".\n\n"
	for _, info := range catalog.Protocols() {
		help += entry(info.Name, info.Summary)
	}
	return newTopic(c, "protocols", "The protocols that spread messages or compute a mean",
		help+"\nRun gossip describe-protocol NAME to read about a protocol and its parameters.", nil)
}

func newNetworkModelTopic(c *cli) *cobra.Command {
	return newTopic(c, "network-model", "Upload limits, measured latencies and processing delays", `
A packet waits for the upload of its sender, then takes its latency, and then the processing delay of its
receiver. gossip simulate, run, compare and start-network take the same flags for these.

--upload RATE limits each node. Links with waiting packets share the rate evenly. Rates are per second, in
bytes (10MB, 1MiB) or bits (50Mbit). Classes of nodes have their own rates, as in 20%=1Gbit,80%=50Mbit,
1..4=1Gbit,rest=50Mbit or '5% hubs=1Gbit,rest=50Mbit'. Nodes in no class are unlimited.

--latency-matrix FILE has one-way times, and --rtt-matrix FILE round-trip times, which are halved. Commas,
semicolons, tabs or spaces separate the cells. The labels are optional:

  ,fra,iad,nrt
  fra,0,90,230
  iad,91,0,150
  nrt,231,149,0

The lower triangle alone works as well, and so does a list with the columns from, to and time. Repeated pairs
are averaged. --node-columns and --edge-column choose the columns of a list, unless the topology is a file.

Numbers are milliseconds, unless they have a unit (0.09s), the header names one, as in "rtt (s)", or
--latency-unit is given.

Rows with names are the nodes of the same names in a graph file, or else regions. Regions are equal in size
unless --zone-sizes 150,100,50 is given. Rows without names are the nodes in order, or the zones if there are
as many of these.

An empty cell, -, NA, 0 or -1 is a gap. A gap takes the time of the opposite direction; else --latency-between
for regions and --latency for nodes, if given; else the shortest route through other rows. --latency applies
within a region whose diagonal cell is a gap.

--latency world places the nodes in 36 cities, with any topology: 50% in Europe, 33% in North America, 14% in
Asia, and the rest in Sydney and São Paulo. Each run draws the cities by its seed. A packet takes 4 ms plus
8.15 ms per 1,000 km, which differs from measured times between data centers by 13% in the median.

--latency edges takes the number of each edge in the graph file, with units as above. --latency geo takes the
great-circle distance between nodes with a latitude and a longitude, at 200 km per ms. --latency-jitter adds
a random delay to these and to the times of a matrix.

--processing-delay is the time from the arrival of a message until the node delivers and forwards it.`, nil)
}

func newScenariosTopic(c *cli) *cobra.Command {
	return newTopic(c, "scenarios", "Parameter sweeps and scenario files", `
A sweep simulates every combination of several values. Where gossip simulate takes a number that describes the
network, the messages, the protocol or a fault, it also takes a list such as 1e3,1e4,1e5, a range such as
1..5, or a range with a step such as 0..50%:10%. The unit of the last value applies to all if the list is valid
and ascending only then, as in 10,20,50ms or 0,1,5%. Otherwise a plain number is a fraction or bytes, and a warning
shows the other spelling if that is plausible too, as for 1,10,100KB. A comma never separates thousands. A latency
such as 5ms..20ms is one uniform distribution, and a sweep only with a step.

--protocol, --membership and TOPOLOGY take lists of names. In a list, each topology
can have its parameter, as in 'random 4,tree 3,full'. Each combination is a point of the sweep and a row of the result
table; --plot draws the results. A number in a fault is named after the fault: --fault 'crash 0..50%:10% at 1s,2s'
sweeps over crash_fraction and crash_start.

A scenario is a sweep stored in a TOML file. gossip simulate --scenario FILE simulates it, and gossip run FILE
runs it with real processes. start-network, compare and judge take --scenario too, with one value for each key; a note
names the keys that they do not use. The keys are "topology" and the names of the flags; flags on the command line
override them. The table "params" holds the protocol parameters and must come last:

  topology = "random 6"
  num-nodes = [100, 1000]
  protocol = "rumor"
  fault = ["crash 30% at 100ms"]
  until = "10s"
  [params]
  k = "1..5"

The path of an input file, as in topology = "file my net.txt" or in "values", is relative to the scenario file. If
no file is there, it is relative to the working directory. The output files of "plot" and "trace" are always
relative to the working directory.

The output of simulate -o json is a scenario file too: --scenario results.json repeats its runs, and refuses an
input file that has changed.

gossip presets prints the built-in scenario files of real systems.`, nil)
}

func newExitCodesTopic(c *cli) *cobra.Command {
	help := "Every command exits with one of these codes:\n\n"
	for _, e := range exitCodes() {
		help += fmt.Sprintf("  %3d  %s\n", e.Code, e.Text)
	}
	help += `
The code is 130 for all three signals; SIGTERM does not give 143. Commands that run until they are
interrupted, such as watch, ui, metrics and node, exit with 0.

If its output is a closed pipe, a command cleans up and then ends silently by SIGPIPE, which shells report as
141. Only watch exits with 0.

With -o json, an error is one line of JSON on stderr that includes the exit code:

  {"error":"no network named \"demo\" is running",
   "hint":"gossip start-network -N demo","code":10}`
	return newTopic(c, "exit-codes", "The exit codes of all commands", help, exitCodes())
}
