//go:build unix

package testenv

import (
	"errors"
	"math/rand/v2"
	"net"
	"net/netip"
	"syscall"
	"testing"
)

// ReservedPorts is the number of ports that ReservePorts reserves.
const ReservedPorts = 31

// The blocks lie between the privileged ports and 7000, the default of --ports-origin. Nothing chooses a port there by
// itself: --ports-origin 0 searches from 10000 upwards, and the kernel assigns ports from 32768 upwards.
const (
	firstOrigin = 1024
	blockSize   = 1 + ReservedPorts // the origin comes first
	blockCount  = (7000 - firstOrigin) / blockSize
)

// ReservePorts reserves the ports origin+1 to origin+ReservedPorts until the test ends, and returns the origin. No test
// of any process takes these ports meanwhile, even while nothing is bound to them.
//
// A test needs it if a process ends and a later one must get the same port, as after a crash or for --resume. A port
// that was merely free at the start may belong to another test by then.
func ReservePorts(t testing.TB) (origin int) {
	t.Helper()
	Until(t, func() error { // other tests may hold all blocks
		for _, block := range rand.Perm(blockCount) {
			origin = firstOrigin + block*blockSize
			if lock, err := lockBlock(origin); err == nil {
				t.Cleanup(func() { _ = lock.Close() })
				return nil
			}
		}
		return errors.New("no block of ports below 7000 is free")
	})
	return origin
}

// lockBlock listens on the origin, which is the port of no node. The listener is a lock that all processes see, and
// that ends with its process. lockBlock fails if another test has the block, or if any of its ports is in use.
func lockBlock(origin int) (net.Listener, error) {
	lock, err := net.Listen("tcp4", loopback(origin).String())
	if err != nil {
		return nil, err
	}

	for port := origin + 1; port <= origin+ReservedPorts; port++ {
		addr := loopback(port)
		if err := errors.Join(tryBind(syscall.SOCK_STREAM, addr), tryBind(syscall.SOCK_DGRAM, addr)); err != nil {
			_ = lock.Close()
			return nil, err
		}
	}
	return lock, nil
}

func loopback(port int) netip.AddrPort {
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), uint16(port))
}
