//go:build !linux || portable

package node

import "net"

// This build uses the connections of package net unchanged. rawconn_linux.go describes these functions.

func newRawConn(conn net.Conn) net.Conn { return conn }

func newRawDatagrams(conn net.PacketConn) net.PacketConn { return conn }

func notifyBeforeWait(_ net.Conn, notify func()) { notify() }
