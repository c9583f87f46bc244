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
	src *bufio.Reader

	// block holds complete lines that were read from src but not returned yet. The lines and their fields are
	// substrings of the block, which saves an allocation per line.
	block string

	unread     []string // the lines that were put back
	number     int      // the number of the last line that Next returned
	isMarkdown bool     // the text is a Markdown table, so Next removes its markup
}

// NewLines returns the lines of a text with LF line ends.
func NewLines(text *bufio.Reader) *Lines { return &Lines{src: text} }

// Number returns the number of the last line that Next returned, counting from 1.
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

	l.number++
	if l.isMarkdown {
		line = withoutMarkdown(line)
	}
	return line, nil
}

// putBack undoes the latest calls of Next, which returned the given lines.
func (l *Lines) putBack(lines []string) {
	l.unread = append(lines, l.unread...)
	l.number -= len(lines)
}

// fill reads at least one complete line into l.block.
func (l *Lines) fill() error {
	var block strings.Builder
	for block.Len() <= MaxLine {
		// Take the buffered bytes up to their last line end. If there is no line end, or if the input has ended, take
		// all of the bytes.
		chunk, err := l.src.Peek(l.src.Size())
		end := len(chunk)
		if lastLF := bytes.LastIndexByte(chunk, '\n'); lastLF >= 0 && err == nil {
			end = lastLF + 1
		}
		block.Write(chunk[:end])
		_, _ = l.src.Discard(end) // the bytes are buffered

		isLastBlock := errors.Is(err, io.EOF) && block.Len() > 0
		if err != nil && !isLastBlock {
			return err
		}

		l.block = block.String()
		if isLastBlock {
			l.block = strings.TrimRight(l.block, "\x1a") // DOS marks the end of a file with Ctrl-Z
			return nil
		}
		if strings.HasSuffix(l.block, "\n") {
			return nil
		}
	}
	return fmt.Errorf("line %d is longer than the limit of %d MiB", l.number+1, MaxLine>>20)
}

// Each calls add for each remaining line. If add fails, Each returns the error with the line number.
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
