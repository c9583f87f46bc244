//go:build !linux || portable

package secure

// limitRetransmission does nothing: here only idle connections notice a silent machine in time.
func limitRetransmission(uintptr) {}
