package gossipsub

import (
	"fmt"

	"gossip/internal/core/gossip"
)

// The default limits of go-libp2p-pubsub, which this package does not have.
const (
	libraryQueue   = 32      // packets that wait for one peer
	libraryMaxSize = 1 << 20 // bytes of a packet
)

const outboundRule = library + " refuses a d_out that is not below both d_low and d/2, rounded down"

// mostOutbound returns the largest d_out that the library accepts, or -1.
func mostOutbound(d, dLow int) int { return min(d/2, dLow) - 1 }

func (c *config) paramNote() string {
	if c.dHigh > 0 && c.dOut > mostOutbound(c.d, c.dLow) { // it accepts a node without any mesh
		return outboundRule
	}
	return ""
}

func (c *config) notes(w gossip.Workload) (notes []string) {
	if w.Backlog(c.secondsPerCopy(w)) > libraryQueue {
		notes = append(notes, fmt.Sprintf("this load can queue more than %d messages for a peer; %s drops the "+
			"excess, and the model does not, so real coverage can be lower", libraryQueue, library))
	}
	if w.Size >= libraryMaxSize {
		notes = append(notes, library+" drops messages of 1 MiB or more, unless the application raises that limit")
	}
	if w.ChangesTexts {
		notes = append(notes, "a node keeps its first copy, even a changed one; Ethereum validates the content "+
			"and rejects such copies, which --signed models")
	}
	return notes
}

// secondsPerCopy estimates the time that a message takes on a link of the slowest node, whose mesh shares its upload.
func (c *config) secondsPerCopy(w gossip.Workload) (seconds float64) {
	const headerBytes = 40
	bytes, links := float64(w.Size+headerBytes), min(float64(c.d+c.dHigh)/2, w.Degree)
	if c.floodPublish {
		links = w.Degree
	}
	if w.Upload > 0 {
		seconds = links * bytes / float64(w.Upload)
	}
	if w.Bandwidth > 0 {
		seconds = max(seconds, bytes/float64(w.Bandwidth))
	}
	return seconds
}
