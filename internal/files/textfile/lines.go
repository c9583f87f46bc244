package textfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
)

// maxSkipped limits the search for the end of a line that is too long, in bytes.
const maxSkipped = 64 << 20

var (
	// ErrLineTooLong means that a line exceeds the limit of NewLines. The lines after it can still be read.
	ErrLineTooLong = errors.New("the line is too long")
	// ErrEndlessLine means that the end of a line that was too long could not be found.
	ErrEndlessLine = fmt.Errorf("the line has no end within %d MiB", maxSkipped>>20)
)

// Lines reads lines of free text, such as messages, in the encodings that NewReader accepts. Lines end with LF or
// CR LF. Unlike NewReader, Lines keeps a single CR as part of the line. The exception is an input that has a CR but no
// LF in its first buffer: there, each CR ends a line.
type Lines struct {
	in        *bufio.Reader
	maxLength int // the limit of a line, in bytes

	end           byte  // the byte that ends a line; 0 before the first read
	number        int   // the number of the last line that was read
	hasUnreadRest bool  // the last line was too long, and its rest is unread
	err           error // the error that ended the input
}

// NewLines returns the lines of r, which may have maxLength bytes each. It uses memory proportional to maxLength.
func NewLines(r io.Reader, maxLength int) *Lines {
	size := len(byteOrderMark) + maxLength + len("\r\n")
	return &Lines{in: bufio.NewReaderSize(&decoder{source: r}, size), maxLength: maxLength}
}

// Number returns the number of the last line that Next returned or refused, counting from 1. Blank lines count.
func (l *Lines) Number() int { return l.number }

// Next returns the next line that is not blank, without its line end. After the last line, it returns io.EOF. It
// returns ErrLineTooLong as soon as a line exceeds the limit. Any other error is final.
func (l *Lines) Next() (string, error) {
	if l.end == 0 {
		l.chooseEnd()
	}
	if l.hasUnreadRest {
		l.skipRest()
	}

	for l.err == nil {
		line, err := l.in.ReadSlice(l.end)
		l.hasUnreadRest = errors.Is(err, bufio.ErrBufferFull)
		if !l.hasUnreadRest {
			l.err = err
		}

		// io.EOF is no failure: it may come with a last line that has no line end.
		hasFailed := l.err != nil && l.err != io.EOF
		if len(line) == 0 || hasFailed {
			break
		}

		l.number++
		line = l.trim(line)
		if l.hasUnreadRest || len(line) > l.maxLength {
			return "", ErrLineTooLong
		}
		if len(bytes.TrimSpace(line)) > 0 {
			return string(line), nil
		}
	}
	return "", l.err
}

// trim removes the line end and any byte order mark from a line.
func (l *Lines) trim(line []byte) []byte {
	line = bytes.TrimSuffix(line, []byte("\n"))
	line = bytes.TrimSuffix(line, []byte("\r"))
	if l.end == '\r' {
		line = bytes.TrimPrefix(line, []byte("\n")) // the previous line ended with CR LF
	}
	return bytes.TrimPrefix(line, []byte(byteOrderMark)) // in concatenated files, each part has its own mark
}

// chooseEnd sets l.end. It chooses CR only if the start of the input has a CR but no LF.
func (l *Lines) chooseEnd() {
	l.end = '\n'
	head, err := l.waitForLF()
	if err == nil { // an LF has arrived
		return
	}

	isBufferFull := errors.Is(err, bufio.ErrBufferFull)
	firstCR := bytes.IndexByte(head, '\r')
	mayBeCutCRLF := isBufferFull && firstCR == len(head)-1 // an LF may follow just beyond the buffer
	if firstCR >= 0 && !mayBeCutCRLF {
		l.end = '\r'
	}

	if !isBufferFull {
		// The input has ended or failed, and l.in reports that error only once. Put it back after the buffered bytes,
		// so that Next sees it. head is cloned because it points into the buffer, which l.in will overwrite.
		buffered := bytes.NewReader(bytes.Clone(head))
		l.in.Reset(io.MultiReader(buffered, failedReader{err}))
	}
}

// waitForLF fills the buffer until it contains an LF, and returns the buffered bytes without consuming them.
// It also returns an error if the buffer becomes full or the input ends before an LF arrives.
func (l *Lines) waitForLF() (head []byte, err error) {
	for err == nil {
		searched := len(head)
		_, err = l.in.Peek(searched + 1)     // wait for at least one more byte
		head, _ = l.in.Peek(l.in.Buffered()) // take all that has arrived
		if bytes.IndexByte(head[searched:], '\n') >= 0 {
			return head, nil
		}
	}
	return head, err
}

// skipRest reads to the end of a line that is too long.
func (l *Lines) skipRest() {
	l.hasUnreadRest = false
	skipped := l.in.Size() // Next has already read one full buffer of the line
	for skipped < maxSkipped {
		rest, err := l.in.ReadSlice(l.end)
		skipped += len(rest)
		if !errors.Is(err, bufio.ErrBufferFull) {
			l.err = err
			return
		}
	}
	l.err = ErrEndlessLine
}
