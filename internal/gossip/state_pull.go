package gossip

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/crdt"
)

// pull is the transfer of one delta from a peer.
type pull struct {
	peer    NodeID
	offered crdt.Hash  // by the peer, lately
	isFetch bool       // a FetchState event asked for it, whatever the peer offers
	got     crdt.Delta // the parts so far
	from    crdt.Owner // the life of the peer that has sent them
	number  uint32     // that the next part must have
	tries   int        // to get that part
	retryAt time.Duration
}

func (t *pull) isWaiting() bool { return t.tries == 0 }

// isOverdue reports whether the peer has not answered in time. It may be stuck, so other pulls do not wait.
func (t *pull) isOverdue() bool { return t.tries > 1 }

func (s *sharing) pullFrom(peer NodeID) *pull {
	if i := slices.IndexFunc(s.pulls, func(t *pull) bool { return t.peer == peer }); i >= 0 {
		return s.pulls[i]
	}
	return nil
}

// ensurePull plans a pull from a peer unless there is one. If that has begun, its last part will have all
// news.
func (s *sharing) ensurePull(peer NodeID) *pull {
	if s.pullFrom(peer) == nil {
		s.pulls = append(s.pulls, &pull{peer: peer})
	}
	return s.pullFrom(peer)
}

func (s *sharing) endPull(t *pull) {
	s.pulls = slices.DeleteFunc(s.pulls, func(other *pull) bool { return other == t })
}

// runPulls repeats the requests that got no answer, and starts the next pull unless one is under way.
func (s *sharing) runPulls(n *Node) {
	isNeedless := func(t *pull) bool { return t.isWaiting() && !t.isFetch && t.offered == s.replica.Hash() }
	s.pulls = slices.DeleteFunc(s.pulls, isNeedless)
	isBusy := false
	for _, t := range s.pulls {
		if !t.isWaiting() && t.retryAt <= n.now() {
			s.request(n, t)
		}
		isBusy = isBusy || !t.isWaiting() && !t.isOverdue()
	}
	for _, t := range s.pulls {
		if t.isWaiting() && !isBusy {
			t.got.Reset = s.replica.Hash() == crdt.Hash{} // an empty replica asks for everything anyway
			s.requestNext(n, t)
			isBusy = true
		}
		if !t.isWaiting() {
			s.retry.advance(n, timerPull, t.retryAt)
		}
	}
}

// requestNext draws the number, so that a delta for an earlier life of this node is not taken for the answer.
func (s *sharing) requestNext(n *Node, t *pull) {
	t.number, t.tries = n.random().Uint32(), 0
	s.request(n, t)
}

// request keeps the number, so that an answer counts however late it is.
func (s *sharing) request(n *Node, t *pull) {
	t.tries++
	t.retryAt = n.now() + min(time.Duration(t.tries)*sessionTimeout, maxSessionTimeout)
	n.sendState(Pull, t.peer, StatePacket{Number: t.number, Digest: s.replica.Digest(t.got)})
}

// answer sends the next parts of a delta. Each names the number of the one that follows, so that the parts of
// two answers cannot be mixed.
func (s *sharing) answer(n *Node, peer NodeID, request *StatePacket) {
	budget := cmp.Or(n.store.shared.cfg.Budget, DefaultBudget)
	part := StatePacket{Next: request.Number, Hash: s.replica.Hash(), From: s.replica.Self().Owner}
	digest := slices.Clone(request.Digest)
	for count := 1; count == 1 || part.Next != 0; count++ {
		part.Delta, part.Number, part.Next = s.replica.Delta(digest, budget), part.Next, 0
		if part.More && count < partsAtOnce {
			part.Next = n.random().Uint32() | 1
		}
		n.sendState(Delta, peer, part)
		for _, row := range part.Seen {
			digest = append(digest, row.ID)
		}
	}
}

func (s *sharing) takePart(n *Node, t *pull, p *StatePacket) {
	isSameLife := len(t.got.Seen) == 0 || t.from == p.From
	t.from = p.From
	t.got.Append(p.Delta)
	switch {
	case !isSameLife:
		s.endPull(t)
	case s.replica.NeedsReset(t.got):
		s.reset(n, t)
	case p.More && p.Next != 0:
		t.number, t.tries, t.retryAt = p.Next, 1, n.now()+sessionTimeout
	case p.More:
		s.requestNext(n, t)
	default:
		s.finish(n, t, p.Hash)
	}
}

// reset begins a pull again, and asks for all entries.
func (s *sharing) reset(n *Node, t *pull) {
	t.got = crdt.Delta{Reset: true}
	s.requestNext(n, t)
}

// finish merges a complete delta. If both nodes have seen the same and still differ, one of them had
// forgotten a deletion when an older write came.
func (s *sharing) finish(n *Node, t *pull, theirs crdt.Hash) {
	s.merge(n, t.peer, t.got)
	s.hasPulled = true
	s.noteHash(n, theirs)
	ours := s.replica.Hash()
	if ours.Versions == theirs.Versions && ours != theirs && !t.got.Reset {
		s.reset(n, t)
		return
	}
	s.endPull(t)
	if ours != theirs || len(t.got.Seen) > 0 { // it also confirms the writes of the peer
		s.offer(n, t.peer)
	}
}
