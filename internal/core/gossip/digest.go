package gossip

import "iter"

// This file is for anti-entropy. Reconcile compares ranges of keys. The other methods give a digest of the protocol's
// own the same rules for topics, limits and conflicting texts.

// Exchange says in which directions a reconciliation moves messages.
type Exchange struct {
	Push bool // the node sends what the peer lacks
	Pull bool // the node gets what it lacks
	// TracksPeer makes the node remember if the peer lacked nothing, see InnerEnv.PeersComplete.
	TracksPeer bool
}

// Reconcile starts one reconciliation with a peer, unless the last one still waits for a reply. It is not
// retried.
func (e InnerEnv) Reconcile(peer NodeID, x Exchange) {
	s := session{peer: peer, push: x.Push, pull: x.Pull}
	if x.TracksPeer {
		s.offered = e.store.end
	}
	e.node().ensureSessions().startRound(e.node(), s)
}

// PeersComplete reports whether every peer is known to have all messages of the node.
func (e InnerEnv) PeersComplete() bool {
	return e.node().ensureSessions().peerProgress.complete(e.node())
}

// Hashed is a stored message as a digest sees it.
type Hashed struct {
	Position int    // in the store
	OfKey    uint64 // hash of its key
	OfAll    uint64 // hash of its key, text and topic, so that a conflicting text counts as missing
}

// Window is a range of keys, from one bound (inclusive) to another (exclusive).
type Window struct{ From, To Bound }

// Retained returns the keys that the node would store now, see Limits.Retain. A digest must exclude all others,
// or peers would send those messages again and again.
func (e InnerEnv) Retained() Window {
	l := &e.arena.admission
	if l.Retain == 0 {
		return Window{To: LastBound()}
	}
	return Window{Bound{Time: max(l.horizon, 0)}, Bound{Time: int64(e.Now()+MaxClockLead) + 1}}
}

// Held yields the stored messages that the node takes, ascending by key. Its digest describes these.
func (e InnerEnv) Held() iter.Seq[Hashed] {
	return e.hashed(party{interest: anyTopic}, Window{To: LastBound()})
}

// SharedWith is Held for the messages in a window that a peer with the given topics takes too. The topics must
// ascend.
func (e InnerEnv) SharedWith(peer NodeID, topics []string, w Window) iter.Seq[Hashed] {
	other := party{id: peer}
	if len(topics) > 0 {
		other.interest = &Interest{Topics: topics}
	}
	return e.hashed(other, w)
}

func (e InnerEnv) hashed(peer party, w Window) iter.Seq[Hashed] {
	return func(yield func(Hashed) bool) {
		if compareKeys(w.From, w.To) >= 0 {
			return
		}
		keys := e.store.keysIn(scope{self: party{e.id, e.node().interest()}, peer: peer}).between(w.From, w.To)
		for i := range keys {
			if f := keys[i].fingerprint(); !yield(Hashed{keys[i].position, f[0], f[1]}) {
				return
			}
		}
	}
}

// SendRepairs sends the messages at some positions as Repair packets, up to the limits of one reply in a
// reconciliation. It reports whether the peer gets any, and returns the key of the first message that did not fit,
// or the zero Key.
func (e InnerEnv) SendRepairs(peer NodeID, positions iter.Seq[int]) (hasSent bool, rest Key) {
	r := reconciliation{store: &e.store}
	for i := range positions {
		if r.atLimit() {
			rest = e.record(i).Message.Key
			break
		}
		r.addRepair(i)
	}
	e.node().sendRepairs(peer, &r)
	passesOn := e.node().Conduct().Forwarding() == Honest // else what it sends may never arrive
	return len(r.send) > 0 && passesOn, rest
}

// EndRepairs is called for a packet that follows the repairs of a peer. If some of these were forged, that has no
// effect on later reconciliations.
func (e InnerEnv) EndRepairs(peer NodeID) {
	if e.extras != nil {
		e.extras.sessions.forgers.remove(peer)
	}
}

// NotePeerHas tells PeersComplete that a peer has the messages before a position in the store.
func (e InnerEnv) NotePeerHas(peer NodeID, end int) {
	e.node().ensureSessions().peerProgress.set(peer, end)
}
