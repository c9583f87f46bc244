package memnet

import (
	"context"
	"net"
	"net/netip"
	"sync"
	"syscall"
)

// Network is a set of listeners, whose addresses have the form IP:PORT. The zero value is an empty network.
type Network struct {
	mu        sync.Mutex // also guards the fields of the listeners
	listeners map[netip.AddrPort]*listener
	assigned  int // the number of ports that assignPort has tried
}

// Listen listens at an address. The port 0 selects a free port.
func (n *Network) Listen(addr string) (net.Listener, error) {
	local, err := netip.ParseAddrPort(addr)
	if err != nil {
		return nil, opError("listen", nil, err)
	}

	n.mu.Lock()
	defer n.mu.Unlock()
	if local.Port() == 0 {
		local = n.assignPort(local.Addr())
	}
	if other := n.listeners[local]; other != nil {
		return nil, opError("listen", other.Addr(), syscall.EADDRINUSE)
	}

	if n.listeners == nil {
		n.listeners = make(map[netip.AddrPort]*listener)
	}
	l := &listener{network: n, addr: local, changed: sync.NewCond(&n.mu)}
	n.listeners[local] = l
	return l, nil
}

// Dial connects to a listener without waiting for its Accept. If nothing listens at the address, the error wraps
// syscall.ECONNREFUSED. Both ends of the connection have a CloseWrite method, like a net.TCPConn.
func (n *Network) Dial(ctx context.Context, addr string) (net.Conn, error) {
	if err := ctx.Err(); err != nil {
		return nil, opError("dial", nil, err)
	}
	remote, err := netip.ParseAddrPort(addr)
	if err != nil {
		return nil, opError("dial", nil, err)
	}

	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.listeners[remote]
	if l == nil {
		return nil, opError("dial", net.TCPAddrFromAddrPort(remote), syscall.ECONNREFUSED)
	}

	local := net.TCPAddrFromAddrPort(n.assignPort(remote.Addr()))
	near, far := newPair(local, l.Addr())
	l.pending = append(l.pending, far)
	l.changed.Broadcast()
	return near, nil
}

// assignPort returns the next address of a host that has no listener. It cycles through the upper half of the ports.
func (n *Network) assignPort(host netip.Addr) netip.AddrPort {
	const half = 1 << 15
	for range half {
		addr := netip.AddrPortFrom(host, uint16(half+n.assigned%half))
		n.assigned++
		if n.listeners[addr] == nil {
			return addr
		}
	}
	panic("memnet: all ports have listeners")
}

// listener implements net.Listener.
type listener struct {
	network  *Network
	addr     netip.AddrPort
	changed  *sync.Cond
	pending  []*conn // the connections that wait for Accept, oldest first
	isClosed bool
}

func (l *listener) Addr() net.Addr { return net.TCPAddrFromAddrPort(l.addr) }

func (l *listener) Accept() (net.Conn, error) {
	l.network.mu.Lock()
	defer l.network.mu.Unlock()
	for len(l.pending) == 0 && !l.isClosed {
		l.changed.Wait()
	}
	if l.isClosed {
		return nil, opError("accept", l.Addr(), net.ErrClosed)
	}

	c := l.pending[0]
	l.pending = l.pending[1:]
	return c, nil
}

// Close frees the address, and closes the connections that have not been accepted.
func (l *listener) Close() error {
	l.network.mu.Lock()
	defer l.network.mu.Unlock()
	if l.isClosed {
		return opError("close", l.Addr(), net.ErrClosed)
	}

	l.isClosed = true
	delete(l.network.listeners, l.addr)
	for _, c := range l.pending {
		_ = c.Close()
	}
	l.changed.Broadcast()
	return nil
}

// opError wraps an error as package net does.
func opError(op string, addr net.Addr, err error) error {
	return &net.OpError{Op: op, Net: "tcp", Addr: addr, Err: err}
}
