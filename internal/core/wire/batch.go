package wire

import (
	"bytes"

	"gossip/internal/core/crdt"
)

// Batch collects writes for one /WRITE. The zero value is empty.
type Batch struct {
	Writes []crdt.Write

	size int // the estimated size of Writes in bytes, including entryOverhead

	// ParseLists limits the number of lists and of commas in a request. lists counts the opening brackets and braces in
	// the JSON of Writes. commas counts the commas in that JSON, including a separating comma after each write.
	lists, commas int
}

// entryOverhead estimates how many bytes a write grows by when it is stored or sent to a peer.
const entryOverhead = 256

// Add adds a write, unless the batch would then exceed maxSize bytes or the limits of ParseLists. An empty batch
// accepts any write.
func (b *Batch) Add(w crdt.Write, maxSize int) (added bool) {
	text := AppendJSON(nil, w)
	count := func(c string) int { return bytes.Count(text, []byte(c)) }
	size := b.size + len(text) + entryOverhead
	lists := b.lists + count("[") + count("{")
	commas := b.commas + count(",") + 1

	const requestLists = len(`{[`) // the object and the list that enclose the writes
	exceedsLimit := size > maxSize || lists+requestLists > maxLists || commas > maxCommas
	if exceedsLimit && len(b.Writes) > 0 {
		return false
	}

	b.Writes = append(b.Writes, w)
	b.size = size
	b.lists = lists
	b.commas = commas
	return true
}
