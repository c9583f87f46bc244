package node

import (
	"errors"
	"net"
	"runtime"
	"sync"
	"syscall"
	"time"
)

// maxQueueLength bounds the number of identified connections that wait to be admitted. Each uses a file descriptor.
const maxQueueLength = 512

// listen accepts connections until the node stops. It must identify each caller quickly, because the kernel soon
// forgets the identity of a caller that has hung up. So listen leaves every step that may block to admitInOrder.
func (n *Node) listen() error {
	queue := make(chan *connection, n.queueLength)
	defer close(queue)
	n.tasks.Go(func() { n.admitInOrder(queue) })

	pause := time.Millisecond
	for {
		conn, err := n.cfg.Listener.Accept()
		if err == nil {
			pause = time.Millisecond
			if n.cfg.TLS != nil {
				n.tasks.Go(func() { n.admitWithKey(conn) })
				// Let handshakes finish. Otherwise a burst of callers could exceed the limit on open handshakes.
				runtime.Gosched()
			} else if c := n.identify(conn); c != nil {
				queue <- c
			}
			continue
		}

		switch {
		case n.ctx.Err() != nil:
			return nil
		case errors.Is(err, net.ErrClosed):
			return err
		case errors.Is(err, syscall.EMFILE):
			if madeRoom := n.conns.makeRoom(); madeRoom {
				pause = time.Millisecond
			}
		}

		n.cfg.Log.Error("cannot accept a connection", "err", err, "retry_in", pause)
		select {
		case <-n.ctx.Done():
			return nil
		case <-time.After(pause): // the likely cause is too many open files, and some will be closed
		}
		pause = min(2*pause, time.Second)
	}
}

// admitInOrder admits the connections of the queue, no faster than the node handles their messages. Excess clients
// wait in the kernel's queue instead of being refused, because a client that does not read replies would never learn
// of the refusal.
func (n *Node) admitInOrder(queue <-chan *connection) {
	for c := range queue {
		maxRequests := max(n.connectionLimit()/2, 1)
		maxBytes := n.cfg.InputBudget / 8
		n.requests.waitBelow(maxRequests, maxBytes)
		n.admit(c)
	}
}

// requestLoad counts the one-shot requests that have published a message or are about to. A one-shot request is the
// only request of its connection. The counted requests wait for the node's peers or its disk, but need no more input
// from their clients.
type requestLoad struct {
	mu       sync.Mutex
	changed  sync.Cond
	requests int
	bytes    int64 // the total size of the requests' lines
}

// add counts a request whose line has the given size, until done is called.
func (l *requestLoad) add(size int) (done func()) {
	change := func(by int) {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.requests += by
		l.bytes += int64(by * size)
		l.changed.Signal()
	}
	change(1)
	return func() { change(-1) }
}

// waitBelow waits until the load is below both bounds, or no request is left. Only one goroutine may wait.
func (l *requestLoad) waitBelow(requests int, bytes int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for l.requests > 0 && (l.requests >= requests || l.bytes >= bytes) {
		l.changed.Wait()
	}
}
