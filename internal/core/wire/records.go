package wire

import (
	"bufio"
	"fmt"
	"strconv"
	"unicode/utf8"

	"gossip/internal/core/decimal"
	"gossip/internal/core/gossip"
)

// RecordWriter writes stored messages into replies. It writes in small pieces, so that the node holds no copy of a
// whole text while it waits for a slow client. Its methods return no errors; the bufio.Writer keeps the first one.
type RecordWriter struct {
	*bufio.Writer
	piece []byte          // reused memory for the piece that is being written
	ids   []gossip.NodeID // reused memory for the nodes of a path
}

// Paths writes one entry of the reply to /GET: the ID of a message and its selected paths.
//
//	"Hello World_1700000000000000001": [[1, 10], [1, 14, 12, 10]]
func (w *RecordWriter) Paths(r gossip.Record, selection string) {
	w.id(r.Message)
	w.WriteString(": ")
	pathLen := func(a gossip.Arrival) int { return a.Path.Len() }
	w.paths(SelectPaths(r.Arrivals, pathLen, selection), ", ")
}

// Stored writes a StoredMessage.
func (w *RecordWriter) Stored(r gossip.Record, unread bool) {
	w.head(r.Message)
	fmt.Fprintf(w, `,"received_ns":%d,"unread":%t,"relays":%d,"paths":`, r.Arrivals[0].At, unread, r.Relays)
	w.paths(r.Arrivals, ",")
	w.WriteString("}")
}

// Traced writes a TracedMessage.
func (w *RecordWriter) Traced(r gossip.Record) {
	w.head(r.Message)
	w.WriteString(`,"arrivals":`)
	w.List(len(r.Arrivals), ",", func(i int) {
		w.WriteString(`{"path":`)
		w.path(r.Arrivals[i].Path, ",")
		fmt.Fprintf(w, `,"at_ns":%d}`, r.Arrivals[i].At)
	})

	if r.IsReplaced {
		w.WriteString(`,"replaced":true`)
	}
	fmt.Fprintf(w, `,"unkept":%d}`, r.WithoutPath)
}

// TracedParts writes the field Parts of a TraceReply with its leading comma, unless the field is empty.
func (w *RecordWriter) TracedParts(parts []TracedParts) {
	if len(parts) == 0 {
		return
	}

	w.WriteString(`,"parts":`)
	w.List(len(parts), ",", func(i int) {
		fmt.Fprintf(w, `{"time_ns":%d,"unused":%g}`, parts[i].TimeNS, parts[i].Unused)
	})
}

// Delivery writes a Delivery.
func (w *RecordWriter) Delivery(r gossip.Record) {
	arrivals := int64(len(r.Arrivals)) + int64(r.WithoutPath)
	d := Delivery{int64(r.Message.Origin), r.Message.Time, int64(r.Arrivals[0].At), arrivals}

	b := append(w.piece[:0], '[')
	for i, n := range d {
		if i > 0 {
			b = append(b, ',')
		}
		b = decimal.Append(b, n)
	}
	w.piece = append(b, ']')
	w.Write(w.piece)
}

// List writes a JSON list of n elements, with separator between them. It calls element to write each one.
func (w *RecordWriter) List(n int, separator string, element func(i int)) {
	w.WriteString("[")
	for i := range n {
		if i > 0 {
			w.WriteString(separator)
		}
		element(i)
	}
	w.WriteString("]")
}

// head writes the beginning of a StoredMessage or a TracedMessage.
func (w *RecordWriter) head(m *gossip.Message) {
	w.WriteString(`{"id":`)
	w.id(m)
	w.WriteString(`,"text":"`)
	w.escaped(m.Text)
	w.WriteString(`"`)

	if m.Topic != "" {
		w.WriteString(`,"topic":"`)
		w.escaped(m.Topic)
		w.WriteString(`"`)
	}

	fmt.Fprintf(w, `,"origin":%d,"time_ns":%d`, m.Origin, m.Time)
	if m.IsUrgent {
		w.WriteString(`,"urgent":true`)
	}
}

func (w *RecordWriter) id(m *gossip.Message) {
	w.WriteString(`"`)
	w.escaped(m.Text)
	fmt.Fprintf(w, `_%d"`, m.Time)
}

// escaped writes a JSON string without its quotes.
func (w *RecordWriter) escaped(text string) {
	const pieceSize = 8 << 10
	for text != "" {
		// A piece must not end in the middle of a character.
		end := min(len(text), pieceSize)
		for end < len(text) && !utf8.RuneStart(text[end]) {
			end++
		}

		w.piece = appendEscaped(w.piece[:0], text[:end])
		w.Write(w.piece)
		text = text[end:]
	}
}

func (w *RecordWriter) paths(arrivals []gossip.Arrival, separator string) {
	w.List(len(arrivals), separator, func(i int) { w.path(arrivals[i].Path, separator) })
}

func (w *RecordWriter) path(p *gossip.Path, separator string) {
	w.ids = p.AppendIDs(w.ids[:0])
	w.List(len(w.ids), separator, func(i int) { w.number(int64(w.ids[i])) })
}

func (w *RecordWriter) number(n int64) { w.Write(strconv.AppendInt(w.AvailableBuffer(), n, 10)) }
