package client

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"

	"gossip/internal/core/wire"
)

// readReply decodes one line from the node.
func (c *Client) readReply(reply any) error {
	line, err := c.readLine()
	if err != nil {
		return err
	}
	if err := json.Unmarshal(line, reply); err != nil {
		return c.unexpectedReply(err)
	}
	return nil
}

// readLine reads one line, which is valid until the next call. A refusal becomes a *RemoteError.
func (c *Client) readLine() ([]byte, error) {
	line, err := c.readStart()
	if err == bufio.ErrBufferFull {
		return c.readRest(line)
	}
	return line, err
}

// readStart is like readLine, but returns only the start of a long line, together with bufio.ErrBufferFull.
func (c *Client) readStart() ([]byte, error) {
	line, err := c.in.ReadSlice('\n')
	isRefusal := bytes.HasPrefix(line, []byte(`{"error":`))
	if !isRefusal {
		return line, err
	}

	// A refusal is read completely, however long it is.
	if err == bufio.ErrBufferFull {
		line, err = c.readRest(line)
	}
	var failure wire.ErrorReply
	if err == nil && json.Unmarshal(line, &failure) == nil {
		return nil, &RemoteError{Text: failure.Reason(), Write: failure.RefusedWrite()}
	}
	return line, err
}

// readRest reads the remainder of a line whose start was already read, and returns the whole line.
func (c *Client) readRest(start []byte) ([]byte, error) {
	start = bytes.Clone(start) // start points into the buffer of c.in, which the next read overwrites
	rest, err := c.in.ReadBytes('\n')
	return append(start, rest...), err
}

// lineReader streams one line from the node, without keeping the whole line in memory. A refusal becomes a
// *RemoteError.
type lineReader struct {
	c     *Client
	piece []byte // the bytes that were received but not yet returned by Read

	// state is the error from reading the last piece. It is nil if that piece ends the line, and bufio.ErrBufferFull
	// if more pieces follow. Any other error is a failure.
	state error
	begun bool // the start of the line has been read
}

// Read implements io.Reader. It returns io.EOF only at the end of a whole line.
func (r *lineReader) Read(b []byte) (int, error) {
	if !r.begun {
		r.piece, r.state = r.c.readStart()
		r.begun = true
	} else if len(r.piece) == 0 && r.state == bufio.ErrBufferFull {
		r.piece, r.state = r.c.in.ReadSlice('\n')
	}

	if err := r.failure(); err != nil {
		return 0, err
	}
	if len(r.piece) == 0 {
		return 0, io.EOF
	}
	n := copy(b, r.piece)
	r.piece = r.piece[n:]
	return n, nil
}

// failure returns the error that kept the line from being read, or nil if there was none.
func (r *lineReader) failure() error {
	switch r.state {
	case bufio.ErrBufferFull:
		return nil
	case io.EOF:
		return io.ErrUnexpectedEOF
	}
	return r.state
}

// decodeLine calls decode to read one line from the node as the line arrives. It discards the rest of the line.
func (c *Client) decodeLine(decode func(*decoder) error) error {
	line := &lineReader{c: c}
	decodeErr := decode(newDecoder(line))
	if _, err := io.Copy(io.Discard, line); err != nil {
		return err
	}
	if decodeErr != nil {
		return c.unexpectedReply(decodeErr)
	}
	return nil
}

func (c *Client) unexpectedReply(err error) error {
	return fmt.Errorf("%s does not answer like a gossip node: %w", c.conn.RemoteAddr(), err)
}
