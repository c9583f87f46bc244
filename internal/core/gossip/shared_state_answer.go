package gossip

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/crdt"
)

// transfer is a delta that takes a peer several requests. All its parts come from one snapshot, so that it
// ends however fast the state changes. A snapshot may be dropped at any time: the parts of a later one fit
// to those before.
type transfer struct {
	peer     NodeID
	snapshot *crdt.Replica
	usedAt   time.Duration
	isSent   bool // the last part, too; it may get lost
}

// The window is the size of the answer to one Pull, in budgets.
const (
	firstWindow = 16 // fills a tenth of an outbox
	maxWindow   = 64 // for links whose latency limits the throughput
)

// answer sends the next parts of a delta. Each names the number of the one that follows, so that the parts of
// two answers cannot be mixed.
func (s *sharedState) answer(n *Node, peer NodeID, request *StatePacket) {
	if !request.More {
		s.endTransfer(peer, false)
	}
	i := slices.IndexFunc(s.transfers, func(t *transfer) bool { return t.peer == peer })
	if i < 0 {
		if s.sendWindow(n, peer, s.replica, request) {
			t := &transfer{peer: peer, snapshot: s.replica.Clone(), usedAt: n.now()}
			s.transfers = append(s.transfers, t)
		}
		return
	}
	t := s.transfers[i]
	t.usedAt, t.isSent = n.now(), !s.sendWindow(n, peer, t.snapshot, request)
	if t.isSent && t.snapshot.Hash() != s.replica.Hash() {
		s.offer(n, peer)
	}
}

// sendWindow sends parts until the window is full, and reports whether more remain.
func (s *sharedState) sendWindow(n *Node, peer NodeID, source *crdt.Replica, request *StatePacket) bool {
	budget := cmp.Or(n.arena.cfg.Budget, DefaultBudget)
	room := (min(max(cmp.Or(request.Window, firstWindow), 1), maxWindow) - 1) * budget // after the next part
	part := StatePacket{Next: request.Number, Hash: source.Hash(), From: source.Self().Owner}
	digest := slices.Clone(request.Digest)
	for {
		part.Delta, part.Number, part.Next = source.Delta(digest, budget), part.Next, 0
		if part.More && room > 0 {
			part.Next, room = n.Rand().Uint32()|1, room-part.EncodedBytes()
		}
		n.sendState(Delta, peer, part)
		if part.Next == 0 {
			return part.More
		}
		digest = append(digest, part.Seen...)
	}
}

// endTransfer drops the snapshot for a peer; if ifSent is set, only after its last part.
func (s *sharedState) endTransfer(peer NodeID, ifSent bool) {
	s.transfers = slices.DeleteFunc(s.transfers, func(t *transfer) bool {
		return t.peer == peer && (t.isSent || !ifSent)
	})
}

// limitSnapshots bounds the replaced entries that snapshots keep in memory. It spares the oldest, so that
// every transfer ends in its turn.
func (s *sharedState) limitSnapshots(n *Node) {
	if len(s.transfers) > 1 {
		others := slices.DeleteFunc(s.transfers[1:], func(t *transfer) bool { return n.IsStale(t.snapshot) })
		s.transfers = s.transfers[:1+len(others)]
	}
}

// IsStale reports whether a clone of the shared state may keep too many replaced entries in memory: more than
// half of the state and 32 MiB, or more than half of the store limit.
func (n *Node) IsStale(snapshot *crdt.Replica) bool {
	now, limit := n.State().Usage(), n.arena.admission.Store
	return limit > 0 && now.Removed-snapshot.Usage().Removed > min(max(now.Total, 64<<20), limit)/2
}
