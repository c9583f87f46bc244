package gossipsub

import (
	"slices"

	"gossip/internal/core/gossip"
)

// router is GossipSub at one node.
type router struct {
	gossip.Base
	cfg       *config
	meshes    []*mesh                      // ascending by topic; the first is that of messages without one
	peers     map[gossip.NodeID]*peerState // only peers of which there is something to remember
	version   int64                        // of the node's topics, see topicList; 0 if it never had one
	cache     messageCache
	unwanted  unwanted
	scores    scores
	heartbeat gossip.Alarm
	beats     int // heartbeats so far

	announced, requested int // IDs, for the metrics
}

// peerState is what a node knows of a peer.
type peerState struct {
	isDown    bool
	topics    []string // ascending
	version   int64    // of topics
	confirmed int64    // the latest version of our topics that the peer has
	requested int      // IDs in our IWANTs since the last heartbeat
	unwanted  int      // IDs in its IDONTWANTs since the last heartbeat
}

func newRouter(cfg *config) *router {
	return &router{cfg: cfg, meshes: []*mesh{{isJoined: true}}, scores: scores{cfg: cfg.score}}
}

func (r *router) peer(id gossip.NodeID) *peerState {
	p := r.peers[id]
	if p == nil {
		if r.peers == nil {
			r.peers = make(map[gossip.NodeID]*peerState)
		}
		p = new(peerState)
		r.peers[id] = p
	}
	return p
}

func (r *router) Start(e *gossip.Env) {
	for _, topic := range e.Topics() {
		r.ensureMesh(topic).isJoined = true
	}
	if len(e.Topics()) > 0 {
		r.topicsChanged(e)
	}
	r.scores.decayedAt = e.Now()
	r.heartbeat.Set(e, timerHeartbeat, e.Within(r.cfg.heartbeat))
}

func (r *router) Published(e *gossip.Env, i int) {
	r.cache.add(i, r.beats)
	m := r.ensureMesh(e.Record(i).Message.Topic)
	if !m.isJoined {
		m.publishedAt = e.Now()
		r.fillFanout(e, m)
	}
	r.fillEarly(e, m)
	receivers := m.peers
	if r.cfg.floodPublish {
		receivers = r.candidates(e, m.topic, func(gossip.NodeID) bool { return true })
	}
	r.forward(e, i, receivers, 0)
}

func (r *router) Receive(e *gossip.Env, from gossip.NodeID, p *gossip.Packet) {
	r.scores.decay(e.Now())
	switch p.Kind {
	case gossip.Relay:
		r.receiveMessage(e, from, p)
	case Topics:
		r.receiveTopics(e, from, p.Control.Body.(*topicList))
	case Graft:
		r.receiveGraft(e, from, string(p.Control.Body.(graft)))
	case Prune:
		r.receivePrune(e, from, p.Control.Body.(prune))
	case IHave:
		r.receiveIHave(e, from, p.Control.Notices)
	case IWant:
		r.receiveIWant(e, from, p.Control.Notices)
	case IDontWant:
		r.receiveIDontWant(e, from, p.Control.Notices)
	}
}

func (r *router) receiveMessage(e *gossip.Env, from gossip.NodeID, p *gossip.Packet) {
	i, isNew := e.Accept(from, p)
	m := r.joinedMesh(p.Message.Topic)
	if m == nil {
		return // a copy of a message from before the node unsubscribed
	}
	if !isNew {
		r.noteDuplicate(e, from, i)
		return
	}
	if !r.unwanted.endValidation(p.Message.Key) {
		r.sendIDontWant(e, from, m, p.Message)
	}
	r.scores.firstDelivery(from, m.topic)
	if cached := r.cache.add(i, r.beats); r.scores.cfg != nil {
		cached.deliverers = []gossip.NodeID{from}
	}
	r.fillEarly(e, m)
	r.forward(e, i, m.peers, from)
}

// noteDuplicate gives a peer credit for a timely copy of the message at position i, once.
func (r *router) noteDuplicate(e *gossip.Env, from gossip.NodeID, i int) {
	record := e.Record(i)
	if r.scores.cfg == nil || e.Now()-record.Arrivals[0].At > r.scores.cfg.window {
		return
	}
	if cached := r.cache.find(i); cached != nil {
		if slices.Contains(cached.deliverers, from) {
			return
		}
		cached.deliverers = append(cached.deliverers, from)
	}
	r.scores.timelyCopy(from, record.Message.Topic)
}

// forward sends the message at position i to some peers, except to those that are known to have it.
func (r *router) forward(e *gossip.Env, i int, peers []gossip.NodeID, from gossip.NodeID) {
	p := e.Relay(i)
	for _, peer := range peers {
		if peer != from && peer != p.Message.Origin && !r.unwanted.has(peer, p.Message.Key) {
			e.Send(peer, p)
		}
	}
}

// Repaired gets the messages of an origin that has left or crashed. Peers may have most of them, so they are
// only announced.
func (r *router) Repaired(_ *gossip.Env, i int) bool {
	r.cache.add(i, r.beats)
	return true
}

func (r *router) Forgot(e *gossip.Env) { r.cache.dropForgotten(e.Store()) }

// LinkChanged takes the peer out of all meshes in any case: the peer does the same, or has restarted. Its
// backoffs and its counters stay, so that it gains little from a new link.
func (r *router) LinkChanged(e *gossip.Env, peer gossip.NodeID, change gossip.LinkChange) {
	for _, m := range r.meshes {
		r.remove(e, m, peer)
	}
	r.scores.disconnected(peer)
	p := r.peer(peer)
	p.isDown, p.confirmed = change == gossip.WentDown, 0
	if change == gossip.WentDown {
		p.topics, p.version = nil, 0
	}
	if change == gossip.WentUp && r.version > 0 {
		r.sendTopics(e, peer)
	}
}

// Active stays true while the node answers IWANT, so that a simulation waits for the last requests.
func (r *router) Active() bool { return len(r.cache) > 0 }

func (r *router) Prefetch() int { return len(r.meshes[0].peers) }
