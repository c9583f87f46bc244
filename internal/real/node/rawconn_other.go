//go:build !linux || portable

package node

import "net"

// This build uses the connections of package net unchanged. rawconn_linux.go describes these functions.

func newRawConn(conn net.Conn) net.Conn { return conn }

func newRawDatagrams(conn net.PacketConn) net.PacketConn { return conn }

// notifyBeforeWait cannot tell when a read would block, so Node.admit does not wait for the first request. A burst of
// clients that exceeds the limits of a node can therefore be refused, whereas on Linux it waits.
func notifyBeforeWait(_ net.Conn, notify func()) { notify() }
