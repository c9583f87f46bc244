// Package commands groups the commands of gossip, much as its help does. The table in cli/root.go lists them all.
//
//	everyday    start-network, send-message, get-messages, list-peers, remove-node and stop-network
//	inspect     the other commands that show a running network, such as trace, list-nodes and ui
//	change      the other commands that change its nodes, links, subscriptions and tags
//	faults      fault, faults and heal
//	state       the commands of the shared state, such as set and get
//	study       simulate, run, bench, replay, and the other commands that measure, describe and advise
//	judging     judge and maelstrom
//	standalone  node, slice and create-keys, for processes that users run themselves
//
// No group imports another. Each exports only the constructors of its commands.
//
// A command is in the file of its name, or beside its counterpart, as disconnect is in connect.go. Its constructor
// declares the arguments and flags, and sets these functions:
//
//   - PreRunE validates the command line, if the flags and the number of arguments do not suffice. It is also called
//     for each command line that the program might suggest. So it may read files and test whether one can be written,
//     but must not change anything, read standard input or contact a node.
//   - RunE calls the package that does the work, and prints the result. Results go to stdout, all else to stderr.
//
// The groups share these packages of cmd/gossip/internal:
//
//	running   the running command: its streams, global flags and network, and how it prints results and notes
//	exit      the exit codes, and the report of an error
//	syntax    what a command declares about its arguments and flags, and the errors about their form
//	helppage  the layout of the help
//	complete  the completion of words in the shell
//	nodeargs  the arguments that name nodes
//	netspec   the topology, the settings and the scenario file that describe a network
//	netprint  the results and notes about a running network that several groups print
//	plotfile  the flags and files of charts, drawings and exported graphs
//	webui     the flags that open the web UI, and its server
//	cmdline   a command line as a list of arguments and flags
//	suggest   the corrections of a refused command line
//	clitest   the harness of the tests
package commands
