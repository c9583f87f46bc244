package gossip

import "iter"

// This file supports anti-entropy protocols. Such a protocol either calls Reconcile, which compares ranges of keys, or
// sends a digest of its own design. In the second case it builds and answers its digests with Retained, Held,
// SharedWith and SendRepairs, which follow the same rules as Reconcile for topics, limits and conflicting texts.

// Exchange says in which directions a reconciliation moves messages.
type Exchange struct {
	Push bool // the node sends what the peer lacks
	Pull bool // the node gets what it lacks
	// TracksPeer makes the node record the outcome for InnerEnv.PeersComplete: whether the peer had all of the node's
	// messages.
	TracksPeer bool
}

// Reconcile starts one reconciliation with a peer, unless the previous reconciliation with this peer still waits for
// a reply. The node does not retry a reconciliation that fails.
func (e InnerEnv) Reconcile(peer NodeID, x Exchange) {
	s := session{peer: peer, push: x.Push, pull: x.Pull}
	if x.TracksPeer {
		s.endAtStart = e.store.end
	}
	e.node().ensureSessions().startForProtocol(e.node(), s)
}

// PeersComplete reports whether every peer is known to have all messages of the node.
func (e InnerEnv) PeersComplete() bool {
	return e.node().ensureSessions().peerProgress.complete(e.node())
}

// Hashed describes a stored message for a digest.
type Hashed struct {
	Position int    // the position of the message in the store
	OfKey    uint64 // the hash of the key
	// OfAll is the hash of the key, text and topic. By this hash, a peer that has another text for the same key seems
	// to lack the message.
	OfAll uint64
}

// Window is the range of keys between From (inclusive) and To (exclusive).
type Window struct{ From, To Bound }

// Retained returns the range of keys that the node would store now, see Limits.Retain. A digest must exclude all
// other keys, or peers would send those messages again and again.
func (e InnerEnv) Retained() Window {
	limits := &e.arena.admission
	if limits.Retain == 0 {
		return Window{To: LastBound()}
	}

	latestTime := int64(e.Now() + MaxClockLead)
	return Window{
		From: Bound{Time: max(limits.horizon, 0)},
		To:   Bound{Time: latestTime + 1}, // To is exclusive
	}
}

// Held yields the messages that the node's digest describes, ascending by key. These are the stored messages that
// have no topic, that the node published itself, or whose topic it subscribes to.
func (e InnerEnv) Held() iter.Seq[Hashed] {
	takesAll := party{interest: anyTopic}
	return e.hashed(takesAll, Window{To: LastBound()})
}

// SharedWith is like Held, but yields only the messages that lie in the window and that the peer accepts too. topics
// are the topics of the peer, in ascending order.
func (e InnerEnv) SharedWith(peer NodeID, topics []string, w Window) iter.Seq[Hashed] {
	other := party{id: peer}
	if len(topics) > 0 {
		other.interest = &Interest{Topics: topics}
	}
	return e.hashed(other, w)
}

// hashed yields the stored messages within a window that both this node and the peer take, see party.takes.
func (e InnerEnv) hashed(peer party, w Window) iter.Seq[Hashed] {
	return func(yield func(Hashed) bool) {
		if compareKeys(w.From, w.To) >= 0 { // the window is empty
			return
		}

		self := party{id: e.id, interest: e.node().interest()}
		keys := e.store.keysIn(scope{self: self, peer: peer}).between(w.From, w.To)
		for i := range keys {
			hashes := keys[i].fingerprint()
			if !yield(Hashed{Position: keys[i].position, OfKey: hashes[0], OfAll: hashes[1]}) {
				return
			}
		}
	}
}

// SendRepairs sends the messages at the given positions as Repair packets, but no more than a reconciliation sends in
// one reply. hasSent reports whether the peer gets any message. rest is the key of the first message that did not fit,
// or the zero Key if all did.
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
	passesOn := e.node().Conduct().Forwarding() == Honest // the repairs of a Byzantine node may never arrive
	return len(r.send) > 0 && passesOn, rest
}

// EndRepairs tells the node that a peer has finished sending repairs. The protocol must call it when it receives the
// packet that follows these repairs. If any repair was forged, the node has listed the peer in forgers. EndRepairs
// removes the peer from that list, so that the forgery does not affect later reconciliations.
func (e InnerEnv) EndRepairs(peer NodeID) {
	if e.extras != nil {
		e.extras.sessions.forgers.remove(peer)
	}
}

// NotePeerHas records, for PeersComplete, that a peer has all messages that this node stores at positions below end.
func (e InnerEnv) NotePeerHas(peer NodeID, end int) {
	e.node().ensureSessions().peerProgress.set(peer, end)
}

// peerProgress maps a peer to a position in this node's store. The peer is known to have all messages below that
// position. A node that only pushes may slow down when its peers lack nothing.
type peerProgress map[NodeID]int

func (p *peerProgress) set(peer NodeID, end int) {
	if *p == nil {
		*p = make(peerProgress)
	}
	(*p)[peer] = end
}

// complete reports whether every peer has all messages of the node. It visits at most one peer more than p has entries,
// which matters in a complete graph, because each node calls it in each cycle.
func (p peerProgress) complete(n *Node) bool {
	if n.store.end == 0 {
		return true
	}

	for k := range n.peers.Len() {
		if p[n.peers.At(k)] < n.store.end {
			return false
		}
	}
	return true
}
