package suggest

import "slices"

// A row says what users mean when they type something that the program refuses.
//
// Both typed and meant begin with a command, which is followed by the first arguments and then by some flags. Whatever
// else the user has typed is kept. The command * is any command that has the flags of meant. In typed, a|b matches
// either word. A variable matches a value, which meant repeats; see variables.match. A period means that no further
// arguments may follow.
type row struct {
	typed  string
	meant  string
	reason string // the explanation that is printed before the corrected line; may be empty
}

// topologyCommands stands for the commands that describe a network, where * would be too general.
const topologyCommands = "start-network|simulate|run|compare|advise|judge"

// inRounds is the reason for adding --synchronous.
const inRounds = "--synchronous counts rounds; its default topology is the complete graph"

// table returns all rows. If several rows fit, the user gets the choice. No row is needed for a typo, or for what the
// rules find: a fault, a parameter, a protocol, a topology or a format in the wrong place.
func table() []row {
	return slices.Concat(commandRows(), argumentRows(), flagRows(), valueRows())
}

// commandRows are about commands that have another name.
func commandRows() []row {
	const (
		crashOrRemove = "a crashed node can be restarted, but a removed node is gone"
		allOrSome     = "--latency delays all packets, and the faults lag and slow only those of some nodes"
	)
	return []row{
		{typed: "up|create|init|launch|spawn|new-network", meant: "start-network"},
		{typed: "down|shutdown|destroy|teardown|kill-network|delete-network|remove-network .", meant: "stop-network"},
		{typed: "publish|post|broadcast|new|say|event|message|msg", meant: "send-message"},
		{typed: "read|inbox|fetch|receive|history", meant: "get-messages"},
		{typed: "neighbors|neighbours", meant: "list-peers"},
		{typed: "inspect|info|ping|describe-node|node-info|list-nodes $NODE .", meant: "list-nodes"},
		{typed: "network ls", meant: "list-networks"},
		{typed: "ls|list|info|show|health|network-status", meant: "list-nodes"},
		{typed: "ls|list", meant: "list-networks"},
		{typed: "stats|statistics", meant: "list-nodes"},
		{typed: "stats|statistics", meant: "metrics -o text"},
		{typed: "tags|services", meant: "list-members"},
		{typed: "subscriptions", meant: "list-topics"},
		{typed: "tail|follow|monitor|events", meant: "watch"},
		{typed: "paths|trace-message|who-has|coverage", meant: "trace"},
		{typed: "graph|draw|export|visualize|topology|plot-network", meant: "plot"},
		{typed: "topology $A", meant: "describe-topology $A"},
		{typed: "web|browser|gui|page|webui|web-ui|dashboard|serve|open|demo", meant: "ui"},
		{typed: "lesson|lessons|tutorial", meant: "ui --lesson"},

		{typed: "kill|stop-node|stop-network $NODES", meant: "fault 'crash $NODES'", reason: crashOrRemove},
		{typed: "kill|stop-node|stop-network|rm|remove|delete-node|force-leave $NODES", meant: "remove-node $NODES"},
		{typed: "rm .", meant: "remove-node"},
		{typed: "restart-node . --topology $A", meant: "restructure-network $A"},
		{typed: "revive|recover|restore|start-node $NODES", meant: "restart-node $NODES"},
		{typed: "join|new-node|create-node .", meant: "add-node"},
		{typed: "link|reconnect|add-peer|add-link|add-edge", meant: "connect"},
		{typed: "unlink|remove-peer|remove-link|remove-edge", meant: "disconnect"},
		{typed: "rewire|restructure|set-topology", meant: "restructure-network"},

		{typed: "inject|inject-fault|chaos", meant: "fault"},
		{typed: "latency|delay $A", meant: "fault --latency $A"},
		{typed: "loss $A", meant: "fault --loss $A"},
		{typed: "fault latency|delay $A .", meant: "* --latency $A", reason: allOrSome},
		{typed: "fault lag|slow $TIME .", meant: "* --latency $TIME"},
		{typed: "fault loss|lose|lossy|packet-loss|packetloss $A .", meant: "* --loss $A"},
		{typed: "fault slow down", meant: "* slow"},
		{typed: "fault packet loss $A .", meant: "* --loss $A"},
		{typed: "fault list|ls|show|status", meant: "faults", reason: "faults lists the active faults"},
		{typed: "fault --list", meant: "faults"},
		{typed: "unpause|resume $NODES .", meant: "heal pause $NODES"},
		{typed: "fault heal", meant: "heal"},
		{typed: "fault|faults clear|reset|none|off|undo|stop|recover .", meant: "heal all", reason: "heal ends faults"},
		{typed: "fault|faults --clear|--heal|--reset", meant: "heal all"},
		{typed: "clear-faults|recover|repair|restore .", meant: "heal all"},
		{typed: "resume|resume-network .", meant: "start-network --resume"},

		{typed: "put|write", meant: "set"},
		{typed: "tag|add-tag|register", meant: "set-tag"},
		{typed: "untag|delete-tag|deregister", meant: "remove-tag"},
		{typed: "sample", meant: "sample-peers"},
		{typed: "ring|tokens|getendpoints", meant: "locate"},
		{typed: "prometheus|exporter", meant: "metrics"},
		{typed: "keygen|keys", meant: "create-keys"},

		{typed: "simulation|sweep|experiment", meant: "simulate"},
		{typed: "benchmark", meant: "bench"},
		{typed: "recommend|tune", meant: "advise"},
		{typed: "blame|culprit|analyze", meant: "diagnose"},
		{typed: "test", meant: "judge"},
		{typed: "describe|explain|info|man|docs $A", meant: "help $A"},
		{typed: "* help .", meant: "* --help"},
		{typed: "help nc|telnet|verbs", meant: "help line-protocol"},
		{typed: "help latency|loss|bandwidth", meant: "help network-model"},
		{typed: "gossip -v|-V", meant: "version"},
		{typed: "* --list-protocols", meant: "protocols"},
		{typed: "* --list-topologies", meant: "topologies"},
		{typed: "* --list-presets", meant: "presets"},
		{typed: "* --list-metrics", meant: "help simulate-metrics"},
	}
}

