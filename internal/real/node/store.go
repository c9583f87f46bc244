package node

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// span is a half-open range of positions in the store.
type span struct {
	from, to int
	skips    func(position int, m *gossip.Message) bool // reports whether to leave out a message; may be nil
}

// selectAndMarkRead selects the messages of a topic, or of all topics if topic is "", and marks them as read. which is
// wire.All, wire.Read or wire.Unread. It also returns the read marks as they were before the call.
func (n *Node) selectAndMarkRead(which, topic string) (wanted span, before readMarks) {
	n.do(func(d *driver) {
		wanted.to = d.core.Store().End()
		before = d.marks
		if which != wire.Read {
			d.marks.mark(d.core.Store(), topic)
		}
	})

	if which == wire.Unread {
		wanted.from = max(before.all, before.byTopic[topic])
	}
	wanted.skips = func(position int, m *gossip.Message) bool {
		if topic != "" && m.Topic != topic {
			return true
		}
		if which == wire.All {
			return false
		}
		wantsUnread := which == wire.Unread
		return before.isUnread(position, m) != wantsUnread
	}
	return wanted, before
}

// writeRecords calls write with the position and the record of each message of a span, and writes the delimiter between
// the messages. It copies the messages from the store a page at a time, so that the node need not keep a full list for
// a slow reader.
func (n *Node) writeRecords(w *wire.RecordWriter, wanted span, delimiter string, write func(int, gossip.Record)) {
	const pageSize = 32
	separator := "" // empty before the first message, then the delimiter
	for ; wanted.from < wanted.to; wanted.from += pageSize {
		var page [pageSize]gossip.Record
		n.do(func(d *driver) {
			store := d.core.Store()
			wanted.from = max(wanted.from, store.Start()) // skips the messages that the store has forgotten meanwhile
			for k := range min(pageSize, wanted.to-wanted.from) {
				page[k] = store.At(wanted.from + k)
			}
		})

		for k, r := range page {
			position := wanted.from + k
			if r.Message == nil {
				continue // a gap in the store, or the unused rest of the last page
			}
			if wanted.skips != nil && wanted.skips(position, r.Message) {
				continue
			}

			if _, err := w.WriteString(separator); err != nil {
				return // Flush returns the error
			}
			write(position, r)
			separator = delimiter
		}
	}
}

func handleGet(_ context.Context, n *Node, payload []byte, out *bufio.Writer) error {
	which, paths, err := wire.ParseGet(payload)
	if err != nil {
		return invalid(err)
	}

	wanted, _ := n.selectAndMarkRead(which, "")
	w := &wire.RecordWriter{Writer: out}
	fmt.Fprint(w, "{")
	n.writeRecords(w, wanted, ", ", func(_ int, r gossip.Record) { w.Paths(r, paths) })
	fmt.Fprintln(w, "}")
	return nil
}

func handleMessages(_ context.Context, n *Node, payload []byte, out *bufio.Writer) error {
	which, topic, err := wire.ParseMessages(payload)
	if err != nil {
		return invalid(err)
	}

	wanted, marksBefore := n.selectAndMarkRead(which, topic)
	w := &wire.RecordWriter{Writer: out}
	fmt.Fprintf(w, `{"node":%d,"messages":[`, n.cfg.ID)
	n.writeRecords(w, wanted, ",", func(i int, r gossip.Record) { w.Stored(r, marksBefore.isUnread(i, r.Message)) })
	fmt.Fprintln(w, "]}")
	return nil
}

func handleTrace(_ context.Context, n *Node, payload []byte, out *bufio.Writer) error {
	var query wire.TraceRequest
	if err := wire.ParseJSON(payload, &query); err != nil {
		return invalid(err)
	}

	found, parts, err := n.selectTraced(query)
	if err != nil {
		return invalid(err)
	}

	w := &wire.RecordWriter{Writer: out}
	fmt.Fprintf(w, `{"node":%d,"messages":`, n.cfg.ID)
	w.List(len(found), ",", func(i int) { w.Traced(found[i]) })
	w.TracedParts(parts)
	fmt.Fprintln(w, "}")
	return nil
}

// selectTraced returns the messages that a request selects, oldest first, and their parts.
func (n *Node) selectTraced(query wire.TraceRequest) (found []gossip.Record, parts []wire.TracedParts, _ error) {
	if query.ID != "" {
		text, ns, err := gossip.ParseID(query.ID)
		if err != nil {
			return nil, nil, err
		}
		found, parts = n.tracedRecords(text, ns)
		return found, parts, nil
	}
	if query.Origin == 0 && query.TimeNS == 0 {
		found, parts = n.tracedRecords(query.Text, 0)
		return found, parts, nil
	}

	if query.Origin < 1 || query.Origin > gossip.MaxNodeID || query.TimeNS < 1 || query.Text != "" {
		return nil, nil, errors.New("/TRACE takes origin and time_ns together, both positive, and without a text")
	}
	n.do(func(d *driver) {
		store := d.core.Store()
		key := gossip.Key{Origin: gossip.NodeID(query.Origin), Time: query.TimeNS}
		if at, isHeld := store.Find(key); isHeld {
			found = append(found, store.At(at))
		}
		parts = d.tracedParts(found, key.Time)
	})
	return found, parts, nil
}

// tracedRecords returns the latest messages that match a text and a time (Unix ns), oldest first, and their parts. If
// both are zero, all messages match.
//
// A Byzantine node can replace the text of a message with a forged one. If ns is 0, a search for the original text also
// finds the forged message. If ns is given, a message with that time matches if the texts are equal, or if either text
// is forged.
func (n *Node) tracedRecords(text string, ns int64) (found []gossip.Record, parts []wire.TracedParts) {
	wantsForged := gossip.IsForged(text)
	matches := func(r *gossip.Record) bool {
		m := r.Message
		if ns != 0 {
			return m.Time == ns && (m.Text == text || wantsForged || gossip.IsForged(m.Text))
		}
		return text == "" || m.Text == text || r.WasForgedFrom(text)
	}

	n.do(func(d *driver) {
		store := d.core.Store()
		for i := store.End() - 1; i >= store.Start() && len(found) < wire.MaxTraced; i-- {
			r := store.At(i)
			if store.Has(i) && matches(&r) {
				found = append(found, r)
			}
		}
		slices.Reverse(found)
		parts = d.tracedParts(found, ns)
	})
	return found, parts
}

func handleDeliveries(_ context.Context, n *Node, payload []byte, out *bufio.Writer) error {
	var query wire.DeliveriesRequest
	if err := wire.ParseJSON(payload, &query); err != nil {
		return invalid(err)
	}
	if query.From < 0 {
		return invalid(errors.New(`"from" must not be negative`))
	}

	var start, end int
	n.do(func(d *driver) {
		store := d.core.Store()
		start, end = store.Start(), store.End()
	})
	from := min(max(query.From, start), end)
	wanted := span{from: from, to: min(from+wire.MaxDeliveries, end)}

	w := &wire.RecordWriter{Writer: out}
	fmt.Fprintf(w, `{"node":%d,"from":%d,"total":%d,"deliveries":[`, n.cfg.ID, query.From, end)
	n.writeRecords(w, wanted, ",", func(_ int, r gossip.Record) { w.Delivery(r) })
	fmt.Fprintf(w, `],"next":%d}`+"\n", wanted.to)
	return nil
}
