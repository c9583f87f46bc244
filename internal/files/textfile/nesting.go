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

// CheckTOML refuses deep nesting and long keys, for which the decoder needs memory that grows with the square
// of the size. The error begins with the line. Errors of syntax are left to the decoder.
func CheckTOML(text string) error {
	s := tomlScanner{inKey: true}
	for at := 0; at < len(text); {
		token := text[at : at+tomlTokenLength(text[at:])]
		if err := s.scan(token); err != nil {
			return fmt.Errorf("line %d: %w", 1+strings.Count(text[:at], "\n"), err)
		}
		at += len(token)
	}
	return nil
}

// A tomlScanner follows the structure of a TOML text.
type tomlScanner struct {
	open      []tomlLevel
	inKey     bool // in a key or in the header of a table
	keyLength int
	depth     int // at the current token; each part of a dotted key is a level
	baseDepth int // of the table that the last header named
}

// A tomlLevel is an array or an inline table that is not closed yet.
type tomlLevel struct {
	isTable bool
	depth   int
}

func (s *tomlScanner) scan(token string) error {
	switch c := token[0]; {
	case c == '#', c == ' ', c == '\t':
	case c == '\n' && len(s.open) == 0:
		s.beginKey(s.baseDepth)
	case c == '\n':
	case s.inKey && c == '[' && len(s.open) == 0:
		s.depth = 1
	case s.inKey && c == ']' && len(s.open) == 0:
		s.baseDepth = s.depth
	case c == '[', c == '{':
		s.depth++
		s.open = append(s.open, tomlLevel{isTable: c == '{', depth: s.depth})
		s.inKey, s.keyLength = c == '{', 0
	case (c == ']' || c == '}') && len(s.open) > 0:
		last := len(s.open) - 1
		s.depth, s.open, s.inKey = s.open[last].depth-1, s.open[:last], false
	case c == ',' && len(s.open) > 0 && s.open[len(s.open)-1].isTable:
		s.beginKey(s.open[len(s.open)-1].depth)
	case c == '=':
		s.inKey = false
	case s.inKey && c == '.':
		s.depth++
	case s.inKey:
		s.keyLength += len(token)
	}
	switch {
	case s.depth > MaxNesting:
		return ErrTooDeep
	case s.keyLength > maxKeyLength && (token == "=" || token == "]"): // other text is an error of syntax
		return errLongKey
	}
	return nil
}

func (s *tomlScanner) beginKey(depth int) { s.inKey, s.keyLength, s.depth = true, 0, depth }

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

func tomlStringLength(text string) int {
	quote := text[:1]
	if triple := strings.Repeat(quote, 3); strings.HasPrefix(text, triple) {
		quote = triple
	}
	for at := len(quote); at < len(text); at++ {
		switch {
		case text[at] == '\\' && quote[0] == '"':
			at++
		case !strings.HasPrefix(text[at:], quote):
		case len(quote) == 1:
			return at + 1
		default: // the content may end with quotes
			return len(text) - len(strings.TrimLeft(text[at:], quote[:1]))
		}
	}
	return len(text)
}

// LimitJSON returns a reader that fails with ErrTooDeep or ErrLongValue before a JSON decoder sees such input.
func LimitJSON(r io.Reader) io.Reader { return &jsonLimiter{source: r} }

// IsLimit reports whether err is one of the errors of LimitJSON.
func IsLimit(err error) bool { return errors.Is(err, ErrTooDeep) || errors.Is(err, ErrLongValue) }

type jsonLimiter struct {
	source            io.Reader
	depth             int
	tokenLength       int // bytes since the last bracket or comma
	inString, escaped bool
	err               error
}

func (l *jsonLimiter) Read(p []byte) (int, error) {
	if l.err != nil {
		return 0, l.err
	}
	n, err := l.source.Read(p)
	for i, c := range p[:n] {
		if l.err = l.scan(c); l.err != nil {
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
		l.depth, l.tokenLength = l.depth+1, 0
	case c == ']', c == '}':
		l.depth, l.tokenLength = l.depth-1, 0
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
