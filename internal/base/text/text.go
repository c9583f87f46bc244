package text

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"gossip/internal/base/lazyre"
)

// Width is the longest line of text that we write, however wide the terminal is.
const Width = 80

// NoBreak is a space at which Wrap does not break a line.
const NoBreak = "\u00a0"

// Wrap breaks a text into lines of at most width columns. A longer word gets a line of its own.
func Wrap(text string, width int) []string {
	isSeparator := func(r rune) bool { return r == ' ' || r == '\n' }

	var lines []string
	line := ""
	for _, word := range strings.FieldsFunc(text, isSeparator) {
		word = strings.ReplaceAll(word, NoBreak, " ")
		switch {
		case line == "":
			line = word
		case screenWidth(line)+len(" ")+screenWidth(word) > width:
			lines = append(lines, line)
			line = word
		default:
			line += " " + word
		}
	}
	return append(lines, line)
}

// FoldCommand wraps a long command so that it can still be pasted into a shell. It breaks lines only before flags.
func FoldCommand(command string) string {
	// Wrap may break at any ordinary space. So all spaces become NoBreak, except those before flags.
	var b strings.Builder
	for i, word := range shellWordPattern().FindAllString(command, -1) {
		switch {
		case i > 0 && word[0] == '-':
			b.WriteString(" ")
		case i > 0:
			b.WriteString(NoBreak)
		}
		b.WriteString(strings.ReplaceAll(word, " ", NoBreak))
	}

	const continuation, indent = ` \`, "    "
	lines := Wrap(b.String(), Width-len(continuation)-len(indent))
	return strings.Join(lines, continuation+"\n"+indent)
}

// shellWordPattern matches a word with its quoted parts, within which a line must not break.
var shellWordPattern = lazyre.New(`(?:\\.|'[^']*'|[^ ])+`)

var colorCode = lazyre.New(`\x1b\[[0-9;]*m`)

// screenWidth counts the characters that a terminal shows. It leaves out color codes.
func screenWidth(text string) int {
	if strings.Contains(text, "\x1b") { // most texts have no color, and the search is slow
		text = colorCode().ReplaceAllString(text, "")
	}
	return utf8.RuneCountInString(text)
}

// Indent puts two spaces before each line that is not empty.
func Indent(text string) string { return regexp.MustCompile(`(?m)^.`).ReplaceAllString(text, "  $0") }

// Printable returns s as one line that is safe to print on a terminal. Control characters, and invisible ones
// that reorder a line, are escaped as in Go: \n, \x1b, \u202e. Other text stays as it is, emoji included.
func Printable(s string) string {
	var b strings.Builder
	for i, r := range s {
		switch {
		case r == utf8.RuneError && !strings.HasPrefix(s[i:], string(utf8.RuneError)): // a byte of invalid UTF-8
			fmt.Fprintf(&b, `\x%02x`, s[i])
		case !controlsTerminal(r):
			b.WriteRune(r)
		case r == '\n', r == '\r', r == '\t':
			quoted := strconv.QuoteRune(r)
			b.WriteString(strings.Trim(quoted, "'"))
		case r < utf8.RuneSelf:
			fmt.Fprintf(&b, `\x%02x`, r)
		default:
			fmt.Fprintf(&b, `\u%04x`, r)
		}
	}
	return b.String()
}

// controlsTerminal reports whether r acts on the terminal instead of being shown: control characters, line
// and paragraph separators, and bidirectional controls, which can make a line read differently. Joiners and
// variation selectors are allowed, because emoji need them.
func controlsTerminal(r rune) bool {
	if r < unicode.MaxASCII { // fast path for most text
		return r < ' '
	}
	return unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp, unicode.Bidi_Control)
}

// Capitalized returns a text with its first letter in upper case.
func Capitalized(words string) string {
	_, size := utf8.DecodeRuneInString(words)
	return strings.ToUpper(words[:size]) + words[size:]
}

// Words turns the name of a parameter into words: "edge_probability" becomes "edge probability".
func Words(name string) string { return strings.ReplaceAll(name, "_", " ") }

// Excerpt shortens a text to limit characters followed by an ellipsis. It returns a text within the limit unchanged.
func Excerpt(text string, limit int) string {
	if utf8.RuneCountInString(text) <= limit {
		return text
	}
	return string([]rune(text)[:limit]) + "…"
}

// KeyValue briefly describes a key of the shared state and its value. An empty kind means that the key has no value.
func KeyValue(key, kind, value string) string {
	const limit = 24
	if kind == "" {
		return Excerpt(key, limit) + " deleted"
	}
	return Excerpt(key, limit) + " = " + Excerpt(value, limit)
}

// JSONLine returns v as one line of JSON. Characters that could act on a terminal are written as \uXXXX; they
// occur only in strings.
func JSONLine(v any) ([]byte, error) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(v); err != nil {
		return nil, err
	}

	// The only newline is the one that ends the line, because the encoder escapes those in strings.
	harmful := func(r rune) bool { return r != '\n' && controlsTerminal(r) }
	if !bytes.ContainsFunc(b.Bytes(), harmful) {
		return b.Bytes(), nil
	}

	var line []byte
	for _, r := range b.String() {
		if harmful(r) {
			line = fmt.Appendf(line, `\u%04x`, r)
		} else {
			line = utf8.AppendRune(line, r)
		}
	}
	return line, nil
}

// OrEmpty turns nil into an empty list, so that JSON has [] instead of null.
func OrEmpty[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}
