//go:build !linux || portable

package keytls

// limitRetransmission does nothing on this system. So only an idle connection, through its keep-alive probes, notices
// a silent machine within maxSilence.
func limitRetransmission(uintptr) {}
