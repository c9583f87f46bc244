package memnet

import (
	"bytes"
	"io"
	"net"
	"os"
	"sync"
	"syscall"
	"time"
)

// bufferSize is the number of unread bytes that one direction of a connection holds. Further writes block.
const bufferSize = 256 << 10

// conn is one end of a connection. It implements net.Conn.
type conn struct {
	addr  net.Addr
	other *conn

	// Both ends share the mutex and the condition variable, which guard the fields below.
	mu      *sync.Mutex
	changed *sync.Cond

	unread        bytes.Buffer // the bytes that the other end has written
	readDeadline  time.Time
	writeDeadline time.Time
	isWriting     bool // a Write is in progress, and others must wait so that their bytes do not mix
	isWriteClosed bool
	isClosed      bool
}

func newPair(nearAddr, farAddr net.Addr) (near, far *conn) {
	mu := new(sync.Mutex)
	changed := sync.NewCond(mu)
	near = &conn{addr: nearAddr, mu: mu, changed: changed}
	far = &conn{addr: farAddr, mu: mu, changed: changed}
	near.other, far.other = far, near
	return near, far
}

func (c *conn) LocalAddr() net.Addr { return c.addr }

func (c *conn) RemoteAddr() net.Addr { return c.other.addr }

func (c *conn) Read(b []byte) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for {
		switch {
		case c.isClosed:
			return 0, opError("read", c.other.addr, net.ErrClosed)
		case hasPassed(c.readDeadline):
			return 0, opError("read", c.other.addr, os.ErrDeadlineExceeded)
		case c.unread.Len() > 0 || len(b) == 0:
			c.changed.Broadcast()
			return c.unread.Read(b)
		case c.other.isWriteClosed:
			return 0, io.EOF
		}
		c.wait(c.readDeadline)
	}
}

func (c *conn) Write(b []byte) (written int, _ error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for c.isWriting {
		c.changed.Wait()
	}
	c.isWriting = true
	defer func() {
		c.isWriting = false
		c.changed.Broadcast()
	}()

	for {
		if err := c.checkWritable(); err != nil {
			return written, opError("write", c.other.addr, err)
		}

		room := bufferSize - c.other.unread.Len()
		if size := min(room, len(b)-written); size > 0 {
			c.other.unread.Write(b[written : written+size])
			written += size
			c.changed.Broadcast()
		}
		if written == len(b) {
			return written, nil
		}
		c.wait(c.writeDeadline)
	}
}

func (c *conn) checkWritable() error {
	switch {
	case c.isClosed:
		return net.ErrClosed
	case hasPassed(c.writeDeadline):
		return os.ErrDeadlineExceeded
	case c.isWriteClosed || c.other.isClosed:
		return syscall.EPIPE
	}
	return nil
}

func (c *conn) Close() error {
	return c.update("close", func() {
		c.isClosed = true
		c.isWriteClosed = true
		c.unread = bytes.Buffer{}
	})
}

// CloseWrite lets the other end read io.EOF after the bytes that were written. This end can still read.
func (c *conn) CloseWrite() error {
	return c.update("close", func() { c.isWriteClosed = true })
}

func (c *conn) SetDeadline(at time.Time) error {
	return c.update("set", func() { c.readDeadline, c.writeDeadline = at, at })
}

func (c *conn) SetReadDeadline(at time.Time) error {
	return c.update("set", func() { c.readDeadline = at })
}

func (c *conn) SetWriteDeadline(at time.Time) error {
	return c.update("set", func() { c.writeDeadline = at })
}

// update changes an end that is still open, and wakes the blocked reads and writes of both ends.
func (c *conn) update(op string, change func()) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isClosed {
		return opError(op, c.other.addr, net.ErrClosed)
	}

	change()
	c.changed.Broadcast()
	return nil
}

// wait blocks until the connection changes or the deadline passes. c.mu must be held.
func (c *conn) wait(deadline time.Time) {
	if !deadline.IsZero() {
		timer := time.AfterFunc(time.Until(deadline), c.wake)
		defer timer.Stop()
	}
	c.changed.Wait()
}

func (c *conn) wake() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.changed.Broadcast()
}

func hasPassed(deadline time.Time) bool { return !deadline.IsZero() && !time.Now().Before(deadline) }