// argumentRows are about arguments that are missing, or were given as flags.
func argumentRows() []row {
	const (
		nodeCommands = "send-message|get-messages|list-peers|remove-node|restart-node|logs|list-members|sample-peers"
		nodeFlags    = "--node|--nodes|--from|--to|--id|-n"
		textFlags    = "--message|--text|--msg|-m"
		waits        = "the command always waits until it is done"
		nodeIsFirst  = "the first argument is a node"
		allPeers     = "list-peers shows one node, and list-nodes the peers of all"
		oneNode      = "get-messages shows one node; trace shows which nodes have a message"
	)
	return []row{
		{typed: nodeCommands + " . " + nodeFlags + " $NODE", meant: "* $NODE"},
		{typed: "send-message|get-messages $TEXT " + nodeFlags + " $NODE", meant: "* $NODE $TEXT"},
		{typed: "send-message|get-messages|list-peers|logs 0", meant: "* 1", reason: "node IDs begin at 1"},

		// Sending messages.
		{typed: "send-message $A " + textFlags + " $B", meant: "* $A $B"},
		{typed: "send-message|trace . --id|" + textFlags + " $A", meant: "* $A"},
		{typed: "send-message $N .", meant: "* $N -", reason: "give a text, or - to send the lines of standard input"},
		{typed: "send-message $A $B $TIME .", meant: "* $A $B --wait --timeout $TIME"},
		{typed: "send-message $N --stdin", meant: "* $N -"},
		{typed: "send-message all|any|random $A", meant: "* 1 $A", reason: "choose one node as the origin, such as 1"},
		{typed: "send-message $TEXT $N .", meant: "* $N $TEXT", reason: nodeIsFirst},
		{typed: "send-message $TEXT .", meant: "* 1 $TEXT", reason: nodeIsFirst},

		// Reading messages and peers.
		{typed: "get-messages $A --unread|--new", meant: "* $A unread"},
		{typed: "get-messages $A --read", meant: "* $A read"},
		{typed: "get-messages $A --all", meant: "* $A all"},
		{typed: "get-messages .", meant: "* 1", reason: oneNode},
		{typed: "get-messages all .", meant: "* 1", reason: oneNode},
		{typed: "get-messages . --all", meant: "* 1", reason: oneNode},
		{typed: "get-messages $A --follow|--watch|-f", meant: "watch --messages"},
		{typed: "list-peers .", meant: "list-nodes", reason: allPeers},
		{typed: "list-peers $A $NODES .", meant: "list-nodes", reason: allPeers},
		{typed: "list-peers all .", meant: "list-nodes", reason: allPeers},
		{typed: "list-peers . --all|-a", meant: "list-nodes", reason: allPeers},

		// Changing the network.
		{typed: "add-node $N", meant: "*", reason: "add-node adds one node, and chooses its ID"},
		{typed: "stop-network all", meant: "* --all"},
		{typed: "stop-network $TEXT", meant: "* -N $TEXT"},
		{typed: "set|add $NODE $A $B .", meant: "* $A $B --node $NODE"},
		{typed: "get|delete $NODE $TEXT .", meant: "* $TEXT --node $NODE"},
		{typed: "heal . --all", meant: "* all"},
		{typed: "heal all --all", meant: "* all"},
		{typed: "heal|restart-node|remove-node|stop-network|start-network|add-node --wait", meant: "*", reason: waits},
		{typed: "connect|disconnect --from|--to $NODE", meant: "* $NODE"},
		{typed: "fault $A --node|--nodes $NODE", meant: "* $A $NODE"},
		{typed: "fault $A --percent $N", meant: "* $A $N%"},
		{typed: "fault --type|--kind $A", meant: "* $A"},

		// Traces, plots and files.
		{typed: "trace --last|--latest", meant: "*"},
		{typed: "trace $A --plot|--output $FILE", meant: "plot $FILE --message $A"},
		{typed: "plot --output|--out|--plot $FILE", meant: "* $FILE"},
		{typed: "plot $FILE --output svg|png|pdf|dot|graphml", meant: "* $FILE"},
		{typed: "plot . --output svg|png|pdf|dot|graphml", meant: "* network.$VALUE", reason: "plot writes a file"},
		{typed: "diagnose --logs|--dir|--file $A", meant: "* $A"},
		{typed: topologyCommands + " --file|-f|--graph|--edges|--graph-file $FILE", meant: "* $FILE"},
	}
}

