package catalog

import (
	"fmt"
	"time"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// This file has gossip.Extension.Notes of the protocols that import only package protocol. The notes compare a model
// with its real system, so they would not hold for a user's variant.

func rumorNotes(v protocol.Values, w gossip.Workload) []string {
	if v.Bool("feedback") && w.LosesPackets {
		return []string{"lost feedback makes nodes spread a message longer, so packet loss increases coverage"}
	}
	return nil
}

// The default limits of go-libp2p-pubsub, which gossipsub does not have.
const (
	library        = "go-libp2p-pubsub"
	libraryQueue   = 32      // packets that wait for one peer
	libraryMaxSize = 1 << 20 // bytes of a packet
)

func gossipsubNotes(v protocol.Values, w gossip.Workload) (notes []string) {
	if w.Backlog(secondsPerCopy(v, w)) > libraryQueue {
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
func secondsPerCopy(v protocol.Values, w gossip.Workload) (seconds float64) {
	const headerBytes = 40
	bytes, links := float64(w.Size+headerBytes), min(float64(v.Int("d")+v.Int("d_high"))/2, w.Degree)
	if v.Bool("flood_publish") {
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

const (
	compactBlockSize = 20_000           // bytes: about 3,000 transaction IDs of 6 bytes (BIP 152)
	coreBlockTimeout = 10 * time.Minute // the least that Bitcoin Core waits for a block
)

// invNotes says where a run differs from Bitcoin Core.
func invNotes(v protocol.Values, w gossip.Workload) (notes []string) {
	isBlock := v.Choice("relay") == "blocks"
	if v.Choice("relay") == "auto" {
		isBlock = w.Size >= v.Int("block_size")
		notes = append(notes, sizeNote(isBlock, v.Int("block_size")))
	}
	if isBlock && w.Size > 2*compactBlockSize {
		notes = append(notes, "blocks are sent whole, but Bitcoin Core sends compact blocks, which are much faster; "+
			"--size 20KB --param relay=blocks approximates them")
	}
	if isBlock && (w.HasOutages || w.LosesPackets) && v.Duration("request_timeout") < coreBlockTimeout {
		notes = append(notes, "Bitcoin Core waits longer for a requested block; use --param request_timeout=10m")
	}
	if w.HasOutages {
		notes = append(notes, "a lost announcement is not repeated; in Bitcoin Core, nodes fetch missed blocks, and "+
			"an origin announces its transaction again every 10 to 15 minutes until a peer requests it")
	}
	if w.ChangesTexts {
		notes = append(notes, "a node keeps its first copy, even a changed one; Bitcoin Core validates the content "+
			"and rejects such copies, which --signed models")
	}
	return notes
}

func sizeNote(isBlock bool, blockSize int) string {
	if isBlock {
		return fmt.Sprintf("messages of at least %d bytes are relayed as blocks, without timers; "+
			"--param relay=transactions adds the timers", blockSize)
	}
	return fmt.Sprintf("messages below %d bytes are relayed as transactions, which wait for timers; "+
		"--param relay=blocks omits the timers", blockSize)
}
