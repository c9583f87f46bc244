//go:build !linux || portable

package node

import "net"

func newRawConn(conn net.Conn) net.Conn { return conn }

func newRawDatagrams(conn net.PacketConn) net.PacketConn { return conn }

func notifyBeforeWait(_ net.Conn, notify func()) { notify() }
