//go:build !portable

package node

import (
	"encoding/binary"
	"io"
	"net"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// rawConn is a TCP connection whose reads and writes bypass Go's scheduler. For an ordinary system call, the
// scheduler wakes another thread in case the call blocks. That takes longer than all other work on a message, and is
// needless here, because the socket is non-blocking.
type rawConn struct {
	*net.TCPConn
	conn       syscall.RawConn
	beforeWait func() // see notifyBeforeWait; may be nil
}

func newRawConn(conn net.Conn) net.Conn {
	if tcp, ok := conn.(*net.TCPConn); ok {
		if raw, err := tcp.SyscallConn(); err == nil {
			return &rawConn{TCPConn: tcp, conn: raw}
		}
	}
	return conn
}

// notifyBeforeWait arranges for notify to be called when a Read first finds no input. If conn is not a rawConn, it
// calls notify at once.
func notifyBeforeWait(conn net.Conn, notify func()) {
	if raw, ok := conn.(*rawConn); ok {
		raw.beforeWait = notify
	} else {
		notify()
	}
}

// Read implements io.Reader.
func (c *rawConn) Read(b []byte) (n int, err error) {
	waitErr := c.conn.Read(func(fd uintptr) bool {
		n, err = rawCall(syscall.SYS_READ, fd, b)
		if err == syscall.EAGAIN && c.beforeWait != nil {
			c.beforeWait()
			c.beforeWait = nil
		}
		return err != syscall.EAGAIN // false waits until the socket is readable, and tries again
	})
	if waitErr != nil {
		return 0, waitErr
	}

	if n == 0 && err == nil && len(b) > 0 {
		err = io.EOF
	}
	return n, err
}

// Write implements io.Writer.
func (c *rawConn) Write(b []byte) (written int, err error) {
	waitErr := c.conn.Write(func(fd uintptr) bool {
		for written < len(b) {
			n, callErr := rawCall(syscall.SYS_WRITE, fd, b[written:])
			if callErr == syscall.EAGAIN {
				return false // wait until the socket is writable, and try again
			}
			if callErr != nil {
				err = callErr
				break
			}
			written += n
		}
		return true
	})
	if waitErr != nil {
		err = waitErr
	}
	return written, err
}

// rawDatagrams is an IPv4 UDP socket that bypasses Go's scheduler, like rawConn. Most of an idle node's work is
// sending and receiving datagrams.
type rawDatagrams struct {
	net.PacketConn
	raw rawConn // provides Read and the file descriptor; its TCPConn is nil
}

func newRawDatagrams(conn net.PacketConn) net.PacketConn {
	udp, isUDP := conn.(*net.UDPConn)
	if !isUDP || udp.LocalAddr().(*net.UDPAddr).IP.To4() == nil {
		return conn
	}
	raw, err := udp.SyscallConn()
	if err != nil {
		return conn
	}
	return &rawDatagrams{PacketConn: conn, raw: rawConn{conn: raw}}
}

// ReadFrom implements net.PacketConn, but does not return the sender's address, which anybody can forge.
func (c *rawDatagrams) ReadFrom(b []byte) (int, net.Addr, error) {
	n, err := c.raw.Read(b)
	return n, nil, err
}

// WriteTo implements net.PacketConn. It does not wait for room in the socket's buffer, and does not report a datagram
// that could not be sent.
func (c *rawDatagrams) WriteTo(b []byte, addr net.Addr) (int, error) {
	udp := addr.(*net.UDPAddr)
	ip := udp.IP.To4()
	if ip == nil {
		return 0, syscall.EAFNOSUPPORT
	}

	bigEndianPort := []byte{byte(udp.Port >> 8), byte(udp.Port)} // the kernel expects these bytes in the field Port
	to := syscall.RawSockaddrInet4{Family: syscall.AF_INET, Port: binary.NativeEndian.Uint16(bigEndianPort)}
	copy(to.Addr[:], ip)

	return len(b), c.raw.conn.Control(func(fd uintptr) {
		_, _, _ = syscall.RawSyscall6(unix.SYS_SENDTO, fd, uintptr(unsafe.Pointer(unsafe.SliceData(b))),
			uintptr(len(b)), 0, uintptr(unsafe.Pointer(&to)), unsafe.Sizeof(to))
	})
}

// rawCall makes the system call with the given number, SYS_READ or SYS_WRITE, on the buffer b. It retries after EINTR.
// The error is a syscall.Errno.
func rawCall(number, fd uintptr, b []byte) (int, error) {
	for {
		n, _, errno := syscall.RawSyscall(number, fd,
			uintptr(unsafe.Pointer(unsafe.SliceData(b))), uintptr(len(b)))
		if errno == 0 {
			return int(n), nil
		}
		if errno != syscall.EINTR {
			return 0, errno
		}
	}
}
