package plumtree

import (
	"slices"
	"time"

	"gossip/protocol"
)

// election chooses the root: the origin whose messages prune and graft links.
//
// The duplicates of one origin cut each cycle of eager links once. The duplicates of two origins cut a cycle in two
// places, which splits the tree. So only one origin changes the tree: the one with the lowest rank among the origins
// from which the node got a message within root_timeout. All nodes get the same messages, so they agree on the root
// without any extra packets. If they disagree for a while, the tree can get cycles or gaps, but no message is lost.
type election struct {
	// candidates lists the root first. Each later candidate becomes the root once those before it have expired. The
	// ranks and the expiry times both ascend along the list.
	candidates []candidate

	contestedUntil time.Duration // see isContested
}

// candidate is a recent origin. The unexpired candidate with the lowest rank is the root.
type candidate struct {
	rank  uint32
	until time.Duration // when the candidate expires
}

// maxCandidates bounds election.candidates, whose expected length is the logarithm of the number of origins.
const maxCandidates = 32

// rank hashes the ID of an origin. The ID itself would be a poor rank: nodes may publish in ascending order of
// their IDs. Each new origin would then have a higher rank than the recent ones, so no new message would be from the
// root. No two IDs have the same rank, because the factor (2^32 divided by the golden ratio) is odd.
func rank(origin protocol.NodeID) uint32 { return uint32(origin) * 0x9e3779b1 }

// observe records that the node got a new message from an origin. With the timeout 0 it does nothing, so
// every origin counts as the root.
func (el *election) observe(now, timeout time.Duration, origin protocol.NodeID) {
	if timeout == 0 {
		return
	}

	// Drop the candidates that have expired.
	list := el.candidates
	for len(list) > 0 && list[0].until <= now {
		list = slices.Delete(list, 0, 1)
	}

	// If the previous message was from another origin, the root is contested until that origin's candidate expires.
	newest := candidate{rank: rank(origin), until: now + timeout}
	if len(list) > 0 {
		if previous := list[len(list)-1]; previous.rank != newest.rank {
			el.contestedUntil = previous.until
		}
	}

	// The newest candidate expires last, so a candidate with a higher rank can never become the root, and is dropped.
	// A candidate with the same rank is an older entry for the same origin.
	for len(list) > 0 && list[len(list)-1].rank >= newest.rank {
		list = list[:len(list)-1]
	}
	if len(list) < maxCandidates {
		list = append(list, newest)
	}
	el.candidates = list
}

// isRoot reports whether the messages of an origin change the tree: no unexpired candidate has a lower rank.
func (el *election) isRoot(now time.Duration, origin protocol.NodeID) bool {
	for _, c := range el.candidates {
		if c.until > now { // the first unexpired candidate has the lowest rank
			return rank(origin) <= c.rank
		}
	}
	return true
}

// isContested reports whether the node got messages from several origins within root_timeout.
func (el *election) isContested(now time.Duration) bool { return now < el.contestedUntil }
