package suggest

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/internal/base/text"
)

// This file has the rules for unknown commands.

// Commands returns the names of the commands and help topics that an unknown word may stand for.
func Commands(root *cobra.Command, word string) []string {
	names := commandsInTable(word)
	if names == nil {
		names = similarCommands(root, word)
	}
	if names == nil {
		names = commandsWithVerb(root, word)
	}
	return names
}

// commandsInTable returns the commands that the table has for a word.
func commandsInTable(word string) (names []string) {
	for _, row := range commandRows() {
		meant := parsePattern(row.meant).command
		if (variables{}).match(parsePattern(row.typed).command, word) && !slices.Contains(names, meant) {
			names = append(names, meant)
		}
	}
	return names
}

// commandsWithVerb returns the commands whose name begins with the same verb as a word.
func commandsWithVerb(root *cobra.Command, word string) (names []string) {
	verb, _, _ := strings.Cut(word, "-")
	for _, cmd := range root.Commands() {
		if strings.HasPrefix(cmd.Name(), verb+"-") && !cmd.Hidden {
			names = append(names, cmd.Name())
		}
	}
	return names
}

// similarCommands returns the commands that have a word as their noun, or else those whose name or alias is spelled
// almost like the word.
func similarCommands(root *cobra.Command, word string) (names []string) {
	var spellings []string
	nameOf := map[string]string{}
	for _, cmd := range root.Commands() {
		if cmd.Hidden {
			continue
		}
		if noun, ok := cutVerb(cmd.Name()); ok && singular(noun) == singular(word) {
			return []string{cmd.Name()}
		}

		for _, spelling := range append([]string{cmd.Name()}, cmd.Aliases...) {
			spellings = append(spellings, spelling)
			nameOf[spelling] = cmd.Name()
		}
	}

	sameVerb := commandsWithVerb(root, word) // a verb that exists is no typo: restart-network is not start-network
	for _, spelling := range similar(word, spellings) {
		if sameVerb == nil || slices.Contains(sameVerb, nameOf[spelling]) {
			names = append(names, nameOf[spelling])
		}
	}
	return slices.Compact(names)
}

// cutVerb returns the noun of a command that only shows something, such as "peers" for list-peers.
func cutVerb(command string) (noun string, ok bool) {
	verb, noun, _ := strings.Cut(command, "-")
	return noun, noun != "" && slices.Contains([]string{"list", "show", "get", "describe", "view", "print"}, verb)
}

// command returns the name of the command, also of an unknown one, and the line without an unknown name.
func (r refusal) command() (name string, rest cmdline.Line) {
	arguments := r.Arguments()
	if r.Cmd.HasParent() || len(arguments) == 0 {
		return r.Cmd.Name(), r.Line
	}
	return r.Items[arguments[0]].Value, r.Remove(arguments[0])
}

// joinCommand corrects a command in two words, as in "list peers", "show peers" or "network start".
func joinCommand(r refusal) []candidate {
	first, rest := r.command()
	if len(r.Path) > 0 {
		first = r.Path[0] // the alias, if the user has typed one
	}
	if len(rest.Items) == 0 || !rest.Items[0].IsArgument() {
		return nil
	}
	second := rest.Items[0].Value
	rest = rest.Remove(0)

	for _, cmd := range r.Cmd.Root().Commands() {
		name := singular(cmd.Name())
		if name == singular(first+"-"+second) || name == singular(second+"-"+first) {
			return lines(rest.WithCommand(cmd.Name()))
		}
	}

	var candidates []candidate
	if isObject(second) || commandsInTable(first+"-"+second) != nil {
		candidates = lines(rest.WithCommand(first + "-" + second))
	}
	if noun, ok := cutVerb(first + "-" + second); ok && noun == second {
		candidates = append(candidates, showNoun(rest, second)...)
	}
	return candidates
}

// isObject reports whether a word only says what a command acts on.
func isObject(word string) bool { return slices.Contains([]string{"node", "network", "cluster"}, word) }

// dropObject corrects a command with a needless noun, as in kill-node or create-cluster.
func dropObject(r refusal) []candidate {
	command, rest := r.command()
	i := strings.LastIndex(command, "-")
	if i < 0 || !isObject(command[i+1:]) {
		return nil
	}

	// The commands for the shared state act on keys, and a command without an argument on the whole network.
	line := rest.WithCommand(command[:i])
	lacksNode := command[i+1:] == "node" && len(rest.Arguments()) == 0
	if line.Cmd.GroupID == "state" || lacksNode {
		return nil
	}
	return lines(line)
}

// dropVerb corrects a command with another verb than ours, as in show-peers or list-protocols.
func dropVerb(r refusal) []candidate {
	command, rest := r.command()
	if noun, ok := cutVerb(command); ok {
		return showNoun(rest, noun)
	}
	return nil
}

// showNoun returns the line with the command that shows a noun.
func showNoun(rest cmdline.Line, noun string) []candidate {
	// Try the plural first, because faults and nodes show what fault and node create.
	if plural := rest.WithCommand(singular(noun) + "s"); plural.Cmd.HasParent() {
		return lines(rest.WithCommand(plural.Cmd.Name()))
	}
	return lines(rest.WithCommand(noun))
}

// nameAsCommand describes a protocol, a membership, a preset or a topology that was typed as a command.
func nameAsCommand(r refusal) []candidate {
	name, rest := r.command()
	if KindOf(name) == "" {
		return nil
	}
	if len(rest.Items) > 0 {
		return lines(rest.WithCommand("simulate", name))
	}
	return lines(rest.WithCommand("help", name))
}

// respellCommand corrects a typo in the name of a command.
func respellCommand(r refusal) (candidates []candidate) {
	word, rest := r.command()
	for _, name := range similarCommands(r.Cmd, word) {
		isRisky := name == "stop-network" && !text.IsTypo(word, name) // top and step resemble its alias
		if !isRisky {
			candidates = append(candidates, candidate{Line: rest.WithCommand(name)})
		}
	}
	return candidates
}
