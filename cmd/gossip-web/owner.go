package main

import (
	"net"

	"gossip/internal/caller"
)

// ownListener accepts only connections of this user and of root. Without it, other users of the machine could
// take the token: they can read the command line of a browser, and browsers send cookies to all ports of a
// host.
type ownListener struct{ net.Listener }

// Accept implements net.Listener.
func (l ownListener) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil || caller.Of(conn) == caller.Owner {
			return conn, err
		}
		_ = conn.Close()
	}
}
