// Package cli has the commands of the program gossip. Other modules add to it with [Main] or a [Program]; see package
// gossip/protocol.
package cli

// Each command has its own file, or a few files whose names begin with the name of the command. A constructor declares
// the arguments and flags; a run function calls the package that does the work, and prints the result. To add a
// command, write such a file and add its name and constructor to the table in root.go.
//
// The commands share these files:
//
//   - cli.go holds the global flags, and opens the network.
//   - page.go prints results, notes and progress.
//   - exit.go maps errors to exit codes.
//   - usage_errors.go and main_suggest.go explain and correct a wrong command line.
//   - aliases.go has the short names of commands and flags.
//   - annotations.go records what a command declares about its command line.
//   - completion.go completes words in the shell.
//   - scenario_args.go reads the settings of a network.
//   - graph_file.go draws or exports a network.
//   - help.go and topics.go write the help.
//
// Start reading at main.go. The dependencies between the files have no cycles.
//
// Results go to stdout, everything else to stderr. A mistake on the command line is found before any network is
// opened, and has the exit code 2.
