package peercred

import (
	"net"
	"time"
)

// OwnerListener accepts the connections of this user and of root, and closes those of other users. It also accepts
// Foreign callers, since nothing is known about them. So the server still needs a secret of its own.
type OwnerListener struct{ net.Listener }

// resetDelay is how long Accept waits before it checks a Foreign caller again. A local socket that was closed with a
// TCP reset looks Foreign until the reset arrives. The delay is far longer than a reset takes on loopback.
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
