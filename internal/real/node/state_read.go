package node

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/core/crdt"
	"gossip/internal/core/tag"
	"gossip/internal/core/wire"
)

// stateReader is a /READ in progress. It reads a snapshot of the shared state page by page, so that the node need not
// keep a full copy of the state for a slow client. Node.mu guards it.
type stateReader struct {
	cursor crdt.Cursor

	// snapshot is taken after the first page, if more pages follow. limitReaders resets it to nil if it keeps too
	// many replaced entries in memory.
	snapshot *crdt.Replica
}

// nextPage returns the next values. They share their strings with the state.
func (d *driver) nextPage(r *stateReader) (page []crdt.Value, isLast bool) {
	const pageSize = 256
	source := cmp.Or(r.snapshot, d.core.State())
	if source == nil {
		return nil, true
	}

	page = r.cursor.Next(source, pageSize)
	if r.snapshot == nil && !r.cursor.Done() {
		r.snapshot = source.Clone()
		d.readers = append(d.readers, r)
	}
	return page, r.cursor.Done()
}

// limitReaders drops the snapshots that keep too many replaced entries in memory. Their readers continue with the
// current state.
func (d *driver) limitReaders() {
	d.readers = slices.DeleteFunc(d.readers, func(r *stateReader) bool {
		if d.core.IsStale(r.snapshot) {
			r.snapshot = nil
		}
		return r.snapshot == nil
	})
}

// handleRead writes a wire.ReadReply with the requested key. Without a key in the request, the reply has all keys
// except those that store tags.
func handleRead(ctx context.Context, n *Node, payload []byte, out *bufio.Writer) error {
	var query wire.ReadRequest
	if err := wire.ParseJSON(payload, &query); err != nil {
		return invalid(err)
	}

	incomplete := n.fetchState(ctx)
	fmt.Fprintf(out, `{"node":%d,`, n.cfg.ID)
	if incomplete {
		fmt.Fprint(out, `"incomplete":true,`)
	}
	fmt.Fprint(out, `"values":[`)

	r := &stateReader{cursor: crdt.Cursor{Only: query.Key}}
	w := valueWriter{out: out}
	isLast := false
	for !isLast && w.err == nil { // the later Flush of out reports a write error
		var page []crdt.Value
		n.do(func(d *driver) { page, isLast = d.nextPage(r) })
		for _, v := range page {
			isTagKey := strings.HasPrefix(v.Key, tag.Prefix)
			if query.Key != "" || !isTagKey {
				w.write(v)
			}
		}
	}

	n.do(func(d *driver) {
		d.readers = slices.DeleteFunc(d.readers, func(other *stateReader) bool { return other == r })
	})
	fmt.Fprintln(out, w.end+"]}")
	return nil
}

// valueWriter writes the elements of a JSON list of values. A set can arrive as several consecutive values with the
// same key, which valueWriter joins into one element.
type valueWriter struct {
	out *bufio.Writer
	key string // the key of the last value
	end string // the text that closes the last value
	buf []byte
	err error
}

func (w *valueWriter) write(v crdt.Value) {
	separator := "," // precedes the next element of a set; the first element gets the opening bracket instead
	if v.Key != w.key {
		w.beginValue(v)
		separator = "["
	}

	switch value := v.Value.(type) {
	case string:
		w.buf = wire.AppendString(w.buf, value)
	case int64:
		w.buf = strconv.AppendInt(w.buf, value, 10)
	case []string:
		for _, element := range value {
			w.buf = append(w.buf, separator...)
			w.buf = wire.AppendString(w.buf, element)
			w.end = "]}"
			separator = ","
			w.flush()
		}
	}
	w.flush()
}

// beginValue closes the previous value, and appends the JSON object for v up to the colon after "value".
func (w *valueWriter) beginValue(v crdt.Value) {
	w.buf = append(w.buf, w.end...)
	if w.key != "" {
		w.buf = append(w.buf, ',')
	}

	w.buf = append(w.buf, `{"key":`...)
	w.buf = wire.AppendString(w.buf, v.Key)
	w.buf = append(w.buf, `,"kind":`...)
	w.buf = wire.AppendString(w.buf, v.Kind)
	w.buf = append(w.buf, `,"value":`...)
	w.key = v.Key
	w.end = "}"
}

func (w *valueWriter) flush() {
	_, w.err = w.out.Write(w.buf)
	w.buf = w.buf[:0]
}