// flagRows are about flags that have another name.
func flagRows() []row {
	const (
		ports      = "node N listens on the port --ports-origin + N"
		faultFlags = "--crash|--crashes|--fail|--failures|--failure-rate|--kill"
	)
	return []row{
		{typed: topologyCommands + " --n|--node-count|--size|--members|--agents|--replicas $N", meant: "* -n $N"},
		{typed: "start-network --count $N", meant: "* -n $N"},
		{typed: "* --name $A", meant: "* -N $A"},
		{typed: "* --format|--output-format|-f $A", meant: "* -o $A"},
		{typed: topologyCommands + " --graph|--type|--topo|--topologies|-t $TEXT", meant: "* $TEXT"},
		{typed: "* --algorithm|--algo|--compare|-p $TEXT", meant: "* --protocol $TEXT"},
		{typed: "* --overlay|--detector|--failure-detector $TEXT", meant: "* --membership $TEXT"},
		{typed: "* --system $TEXT", meant: "* --preset $TEXT"},
		{typed: "* --columns|--show $TEXT", meant: "* --metrics $TEXT"},
		{typed: topologyCommands + " --sweep|--vary $TEXT", meant: "* $TEXT"},
		{typed: "* --config|-c|-f $FILE", meant: "* --scenario $FILE"},
		{typed: "* --set|--option|--parameter $A", meant: "* --param $A"},
		{typed: "* -s $N", meant: "* --seed $N"},

		{typed: "* --port|--base-port|--port-base|--start-port|-p $N", meant: "* --ports-origin $N", reason: ports},
		{typed: "* --port|-p $N", meant: "* --listen 127.0.0.1:$N"},
		{typed: "* --addr|--address|--bind $A", meant: "* --listen $A"},
		{typed: "* --no-open|--headless", meant: "* --no-browser"},
		{typed: "* --persist|--persistent", meant: "* --durable"},

		{typed: "* --uplink|--bandwidth $A", meant: "* --upload $A"},
		{typed: "* --delay $A", meant: "* --latency $A"},
		{typed: "* --packet-loss|--loss-rate|--drop-rate|--drop $A", meant: "* --loss $A"},
		{
			typed:  "* --drop|--byzantine|--malicious $A",
			meant:  "* --fault 'drop $A'",
			reason: "the fault drop makes some nodes forward nothing",
		},
		{typed: "advise " + faultFlags + " $A", meant: "* --crash $A"},
		{typed: "* " + faultFlags + " $A", meant: "* --fault 'crash $A'"},

		{typed: "* --message-size|--msg-size|--payload|--payload-size|--block-size $A", meant: "* --size $A"},
		{typed: "* --num-messages|--count|-m $N", meant: "* --messages $N"},
		{typed: "* --source|--origin|--sender $A", meant: "* --from $A"},
		{typed: "* --trials|--repeat|--repeats|--repetitions|--iterations|--reps|--seeds $N", meant: "* --runs $N"},
		{typed: "* --rounds|--max-rounds|--cycles|--steps $N", meant: "* --synchronous --until $N", reason: inRounds},
		{typed: "* --duration|--time|--for|--time-limit|--max-time|--timeout $A", meant: "* --until $A"},
		{typed: "* --until|--time|--for|--time-limit $A", meant: "* --duration $A"},
		{typed: "* --duration|--until|--time $A", meant: "* --for $A"},

		{typed: "* --coverage $A", meant: "* --reliability $A", reason: "the goal is the chance to reach all nodes"},
		{typed: "* --detect-within|--detection-time|--detection $A", meant: "* --detect $A"},
		{typed: "* --false-positives|--false-positive-rate $A", meant: "* --false-alarms $A"},
		{typed: "* --connect|--to|--neighbors $A", meant: "* --peers $A"},
		{typed: "* --y|--y-axis|-y $A", meant: "* --metric $A"},
		{typed: "* --x|--x-axis|-x $A", meant: "* --against $A"},
		{typed: "* --tail $N", meant: "* --lines $N"},
		{typed: "* -w", meant: "* --wait"},
		{typed: "* --shortest", meant: "* --path"},
		{typed: "* --paths", meant: "* --all-paths"},
		{typed: "* --timestamps", meant: "* --time"},
		{typed: "diagnose --simulate|--draft", meant: "*", reason: "the result ends with a draft of a simulation"},
		{typed: "simulate --real", meant: "run"},

		{typed: "stop-network|remove-node|fault --force|--yes|-f|-y", meant: "*", reason: "no confirmation is needed"},
		{typed: "stop-network|remove-node --graceful", meant: "*", reason: "nodes always shut down in good order"},
		{typed: "start-network --detach|--background|--daemon|-d", meant: "*", reason: "nodes run in the background"},
		{typed: "* --quiet|-q", meant: "*", reason: "only the result goes to standard output"},
		{typed: "simulate|run --verbose|-v", meant: "* --metrics all"},
	}
}

