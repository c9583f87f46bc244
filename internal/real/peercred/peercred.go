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
	HungUp               // the caller has closed its socket, and the kernel no longer knows its user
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

// Of returns who holds the other end of a connection. If this end has dialed, call Of only after the other end has
// answered, because a socket has no user until it is accepted.
func Of(conn net.Conn) Kind {
	const root = 0
	callerAddr, ownAddr := addrPort(conn.RemoteAddr()), addrPort(conn.LocalAddr())
	user, err := userOf(callerAddr, ownAddr) // looks up the caller's socket, whose local address is callerAddr
	if err == errNoSocket && mayBeForeign(conn) {
		user, err = userOnAnyInterface(callerAddr, ownAddr)
		if err == errNoSocket {
			return Foreign
		}
	}

	switch {
	case err == errNoSocket, err == errNoUser:
		return HungUp
	case err != nil:
		return Stranger
	case user != root && user != os.Geteuid():
		return Stranger
	case isAmbiguous(user):
		return Stranger
	case !isConnected(conn):
		// The caller has reset the connection, which frees the caller's address. The socket that the kernel has found
		// there may therefore belong to a newer connection, and its user says nothing about this caller.
		return HungUp
	}
	return Owner
}

// Check returns an error if this system cannot identify callers. As a test, it looks up the listener's own socket.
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

// CheckSystem is like Check, for a program that has no listener yet. It returns nil if there is no loopback address
// to test with.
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
	ap := tcp.AddrPort()
	return netip.AddrPortFrom(ap.Addr().Unmap(), ap.Port())
}

func isConnected(conn net.Conn) bool {
	return testSocket(conn, func(socket int) bool {
		_, err := syscall.Getpeername(socket)
		return err == nil
	})
}

// testSocket applies a test to the socket of a connection. It returns false if the connection is closed.
func testSocket(conn net.Conn, test func(socket int) bool) (result bool) {
	if raw, err := conn.(syscall.Conn).SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) { result = test(int(fd)) })
	}
	return result
}
