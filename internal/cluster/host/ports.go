package host

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/netip"
	"os"
	"strconv"
	"syscall"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/client"
)

// LastPort is the highest port number.
const LastPort = 65535

const (
	// firstUnprivilegedPort is the lowest port that any user may bind.
	firstUnprivilegedPort = 1024
	// firstFreePort is where the search for a free block begins, above the ports of well-known services.
	firstFreePort = 10000
	// ephemeralPort is the first port that Linux uses for outgoing connections by default. Such a connection could
	// take a node's port between two starts.
	ephemeralPort = 32768
	// nomadPort is the first port that Nomad gives to its tasks by default.
	nomadPort = 20000
	// maxBlockTries limits the search for a free block. Usually few ports are in use, so one of the first tries
	// succeeds. If they all fail, further tries are unlikely to help.
	maxBlockTries = 64
)

// A port is a bound TCP port for a node. Peers can dial it before the node runs.
type port struct {
	addr string   // host:port
	file *os.File // the TCP socket
	udp  *os.File // the UDP socket with the same port number; only for a membership
}

func (p port) close() {
	p.file.Close()
	p.udp.Close() // does nothing if it is nil
}

// bindPort binds the port of an address; port 0 takes any free port. If isShared is set, the bind succeeds even while
// the node's old process still listens on the port. Only processes of the same user can share a port in this way.
func bindPort(ctx context.Context, addr string, isShared, withUDP bool) (port, error) {
	version := ""
	if ip, err := netip.ParseAddrPort(addr); err == nil && ip.Addr().Is4() {
		version = "4" // else 0.0.0.0 would listen on every IPv6 address, too
	}

	var config net.ListenConfig
	config.SetMultipathTCP(false) // nodes dial plain TCP, so each accept would have to fall back from Multipath TCP
	if isShared {
		config.Control = func(_, _ string, socket syscall.RawConn) error { return allowSharing(socket) }
	}

	listener, err := config.Listen(ctx, "tcp"+version, addr)
	if err != nil {
		return port{}, err
	}
	defer listener.Close()
	p := port{addr: listener.Addr().String()}
	p.file, err = fileToShare(listener.(*net.TCPListener))
	if err != nil {
		return port{}, err
	}
	if !withUDP {
		return p, nil
	}

	datagrams, err := config.ListenPacket(ctx, "udp"+version, p.addr)
	if err != nil {
		p.close()
		return port{}, err
	}
	defer datagrams.Close()
	p.udp, err = fileToShare(datagrams.(*net.UDPConn))
	if err != nil {
		p.close()
		return port{}, err
	}
	return p, nil
}

// A boundSocket is a TCP listener or a UDP socket.
type boundSocket interface {
	syscall.Conn
	File() (*os.File, error)
}

// fileToShare returns a duplicate of a bound socket. The duplicate stays open when the socket is closed.
//
// fileToShare also allows other sockets to share the port, because the new process of a restarted node needs the same
// port. If sharing were allowed before the bind, the bind would succeed even if a node of another network had the port.
func fileToShare(bound boundSocket) (*os.File, error) {
	socket, err := bound.SyscallConn()
	if err != nil {
		return nil, err
	}
	if err := allowSharing(socket); err != nil {
		return nil, err
	}
	return bound.File()
}

func allowSharing(socket syscall.RawConn) (err error) {
	controlErr := socket.Control(func(fd uintptr) {
		err = unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_REUSEPORT, 1)
	})
	return cmp.Or(controlErr, err)
}

// ports are the bound ports of a launch, in the order of its nodes.
type ports []port

// close closes the ports in this process. A node that has taken over its port keeps it.
func (ps ports) close() {
	for _, p := range ps {
		p.close()
	}
}

