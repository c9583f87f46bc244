package gossipsub

import (
	"slices"
	"time"

	"gossip/protocol"
)

// router is GossipSub at one node.
type router struct {
	protocol.Base
	cfg *config

	meshes []*mesh                        // ascending by topic; meshes[0] is for messages without a topic
	peers  map[protocol.NodeID]*peerState // the state of the peers; a peer gets its entry on first use

	// version is the version of the node's topic list; see topicList. It is 0 until the list is first sent.
	version int64

	cache    messageCache
	unwanted unwanted
	quotas   []quota // one entry for each peer that has used its quota since the last heartbeat
	scores   scores

	heartbeatAlarm protocol.Alarm
	beats          int // the number of heartbeats so far
	topicCount     int // the number of the node's topics when version last changed

	announced int // the number of IDs sent in IHAVEs, for the metrics
	requested int // the number of IDs sent in IWANTs, for the metrics
}

// peerState is what a node knows of a peer.
type peerState struct {
	isDown    bool
	topics    []string // the topics that the peer subscribes to, ascending
	version   int64    // the version of the peer's topic list
	confirmed int64    // the latest version of this node's topic list that the peer has confirmed
}

// quota counts the IDs exchanged with one peer since the last heartbeat. Each count has a limit.
type quota struct {
	peer      protocol.NodeID
	requested int32 // the number of IDs in IWANTs sent to the peer
	unwanted  int32 // the number of IDs in IDONTWANTs received from the peer
}

func newRouter(cfg *config) *router {
	withoutTopic := &mesh{isJoined: true} // every node takes the messages without a topic
	return &router{cfg: cfg, meshes: []*mesh{withoutTopic}, scores: scores{cfg: cfg.score}}
}

// peer returns the state of a peer, and creates it on first use.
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

// quotaOf returns the quota of a peer, and creates it on first use. The result is valid until the next call.
func (r *router) quotaOf(peer protocol.NodeID) *quota {
	at := slices.IndexFunc(r.quotas, func(q quota) bool { return q.peer == peer })
	if at < 0 {
		at = len(r.quotas)
		r.quotas = append(r.quotas, quota{peer: peer})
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

	// The first heartbeat is at a random time within one interval. The extra nanosecond keeps that time in the future.
	phase := time.Duration(e.Rand().Int64N(int64(r.cfg.heartbeat)))
	r.heartbeatAlarm.Set(e, timerHeartbeat, e.Now()+1+phase)
}

// publish sends the message at position i, which a client has published at this node.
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
		// Peers deliver only messages whose topic the node subscribes to. So a mesh is missing only if the message has
		// arrived before Start, which joins the meshes.
		return
	}

	// If the message had a processing delay, Preview has already sent the IDONTWANT.
	wasPreviewed := r.unwanted.endValidation(message.Key)
	if !wasPreviewed {
		r.sendIDontWant(e, from, m, message)
	}

	r.scores.firstDelivery(from, m.topic)
	cached := r.cache.add(i, message, r.beats)
	if r.scores.cfg != nil {
		cached.ensurePeers().deliverers = []protocol.NodeID{from}
	}

	r.fillEarly(e, m)
	r.forward(e, i, message.Key, m.peers, from)
}

// Duplicate raises the score of a peer whose copy of the message at position i is timely: it has arrived soon after the
// first copy. While the message is cached, each peer gets this credit only once.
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

// forward sends the message at position i to the given peers, except to those that are known to have it: the sender,
// the origin, and the peers that have sent IDONTWANT for it.
func (r *router) forward(e protocol.Env, i int, key protocol.Key, peers []protocol.NodeID, from protocol.NodeID) {
	first, end := r.unwanted.span(key)
	refusals := r.unwanted.refusals[first:end]
	for _, peer := range peers {
		hasRefused := slices.ContainsFunc(refusals, func(r refusal) bool { return r.peer == peer })
		if peer != from && peer != key.Origin && !hasRefused {
			e.Relay(peer, i)
		}
	}

	// A message is forwarded only once, so its refusals are no longer needed.
	r.unwanted.refusals = slices.Delete(r.unwanted.refusals, first, end)
}

// Repaired is called for the messages of an origin that has left or crashed. The peers may already have most of these
// messages, so the node does not forward them. It only caches them, and the next heartbeats announce them.
func (r *router) Repaired(e protocol.Env, i int) bool {
	r.cache.add(i, e.Message(i), r.beats)
	return true
}

func (r *router) Forgot(e protocol.Env) { r.cache.dropForgotten(e) }

// LinkChanged removes the peer from all meshes, even if the link went up. The peer has dropped this node from its own
// meshes too, because it saw the same change or has restarted. The node keeps the peer's backoffs and score counters,
// so that the peer gains little by opening a new link.
func (r *router) LinkChanged(e protocol.Env, peer protocol.NodeID, change protocol.LinkChange) {
	for _, m := range r.meshes {
		r.remove(e, m, peer)
	}
	r.scores.disconnected(peer)

	p := r.peer(peer)
	p.isDown = change == protocol.WentDown
	p.confirmed = 0 // the peer may have lost this node's topic list
	if p.isDown {
		p.topics = nil
		p.version = 0
	}
	if change == protocol.WentUp && r.version > 0 {
		r.sendTopics(e, peer)
	}
}

// Active stays true while the node answers IWANT, so that a simulation waits for the last requests.
func (r *router) Active(protocol.Env) bool { return len(r.cache) > 0 }
