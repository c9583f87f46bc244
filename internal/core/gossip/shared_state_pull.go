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
	offered crdt.Hash     // the hash that the peer has offered last
	heardAt time.Duration // when the peer's last Offer or part arrived
	isFetch bool          // a FetchState event asked for this pull, so it runs whatever the peer offers
	refused *refusal      // nil unless there was no room for the last delta of the peer

	got      crdt.Delta    // the parts that have arrived so far
	gotBytes int64         // the size of these parts
	from     crdt.Owner    // the life of the peer that has sent the parts
	number   uint32        // the Number that the next part must have
	tries    int           // the number of requests for the next part; 0 while the pull waits for its turn
	retryAt  time.Duration // when to repeat the request

	askedAt time.Duration // when the current window was requested
	firstAt time.Duration // when the first part of the current window arrived; 0 until then
	partAt  time.Duration // when the latest part of the current window arrived; askedAt until then
}

// refusal records that there was no room for a peer's delta, so that the node does not pull again at once.
type refusal struct {
	theirs   crdt.Hash     // the peer's hash at the time of the refusal
	ourBytes int64         // the size of this node's state at the time of the refusal
	until    time.Duration // the earliest time for the next attempt
}

const (
	// refusalPause is the least time between two attempts to get a state that did not fit.
	refusalPause = 5 * time.Second
	// longRoundTrip is the round-trip time above which a larger window is worth its memory.
	longRoundTrip = 100 * time.Millisecond
)

// isWaiting reports whether the pull waits for its turn, and so has no request outstanding.
func (t *pull) isWaiting() bool { return t.tries == 0 }

// isOverdue reports whether the peer has not answered in time. The peer may be stuck, so other pulls do not wait.
func (t *pull) isOverdue() bool { return t.tries > 1 }

// isBlocked reports whether the pull waits after a refusal.
func (t *pull) isBlocked() bool { return t.refused != nil && t.isWaiting() }

// mayStart reports whether a waiting pull has a chance to succeed. After a refusal, the peer's state must have changed,
// or this node's state must have shrunk. A hash does not show that tombstones have expired, so after a long time the
// pull may start in any case.
func (s *sharedState) mayStart(n *Node, t *pull) bool {
	r := t.refused
	if r == nil || n.now() >= r.until+maxSilence {
		return true
	}
	return n.now() >= r.until && (t.offered != r.theirs || s.replica.Bytes() < r.ourBytes)
}

// stop drops the parts, and makes the pull wait for its turn again.
func (t *pull) stop() {
	t.got = crdt.Delta{}
	t.gotBytes = 0
	t.tries = 0
}

// pullFrom returns the planned or running pull from a peer, or nil.
func (s *sharedState) pullFrom(peer NodeID) *pull {
	if i := slices.IndexFunc(s.pulls, func(t *pull) bool { return t.peer == peer }); i >= 0 {
		return s.pulls[i]
	}
	return nil
}

// ensurePull returns the pull from a peer, and plans one if there is none. A pull that has already begun misses no
// news: either its last part includes the news, or the peer sends another Offer afterwards.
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
		if !t.isWaiting() && !t.isOverdue() {
			isBusy = true
		}
	}

	for _, t := range s.pulls {
		if t.isWaiting() && !isBusy && s.mayStart(n, t) {
			isEmpty := s.replica.Hash() == crdt.Hash{}
			t.got.Reset = isEmpty // an empty replica asks for everything anyway
			s.requestNext(n, t, 0)
			isBusy = true
		}
		if !t.isWaiting() {
			s.retry.Advance(n.inner(), timerStatePull, t.retryAt)
		}
	}
}

// requestNext asks for the next window. The number of the request is random, so that a Delta for an earlier life of
// this node is not mistaken for the answer.
func (s *sharedState) requestNext(n *Node, t *pull, window int) {
	t.number = n.Rand().Uint32()
	t.tries = 0
	t.askedAt = n.now()
	t.firstAt = 0
	t.partAt = n.now()
	s.request(n, t, window)
}

// repeat sends the last request again. It keeps the number, so that an answer counts however late it is. It asks for
// only one part, because on a slow link the first answer is still in flight.
func (s *sharedState) repeat(n *Node, t *pull) { s.request(n, t, 1) }

