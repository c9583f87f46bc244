package wire

import (
	"bytes"

	"gossip/internal/core/crdt"
)

// Batch collects writes for one /WRITE. The zero value is empty.
type Batch struct {
	Writes []crdt.Write

	size, lists, commas int
}

// entryOverhead is about what a write grows by when it is stored or sent to a peer, in bytes.
const entryOverhead = 256

// Add adds a write, unless the batch would exceed a size in bytes or the limits of ParseLists. An empty batch
// takes any write.
func (b *Batch) Add(w crdt.Write, maxSize int) (added bool) {
	text := AppendJSON(nil, w)
	count := func(c string) int { return bytes.Count(text, []byte(c)) }
	size := b.size + len(text) + entryOverhead
	lists, commas := b.lists+count("[")+count("{"), b.commas+count(",")+1
	const ownLists = len(`{[`) // of the request
	if len(b.Writes) > 0 && (size > maxSize || lists+ownLists > maxLists || commas > 2*maxLists) {
		return false
	}
	b.Writes, b.size, b.lists, b.commas = append(b.Writes, w), size, lists, commas
	return true
}
