package gossip

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/crdt"
)

// pull is the transfer of one delta from a peer.
type pull struct {
	peer    NodeID
	offered crdt.Hash     // by the peer, lately
	heardAt time.Duration // of its last offer or part
	isFetch bool          // a FetchState event asked for it, whatever the peer offers
	refused *refusal      // nil unless the last delta of the peer found no room

	got      crdt.Delta // the parts so far
	gotBytes int64
	from     crdt.Owner // the life of the peer that has sent them
	number   uint32     // that the next part must have
	tries    int        // to get that part
	retryAt  time.Duration

	askedAt time.Duration // for the current window
	firstAt time.Duration // when its first part came; 0 before
	partAt  time.Duration // when the last part came, or askedAt
}

// refusal is why a node does not pull from a peer again at once.
type refusal struct {
	theirs   crdt.Hash
	ourBytes int64
	until    time.Duration
}

const (
	// refusalPause is the least time between two attempts to get a state that did not fit.
	refusalPause = 5 * time.Second
	// longRoundTrip is from which round trip on a larger window is worth its memory.
	longRoundTrip = 100 * time.Millisecond
)

func (t *pull) isWaiting() bool { return t.tries == 0 }

// isOverdue reports whether the peer has not answered in time. It may be stuck, so other pulls do not wait.
func (t *pull) isOverdue() bool { return t.tries > 1 }

func (t *pull) isBlocked() bool { return t.refused != nil && t.isWaiting() }

// mayStart reports whether a waiting pull can succeed: after a refusal, one of the two states must have
// changed. A hash does not show that tombstones have expired, so it also tries again after a long time.
func (s *sharedState) mayStart(n *Node, t *pull) bool {
	r := t.refused
	if r == nil || n.now() >= r.until+maxSilence {
		return true
	}
	return n.now() >= r.until && (t.offered != r.theirs || s.replica.Bytes() < r.ourBytes)
}

// stop drops the parts, and makes the pull wait for its turn again.
func (t *pull) stop() { t.got, t.gotBytes, t.tries = crdt.Delta{}, 0, 0 }

func (s *sharedState) pullFrom(peer NodeID) *pull {
	if i := slices.IndexFunc(s.pulls, func(t *pull) bool { return t.peer == peer }); i >= 0 {
		return s.pulls[i]
	}
	return nil
}

// ensurePull plans a pull from a peer unless there is one. If that has begun, either its last part has all
// news, or another offer follows it.
func (s *sharedState) ensurePull(peer NodeID) *pull {
	if s.pullFrom(peer) == nil {
		s.pulls = append(s.pulls, &pull{peer: peer})
	}
	return s.pullFrom(peer)
}

func (s *sharedState) endPull(t *pull) {
	s.pulls = slices.DeleteFunc(s.pulls, func(other *pull) bool { return other == t })
}

// runPulls repeats the requests that got no answer, and starts the next pull unless one is under way.
func (s *sharedState) runPulls(n *Node) {
	isNeedless := func(t *pull) bool { return t.isWaiting() && !t.isFetch && t.offered == s.replica.Hash() }
	s.pulls = slices.DeleteFunc(s.pulls, isNeedless)
	isBusy := false
	for _, t := range s.pulls {
		if !t.isWaiting() && t.retryAt <= n.now() {
			s.repeat(n, t)
		}
		isBusy = isBusy || !t.isWaiting() && !t.isOverdue()
	}
	for _, t := range s.pulls {
		if t.isWaiting() && !isBusy && s.mayStart(n, t) {
			t.got.Reset = s.replica.Hash() == crdt.Hash{} // an empty replica asks for everything anyway
			s.requestNext(n, t, 0)
			isBusy = true
		}
		if !t.isWaiting() {
			s.retry.Advance(n.inner(), timerStatePull, t.retryAt)
		}
	}
}