// valueRows are about values that need another flag.
func valueRows() []row {
	return []row{
		{typed: "* --output|--out|--save|--export|--chart|--graph|--draw $IMAGE", meant: "* --plot $IMAGE"},
		{typed: "* --plot", meant: "* --plot plot.svg"},
		{typed: "* --metric|--metrics rounds", meant: "* --metrics t_last --synchronous", reason: inRounds},
		{typed: "* --per round|rounds|cycle|step", meant: "* --per time --synchronous", reason: inRounds},
	}
}

// valueSynonyms returns, for each flag, the values that people use in place of ours. They may be part of a list.
func valueSynonyms() map[string][]row {
	metrics := []row{
		{typed: "latency|delay|mean_latency|avg_latency", meant: "t_avg"},
		{typed: "time|convergence|convergence_time|max_latency", meant: "t_last"},
		{typed: "p50|median", meant: "t_50"},
		{typed: "p90", meant: "t_90"},
		{typed: "p99", meant: "t_99"},
		{typed: "detection|detection_time|detection-time", meant: "detect_dead"},
		{typed: "hops", meant: "mean_hop"},
		{typed: "reach|reached|delivery", meant: "coverage"},
		{typed: "overhead|cost|copies", meant: "traffic"},
		{typed: "redundancy", meant: "rmr"},
		{typed: "packets", meant: "messages"},
		{typed: "bytes|bandwidth", meant: "payload_bytes"},
	}

	return map[string][]row{
		"metric":  metrics,
		"metrics": metrics,
		"per":     {{typed: "second", meant: "time"}},
		"against": {{typed: "nodes|size", meant: "n"}},
		"output": {
			{typed: "md", meant: "markdown"},
			{typed: "tex", meant: "latex"},
			{typed: "table|plain|txt|wide", meant: "text"},
		},
		Protocol: {
			{typed: "epidemic|gossip", meant: "rumor"},
			{typed: "gnutella|gossip1", meant: "probabilistic"},
		},
		Preset: {
			{typed: "serf|memberlist", meant: "consul-lan"},
			{typed: "mimir", meant: "loki"},
		},
	}
}

// topologyParamSynonyms returns the other names that people use for each parameter of a topology.
func topologyParamSynonyms() map[string][]string {
	return map[string][]string{
		"degree":             {"d", "peers", "neighbors"},
		"edges":              {"m", "links"},
		"k":                  {"degree", "peers", "neighbors"},
		"columns":            {"cols", "width"},
		"partitions":         {"groups", "parts"},
		"edge_probability":   {"p", "probability"},
		"rewire_probability": {"p", "probability", "beta"},
	}
}
