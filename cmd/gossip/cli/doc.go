// Package cli is the program gossip. Other modules add to it with [Main] or a [Program]; see package gossip/protocol.
package cli

// The commands are in cmd/gossip/internal/commands, beginning with the package everyday. This package has version,
// completion and gen-man, and what concerns all commands:
//
//   - main.go runs a command line, and reports its error.
//   - root.go has the table of commands.
//   - aliases.go and rewrite.go accept the short and the convenient forms of a command line.
//   - main_suggest.go corrects a wrong command line.
//   - help.go and topics.go have gossip help and its topics.
//
// Start reading at main.go. Here and in the packages of the commands, the dependencies between files have no cycles.
