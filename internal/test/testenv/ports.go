//go:build unix

package testenv

import (
	"fmt"
	"net"
	"net/netip"
	"syscall"
	"testing"
)

// A closed listener can keep its port for a moment: if another test forks while the listener is open, the child holds a
// copy of the socket until its exec. So a test that needs such a port again must wait for it with these functions.

// Listen listens on a TCP address as soon as the address is free.
func Listen(t testing.TB, addr string) net.Listener {
	t.Helper()
	var listener net.Listener
	Until(t, func() (err error) {
		listener, err = net.Listen("tcp", addr)
		return err
	})
	return listener
}

// BecomesFree waits until a TCP address of IPv4 can be bound.
func BecomesFree(t testing.TB, addr string) {
	t.Helper()
	Until(t, func() error { return TryBind(addr) })
}

// TryBind binds a TCP address of IPv4 as a listener would, and releases it. No child process gets a copy of the socket.
func TryBind(addr string) error {
	parsed, err := netip.ParseAddrPort(addr)
	if err != nil {
		return err
	}
	return tryBind(syscall.SOCK_STREAM, parsed)
}

// tryBind is TryBind for a type of socket: SOCK_STREAM or SOCK_DGRAM.
func tryBind(socketType int, addr netip.AddrPort) error {
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	socket, err := syscall.Socket(syscall.AF_INET, socketType, 0)
	if err != nil {
		return err
	}
	defer syscall.Close(socket)

	if socketType == syscall.SOCK_STREAM { // with UDP, this option would let the socket share a port that is in use
		if err := syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1); err != nil {
			return err
		}
	}
	target := &syscall.SockaddrInet4{Addr: addr.Addr().As4(), Port: int(addr.Port())}
	if err := syscall.Bind(socket, target); err != nil {
		return fmt.Errorf("bind %s: %w", addr, err)
	}
	return nil
}
