package graphfile

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"gossip/internal/files/table"
)

// A scanner reads the bytes of GML or DOT, and counts lines. After a failure it returns only endOfText.
type scanner struct {
	src    *source
	line   int
	err    error
	buffer []byte
}

const endOfText = -1

// A token is a word, a string or a punctuation sign. The zero value is the end of the text.
type token struct {
	kind byte // wordToken, stringToken, markupToken, or the sign itself
	text string
}

const (
	wordToken   = 'w'
	stringToken = '"'
	markupToken = '<' // an HTML string of DOT
)

func (t token) isText() bool {
	return t.kind == wordToken || t.kind == stringToken || t.kind == markupToken
}

// is reports whether the token is the given keyword, ignoring case.
func (t token) is(keyword string) bool {
	return t.kind == wordToken && strings.EqualFold(t.text, keyword)
}

func (t token) unexpected(expected string) error {
	if t.kind == 0 {
		return fmt.Errorf("expected %s, but the file ends", expected)
	}
	return fmt.Errorf("expected %s, but found %s", expected, table.Quote(t.text))
}

// peek returns a byte without consuming it, or endOfText. The offset 0 means the next byte.
func (s *scanner) peek(offset int) int {
	if s.err != nil {
		return endOfText
	}

	ahead, err := s.src.Peek(offset + 1)
	if err != nil {
		if !errors.Is(err, io.EOF) {
			s.err = err
		}
		return endOfText
	}
	return int(ahead[offset])
}

// take returns the next byte and moves past it.
func (s *scanner) take() int {
	c := s.peek(0)
	if c != endOfText {
		_, _ = s.src.ReadByte() // the byte is buffered, so there is no error
	}
	if c == '\n' {
		s.line++
	}
	return c
}

// takeWhile consumes and returns the bytes up to the first byte for which belongs is false.
func (s *scanner) takeWhile(belongs func(c int) bool) string {
	s.buffer = s.buffer[:0]
	for c := s.peek(0); c != endOfText && belongs(c); c = s.peek(0) {
		s.take()
		s.buffer = append(s.buffer, byte(c))
		if len(s.buffer) > maxLine {
			s.err = fmt.Errorf("a word or a string is longer than the limit of %d MiB", maxLine>>20)
		}
	}
	return string(s.buffer)
}

// takeEnclosed is like takeWhile, but also consumes an opening and a closing sign, which it does not return.
func (s *scanner) takeEnclosed(belongs func(c int) bool) string {
	firstLine := s.line
	s.take()
	text := s.takeWhile(belongs)

	closing := s.take()
	if closing == endOfText && s.err == nil {
		s.line = firstLine // report the line in which the string begins
		s.err = errors.New("a string has no end")
	}
	return text
}

// skipBlanks skips white space and comments. A comment extends from # or // to the end of the line, or from /* to */.
func (s *scanner) skipBlanks() {
	for {
		switch c := s.peek(0); {
		case c != endOfText && c <= ' ':
			s.take()
		case c == '#', c == '/' && s.peek(1) == '/':
			for c != '\n' && c != endOfText {
				c = s.take()
			}
		case c == '/' && s.peek(1) == '*':
			s.skipBlockComment()
		default:
			return
		}
	}
}

// skipBlockComment skips a comment from /* to */, or to the end of the text.
func (s *scanner) skipBlockComment() {
	s.take() // the slash
	s.take() // the asterisk

	for {
		c := s.take()
		if c == endOfText || (c == '*' && s.peek(0) == '/') {
			break
		}
	}
	s.take() // the closing slash
}

// finalError adds the line number to the error of a parser, which may be nil. If the scanner has failed, its failure
// replaces the parser's error, because the parser has only seen the text end early.
func (s *scanner) finalError(err error) error {
	if s.err != nil {
		err = s.err
	}
	return table.AtLine(s.line, err)
}
