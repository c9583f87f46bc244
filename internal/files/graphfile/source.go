package graphfile

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"gossip/internal/files/table"
)

const (
	// maxIdleBytes is how much text may be read without progress, that is, without a node or an edge for the builder.
	// It stops the reading of endless comments and blank lines, and limits the size of a token of encoding/xml.
	maxIdleBytes = 2 * maxLine

	// beginningSize is the number of bytes from which the format is detected.
	beginningSize = 64 << 10
)

// A source is the text of a file, as UTF-8 with LF line ends.
type source struct {
	*bufio.Reader
	beginning string // a copy of the beginning of the text, which the Reader still returns
	text      *table.Text
	idleBytes int   // the number of bytes read since the builder last got a node or an edge
	failure   error // the error that ended the text early
}

func openSource(r io.Reader) (*source, error) {
	text, err := table.Decode(r)
	if err != nil {
		return nil, err
	}

	s := &source{text: text}
	s.Reader = bufio.NewReaderSize(watcher{s}, beginningSize)
	beginning, _ := s.Peek(beginningSize) // the watcher records any error in s.failure
	s.beginning = string(beginning)

	switch {
	case s.failure != nil:
		return nil, s.failure
	case s.beginning == "":
		return nil, errors.New("the file is empty")
	}
	return s, nil
}

// A watcher reads the text of a source, applies maxIdleBytes, and records a failure.
type watcher struct{ source *source }

func (w watcher) Read(p []byte) (int, error) {
	s := w.source
	if s.failure == nil && s.idleBytes > maxIdleBytes {
		s.failure = fmt.Errorf("the file has more than %d MiB of text without a new node or edge",
			maxIdleBytes>>20)
	}
	if s.failure != nil {
		return 0, s.failure
	}

	n, err := s.text.Read(p)
	s.idleBytes += n
	if err != nil && !errors.Is(err, io.EOF) {
		s.failure = err
	}
	return n, err
}

// firstLines returns the complete lines of the beginning, except for blank lines and comments.
func (s *source) firstLines() []string {
	lines := strings.Split(s.beginning, "\n")
	if len(s.beginning) == beginningSize {
		lines = lines[:len(lines)-1]
	}
	return slices.DeleteFunc(lines, func(line string) bool {
		line = strings.TrimSpace(line)
		return line == "" || beginsComment(line)
	})
}
