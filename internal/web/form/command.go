package form

import (
	"net/url"
	"os"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/base/version"
	"gossip/internal/study/scenario"
)

// Commands returns a shell command for each run that the settings describe. The command makes the same run and prints
// its metrics.
func Commands(settings url.Values) (commands []string) {
	for _, side := range Sides(settings) {
		side = withExplicitLatency(side)
		flags := flagWords(with(side, "runs", "1"))
		words := append(commandWords(side), flags...)
		commands = append(commands, strings.Join(words, " "))
	}
	return commands
}

// commandWords returns the part of a run's command that precedes the flags: the program and the topology.
func commandWords(side url.Values) []string {
	command := "simulate"
	if UsesProcesses(side) {
		command = "run"
	}

	words := []string{Program(), command}
	for _, word := range scenario.SplitTopology(topologyOf(side)) {
		words = append(words, text.ShellWord(word))
	}
	return words
}

// Program returns how a shell starts the running program. A user's program is started as it was this time, because
// gossip lacks the protocols of that program.
func Program() string { return programCommand(os.Args, version.Module()) }

// programCommand is Program for some arguments of a process, and for the result of version.Module.
func programCommand(args []string, module string) string {
	switch {
	case module == "":
		return "gossip"
	case strings.Contains(args[0], "/go-build"): // go run has built the program in a directory of its own
		return "go run ."
	}
	return text.ShellWord(args[0])
}

// flagWords returns the flags of a run as people would type them, with the main flags first.
func flagWords(side url.Values) (words []string) {
	names := flagNames(side)
	slices.SortStableFunc(names, func(a, b string) int { return flagRank(a) - flagRank(b) })

	declared := scenario.Simulation().FlagSet
	for _, name := range names {
		flag := declared.Lookup(name)
		for _, value := range side[name] {
			switch {
			case name == "num-nodes":
				words = append(words, "-n", text.ShellWord(value))
			case flag == nil || flag.NoOptDefVal == "": // the flag requires a value
				words = append(words, text.ShellWord("--"+name), text.ShellWord(value))
			case value == flag.NoOptDefVal: // the bare flag means this value
				words = append(words, "--"+name)
			default: // an optional value must follow an equals sign
				words = append(words, text.ShellWord("--"+name+"="+value))
			}
		}
	}
	return words
}

// flagRank orders the flags of a command: the main flags, then all others with one common rank, then seed and runs.
func flagRank(name string) int {
	const anyOther = "*"
	order := []string{"preset", "num-nodes", "protocol", "membership", "param", anyOther, "seed", "runs"}
	if rank := slices.Index(order, name); rank >= 0 {
		return rank
	}
	return slices.Index(order, anyOther)
}
