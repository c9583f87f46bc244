package gossipsub

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"gossip/protocol"
)

const timerHeartbeat protocol.Timer = 0

// As in go-libp2p-pubsub, a node does not graft a pruned peer as soon as the backoff ends, but only after cleanUp has
// dropped the backoff.
const (
	cleanUpEvery = 15              // the number of heartbeats between two clean-ups
	backoffSlack = 2 * time.Second // extends a backoff, because it may have begun later at the peer
)

// TimerFired is the heartbeat. It corrects each mesh, announces the recent messages, and drops old state.
func (r *router) TimerFired(e protocol.Env, _ protocol.Timer) {
	if !r.heartbeatAlarm.Due(e) {
		return
	}
	r.heartbeatAlarm.Set(e, timerHeartbeat, e.Now()+r.cfg.heartbeat)

	thisBeat := r.beats + 1
	if thisBeat%cleanUpEvery == 0 {
		r.cleanUp(e)
	}
	r.scores.decay(e)
	r.repeatTopics(e)

	space := make([][]protocol.Notice, 0, 1) // stays on the stack, which saves an allocation if there is a single mesh
	recent := r.recentByMesh(space)
	for at, m := range r.meshes {
		switch {
		case m.isJoined:
			r.maintain(e, m)
		case r.hasFanout(e, m):
			r.fillFanout(e, m)
		default: // the node neither subscribes to the topic nor has published to it recently
			m.peers = nil
			continue
		}
		r.announce(e, m, recent[at])
	}

	r.beats++
	r.cache.dropUntil(r.beats - r.cfg.cacheLen)
	r.unwanted.dropUntil(r.beats - unwantedHeartbeats)
	r.quotas = r.quotas[:0]
}

// hasFanout reports whether the node has published to the topic without subscribing, within the last fanout_ttl.
func (r *router) hasFanout(e protocol.Env, m *mesh) bool {
	return m.publishedAt > 0 && e.Now() < m.publishedAt+r.cfg.fanoutTTL
}

// maintain corrects the size of a mesh, and the number of its outbound peers: the peers that this node has dialed.
func (r *router) maintain(e protocol.Env, m *mesh) {
	// Iterate backward, because prune removes the peer from m.peers.
	for k := len(m.peers) - 1; k >= 0; k-- {
		if peer := m.peers[k]; r.scores.of(peer) < 0 {
			r.prune(e, m, peer, r.cfg.pruneBackoff)
		}
	}

	if len(m.peers) < r.cfg.dLow {
		r.fill(e, m)
	}
	if len(m.peers) >= r.cfg.dHigh { // as in go-libp2p-pubsub; the specification reduces only above d_high
		r.reduce(e, m)
	}

	missingOutbound := r.cfg.dOut - countOutbound(e, m.peers)
	if missingOutbound > 0 && len(m.peers) >= r.cfg.dLow {
		fits := func(id protocol.NodeID) bool { return e.Dialed(id) && r.mayGraft(e, m, id) }
		candidates := r.candidates(e, m.topic, fits)
		for _, peer := range draw(e, candidates, missingOutbound) {
			r.graft(e, m, peer)
		}
	}
}

// IsSettling implements protocol.Settler. The node is settling if a peer has not confirmed its current topics, or if
// the next heartbeat would graft a peer.
func (r *router) IsSettling(e protocol.Env) bool {
	isUnconfirmed := func(id protocol.NodeID) bool { // r.version is the version of this node's topic list
		return r.peers[id] != nil && r.peers[id].confirmed != r.version
	}
	const noTopic = "" // every peer whose link is up takes the messages without a topic
	if len(r.candidates(e, noTopic, isUnconfirmed)) > 0 {
		return true
	}
	return slices.ContainsFunc(r.meshes, func(m *mesh) bool { return m.isJoined && r.wouldGraft(e, m) })
}

// wouldGraft reports whether a mesh lacks peers or outbound peers, and a suitable peer is available.
func (r *router) wouldGraft(e protocol.Env, m *mesh) bool {
	isSmall := len(m.peers) < r.cfg.dLow
	lacksOutbound := countOutbound(e, m.peers) < r.cfg.dOut
	fits := func(id protocol.NodeID) bool {
		isNeeded := isSmall || (lacksOutbound && e.Dialed(id))
		return isNeeded && r.mayGraft(e, m, id)
	}
	return len(r.candidates(e, m.topic, fits)) > 0
}

// reduce prunes all but d peers. It keeps the d_score peers with the best scores, and fills the other places at random.
// If fewer than d_out of the kept peers are outbound, outbound peers replace the last inbound ones.
func (r *router) reduce(e protocol.Env, m *mesh) {
	// Shuffle before the stable sort, so that peers with equal scores end up in random order.
	peers := slices.Clone(m.peers)
	shufflePeerIDs(e, peers)
	slices.SortStableFunc(peers, func(a, b protocol.NodeID) int {
		return cmp.Compare(r.scores.of(b), r.scores.of(a)) // best first
	})
	shufflePeerIDs(e, peers[r.cfg.dScore:])

	kept, surplus := peers[:r.cfg.d], peers[r.cfg.d:]
	for k := len(kept) - 1; k >= 0 && countOutbound(e, kept) < r.cfg.dOut; k-- {
		outbound := slices.IndexFunc(surplus, e.Dialed)
		if outbound >= 0 && !e.Dialed(kept[k]) {
			kept[k], surplus[outbound] = surplus[outbound], kept[k]
		}
	}

	for _, peer := range surplus {
		r.prune(e, m, peer, r.cfg.pruneBackoff)
	}
}

// shufflePeerIDs puts a list of peers in random order, in place.
func shufflePeerIDs(e protocol.Env, peers []protocol.NodeID) { draw(e, peers, len(peers)) }

func countOutbound(e protocol.Env, peers []protocol.NodeID) (count int) {
	for _, peer := range peers {
		if e.Dialed(peer) {
			count++
		}
	}
	return count
}

// cleanUp drops backoffs that have ended, topics that the node no longer uses, and the state of former peers.
func (r *router) cleanUp(e protocol.Env) {
	for _, m := range r.meshes {
		maps.DeleteFunc(m.backoffs, func(_ protocol.NodeID, until time.Duration) bool {
			return e.Now() > until+backoffSlack
		})
	}
	r.meshes = slices.DeleteFunc(r.meshes, func(m *mesh) bool {
		return !m.isJoined && !r.hasFanout(e, m) && len(m.backoffs) == 0
	})

	if len(r.peers) > 0 {
		peers := e.Peers()
		isPeer := make(map[protocol.NodeID]bool, peers.Len())
		for k := range peers.Len() {
			isPeer[peers.At(k)] = true
		}
		maps.DeleteFunc(r.peers, func(id protocol.NodeID, _ *peerState) bool { return !isPeer[id] })
	}
}