func (s *sharedState) request(n *Node, t *pull, window int) {
	t.tries++
	t.retryAt = n.now() + min(time.Duration(t.tries)*sessionTimeout, maxSessionTimeout)

	p := StatePacket{Number: t.number, Window: window, Digest: s.replica.Digest(t.got)}
	p.More = t.got.More
	n.sendState(Pull, t.peer, p)
}

// takePart adds a part to the delta of a pull, and then continues, restarts or finishes the pull.
func (s *sharedState) takePart(n *Node, t *pull, p *StatePacket) {
	hasRestarted := len(t.got.Seen) > 0 && t.from != p.From
	waited := n.now() - t.partAt

	t.from = p.From
	t.heardAt = n.now()
	t.partAt = n.now()
	t.got.Append(p.Delta)
	t.gotBytes += int64(p.Bytes())

	switch {
	case hasRestarted: // parts from two lives of the peer cannot be combined
		t.stop()
	case !t.got.Reset && s.replica.NeedsReset(crdt.Delta{Seen: p.Seen}):
		s.reset(n, t)
	case t.gotBytes > n.maxStateBytes():
		s.refuse(n, t, p.Hash)
	case p.More && p.Next != 0: // the next part follows without a request
		t.firstAt = cmp.Or(t.firstAt, n.now())
		t.number = p.Next
		t.tries = 1
		timeout := max(2*waited, sessionTimeout) // on a slow link, each part takes long
		t.retryAt = n.now() + min(timeout, maxSessionTimeout)
	case p.More:
		s.requestNext(n, t, t.nextWindow(n.now()))
	default:
		s.finish(n, t, p)
	}

	if p.More {
		s.limitParts(n)
	}
}

// nextWindow returns the StatePacket.Window for the next request. It asks for maxWindow if the round trip of the last
// window was long, and took more time than the transmission.
func (t *pull) nextWindow(now time.Duration) int {
	if t.firstAt == 0 {
		return 0
	}

	roundTrip := t.firstAt - t.askedAt
	transmission := now - t.firstAt
	if roundTrip > max(transmission, longRoundTrip) {
		return maxWindow
	}
	return 0
}

// limitParts stops pulls until PulledBytes is within the limit. It first stops the pulls whose peer has long been
// silent, and then the youngest pulls.
func (s *sharedState) limitParts(n *Node) {
	excess := n.PulledBytes() - n.maxStateBytes()
	for _, onlySilent := range []bool{true, false} {
		for _, t := range slices.Backward(s.pulls) {
			isSilent := n.now()-t.partAt > maxSessionTimeout
			mayStop := isSilent || !onlySilent
			if excess > 0 && t.gotBytes > 0 && mayStop {
				excess -= t.gotBytes
				t.stop()
			}
		}
	}
}

// reset restarts a pull, and asks for all entries.
func (s *sharedState) reset(n *Node, t *pull) {
	t.got = crdt.Delta{Reset: true}
	t.gotBytes = 0
	s.requestNext(n, t, 0)
}

// refuse gives up a delta for which there is no room. It sends an Offer, since the peer may still have room for this
// node's state.
func (s *sharedState) refuse(n *Node, t *pull, theirs crdt.Hash) {
	t.stop()
	t.offered = theirs
	t.isFetch = false
	t.refused = &refusal{theirs: theirs, ourBytes: s.replica.Bytes(), until: n.now() + refusalPause}
	s.offer(n, t.peer)
}

// finish merges a complete delta, and ends the pull.
func (s *sharedState) finish(n *Node, t *pull, last *StatePacket) {
	theirs := last.Hash
	if !s.replica.Fits(t.got, n.maxStateBytes()) {
		s.refuse(n, t, theirs)
		return
	}

	s.merge(n, t.peer, t.got)
	s.hasPulled = true
	s.noteHolder(n, last)

	// If both nodes have seen the same versions and still differ, one of them had already forgotten a deletion when an
	// older write arrived. Only a reset repairs that.
	ours := s.replica.Hash()
	if ours.Versions == theirs.Versions && ours != theirs && !t.got.Reset {
		s.reset(n, t)
		return
	}

	s.endPull(t)
	if ours != theirs || len(t.got.Seen) > 0 { // the Offer also confirms the peer's writes
		s.offer(n, t.peer)
	}
}
