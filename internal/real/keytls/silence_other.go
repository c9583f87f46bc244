//go:build !linux || portable

package keytls

// limitRetransmission does nothing on this system. So a silent machine is noticed within maxSilence only if the
// connection is idle, in which case the keep-alive probes go unanswered.
func limitRetransmission(uintptr) {}
