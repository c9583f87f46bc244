package replay

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

// Options say what Print prints, and where.
type Options struct {
	Selection
	Page   text.Page
	AsJSON bool // print the lines of the trace file unchanged, and no summary
}

// Print reads a trace, and prints its records as lines, and then a summary.
func Print(ctx context.Context, in io.Reader, o Options) error {
	reader, err := trace.NewReader(in)
	if err != nil {
		return err
	}
	header := reader.Header()

	w, err := o.window(&header)
	if err != nil {
		return err
	}

	p := printer{header: &header, page: o.Page, asJSON: o.AsJSON, tally: newTally(o.Message, &header)}
	p.page.Label = header.Label
	if header.Judged != nil {
		p.judged = newJudgedText(&header, p.page)
	}

	if o.AsJSON {
		if err := p.printHeader(reader.HeaderLine()); err != nil {
			return err
		}
	}
	return p.printRecords(ctx, reader, &w)
}

// printer prints the records of a trace, one per line.
type printer struct {
	header *trace.Header
	page   text.Page
	asJSON bool
	tally  *tally
	judged *judgedText // nil for a simulation
}

// printRecords prints the records in the window, and then the summary.
func (p *printer) printRecords(ctx context.Context, reader *trace.Reader, w *window) error {
	for {
		record, err := reader.Next()
		switch {
		case errors.Is(err, io.EOF):
			p.printNotes(w.until, w)
			end := reader.End()
			return p.finish(&end)
		case err != nil:
			return err
		case record.At > w.until:
			p.printNotes(w.until, w)
			return p.finish(nil)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}

		p.printNotes(record.At, w)
		p.tally.add(record)
		if !w.includes(record) {
			continue
		}
		if err := p.print(record); err != nil {
			return err
		}
	}
}

// printHeader prints the first line of the trace unchanged, so that the hash of the trace still matches. If the line
// has characters that could control a terminal, it encodes the header again instead, which escapes them.
func (p *printer) printHeader(line []byte) error {
	if content := strings.TrimSuffix(string(line), "\n"); text.Printable(content) != content {
		escaped, err := text.JSONLine(p.header)
		if err != nil {
			return fmt.Errorf("write the result as JSON: %w", err)
		}
		line = escaped
	}
	_, err := p.page.Write(line)
	return err
}

func (p *printer) print(r *trace.ParsedRecord) error {
	if p.asJSON {
		_, err := p.page.Write(r.Raw)
		return err
	}

	var description string
	if p.judged != nil {
		description = p.judged.record(r)
	} else {
		description = recordText(r, p.page)
	}
	p.printEvent(r.At, r.Round, description)
	return nil
}

// printNotes prints the notes of a judged run (see judgedNote) that are due by the time until, and removes them from
// the queue. It drops the notes that are outside the window.
func (p *printer) printNotes(until time.Duration, w *window) {
	if p.judged == nil || p.asJSON {
		return
	}

	isSelected := func(node int) bool { return slices.Contains(w.nodes, gossip.NodeID(node)) }
	for len(p.judged.notes) > 0 && p.judged.notes[0].at <= until {
		note := p.judged.notes[0]
		p.judged.notes = p.judged.notes[1:]

		hasSelectedNode := w.nodes == nil || slices.ContainsFunc(note.nodes, isSelected)
		if note.at >= w.from && hasSelectedNode {
			p.printEvent(note.at, noRound, note.text)
		}
	}
}

func (p *printer) printEvent(at time.Duration, round int64, description string) {
	p.page.Printf("%14s  %s\n", traceTime(p.header, at, round), description)
}

// finish prints the summary, or with -o json the last line of the trace. end is nil if the trace was not read to its
// end.
func (p *printer) finish(end *trace.Footer) error {
	if p.asJSON {
		if end == nil {
			return nil
		}
		_, err := p.page.Write(end.Line())
		return err
	}

	p.page.Printf("\n")
	if p.judged != nil {
		return p.judged.summary(p.tally, end).Write(p.page)
	}
	return p.tally.table(p.header, end).Write(p.page)
}
