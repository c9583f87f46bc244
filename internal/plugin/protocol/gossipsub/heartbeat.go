package gossipsub

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"gossip/protocol"
)

const timerHeartbeat protocol.Timer = 0

// As in go-libp2p-pubsub, a node grafts a pruned peer only after a clean-up has dropped its backoff.
const (
	cleanUpEvery = 15              // heartbeats
	backoffSlack = 2 * time.Second // the peer's backoff may have begun later
)

func (r *router) TimerFired(e protocol.Env, _ protocol.Timer) {
	if !r.heartbeat.Due(e) {
		return
	}
	r.heartbeat.Set(e, timerHeartbeat, e.Now()+r.cfg.heartbeat)
	if (r.beats+1)%cleanUpEvery == 0 {
		r.cleanUp(e)
	}
	r.scores.decay(e)
	r.repeatTopics(e)
	recent := r.recent(make([][]protocol.Notice, 0, 1))
	for at, m := range r.meshes {
		switch {
		case m.isJoined:
			r.maintain(e, m)
		case r.hasFanout(e, m):
			r.fillFanout(e, m)
		default:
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

func (r *router) hasFanout(e protocol.Env, m *mesh) bool {
	return m.publishedAt > 0 && e.Now() < m.publishedAt+r.cfg.fanoutTTL
}

// maintain corrects the size of a mesh, and the number of its outbound peers.
func (r *router) maintain(e protocol.Env, m *mesh) {
	for k := len(m.peers) - 1; k >= 0; k-- {
		if peer := m.peers[k]; r.scores.of(peer) < 0 {
			r.prune(e, m, peer, r.cfg.pruneBackoff)
		}
	}
	if len(m.peers) < r.cfg.dLow {
		r.fill(e, m)
	}
	if len(m.peers) >= r.cfg.dHigh { // the specification says "more than"
		r.reduce(e, m)
	}
	if lacking := r.cfg.dOut - countOutbound(e, m.peers); lacking > 0 && len(m.peers) >= r.cfg.dLow {
		fits := func(id protocol.NodeID) bool { return e.Dialed(id) && r.mayGraft(e, m, id) }
		for _, peer := range draw(e, r.candidates(e, m.topic, fits), lacking) {
			r.graft(e, m, peer)
		}
	}
}

// IsSettling implements protocol.Settler: a peer may lack the node's topics, or the next heartbeat would graft one.
func (r *router) IsSettling(e protocol.Env) bool {
	isUntold := func(id protocol.NodeID) bool { return r.peers[id] != nil && r.peers[id].confirmed != r.version }
	return len(r.candidates(e, "", isUntold)) > 0 || slices.ContainsFunc(r.meshes, func(m *mesh) bool {
		isSmall, lacksOutbound := len(m.peers) < r.cfg.dLow, countOutbound(e, m.peers) < r.cfg.dOut
		isWanted := func(id protocol.NodeID) bool {
			return (isSmall || lacksOutbound && e.Dialed(id)) && r.mayGraft(e, m, id)
		}
		return m.isJoined && len(r.candidates(e, m.topic, isWanted)) > 0
	})
}

// reduce prunes all but d peers. Those with the d_score best scores stay, and others at random. Outbound peers
// take the places of the last ones until d_out of them stay.
func (r *router) reduce(e protocol.Env, m *mesh) {
	peers := draw(e, slices.Clone(m.peers), len(m.peers))
	slices.SortStableFunc(peers, func(a, b protocol.NodeID) int {
		return cmp.Compare(r.scores.of(b), r.scores.of(a))
	})
	draw(e, peers[r.cfg.dScore:], len(peers))
	kept, surplus := peers[:r.cfg.d], peers[r.cfg.d:]
	for k := len(kept) - 1; k >= 0 && countOutbound(e, kept) < r.cfg.dOut; k-- {
		if j := slices.IndexFunc(surplus, e.Dialed); j >= 0 && !e.Dialed(kept[k]) {
			kept[k], surplus[j] = surplus[j], kept[k]
		}
	}
	for _, peer := range surplus {
		r.prune(e, m, peer, r.cfg.pruneBackoff)
	}
}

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
	r.meshes = slices.DeleteFunc(r.meshes, func(m *mesh) bool {
		maps.DeleteFunc(m.backoffs, func(_ protocol.NodeID, until time.Duration) bool {
			return e.Now() > until+backoffSlack
		})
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
