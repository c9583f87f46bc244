package client

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"iter"
	"math"

	"gossip/internal/core/wire"
	"gossip/internal/real/spool"
)

// Reply is a whole reply to /MESSAGES or /READ, which may be too large for memory. It can be read repeatedly, even
// after the Client is closed. The caller must close the Reply.
type Reply struct {
	Node       int
	Incomplete bool // see wire.ReadReply

	text    spool.Spool
	listErr error // the error that List.All met while reading a long list
}

// FetchMessages is like Messages, but returns a Reply.
func (c *Client) FetchMessages(ctx context.Context, which string) (*Reply, error) {
	return c.FetchTopic(ctx, which, "")
}

// FetchTopic is like FetchMessages, but returns only the messages of one topic. If topic is "", it returns all.
func (c *Client) FetchTopic(ctx context.Context, which, topic string) (*Reply, error) {
	if topic != "" {
		if err := c.CheckTopics(ctx); err != nil {
			return nil, err
		}
	}
	return c.fetch(ctx, messagesRequest(which, topic), "messages")
}

// FetchValues is like Read, but returns a Reply.
func (c *Client) FetchValues(ctx context.Context, key string) (*Reply, error) {
	request := wire.AppendRequest(nil, wire.VerbRead, wire.ReadRequest{Key: key})
	return c.fetch(ctx, request, "values")
}

// fetch sends a request and spools the reply. listName is the JSON field that holds the reply's messages or values.
func (c *Client) fetch(ctx context.Context, request []byte, listName string) (*Reply, error) {
	r := new(Reply)
	err := c.exchange(ctx, request, func() error {
		if _, err := io.Copy(&r.text, &lineReader{c: c}); err != nil {
			return err
		}
		if err := r.readHead(listName); err != nil {
			return c.unexpectedReply(err)
		}
		return nil
	})
	if err != nil {
		_ = r.Close()
		return nil, err
	}
	return r, nil
}

// readHead decodes the fields that precede the list with the given name. It fails if the reply has no such list.
func (r *Reply) readHead(listName string) error {
	d := newDecoder(r.text.Reader())
	hasList := false
	err := d.object(func(name string) error {
		switch name {
		case "node":
			return d.decode(&r.Node)
		case "incomplete":
			return d.decode(&r.Incomplete)
		case listName:
			hasList = true
			return io.EOF // stops the decoding
		}
		return d.skip()
	})
	if hasList {
		return nil // err is the io.EOF from above
	}
	return cmp.Or(err, fmt.Errorf("the reply has no %q", listName))
}

// Close frees the reply.
func (r *Reply) Close() error { return r.text.Close() }

// each calls element for each element of the list with the given name, until ctx ends.
func (r *Reply) each(ctx context.Context, listName string, element func(*decoder) error) error {
	d := newDecoder(r.text.Reader())
	err := d.object(func(name string) error {
		if name != listName {
			return d.skip()
		}
		return d.list(func() error {
			err := element(d)
			return cmp.Or(err, r.listErr, ctx.Err())
		})
	})
	if err != nil {
		return fmt.Errorf("read the reply of node %d: %w", r.Node, err)
	}
	return nil
}

// Message is a message in a Reply. Its StoredMessage.Paths is nil; use SelectPaths instead.
type Message struct {
	wire.StoredMessage
	paths             List[[]int]
	shortest, longest int // the number of nodes in the shortest and in the longest path
}

// EachMessage calls use for each message of a reply to /MESSAGES.
func (r *Reply) EachMessage(ctx context.Context, use func(Message)) error {
	var m Message // reused for each message, so that the pointers in fields stay valid
	fields := map[string]any{
		"id":          &m.ID,
		"text":        &m.Text,
		"origin":      &m.Origin,
		"time_ns":     &m.TimeNS,
		"received_ns": &m.ReceivedNS,
		"unread":      &m.Unread,
		"relays":      &m.Relays,
		"topic":       &m.Topic,
		"urgent":      &m.IsUrgent,
	}
	measure := func(path []int) {
		m.shortest = min(m.shortest, len(path))
		m.longest = max(m.longest, len(path))
	}

	return r.each(ctx, "messages", func(d *decoder) error {
		m = Message{shortest: math.MaxInt}
		err := d.object(func(name string) (err error) {
			if field := fields[name]; field != nil {
				return d.decode(field)
			}
			if name == "paths" {
				m.paths, err = readList(r, d, measure)
				return err
			}
			return d.skip()
		})
		if err == nil {
			use(m)
		}
		return err
	})
}

// SelectPaths yields the paths that wire.SelectPaths would return.
func (m Message) SelectPaths(selection string) iter.Seq[[]int] {
	var lengths []int
	switch selection {
	case wire.All:
		return m.paths.All()
	case wire.Shortest:
		lengths = []int{m.shortest}
	case wire.Longest:
		lengths = []int{m.longest}
	default: // wire.ShortestAndLongest
		lengths = []int{m.shortest, m.longest}
	}

	return func(yield func([]int) bool) {
		for _, length := range lengths {
			for path := range m.paths.All() {
				if len(path) != length {
					continue
				}
				if !yield(path) {
					return
				}
			}
		}
	}
}

// Value is a key of the shared state and its value, as read from a Reply. See crdt.Value.
type Value struct {
	Key, Kind string
	Scalar    any          // a string, or the json.Number of a counter; nil for a set
	Elements  List[string] // the elements of a set
}

// EachValue calls use for each value of a reply to /READ.
func (r *Reply) EachValue(ctx context.Context, use func(Value)) error {
	var v Value
	return r.each(ctx, "values", func(d *decoder) error {
		v = Value{}
		err := d.object(func(name string) error {
			switch name {
			case "key":
				return d.decode(&v.Key)
			case "kind":
				return d.decode(&v.Kind)
			case "value":
				return r.readValue(d, &v)
			}
			return d.skip()
		})
		if err == nil {
			use(v)
		}
		return err
	})
}

// readValue decodes the field "value" into v. Its first byte tells whether it is a set, a string or a counter.
func (r *Reply) readValue(d *decoder, v *Value) (err error) {
	first, _ := d.peek() // after an error, decode fails too
	switch first {
	case '[':
		v.Elements, err = readList(r, d, func(string) {})
	case '"':
		var text string
		err = d.decode(&text)
		v.Scalar = text
	default:
		var count json.Number
		err = d.decode(&count)
		v.Scalar = count
	}
	return err
}
