package text

import (
	"cmp"
	"slices"
	"strings"

	"gossip/internal/base/problem"
)

// ShellWord quotes a word if a POSIX shell, bash or zsh would not take it literally. It does not escape control
// characters; use Printable for that.
func ShellWord(word string) string {
	isLiteral := word != "" && word[0] != '=' && !strings.ContainsAny(word, " \t\n\"'\\$`&|;<>()*?[]{}#~!^")
	if isLiteral {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// ShellLine quotes the words of a command line, and joins them.
func ShellLine(words ...string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = ShellWord(word)
	}
	return strings.Join(quoted, " ")
}

// A Target is how the user has selected a network. It prints the commands of hints and notes, so that they act on the
// same network. The zero Target adds no flags.
type Target struct {
	Network  string // the value of -N, or ""
	StateDir string // the value of --state-dir, or ""

	// StateDirVariable is the value of GOSSIP_STATE_DIR. It may have been set for one command only, so a command that
	// names its network repeats it.
	StateDirVariable string
}

// Flags returns the flags that select the network.
func (t Target) Flags() (words []string) {
	if t.Network != "" {
		words = append(words, "-N", t.Network)
	}
	if t.StateDir != "" {
		words = append(words, "--state-dir", t.StateDir)
	}
	return words
}

// Lines returns each command after its purpose, quoted for a shell. It leaves out a command with a control character,
// because the escaped form would be another text.
func (t Target) Lines(commands ...problem.Command) (lines []string) {
	for _, c := range commands {
		line := "gossip " + ShellLine(t.words(c)...)
		if line != Printable(line) {
			continue
		}

		if c.Purpose != "" {
			line = Printable(c.Purpose) + ": " + line
		}
		lines = append(lines, line)
	}
	return lines
}

// words returns the words of a command with the flags of its network.
func (t Target) words(c problem.Command) []string {
	if c.IsExact {
		return c.Words
	}
	if c.Network != "" {
		t = Target{Network: c.Network, StateDir: cmp.Or(t.StateDir, t.StateDirVariable)}
	}

	endOfFlags := slices.Index(c.Words, "--")
	if endOfFlags < 0 {
		endOfFlags = len(c.Words)
	}
	return slices.Concat(c.Words[:endOfFlags], t.Flags(), c.Words[endOfFlags:])
}

// Hint returns the hint and the commands of an advice as one text, with a line for each command.
func (t Target) Hint(a problem.Advice) string {
	return strings.TrimSpace(a.Hint + "\n" + strings.Join(t.Lines(a.Commands...), "\n"))
}

// HintOf calls Hint with the advice of an error.
func (t Target) HintOf(err error) string { return t.Hint(problem.AdviceOf(err)) }
