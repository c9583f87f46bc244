package main

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"gossip/internal/crdt"
	"gossip/internal/problem"
	"gossip/internal/text"
)

// maxPairLine is the longest line of set - that is read, in bytes. It has room to spare, so that a value that
// is a little too long is refused with its size.
const maxPairLine = 2 * crdt.MaxValue

const pairHint = "each line must be a key, a space or tab, and a value of up to 64 KiB"

// readPairs passes on each line of the input of set - as a write, until use fails. The input is UTF-8, or
// UTF-16 with a byte order mark.
func readPairs(in io.Reader, use func(line int, w crdt.Write) error) error {
	lines, number := bufio.NewScanner(transform.NewReader(in, unicode.BOMOverride(transform.Nop))), 1
	lines.Buffer(nil, maxPairLine)
	lines.Split(anyLineEnd())
	for ; lines.Scan(); number++ {
		text := strings.TrimPrefix(lines.Text(), "\ufeff") // files that were concatenated have one each
		if strings.TrimSpace(text) == "" {
			continue
		}
		w, err := parsePair(number, text)
		if err == nil {
			err = use(number, w)
		}
		if err != nil {
			return err
		}
	}
	switch err := lines.Err(); {
	case errors.Is(err, bufio.ErrTooLong):
		return problem.Usagef("line %d is too long: it has more than %d KiB", number, maxPairLine>>10).
			WithHint(pairHint)
	case err != nil:
		return problem.Usagef("read standard input: %v", cmp.Or(errors.Unwrap(err), err)).
			WithHint("redirect a file (gossip set - <pairs) or use a pipe (echo color green | gossip set -)")
	}
	return nil
}

// countPairs checks the input of set -, and returns the number of its writes.
func countPairs(ctx context.Context, in io.Reader) (total int, _ error) {
	err := readPairs(in, func(int, crdt.Write) error {
		total++
		return ctx.Err()
	})
	return total, err
}

func parsePair(number int, line string) (crdt.Write, error) {
	gap := strings.IndexAny(line, " \t")
	if gap < 0 { // as in color=green, which would be a key without a value
		err := problem.Usagef("line %d has no space after its key", number).WithHint(pairHint)
		if strings.Contains(line, text.NoBreak) {
			err.Text += ", only a no-break space (U+00A0)"
		}
		return crdt.Write{}, err
	}
	w := crdt.Write{Op: crdt.Set, Key: line[:gap], Value: line[gap+1:]}
	if err := w.Check(); err != nil {
		return w, problem.Usagef("line %d: %v", number, err).WithHint(pairHint)
	}
	return w, nil
}

// anyLineEnd splits at LF or CR LF. If no LF ends the first line, it splits at CR. Elsewhere a CR belongs to
// its value.
func anyLineEnd() bufio.SplitFunc {
	isFirst, endsWithCR := true, false
	return func(data []byte, atEnd bool) (int, []byte, error) {
		if isFirst {
			hasLF := bytes.IndexByte(data, '\n') >= 0
			if !hasLF && !atEnd && len(data) < maxPairLine {
				return 0, nil, nil
			}
			isFirst, endsWithCR = false, !hasLF
		}
		if end := bytes.IndexByte(data, '\r'); endsWithCR && end >= 0 {
			return end + 1, data[:end], nil
		}
		return bufio.ScanLines(data, atEnd)
	}
}
