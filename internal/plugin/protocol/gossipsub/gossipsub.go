package gossipsub

import (
	"slices"
	"time"

	"gossip/protocol"
)

// router is GossipSub at one node.
type router struct {
	protocol.Base
	cfg        *config
	meshes     []*mesh                        // ascending by topic; the first is that of messages without one
	peers      map[protocol.NodeID]*peerState // only peers of which there is something to remember
	version    int64                          // of the node's topics, see topicList; 0 if it never had one
	cache      messageCache
	unwanted   unwanted
	quotas     []quota // only of the peers with a count since the last heartbeat
	scores     scores
	heartbeat  protocol.Alarm
	beats      int // heartbeats so far
	topicCount int // the number of topics when version last changed

	announced, requested int // IDs, for the metrics
}

// peerState is what a node knows of a peer.
type peerState struct {
	isDown    bool
	topics    []string // ascending
	version   int64    // of topics
	confirmed int64    // the latest version of our topics that the peer has
}

// quota counts the IDs that are limited for each peer and heartbeat.
type quota struct {
	peer      protocol.NodeID
	requested int32 // in our IWANTs
	unwanted  int32 // in its IDONTWANTs
}

func newRouter(cfg *config) *router {
	return &router{cfg: cfg, meshes: []*mesh{{isJoined: true}}, scores: scores{cfg: cfg.score}}
}

func (r *router) peer(id protocol.NodeID) *peerState {
	p := r.peers[id]
	if p == nil {
		if r.peers == nil {
			r.peers = make(map[protocol.NodeID]*peerState)
		}
		p = new(peerState)
		r.peers[id] = p
	}
	return p
}

// quotaOf returns an entry that is valid until the next call.
func (r *router) quotaOf(peer protocol.NodeID) *quota {
	at := slices.IndexFunc(r.quotas, func(q quota) bool { return q.peer == peer })
	if at < 0 {
		at, r.quotas = len(r.quotas), append(r.quotas, quota{peer: peer})
	}
	return &r.quotas[at]
}

func (r *router) Start(e protocol.Env) {
	for _, topic := range e.Topics() {
		r.ensureMesh(topic).isJoined = true
	}
	if len(e.Topics()) > 0 {
		r.topicsChanged(e)
	}
	r.scores.decayedAt = e.Now()
	r.heartbeat.Set(e, timerHeartbeat, e.Now()+1+time.Duration(e.Rand().Int64N(int64(r.cfg.heartbeat))))
}

func (r *router) publish(e protocol.Env, i int) {
	message := e.Message(i)
	r.cache.add(i, message, r.beats)
	m := r.ensureMesh(message.Topic)
	if !m.isJoined {
		m.publishedAt = e.Now()
		r.fillFanout(e, m)
	}
	r.fillEarly(e, m)
	receivers := m.peers
	if r.cfg.floodPublish {
		receivers = r.candidates(e, m.topic, func(protocol.NodeID) bool { return true })
	}
	r.forward(e, i, message.Key, receivers, 0)
}

func (r *router) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	r.scores.decay(e)
	switch p.Kind {
	case Topics:
		r.receiveTopics(e, from, p.Body.(*topicList))
	case Graft:
		r.receiveGraft(e, from, string(p.Body.(graft)))
	case Prune:
		r.receivePrune(e, from, p.Body.(prune))
	case IHave:
		r.receiveIHave(e, from, p.Notices)
	case IWant:
		r.receiveIWant(e, from, p.Notices)
	case IDontWant:
		r.receiveIDontWant(e, from, p.Notices)
	}
}

func (r *router) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	if from == 0 {
		r.publish(e, i)
		return
	}
	r.scores.decay(e)
	message := e.Message(i)
	m := r.joinedMesh(message.Topic)
	if m == nil {
		return // the node has not started yet
	}
	if !r.unwanted.endValidation(message.Key) {
		r.sendIDontWant(e, from, m, message)
	}
	r.scores.firstDelivery(from, m.topic)
	if cached := r.cache.add(i, message, r.beats); r.scores.cfg != nil {
		cached.ensurePeers().deliverers = []protocol.NodeID{from}
	}
	r.fillEarly(e, m)
	r.forward(e, i, message.Key, m.peers, from)
}

// Duplicate gives a peer credit for a timely copy of the message at position i, once.
func (r *router) Duplicate(e protocol.Env, from protocol.NodeID, i int) {
	if r.scores.cfg == nil {
		return
	}
	r.scores.decay(e)
	topic := e.Message(i).Topic
	if r.joinedMesh(topic) == nil || e.Now()-e.DeliveredAt(i) > r.scores.cfg.window {
		return
	}
	if cached := r.cache.find(i); cached != nil {
		peers := cached.ensurePeers()
		if slices.Contains(peers.deliverers, from) {
			return
		}
		peers.deliverers = append(peers.deliverers, from)
	}
	r.scores.timelyCopy(from, topic)
}

// forward sends the message at position i to some peers, except to those that are known to have it.
func (r *router) forward(e protocol.Env, i int, key protocol.Key, peers []protocol.NodeID, from protocol.NodeID) {
	first, end := r.unwanted.span(key)
	refusals := r.unwanted.refusals[first:end]
	for _, peer := range peers {
		hasRefused := slices.ContainsFunc(refusals, func(r refusal) bool { return r.peer == peer })
		if peer != from && peer != key.Origin && !hasRefused {
			e.Relay(peer, i)
		}
	}
	r.unwanted.refusals = slices.Delete(r.unwanted.refusals, first, end)
}

// Repaired gets the messages of an origin that has left or crashed. Peers may have most of them, so they are
// only announced.
func (r *router) Repaired(e protocol.Env, i int) bool {
	r.cache.add(i, e.Message(i), r.beats)
	return true
}

func (r *router) Forgot(e protocol.Env) { r.cache.dropForgotten(e) }

// LinkChanged takes the peer out of all meshes in any case: the peer does the same, or has restarted. Its
// backoffs and its counters stay, so that it gains little from a new link.
func (r *router) LinkChanged(e protocol.Env, peer protocol.NodeID, change protocol.LinkChange) {
	for _, m := range r.meshes {
		r.remove(e, m, peer)
	}
	r.scores.disconnected(peer)
	p := r.peer(peer)
	p.isDown, p.confirmed = change == protocol.WentDown, 0
	if change == protocol.WentDown {
		p.topics, p.version = nil, 0
	}
	if change == protocol.WentUp && r.version > 0 {
		r.sendTopics(e, peer)
	}
}

// Active stays true while the node answers IWANT, so that a simulation waits for the last requests.
func (r *router) Active(protocol.Env) bool { return len(r.cache) > 0 }