// bindPorts binds the port origin + id for each node, or none at all, and returns the origin. With origin 0, it
// searches for a free block of ports. The search is random, so that simultaneous starts seldom try the same block.
func bindPorts(ctx context.Context, host string, origin int, ids []int, withUDP bool) (ports, int, error) {
	low, high := origin, origin // the range of the origins to try
	if origin == 0 {
		firstReserved := ephemeralStart()      // the ports from here on may be taken by others at any time
		if os.Getenv("NOMAD_ALLOC_ID") != "" { // this process is a task of Nomad
			firstReserved = min(firstReserved, nomadPort)
		}

		last := ids[len(ids)-1]
		low, high = freeRange(last, firstReserved)
		if low > high {
			return nil, 0, problem.Usagef(
				"the port range has no room for a block of %s", text.Count(last, "port")).
				WithHint("start fewer nodes")
		}
	}

	for try := 1; ; try++ {
		candidate := low + rand.IntN(high-low+1)
		bound, failedID, err := bindBlock(ctx, host, candidate, ids, withUDP)
		if err == nil {
			return bound, candidate, nil
		}

		canRetry := low != high && try < maxBlockTries && errors.Is(err, unix.EADDRINUSE)
		if !canRetry {
			return nil, 0, portError(ctx, err, address(host, candidate+failedID), failedID)
		}
	}
}

// bindBlock binds origin + id for every id. If a port cannot be bound, bindBlock closes the ports that it has bound so
// far, and returns the ID of that port's node.
func bindBlock(ctx context.Context, host string, origin int, ids []int, withUDP bool) (
	bound ports, failedID int, err error) {
	const isShared = false
	for _, id := range ids {
		p, err := bindPort(ctx, address(host, origin+id), isShared, withUDP)
		if err != nil {
			bound.close()
			return nil, id, err
		}
		bound = append(bound, p)
	}
	return bound, 0, nil
}

func address(host string, port int) string { return net.JoinHostPort(host, strconv.Itoa(port)) }

// CheckPorts refuses an origin that is negative or too high for the last node.
func CheckPorts(origin, last int) error {
	if origin < 0 || (origin > 0 && origin+last > LastPort) {
		return problem.Usagef("node %d cannot listen on port %d: the highest port is %d",
			last, origin+last, LastPort).
			WithHint(fmt.Sprintf("use --ports-origin %d or lower, or 0 to find a free block of ports",
				max(0, LastPort-last)))
	}
	return nil
}

// freeRange returns the smallest and the largest origin to try for a block of ports up to origin + last. The block is
// below the port firstReserved if it fits there, and otherwise anywhere above the privileged ports.
func freeRange(last, firstReserved int) (low, high int) {
	high = firstReserved - 1 - last
	if high >= firstFreePort {
		return firstFreePort, high
	}
	return firstUnprivilegedPort, LastPort - last
}

// ephemeralStart returns the first port that the system uses for outgoing connections.
func ephemeralStart() int {
	first := ephemeralPort
	text, _ := os.ReadFile("/proc/sys/net/ipv4/ip_local_port_range")
	_, _ = fmt.Sscan(string(text), &first) // on failure the default stays
	return first
}

// portError explains why the port of a node could not be bound.
func portError(ctx context.Context, err error, addr string, id int) error {
	_, port, _ := net.SplitHostPort(addr)
	e := &problem.Error{Kind: problem.Invalid, Err: err}
	switch {
	case errors.Is(err, unix.EADDRINUSE):
		e.Kind = problem.Busy
		e.Err = nil
		e.Text = fmt.Sprintf("port %s for node %d is in use%s", port, id, portUser(ctx, addr))
		e.Hint = "--ports-origin 0 finds free ports"
	case errors.Is(err, unix.EACCES):
		e.Text = fmt.Sprintf("no permission to listen on port %s for node %d", port, id)
		e.Hint = "--ports-origin 7000 is the default; 0 finds free ports"
	case errors.Is(err, unix.EMFILE) || errors.Is(err, unix.ENFILE):
		e.Kind = problem.Failed
		e.Text = fmt.Sprintf("bind port %s for node %d", port, id)
		e.Hint = "raise the limit of open files (ulimit -n), or start fewer nodes"
	case ctx.Err() != nil:
		return problem.Wrap(context.Cause(ctx), "bind ports")
	default:
		e.Text = fmt.Sprintf("listen on %s for node %d", addr, id)
		e.Hint = "use an address of this machine; the default is 127.0.0.1"
	}
	return e
}

// portUser returns the words " by NODE of network ..." for the node that listens on an address; "" if no node does.
func portUser(ctx context.Context, addr string) string {
	ctx, cancel := context.WithTimeout(ctx, statedir.StallTimeout())
	defer cancel()
	c, err := client.Dial(ctx, addr)
	if err != nil {
		return ""
	}
	defer c.Close()

	who := c.Identity()
	return fmt.Sprintf(" by %s of network %q (process %d)",
		text.Printable(who.Name), text.Printable(who.Network), who.PID)
}
