package gossip

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/crdt"
)

// pull is one incoming delta. It is first planned, and waits for its turn. Then the node requests the delta from the
// peer, which sends it in parts, one window of parts for each request.
type pull struct {
	peer    NodeID
	offered crdt.Hash     // the hash that the peer has offered last
	heardAt time.Duration // when the peer's last Offer or part arrived
	isFetch bool          // a FetchState event asked for this pull, so it runs whatever the peer offers
	refused *refusal      // nil unless there was no room for the last delta of the peer

	got      crdt.Delta    // the parts that have arrived so far
	gotBytes int64         // the size of these parts
	from     crdt.Owner    // the StatePacket.From of the parts, which shows whether the peer has restarted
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
	// defaultWindow is the value of StatePacket.Window that stands for firstWindow.
	defaultWindow = 0
)

// isQueued reports whether the pull waits for its turn, and so has no request outstanding.
func (pl *pull) isQueued() bool { return pl.tries == 0 }

// isOverdue reports whether the peer has not answered in time, so that the request was repeated. The peer may be stuck,
// so other pulls do not wait for this one.
func (pl *pull) isOverdue() bool { return pl.tries > 1 }

// isBlocked reports whether the pull waits after a refusal.
func (pl *pull) isBlocked() bool { return pl.refused != nil && pl.isQueued() }

// mayStart reports whether a queued pull has a chance to succeed. Without a refusal, it always has. After a refusal,
// the pull waits for refusalPause, and then until the peer's hash has changed or this node's state has shrunk. It waits
// at most maxSilence for such a change, because expiring tombstones shrink the peer's state without changing its hash.
func (s *sharedState) mayStart(n *Node, pl *pull) bool {
	r := pl.refused
	if r == nil || n.now() >= r.until+maxSilence {
		return true
	}
	return n.now() >= r.until && (pl.offered != r.theirs || s.replica.Bytes() < r.ourBytes)
}

// stop drops the parts, and makes the pull wait for its turn again.
func (pl *pull) stop() {
	pl.got = crdt.Delta{}
	pl.gotBytes = 0
	pl.tries = 0
}

// findPull returns the planned or running pull from a peer, or nil.
func (s *sharedState) findPull(peer NodeID) *pull {
	if i := slices.IndexFunc(s.pulls, func(pl *pull) bool { return pl.peer == peer }); i >= 0 {
		return s.pulls[i]
	}
	return nil
}

// ensurePull returns the pull from a peer, and plans one if there is none. A pull that has already begun misses no
// news: either its last part includes the news, or the peer sends another Offer afterwards.
func (s *sharedState) ensurePull(peer NodeID) *pull {
	if s.findPull(peer) == nil {
		s.pulls = append(s.pulls, &pull{peer: peer})
	}
	return s.findPull(peer)
}

func (s *sharedState) endPull(pl *pull) {
	s.pulls = slices.DeleteFunc(s.pulls, func(other *pull) bool { return other == pl })
}

// runPulls repeats the requests that got no answer, and starts the next pull unless one is under way.
func (s *sharedState) runPulls(n *Node) {
	isNeedless := func(pl *pull) bool { return pl.isQueued() && !pl.isFetch && pl.offered == s.replica.Hash() }
	s.pulls = slices.DeleteFunc(s.pulls, isNeedless)

	isBusy := false // some pull is under way, and its peer is not overdue
	for _, pl := range s.pulls {
		if !pl.isQueued() && pl.retryAt <= n.now() {
			s.repeat(n, pl)
		}
		if !pl.isQueued() && !pl.isOverdue() {
			isBusy = true
		}
	}

	// Start at most one pull, and set the timer to the earliest retry.
	for _, pl := range s.pulls {
		if pl.isQueued() && !isBusy && s.mayStart(n, pl) {
			// An empty replica gets all entries anyway, so it can ask for a reset right away.
			isEmpty := s.replica.Hash() == crdt.Hash{}
			pl.got.Reset = isEmpty
			s.requestNext(n, pl, defaultWindow)
			isBusy = true
		}
		if !pl.isQueued() {
			s.retry.Advance(n.inner(), timerStatePull, pl.retryAt)
		}
	}
}

// requestNext asks for the next window. The number of the request is random, so that a Delta that was meant for an
// earlier process of this node is not mistaken for the answer.
func (s *sharedState) requestNext(n *Node, pl *pull, window int) {
	pl.number = n.Rand().Uint32()
	pl.tries = 0
	pl.askedAt = n.now()
	pl.firstAt = 0
	pl.partAt = n.now()
	s.request(n, pl, window)
}

// repeat sends the last request again. It keeps the number, so that an answer counts however late it is. It asks for
// a window of only one part, because on a slow link the answer to the first request may still be in flight.
func (s *sharedState) repeat(n *Node, pl *pull) { s.request(n, pl, 1) }

