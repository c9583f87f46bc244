//go:build !portable

package keytls

import "golang.org/x/sys/unix"

// limitRetransmission makes a connection break when sent data stays unacknowledged for maxSilence.
func limitRetransmission(socket uintptr) {
	ms := int(maxSilence.Milliseconds())
	_ = unix.SetsockoptInt(int(socket), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, ms)
}
