package caller

import "net"

// OwnerListener accepts only connections of this user and of root, and closes all others.
type OwnerListener struct{ net.Listener }

// Accept implements net.Listener.
func (l OwnerListener) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil || Of(conn) == Owner {
			return conn, err
		}
		_ = conn.Close()
	}
}
