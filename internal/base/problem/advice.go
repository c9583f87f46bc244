package problem

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Advice says what to do about an error.
type Advice struct {
	Hint     string    // one or more lines, without a command to paste
	Commands []Command // printed after Hint
	Missing  []string  // flags, with their values, that would correct the user's command line
}

// IsEmpty reports whether there is nothing to print.
func (a Advice) IsEmpty() bool { return a.Hint == "" && len(a.Commands) == 0 }

// Offer returns an advice that consists of one command; see NewCommand.
func Offer(purpose string, words ...any) Advice {
	return Advice{Commands: []Command{NewCommand(purpose, words...)}}
}

// AdviceOf returns the advice of an error. Errors of other types than Error may provide it through a method Advice or
// Hint.
func AdviceOf(err error) Advice {
	type adviser interface {
		error
		Advice() Advice
	}
	type hinter interface {
		error
		Hint() string
	}

	if e, ok := errors.AsType[*Error](err); ok && (e.Hint != "" || e.Commands != nil) {
		return Advice{Hint: e.Hint, Commands: e.Commands, Missing: e.Missing}
	}
	if a, ok := errors.AsType[adviser](err); ok {
		return a.Advice()
	}
	if h, ok := errors.AsType[hinter](err); ok {
		return Advice{Hint: h.Hint()}
	}
	return Advice{}
}

// HintOf returns the hint of an error without its commands, or "".
func HintOf(err error) string { return AdviceOf(err).Hint }

// A Command is a command line of this program that the user can paste. It acts on the user's network unless a field
// says otherwise. Only text.Target turns it into text.
type Command struct {
	Purpose string   // such as "to restart it"; may be empty
	Words   []string // unquoted, and without the name of the program, -N and --state-dir
	Network string   // the network that it acts on, if it must not depend on the user's flags
	IsExact bool     // Words is the whole command line
}

// NewCommand returns a command whose words are formatted as by fmt.Sprint. A []string stands for several words.
func NewCommand(purpose string, words ...any) Command {
	c := Command{Purpose: purpose}
	for _, word := range words {
		if several, ok := word.([]string); ok {
			c.Words = append(c.Words, several...)
		} else {
			c.Words = append(c.Words, fmt.Sprint(word))
		}
	}
	return c
}

// ExactCommand returns a command to which nothing is added.
func ExactCommand(purpose string, words ...string) Command {
	return Command{Purpose: purpose, Words: words, IsExact: true}
}

// On returns the command for a named network. Use it for any command that stops a network.
func (c Command) On(network string) Command {
	c.Network = network
	return c
}

// WithText returns the command with a last argument that comes from the user, and so may look like a flag.
func (c Command) WithText(text string) Command {
	c.Words = slices.Clone(c.Words)
	if strings.HasPrefix(text, "-") {
		c.Words = append(c.Words, "--")
	}
	c.Words = append(c.Words, text)
	return c
}
