package table

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
)

// MaxLine limits a line, in bytes. An adjacency list has long lines.
const MaxLine = 16 << 20

// Lines returns the lines of a text, and counts them.
type Lines struct {
	src    *bufio.Reader
	block  string   // complete lines that follow. Their fields share it, which saves an allocation per line.
	unread []string // lines that were put back
	number int      // of the last line

	isMarkdown bool // Next removes the outer bars, and the rule below the header
}

// NewLines returns the lines of a text with LF line ends.
func NewLines(text *bufio.Reader) *Lines { return &Lines{src: text} }

// Number returns that of the last line, from 1.
func (l *Lines) Number() int { return l.number }

// Next returns the next line without its end, or io.EOF.
func (l *Lines) Next() (line string, err error) {
	if len(l.unread) > 0 {
		line, l.unread = l.unread[0], l.unread[1:]
	} else {
		if l.block == "" {
			if err := l.fill(); err != nil {
				return "", err
			}
		}
		line, l.block, _ = strings.Cut(l.block, "\n")
	}
	if l.number++; l.isMarkdown {
		line = withoutMarkdown(line)
	}
	return line, nil
}

// putBack makes Next return the lines that it returned last again.
func (l *Lines) putBack(lines []string) {
	l.unread, l.number = append(lines, l.unread...), l.number-len(lines)
}

// fill reads at least one line.
func (l *Lines) fill() error {
	var block strings.Builder
	for block.Len() <= MaxLine {
		chunk, err := l.src.Peek(l.src.Size())
		end := bytes.LastIndexByte(chunk, '\n') + 1
		if end == 0 || err != nil {
			end = len(chunk)
		}
		block.Write(chunk[:end])
		_, _ = l.src.Discard(end) // the bytes are buffered
		if err != nil && (block.Len() == 0 || !errors.Is(err, io.EOF)) {
			return err
		}
		if l.block = block.String(); err != nil {
			l.block = strings.TrimRight(l.block, "\x1a") // DOS marks the end of a file
			return nil
		}
		if strings.HasSuffix(l.block, "\n") {
			return nil
		}
	}
	return fmt.Errorf("line %d is longer than the limit of %d MiB", l.number+1, MaxLine>>20)
}

// Each calls add for the remaining lines, and adds the line number to its error.
func (l *Lines) Each(add func(line string) error) error {
	for {
		line, err := l.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if err := add(line); err != nil {
			return AtLine(l.number, err)
		}
	}
}
