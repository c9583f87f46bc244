package load

import (
	"cmp"
	"context"
	"errors"
	"io"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
	"gossip/internal/files/textfile"
	"gossip/internal/real/spool"
)

// maxPairLine is the maximum length of an input line of "set -", in bytes. It is generous, so that a value that is
// only a little too long is still read, and the error can give its size.
const maxPairLine = 2 * crdt.MaxValue

const pairHint = "each line must be a key, a space or tab, and a value of up to 64 KiB"

// readPairs parses each input line of "set -" as a write, and passes it to use. It stops at the first error.
func readPairs(in io.Reader, use func(line int, w crdt.Write) error) error {
	lines := textfile.NewLines(in, maxPairLine)
	for {
		line, err := lines.Next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case errors.Is(err, textfile.ErrLineTooLong):
			return problem.Usagef("line %d is too long: it has more than %d KiB", lines.Number(), maxPairLine/1024).
				WithHint(pairHint)
		case err != nil:
			return problem.Usagef("read standard input: %v", cmp.Or(errors.Unwrap(err), err)).WithHint(inputHint)
		}

		w, err := parsePair(lines.Number(), line)
		if err != nil {
			return err
		}
		if err := use(lines.Number(), w); err != nil {
			return err
		}
	}
}

// Pairs is the checked input of "set -", which can be read again.
type Pairs struct {
	Writes int // the number of writes in the input
	lines  spool.Spool
}

// CheckPairs reads and checks the whole input of "set -". The caller must close the result.
func CheckPairs(in io.Reader) (*Pairs, error) {
	input := new(Pairs)
	err := readPairs(io.TeeReader(in, &input.lines), func(int, crdt.Write) error {
		input.Writes++
		return nil
	})
	if err != nil {
		input.Close()
		return nil, err
	}
	return input, nil
}

// Send sends the writes to a node in batches, and returns the combined replies. After each batch, it calls progress
// with the number of writes that are applied.
func (p *Pairs) Send(ctx context.Context, to Origin, progress func(applied int)) (wire.WriteReply, error) {
	w := batchWriter{
		// Each reply overwrites Holders. An empty input gets no reply, and must not cause the warning that no peer has
		// confirmed the write. So Holders starts at 2: the node and a peer.
		result: wire.WriteReply{Node: to.Node, Holders: 2},
		send: func(writes []crdt.Write) (wire.WriteReply, error) {
			return to.Set(ctx, writes)
		},
		progress: progress,
	}

	err := w.writeAll(p.lines.Reader())
	return w.result, err
}

// Close releases the copy of the input.
func (p *Pairs) Close() error { return p.lines.Close() }

// parsePair parses an input line of "set -", which has a key and a value.
func parsePair(lineNumber int, line string) (crdt.Write, error) {
	gap := strings.IndexAny(line, " \t")
	if gap < 0 { // as in color=green, which would be a key without a value
		err := problem.Usagef("line %d has no space after its key", lineNumber).WithHint(pairHint)
		if strings.Contains(line, text.NoBreak) {
			err.Text += ", only a no-break space (U+00A0)"
		}
		return crdt.Write{}, err
	}

	w := crdt.Write{Op: crdt.Set, Key: line[:gap], Value: line[gap+1:]}
	if err := w.Check(); err != nil {
		return w, problem.Usagef("line %d: %v", lineNumber, err).WithHint(pairHint)
	}
	return w, nil
}
