package gossipsub

import (
	"slices"
	"strings"
	"time"

	"gossip/protocol"
)

// mesh is the state of one topic at a node.
type mesh struct {
	topic    string
	isJoined bool // the node subscribes to the topic

	// peers lists the peers to which the node sends the messages of the topic. If the node does not subscribe, these
	// peers are what the specification calls the fanout. They get only the node's own messages, and do not know that
	// they were chosen.
	peers []protocol.NodeID

	publishedAt time.Duration // when the node last published without subscribing; 0 if it never has

	// backoffs holds the time at which the backoff of each peer ends. A backoff follows a prune: while it lasts,
	// neither node may graft the other into this mesh.
	backoffs map[protocol.NodeID]time.Duration
}

func (r *router) findMesh(topic string) (at int, found bool) {
	return slices.BinarySearchFunc(r.meshes, topic, func(m *mesh, topic string) int {
		return strings.Compare(m.topic, topic)
	})
}

func (r *router) ensureMesh(topic string) *mesh {
	at, found := r.findMesh(topic)
	if !found {
		r.meshes = slices.Insert(r.meshes, at, &mesh{topic: topic})
	}
	return r.meshes[at]
}

// joinedMesh returns the mesh of a topic, or nil if the node does not subscribe to the topic.
func (r *router) joinedMesh(topic string) *mesh {
	if at, found := r.findMesh(topic); found && r.meshes[at].isJoined {
		return r.meshes[at]
	}
	return nil
}

// SplitPeers implements protocol.Splitter.
func (r *router) SplitPeers(topic string) (listed []protocol.NodeID, areEager bool) {
	if at, found := r.findMesh(topic); found {
		return r.meshes[at].peers, true
	}
	return nil, true
}

func (m *mesh) has(peer protocol.NodeID) bool { return slices.Contains(m.peers, peer) }

func (m *mesh) backOff(peer protocol.NodeID, until time.Duration) {
	if m.backoffs == nil {
		m.backoffs = make(map[protocol.NodeID]time.Duration)
	}
	m.backoffs[peer] = max(m.backoffs[peer], until)
}

// join starts the mesh of a new subscription. It grafts the fanout peers first, and then random peers.
func (r *router) join(e protocol.Env, m *mesh) {
	fanout := m.peers
	m.peers = nil
	m.isJoined = true

	for _, peer := range fanout {
		if r.mayGraft(e, m, peer) {
			r.graft(e, m, peer)
		}
	}
	r.fill(e, m)
}

func (r *router) leave(e protocol.Env, m *mesh) {
	for _, peer := range slices.Clone(m.peers) { // a copy, because prune removes the peer from m.peers
		r.prune(e, m, peer, r.cfg.unsubscribeBackoff)
	}
	m.isJoined = false
}

// mayGraft reports whether the node may add a peer to a mesh. A backoff blocks the peer until cleanUp drops the
// backoff, which is some time after its end.
func (r *router) mayGraft(e protocol.Env, m *mesh, peer protocol.NodeID) bool {
	_, hasBackoff := m.backoffs[peer]
	return !m.has(peer) && !hasBackoff && r.scores.of(peer) >= 0
}

// fill grafts random peers until the mesh has d peers.
func (r *router) fill(e protocol.Env, m *mesh) {
	candidates := r.candidates(e, m.topic, func(id protocol.NodeID) bool { return r.mayGraft(e, m, id) })
	for _, peer := range draw(e, candidates, r.cfg.d-len(m.peers)) {
		r.graft(e, m, peer)
	}
}

// fillEarly fills a mesh if the node gets a message before its first heartbeat, as in a network that has just started.
func (r *router) fillEarly(e protocol.Env, m *mesh) {
	if r.beats == 0 && m.isJoined && len(m.peers) < r.cfg.dLow {
		r.fill(e, m)
	}
}

// fillFanout adds random subscribers to the fanout of a topic until it has d peers. It sends nothing.
func (r *router) fillFanout(e protocol.Env, m *mesh) {
	if len(m.peers) < r.cfg.d {
		candidates := r.candidates(e, m.topic, func(id protocol.NodeID) bool { return !m.has(id) })
		added := draw(e, candidates, r.cfg.d-len(m.peers))
		m.peers = append(m.peers, added...)
	}
}

// add adds a peer to a mesh. It sends nothing.
func (r *router) add(e protocol.Env, m *mesh, peer protocol.NodeID) {
	m.peers = append(m.peers, peer)
	r.scores.grafted(peer, m.topic, e.Now())
}

// remove removes a peer from a mesh, if it is a member. It sends nothing.
func (r *router) remove(e protocol.Env, m *mesh, peer protocol.NodeID) {
	if at := slices.Index(m.peers, peer); at >= 0 {
		m.peers = slices.Delete(m.peers, at, at+1)
		r.scores.pruned(peer, m.topic)
	}
}

func (r *router) graft(e protocol.Env, m *mesh, peer protocol.NodeID) {
	r.add(e, m, peer)
	e.Send(peer, protocol.Packet{Kind: Graft, Body: graft(m.topic)})
}

func (r *router) prune(e protocol.Env, m *mesh, peer protocol.NodeID, backoff time.Duration) {
	r.remove(e, m, peer)
	m.backOff(peer, e.Now()+backoff)

	body := prune{topic: m.topic, backoff: backoff.Truncate(time.Millisecond)} // the wire format has whole ms
	e.Send(peer, protocol.Packet{Kind: Prune, Body: body})
}

func (r *router) receiveGraft(e protocol.Env, from protocol.NodeID, topic string) {
	m := r.joinedMesh(topic)
	if m == nil { // the peer has an outdated list of this node's topics, perhaps from before a restart
		if r.version == 0 {
			// Version 0 marks a packet as a mere confirmation, whose topics the peer ignores. So use a real version.
			r.version = int64(e.Now())
		}
		r.sendTopics(e, from)
		return
	}
	if m.has(from) {
		return
	}

	// A full mesh still accepts outbound peers, which are the peers that this node has dialed.
	hasNoRoom := len(m.peers) >= r.cfg.dHigh && !e.Dialed(from)
	isInBackoff := e.Now() < m.backoffs[from]
	if hasNoRoom || isInBackoff || r.scores.of(from) < 0 {
		r.prune(e, m, from, r.cfg.pruneBackoff)
	} else {
		r.add(e, m, from)
	}
}

func (r *router) receivePrune(e protocol.Env, from protocol.NodeID, p prune) {
	if m := r.joinedMesh(p.topic); m != nil {
		r.remove(e, m, from)
		m.backOff(from, e.Now()+p.backoff)
	}
}
