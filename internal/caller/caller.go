package caller

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"syscall"
)

// Kind says who holds the other end of a connection.
type Kind int

// The kinds of callers.
const (
	Stranger Kind = iota // another user, or the kernel cannot be asked
	HungUp               // it is closed, and the kernel no longer knows whose it was
	Owner                // the user of this process, or root
)

var errNoSocket = errors.New("no process owns the socket")

// Of returns who holds the other end of a connection. If this end has dialed, ask after the other one has
// answered: a socket belongs to nobody until it is accepted.
func Of(conn net.Conn) Kind {
	const root = 0
	user, err := userOf(addrPort(conn.RemoteAddr()), addrPort(conn.LocalAddr()))
	switch {
	case err == errNoSocket:
		return HungUp
	case err != nil, user != root && user != os.Geteuid():
		return Stranger
	case !isConnected(conn):
		// After a reset the addresses are free, and the owner's next connection may have them.
		return HungUp
	}
	return Owner
}

// Check returns an error if this system cannot tell who calls. It tries that with the listener itself.
func Check(l net.Listener) error {
	if _, err := userOf(addrPort(l.Addr()), netip.AddrPort{}); err != nil {
		return fmt.Errorf("this system cannot identify the user at the other end of a connection: %w", err)
	}
	return nil
}

func addrPort(addr net.Addr) netip.AddrPort {
	tcp, _ := addr.(*net.TCPAddr)
	return netip.AddrPortFrom(tcp.AddrPort().Addr().Unmap(), tcp.AddrPort().Port())
}

func isConnected(conn net.Conn) (connected bool) {
	raw, err := conn.(syscall.Conn).SyscallConn()
	if err == nil {
		_ = raw.Control(func(fd uintptr) {
			_, err := syscall.Getpeername(int(fd))
			connected = err == nil
		})
	}
	return connected
}
