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

// rawConn is a TCP connection that reads and writes without telling Go's scheduler. The scheduler would wake
// a thread of its own for each system call, in case the call blocks. That took longer than all other work on
// a message. These calls never block.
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

// notifyBeforeWait has notify called when a Read first finds no input, or at once if conn cannot tell that.
func notifyBeforeWait(conn net.Conn, notify func()) {
	if raw, ok := conn.(*rawConn); ok {
		raw.beforeWait = notify
	} else {
		notify()
	}
}

// Read implements io.Reader.
func (c *rawConn) Read(b []byte) (n int, err error) {
	closed := c.conn.Read(func(fd uintptr) bool {
		n, err = rawCall(syscall.SYS_READ, fd, b)
		if err == syscall.EAGAIN && c.beforeWait != nil {
			c.beforeWait()
			c.beforeWait = nil
		}
		return err != syscall.EAGAIN
	})
	if closed != nil {
		return 0, closed
	}
	if n == 0 && err == nil && len(b) > 0 {
		err = io.EOF
	}
	return n, err
}

// Write implements io.Writer.
func (c *rawConn) Write(b []byte) (written int, err error) {
	closed := c.conn.Write(func(fd uintptr) bool {
		for written < len(b) && err == nil {
			var n int
			n, err = rawCall(syscall.SYS_WRITE, fd, b[written:])
			written += n
		}
		if err == syscall.EAGAIN {
			err = nil
			return false
		}
		return true
	})
	if closed != nil {
		err = closed
	}
	return written, err
}

// rawDatagrams is the same for a UDP socket of IPv4. An idle node does little else than use it.
type rawDatagrams struct {
	net.PacketConn
	raw rawConn // only to read
}

func newRawDatagrams(conn net.PacketConn) net.PacketConn {
	if udp, ok := conn.(*net.UDPConn); ok && udp.LocalAddr().(*net.UDPAddr).IP.To4() != nil {
		if raw, err := udp.SyscallConn(); err == nil {
			return &rawDatagrams{conn, rawConn{conn: raw}}
		}
	}
	return conn
}

// ReadFrom implements net.PacketConn, without the sender's address: anybody can forge that.
func (c *rawDatagrams) ReadFrom(b []byte) (int, net.Addr, error) {
	n, err := c.raw.Read(b)
	return n, nil, err
}

// WriteTo implements net.PacketConn. It does not wait for room, and does not say if the datagram is lost.
func (c *rawDatagrams) WriteTo(b []byte, addr net.Addr) (int, error) {
	udp := addr.(*net.UDPAddr)
	to := syscall.RawSockaddrInet4{Family: syscall.AF_INET,
		Port: binary.NativeEndian.Uint16([]byte{byte(udp.Port >> 8), byte(udp.Port)})}
	if copy(to.Addr[:], udp.IP.To4()) == 0 {
		return 0, syscall.EAFNOSUPPORT
	}
	return len(b), c.raw.conn.Control(func(fd uintptr) {
		_, _, _ = syscall.RawSyscall6(unix.SYS_SENDTO, fd, uintptr(unsafe.Pointer(unsafe.SliceData(b))),
			uintptr(len(b)), 0, uintptr(unsafe.Pointer(&to)), unsafe.Sizeof(to))
	})
}

// rawCall reads into b, or writes b. The error is a syscall.Errno.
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
