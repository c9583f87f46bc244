package cli

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

// replayWindow says which records are printed.
type replayWindow struct {
	from, until time.Duration
	nodes       []gossip.NodeID // nil for all nodes
}

// includes reports whether a record is printed. It does not check w.until, because the caller stops reading at that
// time.
func (w *replayWindow) includes(r *trace.ParsedRecord) bool {
	if r.At < w.from {
		return false
	}
	atPeer := r.Peer != 0 && slices.Contains(w.nodes, r.Peer) // Peer is 0 if the record concerns only one node
	return w.nodes == nil || slices.Contains(w.nodes, r.Node) || atPeer
}

// replayLines prints the records of a trace, one per line.
type replayLines struct {
	*cli
	header *trace.Header
	page   text.Page
	tally  *replayTally
	judged *judgedText // nil for a simulation
}

// printRecords prints the records in the window, and then the summary.
func (l *replayLines) printRecords(ctx context.Context, reader *trace.Reader, w *replayWindow) error {
	for {
		record, err := reader.Next()
		switch {
		case errors.Is(err, io.EOF):
			l.printNotes(w.until, w)
			end := reader.End()
			return l.finish(&end)
		case err != nil:
			l.out.Flush() //nolint:errcheck // the last flush returns the error again
			return err
		case record.At > w.until:
			l.printNotes(w.until, w)
			return l.finish(nil)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}

		l.printNotes(record.At, w)
		l.tally.add(record)
		if !w.includes(record) {
			continue
		}
		if err := l.print(record); err != nil {
			return err
		}
	}
}

// printHeader prints the first line of the trace unchanged, so that the hash of the trace still matches. If the line
// has characters that could control a terminal, it encodes the header again instead, which escapes them.
func (l *replayLines) printHeader(line []byte) error {
	if content := strings.TrimSuffix(string(line), "\n"); text.Printable(content) != content {
		return l.printJSON(l.header)
	}
	_, err := l.out.Write(line)
	return err
}

func (l *replayLines) print(r *trace.ParsedRecord) error {
	if l.wantsJSON() {
		_, err := l.out.Write(r.Raw)
		return err
	}

	var description string
	if l.judged != nil {
		description = l.judged.record(r)
	} else {
		description = recordText(r, l.page)
	}
	l.printEvent(r.At, r.Round, description)
	return nil
}

// printNotes prints the notes of a judged run (see judgedNote) that are due by the time until, and removes them from
// the queue. It drops the notes that are outside the window.
func (l *replayLines) printNotes(until time.Duration, w *replayWindow) {
	if l.judged == nil || l.wantsJSON() {
		return
	}

	isSelected := func(node int) bool { return slices.Contains(w.nodes, gossip.NodeID(node)) }
	for len(l.judged.notes) > 0 && l.judged.notes[0].at <= until {
		note := l.judged.notes[0]
		l.judged.notes = l.judged.notes[1:]

		hasSelectedNode := w.nodes == nil || slices.ContainsFunc(note.nodes, isSelected)
		if note.at >= w.from && hasSelectedNode {
			l.printEvent(note.at, noRound, note.text)
		}
	}
}

func (l *replayLines) printEvent(at time.Duration, round int64, description string) {
	l.printf("%14s  %s\n", traceTime(l.header, at, round), description)
}

// finish prints the summary, or with -o json the last line of the trace. end is nil if the trace was not read to its
// end.
func (l *replayLines) finish(end *trace.Footer) error {
	if l.wantsJSON() {
		if end != nil {
			l.out.Write(end.Line()) //nolint:errcheck // the last flush returns the error again
		}
		return nil
	}

	l.printf("\n")
	if l.judged != nil {
		return l.judged.summary(l.tally, end).Write(l.out)
	}
	return l.tally.table(l.header, end).Write(l.out)
}
