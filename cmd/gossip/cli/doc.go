// Package cli has the commands of the program gossip. Other modules call [Main] to add protocols to it; see package
// gossip/protocol.
package cli

// Each command has a file, or a few whose names begin with its own. A constructor declares the arguments and
// flags; a run function calls the package that does the work, and prints the result. To add a command, write
// such a file and add its name and constructor to the table in root.go.
//
// Commands share these files: cli.go finds the network, page.go prints results, exit.go maps errors to exit
// codes, annotations.go records what a command declares about its command line, completion.go completes words
// in the shell, scenario_args.go reads how a network is built, graph_file.go draws one,
// help.go and topics.go explain. No files use each other in a circle, so you can read from main.go down.
//
// Results go to stdout, everything else to stderr. Errors on the command line are found before any network is
// opened, and exit with 2.
