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

// messageWord matches a word of a message with the spaces before it. A quoted text is one word.
var messageWord = lazyre.New(` *(?:(?:'[^']*'|\\')+[^ ]*|"(?:\\.|[^"])*"[^ ]*|[^ ]+)`)

// WrapMessage wraps a line that begins with a label such as "hint:", and aligns the further lines after the label. It
// never breaks what users copy: a quoted text, or a line that is indented after its label.
func WrapMessage(message string, width int) string {
	label, rest, _ := strings.Cut(message, " ")
	if width == NoWrap || screenWidth(message) <= width || strings.HasPrefix(rest, " ") {
		return message
	}

	var lines []string
	line := label
	for i, word := range messageWord().FindAllString(" "+rest, -1) {
		if i > 0 && screenWidth(line+word) > width {
			lines = append(lines, line)
			line = strings.Repeat(" ", screenWidth(label))
		}
		line += word
	}
	return strings.Join(append(lines, line), "\n")
}
