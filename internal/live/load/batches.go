package load

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

// The size limit of a batch of writes varies between these bounds, in bytes. A peer fetches a batch of minBatch bytes
// in a round trip or two, and a batch of maxBatch bytes fits into the longest line that a node accepts.
const (
	minBatch = 1280 << 10
	maxBatch = 4 * minBatch
)

// batchWriter sends the input lines of "set -" in batches, one batch at a time. The node replies only when a peer holds
// the batch, so the writes keep their order and are not sent faster than the network takes them.
type batchWriter struct {
	send     func([]crdt.Write) (wire.WriteReply, error)
	progress func(applied int)

	batch   wire.Batch
	lines   []int           // the line number of each write in the batch
	maxSize int             // the current size limit of a batch, in bytes
	result  wire.WriteReply // the combined replies to the batches that have been sent
}

// writeAll sends the lines of an input. It does not check for an interrupt itself: an interrupt makes send fail, so
// that the error says how many writes were applied.
func (w *batchWriter) writeAll(in io.Reader) error {
	w.maxSize = minBatch
	if err := readPairs(in, w.add); err != nil {
		return err
	}
	return w.flush()
}

// add puts a write into the batch. If the batch is full, it sends the batch first.
func (w *batchWriter) add(line int, write crdt.Write) error {
	for !w.batch.Add(write, w.maxSize) { // flushes at most once, because an empty batch accepts any write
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
	if reply.Incomplete {
		w.result.Incomplete = true
	}

	w.batch = wire.Batch{}
	w.lines = w.lines[:0]
	w.maxSize = nextBatchSize(w.maxSize, time.Since(started))
	w.progress(w.result.Writes)
	return nil
}

// nextBatchSize returns the size limit of the next batch, from the limit of the last batch and the time that it took.
// On a fast link, the limit does not grow, which saves memory at the node. On a slow link, it is scaled so that a batch
// takes the target time, which is safely below the 5 s for which a node waits for a peer.
func nextBatchSize(size int, took time.Duration) int {
	const quick = 200 * time.Millisecond // a link that takes less time for a batch counts as fast
	const target = 3500 * time.Millisecond
	if took < quick {
		return size
	}

	scaled := int(float64(size) * target.Seconds() / took.Seconds())
	return min(max(scaled, minBatch), maxBatch)
}

// explain returns the error for a failed batch. It says how many writes were applied, and at which line to continue.
func (w *batchWriter) explain(err error) error {
	failure := &problem.Error{Kind: problem.KindOf(err), Text: err.Error()}
	if errors.Is(err, context.Canceled) {
		failure.Text = "interrupted"
	}

	applied := w.result.Writes
	line := w.lines[0] // the line at which to continue
	if refused := w.refusedWrite(err); refused != nil {
		applied += refused.Applied
		line = w.lines[refused.Applied]
		failure.Text = fmt.Sprintf("line %d: %v; %s applied", line, refused.Reason, text.CountWere(applied, "write"))
	} else {
		failure.Text += fmt.Sprintf("; %s applied, and up to %s more may have been",
			text.CountWere(applied, "write"), text.Thousands(len(w.lines)))
	}

	advice := problem.AdviceOf(err)
	resume := fmt.Sprintf("to continue at line %d, pipe tail -n +%[1]d FILE into the same command", line)
	advice.Hint = strings.TrimSpace(advice.Hint + "\n" + resume)
	return failure.WithAdvice(advice)
}

// refusedWrite returns the node's report of which write of the batch it has refused, and how many it had applied by
// then. It returns nil if err has no valid report, so that the fate of the batch is unknown.
func (w *batchWriter) refusedWrite(err error) *wire.RefusedWrite {
	remote, ok := errors.AsType[*client.RemoteError](err)
	if !ok || remote.Write == nil {
		return nil
	}
	if applied := remote.Write.Applied; applied < 0 || applied >= len(w.lines) {
		return nil
	}
	return remote.Write
}
