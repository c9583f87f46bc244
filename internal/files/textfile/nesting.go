package textfile

import (
	"errors"
	"fmt"
	"io"
	"strings"
)

const (
	// MaxNesting is how many levels of arrays, tables or objects CheckTOML and LimitJSON allow.
	MaxNesting = 16
	// maxKeyLength bounds a key in TOML, in bytes. The decoder copies the name of a table for each of its keys.
	maxKeyLength = 100
	// maxJSONToken bounds a string, a number or a stretch of white space in JSON, in bytes.
	maxJSONToken = 16 << 20
)

var (
	// ErrTooDeep means that the input exceeds MaxNesting.
	ErrTooDeep = fmt.Errorf("values are nested more than %d levels deep", MaxNesting)
	// ErrLongValue means that a value in JSON has no end within the limit.
	ErrLongValue = fmt.Errorf("a value is longer than %d MiB", maxJSONToken>>20)

	errLongKey = fmt.Errorf("a key is longer than %d bytes", maxKeyLength)
)

// CheckTOML refuses deep nesting and long keys, for which the decoder's memory would grow quadratically with the
// size of the text. The error begins with the line number. Syntax errors are left to the decoder.
func CheckTOML(text string) error {
	s := tomlScanner{inKey: true}
	for at := 0; at < len(text); {
		token := text[at : at+tomlTokenLength(text[at:])]
		if err := s.scan(token); err != nil {
			line := 1 + strings.Count(text[:at], "\n")
			return fmt.Errorf("line %d: %w", line, err)
		}
		at += len(token)
	}
	return nil
}

// A tomlScanner follows the structure of a TOML text.
type tomlScanner struct {
	open      []tomlLevel // the open arrays and inline tables, innermost last
	inKey     bool        // the scanner is in a key or in the header of a table
	keyLength int         // the length of the current key, in bytes
	depth     int         // the nesting depth at the current token; each part of a dotted key is a level
	baseDepth int         // the depth of the table that the last header named
}

// A tomlLevel is an array or an inline table that is not closed yet.
type tomlLevel struct {
	isTable bool
	depth   int // the nesting depth of the elements
}

// scan advances the scanner by one token, and checks the limits.
func (s *tomlScanner) scan(token string) error {
	s.advance(token)

	// The length is checked only at the end of a key or of a table header. Long text without such an end is not a key
	// at all, but a syntax error, which is left to the decoder to report.
	endsKey := token == "=" || token == "]"
	switch {
	case s.depth > MaxNesting:
		return ErrTooDeep
	case s.keyLength > maxKeyLength && endsKey:
		return errLongKey
	}
	return nil
}

// advance updates the state of the scanner for one token.
func (s *tomlScanner) advance(token string) {
	c := token[0]
	isNested := len(s.open) > 0
	innermost := len(s.open) - 1

	switch {
	case c == '#', c == ' ', c == '\t': // comments and white space change nothing
	case c == '\n':
		if !isNested {
			s.beginKey(s.baseDepth)
		}
	case c == '[' && s.inKey && !isNested: // the header of a table begins
		s.depth = 1
	case c == ']' && s.inKey && !isNested: // the header ends
		s.baseDepth = s.depth
	case c == '[', c == '{':
		isTable := c == '{'
		s.depth++
		s.open = append(s.open, tomlLevel{isTable: isTable, depth: s.depth})
		s.inKey = isTable
		s.keyLength = 0
	case (c == ']' || c == '}') && isNested:
		s.depth = s.open[innermost].depth - 1
		s.open = s.open[:innermost]
		s.inKey = false
	case c == ',' && isNested && s.open[innermost].isTable:
		s.beginKey(s.open[innermost].depth)
	case c == '=':
		s.inKey = false
	case c == '.' && s.inKey:
		s.depth++
	case s.inKey:
		s.keyLength += len(token)
	}
}

func (s *tomlScanner) beginKey(depth int) {
	s.inKey = true
	s.keyLength = 0
	s.depth = depth
}

// tomlTokenLength returns the length of the string or the comment with which text begins, or else 1.
func tomlTokenLength(text string) int {
	switch text[0] {
	case '#':
		comment, _, _ := strings.Cut(text, "\n")
		return len(comment)
	case '"', '\'':
		return tomlStringLength(text)
	}
	return 1
}

// tomlStringLength returns the length of the string with which text begins, including its quotes.
func tomlStringLength(text string) int {
	quote := text[:1]
	if triple := strings.Repeat(quote, 3); strings.HasPrefix(text, triple) {
		quote = triple
	}

	for at := len(quote); at < len(text); at++ {
		switch {
		case text[at] == '\\' && quote[0] == '"': // only strings in double quotes have escapes
			at++ // skip the escaped character
		case !strings.HasPrefix(text[at:], quote): // the string continues
		case len(quote) == 1: // the closing quote of a single-line string
			return at + 1
		default: // the content of a multi-line string may end with quotes, so take all consecutive quotes
			rest := strings.TrimLeft(text[at:], quote[:1])
			return len(text) - len(rest)
		}
	}
	return len(text)
}

// LimitJSON returns a reader that fails with ErrTooDeep or ErrLongValue before a JSON decoder sees such input.
func LimitJSON(r io.Reader) io.Reader { return &jsonLimiter{source: r} }

// IsLimit reports whether err is one of the errors of LimitJSON.
func IsLimit(err error) bool { return errors.Is(err, ErrTooDeep) || errors.Is(err, ErrLongValue) }

type jsonLimiter struct {
	source      io.Reader
	depth       int // the number of open arrays and objects
	tokenLength int // the number of bytes since the last bracket or comma
	inString    bool
	escaped     bool  // the last byte was a backslash that escapes the next byte
	err         error // the error of the limit that was exceeded
}

func (l *jsonLimiter) Read(p []byte) (int, error) {
	if l.err != nil {
		return 0, l.err
	}

	n, err := l.source.Read(p)
	for i, c := range p[:n] {
		l.err = l.scan(c)
		if l.err != nil {
			return i, l.err
		}
	}
	return n, err
}

func (l *jsonLimiter) scan(c byte) error {
	l.tokenLength++
	switch {
	case l.escaped:
		l.escaped = false
	case c == '"':
		l.inString = !l.inString
	case l.inString:
		l.escaped = c == '\\'
	case c == '[', c == '{':
		l.depth++
		l.tokenLength = 0
	case c == ']', c == '}':
		l.depth--
		l.tokenLength = 0
	case c == ',':
		l.tokenLength = 0
	}

	switch {
	case l.depth > MaxNesting:
		return ErrTooDeep
	case l.tokenLength > maxJSONToken:
		return ErrLongValue
	}
	return nil
}