// requestNext draws the number, so that a delta for an earlier life of this node is not taken for the answer.
func (s *sharedState) requestNext(n *Node, t *pull, window int) {
	t.number, t.tries = n.Rand().Uint32(), 0
	t.askedAt, t.firstAt, t.partAt = n.now(), 0, n.now()
	s.request(n, t, window)
}

// repeat keeps the number, so that an answer counts however late it is. It asks for only one part, because on
// a slow link the first answer is still in flight.
func (s *sharedState) repeat(n *Node, t *pull) { s.request(n, t, 1) }

func (s *sharedState) request(n *Node, t *pull, window int) {
	t.tries++
	t.retryAt = n.now() + min(time.Duration(t.tries)*sessionTimeout, maxSessionTimeout)
	p := StatePacket{Number: t.number, Window: window, Digest: s.replica.Digest(t.got)}
	p.More = t.got.More
	n.sendState(Pull, t.peer, p)
}

func (s *sharedState) takePart(n *Node, t *pull, p *StatePacket) {
	isSameLife := len(t.got.Seen) == 0 || t.from == p.From
	waited := n.now() - t.partAt
	t.from, t.heardAt, t.partAt = p.From, n.now(), n.now()
	t.got.Append(p.Delta)
	t.gotBytes += int64(p.Bytes())
	switch {
	case !isSameLife:
		t.stop()
	case !t.got.Reset && s.replica.NeedsReset(crdt.Delta{Seen: p.Seen}):
		s.reset(n, t)
	case t.gotBytes > n.maxStateBytes():
		s.refuse(n, t, p.Hash)
	case p.More && p.Next != 0:
		t.firstAt = cmp.Or(t.firstAt, n.now())
		t.number, t.tries = p.Next, 1
		t.retryAt = n.now() + min(max(2*waited, sessionTimeout), maxSessionTimeout) // the link may be narrow
	case p.More:
		s.requestNext(n, t, t.nextWindow(n.now()))
	default:
		s.finish(n, t, p)
	}
	if p.More {
		s.limitParts(n)
	}
}

// nextWindow asks for more at once if the wait for the last window was longer than its transmission.
func (t *pull) nextWindow(now time.Duration) int {
	if t.firstAt != 0 && t.firstAt-t.askedAt > max(now-t.firstAt, longRoundTrip) {
		return maxWindow
	}
	return 0
}

// limitParts stops pulls until the parts of all fit into the limit: first those whose peer has long been
// silent, and then the youngest.
func (s *sharedState) limitParts(n *Node) {
	excess := n.PulledBytes() - n.maxStateBytes()
	for _, onlySilent := range []bool{true, false} {
		for _, t := range slices.Backward(s.pulls) {
			if excess > 0 && t.gotBytes > 0 && (!onlySilent || n.now()-t.partAt > maxSessionTimeout) {
				excess -= t.gotBytes
				t.stop()
			}
		}
	}
}

// reset begins a pull again, and asks for all entries.
func (s *sharedState) reset(n *Node, t *pull) {
	t.got, t.gotBytes = crdt.Delta{Reset: true}, 0
	s.requestNext(n, t, 0)
}

// refuse gives up a delta for which there is no room. The peer may still have room for this node's state.
func (s *sharedState) refuse(n *Node, t *pull, theirs crdt.Hash) {
	t.stop()
	t.offered, t.isFetch = theirs, false
	t.refused = &refusal{theirs: theirs, ourBytes: s.replica.Bytes(), until: n.now() + refusalPause}
	s.offer(n, t.peer)
}

// finish merges a complete delta. If both nodes have seen the same and still differ, one of them had
// forgotten a deletion when an older write came.
func (s *sharedState) finish(n *Node, t *pull, last *StatePacket) {
	theirs := last.Hash
	if !s.replica.Fits(t.got, n.maxStateBytes()) {
		s.refuse(n, t, theirs)
		return
	}
	s.merge(n, t.peer, t.got)
	s.hasPulled = true
	s.noteHolder(n, last)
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
