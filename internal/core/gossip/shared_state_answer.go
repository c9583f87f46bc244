package gossip

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/crdt"
)

// transfer is an outgoing delta for which a peer needs several requests. All its parts come from one snapshot, so the
// transfer ends even if the state keeps changing. It is safe to drop the snapshot at any time: the transfer continues
// from a later snapshot, whose parts are consistent with the parts that were already sent.
type transfer struct {
	peer     NodeID
	snapshot *crdt.Replica
	usedAt   time.Duration // when the peer last sent a request
	isSent   bool          // the whole delta has been sent; the snapshot stays in case the last part gets lost
}

// The window is the size of the answer to one Pull, as a multiple of ArenaConfig.Budget. The answer consists of parts,
// which are Delta packets of at most one budget each.
const (
	firstWindow = 16 // the default; it fills a tenth of an outbox
	maxWindow   = 64 // for links whose latency limits the throughput
)

// answer replies to a Pull with the next parts of a delta.
func (s *sharedState) answer(n *Node, peer NodeID, request *StatePacket) {
	if !request.More { // the peer begins a new delta
		s.endTransfer(peer)
	}

	i := slices.IndexFunc(s.transfers, func(t *transfer) bool { return t.peer == peer })
	if i < 0 {
		// There is no transfer yet, so answer from the current state. Take a snapshot only if more parts remain.
		hasMore := s.sendWindow(n, peer, s.replica, request)
		if hasMore {
			t := &transfer{peer: peer, snapshot: s.replica.Clone(), usedAt: n.now()}
			s.transfers = append(s.transfers, t)
		}
		return
	}

	t := s.transfers[i]
	t.usedAt = n.now()
	hasMore := s.sendWindow(n, peer, t.snapshot, request)
	t.isSent = !hasMore
	if t.isSent && t.snapshot.Hash() != s.replica.Hash() { // the peer lacks what has changed since the snapshot
		s.offer(n, peer)
	}
}

// sendWindow sends parts until the window is full, and reports whether more remain. Each part names the Number of the
// next part, so that the peer cannot mix up the parts of two answers.
func (s *sharedState) sendWindow(n *Node, peer NodeID, source *crdt.Replica, request *StatePacket) bool {
	budget := cmp.Or(n.arena.cfg.Budget, DefaultBudget)
	window := cmp.Or(request.Window, firstWindow)
	window = min(max(window, 1), maxWindow)

	// One budget is reserved for the last part of the window. room is the number of bytes left for the other parts.
	room := (window - 1) * budget

	part := StatePacket{Number: request.Number, Hash: source.Hash(), From: source.Self().Owner}
	digest := slices.Clone(request.Digest)
	for {
		part.Delta = source.Delta(digest, budget)
		if !part.More || room <= 0 { // this is the last part of the window
			part.Next = 0
			n.sendState(Delta, peer, part)
			return part.More
		}

		part.Next = n.Rand().Uint32() | 1 // never 0, which means that no part follows
		room -= part.EncodedBytes()
		n.sendState(Delta, peer, part)

		part.Number = part.Next
		digest = append(digest, part.Seen...) // the next part leaves out what this part has covered
	}
}

// endTransfer drops the snapshot for a peer.
func (s *sharedState) endTransfer(peer NodeID) {
	s.transfers = slices.DeleteFunc(s.transfers, func(t *transfer) bool { return t.peer == peer })
}

// endSentTransfer drops the snapshot for a peer if the last part has been sent.
func (s *sharedState) endSentTransfer(peer NodeID) {
	s.transfers = slices.DeleteFunc(s.transfers, func(t *transfer) bool { return t.peer == peer && t.isSent })
}

// limitSnapshots drops the stale snapshots; see IsStale. It never drops the oldest snapshot, transfers[0], so that
// every transfer eventually completes.
func (s *sharedState) limitSnapshots(n *Node) {
	if len(s.transfers) > 1 {
		// DeleteFunc works in place, so the transfers that it keeps follow transfers[0].
		kept := slices.DeleteFunc(s.transfers[1:], func(t *transfer) bool { return n.IsStale(t.snapshot) })
		s.transfers = s.transfers[:1+len(kept)]
	}
}

// IsStale reports whether a snapshot of the shared state may hold too much memory, and should be dropped. A snapshot
// keeps entries in memory after the state has replaced them. These entries may take half the size of the state or
// 32 MiB, whichever is more, but at most half of the store limit. Without a store limit, no snapshot is stale.
func (n *Node) IsStale(snapshot *crdt.Replica) bool {
	usage := n.State().Usage()
	limit := n.arena.admission.Store
	if limit <= 0 {
		return false
	}

	replaced := usage.Removed - snapshot.Usage().Removed
	allowed := max(usage.Total/2, 32<<20)
	allowed = min(allowed, limit/2)
	return replaced > allowed
}