// request sends a Pull. Each try waits one sessionTimeout longer for the answer than the try before it.
func (s *sharedState) request(n *Node, pl *pull, window int) {
	pl.tries++
	pl.retryAt = n.now() + min(time.Duration(pl.tries)*sessionTimeout, maxSessionTimeout)

	p := StatePacket{Number: pl.number, Window: window, Digest: s.replica.Digest(pl.got)}
	p.More = pl.got.More
	n.sendState(Pull, pl.peer, p)
}

// addPart adds a part to the delta of a pull, and then continues, restarts or finishes the pull.
func (s *sharedState) addPart(n *Node, pl *pull, p *StatePacket) {
	hasRestarted := len(pl.got.Seen) > 0 && pl.from != p.From
	waited := n.now() - pl.partAt

	pl.from = p.From
	pl.heardAt = n.now()
	pl.partAt = n.now()
	pl.got.Append(p.Delta)
	pl.gotBytes += int64(p.Bytes())

	switch {
	case hasRestarted: // parts from before and after a restart of the peer cannot be combined
		pl.stop()
	case !pl.got.Reset && s.replica.NeedsReset(crdt.Delta{Seen: p.Seen}):
		s.reset(n, pl)
	case pl.gotBytes > n.maxStateBytes():
		s.refuse(n, pl, p.Hash)
	case p.More && p.Next != 0: // the next part follows without a request
		pl.firstAt = cmp.Or(pl.firstAt, n.now())
		pl.number = p.Next
		pl.tries = 1                             // as if the next part had just been requested
		timeout := max(2*waited, sessionTimeout) // on a slow link, each part takes long
		pl.retryAt = n.now() + min(timeout, maxSessionTimeout)
	case p.More:
		s.requestNext(n, pl, pl.nextWindow(n.now()))
	default:
		s.finish(n, pl, p)
	}

	if p.More {
		s.limitParts(n)
	}
}

// nextWindow returns the StatePacket.Window for the next request. It asks for maxWindow if the round trip of the last
// window was long, and took more time than the transmission.
func (pl *pull) nextWindow(now time.Duration) int {
	if pl.firstAt == 0 { // the last window had only one part, so there is no transmission time to compare
		return defaultWindow
	}

	roundTrip := pl.firstAt - pl.askedAt
	transmission := now - pl.firstAt
	if roundTrip > max(transmission, longRoundTrip) {
		return maxWindow
	}
	return defaultWindow
}

// limitParts stops pulls until PulledBytes is within the limit. It first stops the pulls whose peer has long been
// silent, and then the youngest pulls.
func (s *sharedState) limitParts(n *Node) {
	excess := n.PulledBytes() - n.maxStateBytes()
	for _, onlySilent := range []bool{true, false} {
		for _, pl := range slices.Backward(s.pulls) {
			isSilent := n.now()-pl.partAt > maxSessionTimeout
			mayStop := isSilent || !onlySilent
			if excess > 0 && pl.gotBytes > 0 && mayStop {
				excess -= pl.gotBytes
				pl.stop()
			}
		}
	}
}

// reset restarts a pull, and asks for all entries. See crdt.Replica.NeedsReset.
func (s *sharedState) reset(n *Node, pl *pull) {
	pl.got = crdt.Delta{Reset: true}
	pl.gotBytes = 0
	s.requestNext(n, pl, defaultWindow)
}

// refuse gives up a delta for which there is no room. It sends an Offer, since the peer may still have room for this
// node's state.
func (s *sharedState) refuse(n *Node, pl *pull, theirs crdt.Hash) {
	pl.stop()
	pl.offered = theirs
	pl.isFetch = false
	pl.refused = &refusal{theirs: theirs, ourBytes: s.replica.Bytes(), until: n.now() + refusalPause}
	s.offer(n, pl.peer)
}

// finish merges a complete delta, and ends the pull.
func (s *sharedState) finish(n *Node, pl *pull, last *StatePacket) {
	theirs := last.Hash
	if !s.replica.Fits(pl.got, n.maxStateBytes()) {
		s.refuse(n, pl, theirs)
		return
	}

	s.merge(n, pl.peer, pl.got)
	s.hasPulled = true
	s.noteHolder(n, last)

	// If both nodes have seen the same versions and still differ, one of them had already forgotten a deletion when an
	// older write arrived. Only a reset repairs that.
	ours := s.replica.Hash()
	if ours.Versions == theirs.Versions && ours != theirs && !pl.got.Reset {
		s.reset(n, pl)
		return
	}

	s.endPull(pl)
	// The Offer makes the peer pull what it lacks. It also confirms to the peer that its writes have arrived here.
	if ours != theirs || len(pl.got.Seen) > 0 {
		s.offer(n, pl.peer)
	}
}
