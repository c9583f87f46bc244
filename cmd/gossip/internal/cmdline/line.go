package cmdline

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/base/text"
)

// A Line is a command line without the name of the program. Its methods return changed copies.
type Line struct {
	Cmd   *cobra.Command // the root if the line names no command that exists
	Path  []string       // the words that name Cmd, as they were typed
	Items []Item         // the flags and arguments, in their order
	Rest  []string       // "--" and the words after it

	LacksLastValue bool // the parsed words end with a flag that needs a value
}

// An Item is an argument, or a flag with its value.
type Item struct {
	Flag      string // the flag as it was typed, such as "-n"; empty for an argument
	Name      string // the long name of the flag; for an unknown flag, Flag without its dashes
	IsUnknown bool   // the command has no such flag

	Value    string
	HasValue bool // false for a switch, and for a flag whose value is missing

	joinedPrefix string // what precedes the value if flag and value are one word, such as "--seed=" or "-n"
}

// Argument returns an item that is not a flag.
func Argument(value string) Item { return Item{Value: value, HasValue: true} }

// Flag returns a flag with a value. The flag is given with its dashes.
func Flag(flag, value string) Item {
	item := Switch(flag)
	item.Value = value
	item.HasValue = true
	return item
}

// Switch returns a flag without a value. The flag is given with its dashes.
func Switch(flag string) Item { return Item{Flag: flag, Name: strings.TrimLeft(flag, "-")} }

// IsArgument reports whether the item is not a flag.
func (it Item) IsArgument() bool { return it.Flag == "" }

// IsJoined reports whether the flag and its value were typed as one word.
func (it Item) IsJoined() bool { return it.joinedPrefix != "" }

// Words returns the words that the item consists of.
func (it Item) Words() []string {
	switch {
	case it.IsArgument() || it.IsJoined():
		return []string{it.joinedPrefix + it.Value}
	case it.HasValue:
		return []string{it.Flag, it.Value}
	}
	return []string{it.Flag}
}

// String returns the item, quoted for a shell.
func (it Item) String() string { return text.ShellLine(it.Words()...) }

// Words returns the words of the line. The command comes first.
func (l Line) Words() []string {
	words := slices.Clone(l.Path)
	for _, item := range l.Items {
		words = append(words, item.Words()...)
	}
	return append(words, l.Rest...)
}

// String returns the whole command, quoted for a shell.
func (l Line) String() string {
	return l.Cmd.Root().Name() + " " + text.ShellLine(l.Words()...)
}

// Arguments returns the indexes of the items that are arguments.
func (l Line) Arguments() (indexes []int) {
	for i, item := range l.Items {
		if item.IsArgument() {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// ArgumentWords returns all arguments, including those after "--".
func (l Line) ArgumentWords() (words []string) {
	for _, i := range l.Arguments() {
		words = append(words, l.Items[i].Value)
	}
	if len(l.Rest) > 0 {
		words = append(words, l.Rest[1:]...)
	}
	return words
}

// Index returns the index of the first flag with a long name, or -1.
func (l Line) Index(name string) int {
	return slices.IndexFunc(l.Items, func(item Item) bool { return item.Name == name })
}

// Has reports whether the line has the flag with a long name.
func (l Line) Has(name string) bool { return l.Index(name) >= 0 }

// Replace puts any number of items in the place of item i.
func (l Line) Replace(i int, items ...Item) Line {
	l.Items = slices.Concat(l.Items[:i], items, l.Items[i+1:])
	return l
}

// Remove deletes item i.
func (l Line) Remove(i int) Line { return l.Replace(i) }

// Insert puts items before item i.
func (l Line) Insert(i int, items ...Item) Line {
	l.Items = slices.Concat(l.Items[:i], items, l.Items[i:])
	return l
}

// Append adds items after the last one.
func (l Line) Append(items ...Item) Line { return l.Insert(len(l.Items), items...) }

// WithValue changes the value of item i.
func (l Line) WithValue(i int, value string) Line {
	item := l.Items[i]
	item.Value = value
	item.HasValue = true
	return l.Replace(i, item)
}

// Rename gives flag i another long name.
func (l Line) Rename(i int, name string) Line {
	words := l.Items[i].Words()
	words[0] = "--" + name + strings.TrimPrefix(words[0], l.Items[i].Flag)
	return l.Replace(i, Parse(l.Cmd, words).Items...)
}

// WithFlag changes the value of a flag of the command, or adds the flag. It prefers the short form of the flag.
func (l Line) WithFlag(name, value string) Line {
	if i := l.Index(name); i >= 0 {
		return l.WithValue(i, value)
	}

	item := Flag("--"+name, value)
	if declared := l.Cmd.Flag(name); declared != nil && declared.Shorthand != "" {
		item.Flag = "-" + declared.Shorthand
	}
	return l.Append(item)
}

// WithCommand gives the flags and arguments to another command. The name of that command may be followed by arguments.
func (l Line) WithCommand(words ...string) Line {
	l.Path = words
	return Parse(l.Cmd.Root(), l.Words())
}

// AsSwitch splits item i, an unknown flag, from the word that Parse has taken for its value.
func (l Line) AsSwitch(i int) Line {
	item := l.Items[i]
	if !item.HasValue {
		return l
	}
	return l.Replace(i, Switch(item.Flag), Argument(item.Value))
}
