package ring

import (
	"slices"

	"gossip/internal/core/gossip"
)

// Tokens returns count pseudorandom positions on the ring for a node, ascending. They depend only on the
// arguments, so a node that restarts without any stored state has the same tokens. With one seed, no two nodes
// share a token.
func Tokens(seed uint64, id gossip.NodeID, count int) []uint64 {
	offset := gossip.Scramble(seed)
	tokens := make([]uint64, count)
	for k := range tokens {
		// Each pair of an ID and k gives a different input, and Scramble maps different inputs to different results.
		tokens[k] = gossip.Scramble(offset + (uint64(id) << 32) + uint64(k))
	}
	slices.Sort(tokens)
	return tokens
}
