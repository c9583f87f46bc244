package cmdline

import (
	"cmp"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// Parse splits the words of a command line. It assumes that an unknown flag takes the next word as its value, unless
// that word is a flag or the name of the command.
func Parse(root *cobra.Command, words []string) Line {
	commandFirst := split(root, words).Words() // a flag is known only after the name of its command
	return split(root, commandFirst)
}

func split(root *cobra.Command, words []string) Line {
	l := Line{Cmd: root}
	for len(words) > 0 && words[0] != "--" {
		word := words[0]
		words = words[1:]

		if sub := l.subcommand(word); sub != nil {
			l.Cmd = sub
			l.Path = append(l.Path, word)
			continue
		}
		if !isFlag(word) {
			l.Items = append(l.Items, Argument(word))
			continue
		}

		item, needsValue := parseFlag(l.Cmd, word)
		if len(words) > 0 && !item.HasValue {
			next := words[0]
			mayBeValue := item.IsUnknown && !isFlag(next) && l.subcommand(next) == nil
			if needsValue || mayBeValue {
				item.Value = next
				item.HasValue = true
				words = words[1:]
			}
		}
		l.Items = append(l.Items, item)
		l.LacksLastValue = needsValue && !item.HasValue
	}

	l.Rest = words
	return l
}

// subcommand returns the command that the next word of the line names, or nil.
func (l Line) subcommand(word string) *cobra.Command {
	for _, sub := range l.Cmd.Commands() {
		isNamed := sub.Name() == word || sub.HasAlias(word)
		if isNamed && len(l.Arguments()) == 0 {
			return sub
		}
	}
	return nil
}

// isFlag reports whether a word is a flag. A negative number, such as -3 or -.5, is none, and neither is the arrow ->
// of a fault.
func isFlag(word string) bool {
	return len(word) > 1 && word[0] == '-' && !strings.ContainsAny(word[1:2], "0123456789.>")
}

// parseFlag parses a word that begins with a dash. needsValue reports whether the flag is known to need a value.
func parseFlag(cmd *cobra.Command, word string) (item Item, needsValue bool) {
	flag, value, hasValue := strings.Cut(word, "=")
	item = Switch(flag)
	declared := cmd.Flag(item.Name)
	if !strings.HasPrefix(word, "--") {
		var end int
		declared, end = lastShorthand(cmd, flag)
		if end < len(flag) { // the value follows the letter directly, as in -n5
			item.Flag = word[:end]
			value = word[end:]
			hasValue = true
		}
	}

	if hasValue {
		item.Value = value
		item.HasValue = true
		item.joinedPrefix = strings.TrimSuffix(word, value)
	}
	if declared == nil {
		item.IsUnknown = true
		return item, false
	}

	item.Name = declared.Name
	return item, declared.NoOptDefVal == ""
}

// lastShorthand returns the last flag in a word of short flags, such as -qn5, and the position after its letter. The
// flag is nil if any letter is unknown.
func lastShorthand(cmd *cobra.Command, word string) (declared *pflag.Flag, end int) {
	for i := 1; i < len(word); i++ {
		letter := word[i : i+1]
		declared = cmp.Or(cmd.LocalFlags().ShorthandLookup(letter), cmd.InheritedFlags().ShorthandLookup(letter))
		if declared == nil {
			break
		}
		if declared.NoOptDefVal == "" {
			return declared, i + 1
		}
	}
	return declared, len(word)
}
