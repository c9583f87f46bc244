package form

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/study/scenario"
)

// Commands returns a shell command for each run of some settings, which makes the same run and prints its metrics.
func Commands(settings url.Values) (commands []string) {
	for _, side := range Sides(settings) {
		words := []string{"gossip", "simulate"}
		graph := scenario.SplitTopology(side.Get("topology"))
		if UsesProcesses(side) { // gossip run takes the topology only from a scenario
			scenario := ""
			if len(graph) > 0 {
				scenario = fmt.Sprintf("topology = %q", side.Get("topology"))
			}
			words, graph = []string{"echo", text.ShellWord(scenario), "|", "gossip", "run", "/dev/stdin"}, nil
		}
		for _, word := range graph {
			words = append(words, text.ShellWord(word))
		}
		words = append(words, flagWords(with(side, "runs", "1"))...)
		commands = append(commands, strings.Join(words, " "))
	}
	return commands
}

// flagWords writes flags as people type them, the main ones first.
func flagWords(side url.Values) (words []string) {
	first, last := []string{"preset", "num-nodes", "protocol", "membership", "param"}, []string{"seed", "runs"}
	names := flagNames(side)
	rank := func(name string) int {
		if i := slices.Index(first, name); i >= 0 {
			return i - len(first)
		}
		return slices.Index(last, name) + 1
	}
	slices.SortStableFunc(names, func(a, b string) int { return rank(a) - rank(b) })
	declared := scenario.Simulation().FlagSet
	for _, name := range names {
		for _, value := range side[name] {
			switch flag := declared.Lookup(name); {
			case name == "num-nodes":
				words = append(words, "-n", text.ShellWord(value))
			case flag == nil || flag.NoOptDefVal == "":
				words = append(words, text.ShellWord("--"+name), text.ShellWord(value))
			case value == flag.NoOptDefVal:
				words = append(words, "--"+name)
			default:
				words = append(words, text.ShellWord("--"+name+"="+value))
			}
		}
	}
	return words
}
