package maelstrom

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"strings"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/files/textfile"
)

// Config describes a node. All nodes of a test need the same configuration.
type Config struct {
	Protocol *gossip.Protocol // the protocol, which must not have a membership
	Log      *slog.Logger     // the log for the messages that the node ignores

	// Counter says that the workload is g-counter or pn-counter. If it is false, the node detects such a workload at
	// the first addition, and until then answers a read as for g-set.
	Counter bool

	// Peers returns the peers of a node among the nodes 1 to n. If it is nil, the node waits for Maelstrom's
	// topology.
	Peers func(id, n int) ([]int, error)
	// Dialer, unless nil, returns which of two peers has dialed the other, or 0 if that is unknown. It is called only
	// after Peers.
	Dialer func(a, b int) int
}

// node is the state of one process in a Maelstrom test.
type node struct {
	cfg         Config
	name        string
	names       []string // names[i] is Maelstrom's name for node i+1
	driver      *driver  // nil until the node knows its peers
	isBroadcast bool     // a topology has arrived, which only the broadcast workload sends
	out         *json.Encoder
	err         error // a fatal error, which ends Run
}

// message is one line of Maelstrom's protocol.
type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body any    `json:"body"`
}

// batchBody is the body of the messages between our nodes.
type batchBody struct {
	Type string `json:"type"` // always batchType
	batch
}

const batchType = "gossip"

// maxLine bounds a line of the input, in bytes.
const maxLine = 64 << 20

// Run serves the messages from in, until the input or ctx ends. It fails if Config.Peers fails. A read from the input
// may still be blocked after Run has returned, since a read cannot be interrupted.
func Run(ctx context.Context, cfg Config, in io.Reader, out *bufio.Writer) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	lines := make(chan []byte)
	ended := make(chan error, 1)
	go func() { ended <- readLines(ctx, in, lines) }()

	n := &node{cfg: cfg, out: json.NewEncoder(out)}
	n.out.SetEscapeHTML(false)
	var alarm <-chan time.Time
	for n.err == nil {
		var line []byte
		select {
		case <-ctx.Done():
			return ctx.Err()
		case err := <-ended:
			return err
		case line = <-lines:
		case <-alarm: // line stays empty, and handle ignores it
		}

		if n.driver != nil {
			n.driver.tick()
		}
		if err := n.handle(line); err != nil {
			cfg.Log.Warn("ignored a message", "err", err, "line", fmt.Sprintf("%.200s", line))
		}
		if n.driver != nil {
			sleep := n.driver.flush(n.sendBatch)
			alarm = time.After(sleep)
		}
		flushErr := out.Flush()
		n.err = cmp.Or(n.err, flushErr)
	}
	return n.err
}

func readLines(ctx context.Context, in io.Reader, lines chan<- []byte) error {
	scanner := bufio.NewScanner(textfile.NewReader(in))
	scanner.Buffer(nil, maxLine)

	// searched is the number of bytes of the current line that are known to have no newline. Searching them again
	// after each read would take seconds for a long line.
	searched := 0
	scanner.Split(func(data []byte, atEnd bool) (int, []byte, error) {
		if !atEnd && bytes.IndexByte(data[searched:], '\n') < 0 {
			searched = len(data)
			return 0, nil, nil
		}
		searched = 0
		return bufio.ScanLines(data, atEnd)
	})

	number := 1
	for ; scanner.Scan(); number++ {
		select {
		case lines <- bytes.Clone(scanner.Bytes()):
		case <-ctx.Done():
			return ctx.Err()
		}
	}

	err := scanner.Err()
	if errors.Is(err, bufio.ErrTooLong) {
		return fmt.Errorf("line %d is too long: a message must be one line of at most %d MiB",
			number, maxLine>>20)
	}
	if err != nil {
		return fmt.Errorf("read line %d: %w", number, err)
	}
	return nil
}

// handle handles one line. It returns an error only if there is no client to send the error to.
func (n *node) handle(line []byte) error {
	if len(bytes.TrimSpace(line)) == 0 {
		return nil
	}

	var r request
	m := message{Body: &r}
	decodeErr := json.Unmarshal(line, &m)
	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](decodeErr); ok {
		// Unmarshal has still decoded the other fields, so a client can get this error as its reply.
		field := wrong.Field[strings.LastIndex(wrong.Field, ".")+1:] // the last name of a path such as body.type
		decodeErr = fmt.Errorf("%s cannot be of type %s", cmp.Or(field, "a message"), wrong.Value)
	}

	if r.Type == batchType && decodeErr == nil {
		if n.driver == nil {
			return nil // this node has no peers yet; it will notice the lost batch by a gap in the batch numbers
		}
		return n.driver.receive(n.id(m.Src), r.batch)
	}

	if m.Src == "" || r.ID == nil { // a reply needs both
		return cmp.Or(decodeErr, errNoRequest)
	}

	answer := reply{Type: r.Type + "_ok", InReplyTo: r.ID}
	err := decodeErr
	if err == nil {
		err = n.serve(r, &answer)
	}
	if err != nil {
		answer = reply{Type: "error", InReplyTo: r.ID, Code: codeOf(err), Text: err.Error()}
	}
	self := cmp.Or(n.name, m.Dest) // the node has no name before init
	n.write(message{Src: self, Dest: m.Src, Body: answer})
	return nil
}

// id returns the ID of the node with a name, or 0 if there is no such node.
func (n *node) id(name string) gossip.NodeID { return gossip.NodeID(slices.Index(n.names, name) + 1) }

func (n *node) sendBatch(to gossip.NodeID, b batch) {
	n.write(message{Src: n.name, Dest: n.names[to-1], Body: batchBody{batchType, b}})
}

func (n *node) write(m message) {
	err := n.out.Encode(m)
	n.err = cmp.Or(n.err, err)
}
