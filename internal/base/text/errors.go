package text

import (
	"fmt"
	"io"
	"strings"

	"gossip/internal/base/lazyre"
)

// NoWrap is the width of an output that is not a terminal. Programs that read it get each message as one line.
const NoWrap = 0

// WriteError writes an error and its hint, which may be empty, wrapped at a width. It indents all lines of the error
// but the first, so that quoted text, such as the end of a log, does not look like a message of this program.
func WriteError(w io.Writer, text, hint string, width int) {
	first, quoted, _ := strings.Cut(text, "\n")
	fmt.Fprintln(w, WrapMessage("error: "+Printable(first), width))
	for line := range strings.Lines(quoted) {
		fmt.Fprintf(w, "  %s\n", Printable(strings.TrimRight(line, "\n")))
	}

	for line := range strings.Lines(hint) {
		fmt.Fprintln(w, WrapMessage("hint: "+Printable(strings.TrimRight(line, "\n")), width))
	}
}

var (
	// messageWord matches a word of a message with the spaces before it. A quoted text is one word.
	messageWord = lazyre.New(` *(?:(?:'[^']*'|\\')+[^ ]*|"(?:\\.|[^"])*"[^ ]*|[^ ]+)`)
	// afterCommand matches the words with which a sentence goes on after a command.
	afterCommand = lazyre.New(`^ (shows|lists|describes|defines|explains|adds|has|is|takes|releases|or|and)$`)
)

// WrapMessage wraps a line that begins with a label such as "hint:", and aligns the further lines after the label. It
// never breaks what users copy: a command of this program, a quoted text, or a line that is indented after its label.
func WrapMessage(message string, width int) string {
	label, rest, _ := strings.Cut(message, " ")
	if width == NoWrap || screenWidth(message) <= width || strings.HasPrefix(rest, " ") {
		return message
	}

	var lines []string
	line := label
	for i, phrase := range unbreakablePhrases(" " + rest) {
		if i > 0 && screenWidth(line+phrase) > width {
			lines = append(lines, line)
			line = strings.Repeat(" ", screenWidth(label))
		}
		line += phrase
	}
	return strings.Join(append(lines, line), "\n")
}

// unbreakablePhrases splits a text into its commands and its other words, each with the spaces before it.
func unbreakablePhrases(text string) (phrases []string) {
	isInCommand := false
	for _, word := range messageWord().FindAllString(text, -1) {
		if isInCommand && !afterCommand().MatchString(word) {
			phrases[len(phrases)-1] += word
		} else {
			phrases = append(phrases, word)
			isInCommand = word == " gossip"
		}

		if strings.HasSuffix(word, ",") || strings.HasSuffix(word, ";") {
			isInCommand = false
		}
	}
	return phrases
}
