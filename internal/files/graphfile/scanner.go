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

// A token is a word, a string or a sign. The zero value is the end of the text.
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

// is reports whether the token is a keyword, in any case.
func (t token) is(keyword string) bool {
	return t.kind == wordToken && strings.EqualFold(t.text, keyword)
}

func (t token) unexpected(expected string) error {
	if t.kind == 0 {
		return fmt.Errorf("expected %s, but the file ends", expected)
	}
	return fmt.Errorf("expected %s, but found %s", expected, table.Quote(t.text))
}

// peek returns the byte at an offset from the next one, or endOfText.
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
		_, _ = s.src.ReadByte() // it is buffered
	}
	if c == '\n' {
		s.line++
	}
	return c
}

// takeWhile returns the bytes up to the first one that does not belong.
func (s *scanner) takeWhile(belongs func(c int) bool) string {
	s.buffer = s.buffer[:0]
	for c := s.peek(0); c != endOfText && belongs(c); c = s.peek(0) {
		if s.buffer = append(s.buffer, byte(s.take())); len(s.buffer) > maxLine {
			s.err = fmt.Errorf("a word or a string is longer than the limit of %d MiB", maxLine>>20)
		}
	}
	return string(s.buffer)
}

// takeEnclosed is takeWhile between an opening and a closing sign, which it drops.
func (s *scanner) takeEnclosed(belongs func(c int) bool) string {
	line := s.line
	s.take()
	text := s.takeWhile(belongs)
	if s.take() == endOfText && s.err == nil {
		s.line, s.err = line, errors.New("a string has no end")
	}
	return text
}

// skipBlanks skips spaces and comments: those from # to the end of the line, and those of C.
func (s *scanner) skipBlanks() {
	for {
		switch c := s.peek(0); {
		case c >= 0 && c <= ' ':
			s.take()
		case c == '#', c == '/' && s.peek(1) == '/':
			for c != '\n' && c != endOfText {
				c = s.take()
			}
		case c == '/' && s.peek(1) == '*':
			s.take()
			s.take()
			for c = s.take(); c != endOfText && (c != '*' || s.peek(0) != '/'); {
				c = s.take()
			}
			s.take()
		default:
			return
		}
	}
}

// result returns the error of a parser with its line. A failure of the scanner is the cause of any other.
func (s *scanner) result(err error) error {
	if s.err != nil {
		err = s.err
	}
	return table.AtLine(s.line, err)
}
