package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

// Sizes of a batch of writes, in bytes. A peer fetches the smallest in a round trip or two, and the largest
// fits into the line that a node takes.
const (
	minBatch = 1280 << 10
	maxBatch = 4 * minBatch
)

// batchWriter sends the lines of set - in batches, one at a time. The node replies when a peer holds a batch,
// so the writes keep their order and do not outrun the network.
type batchWriter struct {
	send     func([]crdt.Write) (wire.WriteReply, error)
	progress func(applied int)

	batch   wire.Batch
	lines   []int // of the writes in the batch
	maxSize int
	result  wire.WriteReply // so far
}

// writeAll sends the lines of an input. An interrupt ends it when send fails, so that the error has the
// count.
func (w *batchWriter) writeAll(in io.Reader) error {
	w.maxSize = minBatch
	if err := readPairs(in, w.add); err != nil {
		return err
	}
	return w.flush()
}

func (w *batchWriter) add(line int, write crdt.Write) error {
	for !w.batch.Add(write, w.maxSize) {
		if err := w.flush(); err != nil {
			return err
		}
	}
	w.lines = append(w.lines, line)
	return nil
}

func (w *batchWriter) flush() error {
	if len(w.lines) == 0 {
		return nil
	}
	started := time.Now()
	reply, err := w.send(w.batch.Writes)
	if err != nil {
		return w.explain(err)
	}
	w.result.Writes += reply.Writes
	w.result.Holders = reply.Holders // a peer that holds this batch holds the earlier ones
	w.result.Incomplete = w.result.Incomplete || reply.Incomplete
	w.batch, w.lines, w.maxSize = wire.Batch{}, w.lines[:0], nextBatchSize(w.maxSize, time.Since(started))
	w.progress(w.result.Writes)
	return nil
}

// nextBatchSize makes batches larger if they wait for a slow link, but keeps them within the 5 s for which a
// node waits for a peer. On a fast link they stay small, which saves memory at the node.
func nextBatchSize(size int, took time.Duration) int {
	const quick, aim = 200 * time.Millisecond, 3500 * time.Millisecond
	if took < quick {
		return size
	}
	return min(max(int(float64(size)*aim.Seconds()/took.Seconds()), minBatch), maxBatch)
}

// explain says what was applied before the batch failed, and where to continue.
func (w *batchWriter) explain(err error) error {
	applied, line := w.result.Writes, w.lines[0]
	unknown := fmt.Sprintf(", and up to %s more may have been", text.Thousands(len(w.lines)))
	failure := &problem.Error{Kind: problem.KindOf(err), Text: err.Error()}
	if errors.Is(err, context.Canceled) {
		failure.Text = "interrupted"
	}
	if remote, ok := errors.AsType[*client.RemoteError](err); ok && remote.Write != nil {
		if n := remote.Write.Applied; n >= 0 && n < len(w.lines) {
			applied, line, unknown = applied+n, w.lines[n], ""
			failure.Text = fmt.Sprintf("line %d: %v", line, remote.Write.Reason)
		}
	}
	failure.Text += fmt.Sprintf("; %s applied%s", text.CountWere(applied, "write"), unknown)
	if failure.Hint = problem.HintOf(err); failure.Hint != "" {
		failure.Hint += "\n"
	}
	failure.Hint += fmt.Sprintf("to continue at line %d, use tail -n +%[1]d FILE | gossip set -", line)
	return failure
}
