package plumtree

import (
	"slices"
	"time"

	"gossip/protocol"
)

// election chooses the root: the origin whose messages prune and graft links.
//
// The duplicates of one origin cut each cycle of eager links once. Those of two origins cut it in two places,
// which splits the tree. So of the origins from which a node got a message within root_timeout, only the one
// with the lowest rank changes the tree. All nodes get the same messages, so they agree on it without any packets.
// If they disagree for a while, the tree can get cycles or gaps, but no message is lost.
type election struct {
	// candidates has the root, and then the origins that follow it if it stays silent. Ranks and times ascend.
	candidates     []candidate
	contestedUntil time.Duration // see isContested
}

// candidate is an origin that is the root until some time, unless one with a lower rank is.
type candidate struct {
	rank  uint32
	until time.Duration
}

// maxCandidates bounds the list, whose expected length is the logarithm of the number of origins.
const maxCandidates = 32

// rank scatters the IDs: if nodes published in the order of their ranks, no new message would be the root's.
// No two IDs have the same rank, because the factor (2^32 divided by the golden ratio) is odd.
func rank(origin protocol.NodeID) uint32 { return uint32(origin) * 0x9e3779b1 }

// observe records that the node got a new message from an origin. With the timeout 0 it does nothing, so
// every origin counts as the root.
func (el *election) observe(now, timeout time.Duration, origin protocol.NodeID) {
	if timeout == 0 {
		return
	}
	list, newest := el.candidates, candidate{rank(origin), now + timeout}
	for len(list) > 0 && list[0].until <= now {
		list = slices.Delete(list, 0, 1)
	}
	if len(list) > 0 && list[len(list)-1].rank != newest.rank {
		el.contestedUntil = list[len(list)-1].until
	}
	for len(list) > 0 && list[len(list)-1].rank >= newest.rank {
		list = list[:len(list)-1]
	}
	if len(list) < maxCandidates {
		list = append(list, newest)
	}
	el.candidates = list
}

// isRoot reports whether the messages of an origin change the tree: no candidate has a lower rank.
func (el *election) isRoot(now time.Duration, origin protocol.NodeID) bool {
	for _, c := range el.candidates {
		if c.until > now {
			return rank(origin) <= c.rank
		}
	}
	return true
}

// isContested reports whether the node got messages from several origins within root_timeout.
func (el *election) isContested(now time.Duration) bool { return now < el.contestedUntil }
