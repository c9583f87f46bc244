//go:build !linux || portable

package keytls

// limitRetransmission does nothing: here only idle connections notice a silent machine in time.
func limitRetransmission(uintptr) {}
