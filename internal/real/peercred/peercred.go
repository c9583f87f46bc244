package peercred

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
	// Foreign is a caller at a loopback address whose socket is in another kernel or network namespace, such as
	// a Windows program that calls into WSL 2.
	Foreign
)

var (
	errNoSocket = errors.New("the kernel has no such socket")
	errNoUser   = errors.New("no process owns the socket")
	errUnmapped = errors.New("this user namespace shows the user with the same ID as all unmapped users")
)

// Of returns who holds the other end of a connection. If this end has dialed, ask after the other one has
// answered: a socket belongs to nobody until it is accepted.
func Of(conn net.Conn) Kind {
	const root = 0
	from, to := addrPort(conn.RemoteAddr()), addrPort(conn.LocalAddr())
	user, err := userOf(from, to)
	if err == errNoSocket && mayBeForeign(conn) {
		if user, err = userOnAnyInterface(from, to); err == errNoSocket {
			return Foreign
		}
	}
	switch {
	case err == errNoSocket, err == errNoUser:
		return HungUp
	case err != nil, user != root && user != os.Geteuid(), isAmbiguous(user):
		return Stranger
	case !isConnected(conn):
		// After a reset the addresses are free, and the owner's next connection may have them.
		return HungUp
	}
	return Owner
}

// Check returns an error if this system cannot tell who calls. It tries that with the listener itself.
func Check(l net.Listener) error {
	_, err := userOf(addrPort(l.Addr()), netip.AddrPort{})
	if err == nil && isAmbiguous(os.Geteuid()) {
		err = errUnmapped
	}
	if err != nil {
		return fmt.Errorf("this system cannot identify the user at the other end of a connection: %w", err)
	}
	return nil
}

// CheckSystem is Check for a program that has no listener yet. It is nil if there is no loopback address to try.
func CheckSystem() error {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil
	}
	defer l.Close()
	return Check(l)
}

func addrPort(addr net.Addr) netip.AddrPort {
	tcp, _ := addr.(*net.TCPAddr)
	return netip.AddrPortFrom(tcp.AddrPort().Addr().Unmap(), tcp.AddrPort().Port())
}

func isConnected(conn net.Conn) bool {
	return holds(conn, func(socket int) bool {
		_, err := syscall.Getpeername(socket)
		return err == nil
	})
}

// holds applies a test to the socket of a connection. It is false for a closed one.
func holds(conn net.Conn, test func(socket int) bool) (result bool) {
	if raw, err := conn.(syscall.Conn).SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) { result = test(int(fd)) })
	}
	return result
}
