//go:build !portable

package peercred

import (
	"encoding/binary"
	"fmt"
	"math"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"golang.org/x/sys/unix"
)

// socketID, request and response are inet_diag_sockid, inet_diag_req_v2 and inet_diag_msg of sock_diag(7).
type (
	socketID struct {
		LocalPort, RemotePort [2]byte
		Local, Remote         [16]byte
		Interface             uint32
		Cookie                uint64
	}
	request struct {
		unix.NlMsghdr
		Family, Protocol, _, _ uint8
		States                 uint32
		ID                     socketID
	}
	response struct {
		unix.NlMsghdr
		Family, State, _, _ uint8 // if the type is NLMSG_ERROR, these four bytes are a negative errno
		ID                  socketID
		_                   [3]uint32
		User, Inode         uint32
	}
)

// The socket to the kernel stays open, so that a process that is out of file descriptors can still identify callers.
var (
	kernelSocket = sync.OnceValues(func() (int, error) {
		return unix.Socket(unix.AF_NETLINK, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, unix.NETLINK_SOCK_DIAG)
	})
	asking sync.Mutex // allows one request at a time
)

// userOf returns the user of the socket with exactly these addresses. Unlike common libraries, it does not request a
// dump of sockets. A dump is filtered only by port, so it could also list the socket of another user who has bound the
// same port at 127.0.0.2.
func userOf(local, remote netip.AddrPort) (int, error) {
	const loopback = 1 // the index of the loopback interface in every network namespace
	return userOn(loopback, local, remote)
}

// userOnAnyInterface is like userOf, for a socket that may be bound to any network interface.
func userOnAnyInterface(local, remote netip.AddrPort) (int, error) {
	interfaces, err := net.Interfaces()
	if err != nil {
		return 0, err
	}

	for _, i := range interfaces {
		if user, err := userOn(i.Index, local, remote); err != errNoSocket {
			return user, err
		}
	}
	return 0, errNoSocket
}

// userOn returns the user of a socket that is bound to the network interface with this index, or to no interface.
func userOn(index int, local, remote netip.AddrPort) (int, error) {
	q := request{Family: unix.AF_INET6, Protocol: unix.IPPROTO_TCP, States: math.MaxUint32}
	q.Len = uint32(binary.Size(q))
	q.Type = unix.SOCK_DIAG_BY_FAMILY
	q.Flags = unix.NLM_F_REQUEST
	if local.Addr().Is4() {
		q.Family = unix.AF_INET
	}

	q.ID.Cookie = math.MaxUint64 // matches any cookie
	q.ID.Interface = uint32(index)
	binary.BigEndian.PutUint16(q.ID.LocalPort[:], local.Port()) // ports are in network byte order
	binary.BigEndian.PutUint16(q.ID.RemotePort[:], remote.Port())
	copy(q.ID.Local[:], local.Addr().AsSlice())
	copy(q.ID.Remote[:], remote.Addr().AsSlice())

	r, err := ask(q)
	switch {
	case err == unix.ENOENT:
		return 0, errNoSocket
	case err != nil:
		return 0, err
	case r.ID.RemotePort != q.ID.RemotePort: // the kernel has found a listener on the local port instead
		return 0, errNoSocket
	case !r.hasUser(keepsUserAfterClose()):
		return 0, errNoUser
	}
	return int(r.User), nil
}

// mayBeForeign reports whether a connection can come from another kernel. Two conditions must hold: the connection is
// open at both ends, and some interface admits packets with loopback addresses. By default, Linux drops such packets.
func mayBeForeign(conn net.Conn) bool {
	if !isEstablished(conn) {
		return false
	}

	// The setting route_localnet of an interface is 1 if the interface admits such packets.
	settings, _ := filepath.Glob("/proc/sys/net/ipv4/conf/*/route_localnet") // the pattern is valid
	return slices.ContainsFunc(settings, func(path string) bool {
		value, _ := os.ReadFile(path)
		return string(value) == "1\n"
	})
}

// isEstablished reports whether the other end has neither closed nor reset the connection.
func isEstablished(conn net.Conn) bool {
	const established = 1 // TCP_ESTABLISHED
	return testSocket(conn, func(socket int) bool {
		info, err := unix.GetsockoptTCPInfo(socket, unix.IPPROTO_TCP, unix.TCP_INFO)
		return err == nil && info.State == established
	})
}

// finWait1 is the state of a socket whose FIN is not acknowledged yet. On loopback it lasts about 40 ms, the
// time of a delayed acknowledgment.
const finWait1 = 4

// hasUser reports whether the field User is valid. This check matters because an invalid User is 0, which looks like
// root. The field is valid if the socket has an inode. A socket has no inode before it is accepted and after it is
// closed. If keptAfterClose is true, the field is also valid for a closed socket that is still in finWait1.
func (r response) hasUser(keptAfterClose bool) bool {
	return r.Inode != 0 || (keptAfterClose && r.State == finWait1)
}

var keepsUserAfterClose = sync.OnceValue(func() bool {
	var system unix.Utsname
	if err := unix.Uname(&system); err != nil {
		return false
	}
	return releaseKeepsUser(unix.ByteSliceToString(system.Release[:]))
})

// releaseKeepsUser reports whether a kernel release still reports the user of a closed socket, as Linux 6.17 and later
// do.
func releaseKeepsUser(release string) bool {
	var major, minor int
	if _, err := fmt.Sscanf(release, "%d.%d", &major, &minor); err != nil {
		return false
	}
	return major > 6 || (major == 6 && minor >= 17)
}

// ask sends a request to the kernel, and returns the kernel's response.
func ask(q request) (r response, err error) {
	socket, err := kernelSocket()
	if err != nil {
		return r, err
	}

	asking.Lock()
	defer asking.Unlock()
	b := make([]byte, binary.Size(r)) // holds the request, and then the response, which the kernel truncates to fit
	size, _ := binary.Encode(b, binary.NativeEndian, q)
	if _, err = unix.Write(socket, b[:size]); err != nil {
		return r, err
	}

	// The kernel has already replied during the write, so there is no need to wait.
	if _, _, err = unix.Recvfrom(socket, b, unix.MSG_DONTWAIT); err != nil {
		return r, err
	}
	if _, err = binary.Decode(b, binary.NativeEndian, &r); err != nil {
		return r, err
	}
	if r.Type == unix.NLMSG_ERROR {
		negativeErrno := int32(binary.NativeEndian.Uint32(b[unix.NLMSG_HDRLEN:]))
		return r, unix.Errno(-negativeErrno)
	}
	return r, nil
}
