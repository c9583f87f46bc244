package peercred

import (
	"net"
	"time"
)

// OwnerListener accepts the connections of this user and of root, and closes those of other users. It also accepts
// Foreign callers, since nothing is known about them. So the server still needs a secret of its own.
type OwnerListener struct{ net.Listener }

// resetDelay is far longer than a TCP reset takes on loopback. A local socket that was closed with a reset looks
// Foreign until the reset arrives.
const resetDelay = 20 * time.Millisecond

// Accept implements net.Listener.
func (l OwnerListener) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}

		who := Of(conn)
		if who == Foreign {
			time.Sleep(resetDelay)
			who = Of(conn)
		}
		if who == Owner || who == Foreign {
			return conn, nil
		}
		_ = conn.Close()
	}
}
