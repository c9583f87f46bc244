package inv

import (
	"fmt"
	"time"

	"gossip/internal/core/gossip"
)

const (
	compactBlockSize = 20_000           // bytes: about 3,000 transaction IDs of 6 bytes (BIP 152)
	coreBlockTimeout = 10 * time.Minute // the least that Bitcoin Core waits for a block
)

// notes says where a run differs from Bitcoin Core.
func (c *config) notes(w gossip.Workload) (notes []string) {
	isBlock := c.typeOf(w.Size) == block
	if c.choosesBySize {
		notes = append(notes, c.sizeNote(w.Size))
	}
	if isBlock && w.Size > 2*compactBlockSize {
		notes = append(notes, "blocks are sent whole, but Bitcoin Core sends compact blocks, which are much faster; "+
			"--size 20KB --param relay=blocks approximates them")
	}
	if isBlock && (w.HasOutages || w.LosesPackets) && c.requestTimeout < coreBlockTimeout {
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

func (c *config) sizeNote(size int) string {
	if c.typeOf(size) == block {
		return fmt.Sprintf("messages of at least %d bytes are relayed as blocks, without timers; "+
			"--param relay=transactions adds the timers", c.blockSize)
	}
	return fmt.Sprintf("messages below %d bytes are relayed as transactions, which wait for timers; "+
		"--param relay=blocks omits the timers", c.blockSize)
}
