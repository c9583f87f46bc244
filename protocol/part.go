package protocol

import "gossip/internal/base/private"

// Part is a piece of a message, in an erasure code. The node does the coding, so a protocol only counts parts: it gets
// them from Env.Cut and from packets, sends them in packets whose Kind has a Part, and passes those that it has
// collected to Env.Deliver. A Part never changes, so a node may keep it, and send it on before it has the message.
//
// If a message is rebuilt from k parts, each of them has 1/k of its bytes, and counts as 1/k of a copy in the metrics
// traffic, duplicates and rmr. Like a copy, a part has its own path, and only subscribers of its topic receive it.
//
// The fault drop withholds parts, and the fault corrupt turns each into a part of the forged text. Parts of different
// texts never mix, but a protocol cannot tell them apart. A signature is checked only when the message is rebuilt. So
// even with --signed, a protocol that keeps one part for each index may keep a forged one, and discard the genuine one.
//
// Journals and reconciliations use whole messages, so a node that has restarted has no parts. Of real nodes,
// get-messages, trace and the web UI show only the path of the part that completed a message.
type Part interface {
	// Key identifies the message.
	Key() Key
	// Index is the number that the part was given in Env.Cut.
	Index() int

	private.Sealed
}
