package textfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
)

// maxSkipped is how many bytes of a line that is too long are read in search of its end.
const maxSkipped = 64 << 20

var (
	// ErrLineTooLong means that a line exceeds the limit of NewLines. The lines after it can still be read.
	ErrLineTooLong = errors.New("the line is too long")
	// ErrEndlessLine means that the end of a line that was too long could not be found.
	ErrEndlessLine = fmt.Errorf("the line has no end within %d MiB", maxSkipped>>20)
)

// Lines reads lines of free text, such as messages, in the encodings that NewReader takes. Unlike NewReader,
// it keeps a CR within a line: lines end with LF or CR LF, and with CR only if no LF ends the first one.
type Lines struct {
	in        *bufio.Reader
	maxLength int
	end       byte  // of each line; 0 before the first read
	number    int   // of the last line that was read
	inLine    bool  // the last line was too long, and its rest is unread
	err       error // what ended the input
}

// NewLines returns the lines of r, which may have maxLength bytes each. Its memory is proportional to that.
func NewLines(r io.Reader, maxLength int) *Lines {
	size := len(byteOrderMark) + maxLength + len("\r\n")
	return &Lines{in: bufio.NewReaderSize(&decoder{source: r}, size), maxLength: maxLength}
}

// Number returns the number of the line that Next has returned or refused, from 1. Blank lines count.
func (l *Lines) Number() int { return l.number }

// Next returns the next line that is not blank, without its end, or io.EOF. It returns ErrLineTooLong as
// soon as a line exceeds the limit. Any other error is final.
func (l *Lines) Next() (string, error) {
	if l.end == 0 {
		l.chooseEnd()
	}
	if l.inLine {
		l.skipRest()
	}
	for l.err == nil {
		line, err := l.in.ReadSlice(l.end)
		if l.inLine = errors.Is(err, bufio.ErrBufferFull); !l.inLine {
			l.err = err
		}
		if len(line) == 0 || l.err != nil && l.err != io.EOF {
			break
		}
		l.number++
		line = bytes.TrimSuffix(bytes.TrimSuffix(line, []byte("\n")), []byte("\r"))
		if l.end == '\r' {
			line = bytes.TrimPrefix(line, []byte("\n")) // of a CR LF
		}
		line = bytes.TrimPrefix(line, []byte(byteOrderMark)) // files that were concatenated have one each
		if l.inLine || len(line) > l.maxLength {
			return "", ErrLineTooLong
		}
		if len(bytes.TrimSpace(line)) > 0 {
			return string(line), nil
		}
	}
	return "", l.err
}

// chooseEnd waits for the first LF. Without one, lines end with CR if there is any.
func (l *Lines) chooseEnd() {
	l.end = '\n'
	for searched := 0; ; {
		_, err := l.in.Peek(searched + 1)
		head, _ := l.in.Peek(l.in.Buffered())
		if bytes.IndexByte(head[searched:], '\n') >= 0 {
			return
		}
		if searched = len(head); err == nil {
			continue
		}
		if bytes.IndexByte(head, '\r') >= 0 && !endsBeforeLF(head, err) {
			l.end = '\r'
		}
		if !errors.Is(err, bufio.ErrBufferFull) { // Peek has consumed the error
			l.in.Reset(io.MultiReader(bytes.NewReader(bytes.Clone(head)), failedReader{err}))
		}
		return
	}
}

// endsBeforeLF reports whether the only CR of a full buffer is its last byte, so that an LF may follow.
func endsBeforeLF(head []byte, err error) bool {
	return errors.Is(err, bufio.ErrBufferFull) && bytes.IndexByte(head, '\r') == len(head)-1
}

// skipRest reads to the end of the current line.
func (l *Lines) skipRest() {
	l.inLine = false
	for skipped := l.in.Size(); skipped < maxSkipped; {
		rest, err := l.in.ReadSlice(l.end)
		if skipped += len(rest); !errors.Is(err, bufio.ErrBufferFull) {
			l.err = err
			return
		}
	}
	l.err = ErrEndlessLine
}
