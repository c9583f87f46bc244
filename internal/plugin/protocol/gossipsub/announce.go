package gossipsub

import (
	"cmp"
	"fmt"
	"slices"

	"gossip/protocol"
)

// messageCache lists the messages that a node announces and serves, ascending by position. The specification
// calls it mcache.
type messageCache []cachedMessage

type cachedMessage struct {
	position int // the position of the message in the store
	beat     int // the value of router.beats when the message arrived
	key      protocol.Key
	topic    string
	peers    *messagePeers // nil for most messages
}

// messagePeers records which peers have requested or delivered a cached message.
type messagePeers struct {
	requesters []protocol.NodeID // the sender of each IWANT that was answered; a peer can appear several times
	deliverers []protocol.NodeID // the peers that got credit for delivering the message; only with scoring
}

func (m *cachedMessage) ensurePeers() *messagePeers {
	if m.peers == nil {
		m.peers = new(messagePeers)
	}
	return m.peers
}

// add appends a message and returns its entry, which is valid until the cache changes.
func (c *messageCache) add(position int, m protocol.Message, beat int) *cachedMessage {
	*c = append(*c, cachedMessage{position: position, beat: beat, key: m.Key, topic: m.Topic})
	return &(*c)[len(*c)-1]
}

// find returns the entry of the message at a store position, or nil if the message is not cached.
func (c messageCache) find(position int) *cachedMessage {
	at, found := slices.BinarySearchFunc(c, position, func(m cachedMessage, position int) int {
		return cmp.Compare(m.position, position)
	})
	if !found {
		return nil
	}
	return &c[at]
}

// recentByMesh returns the notices of the messages that the node announces: one list for each element of r.meshes.
// The result reuses the memory of space, if space is large enough.
func (r *router) recentByMesh(space [][]protocol.Notice) [][]protocol.Notice {
	// Only the messages of the last mcache_gossip heartbeats are announced.
	tooOld := r.beats - r.cfg.cacheGossip
	first := len(r.cache)
	for first > 0 && r.cache[first-1].beat > tooOld {
		first--
	}

	byMesh := append(space[:0], make([][]protocol.Notice, len(r.meshes))...)
	if len(r.meshes) == 1 { // the only list gets all the notices, so its size is known
		byMesh[0] = make([]protocol.Notice, 0, len(r.cache)-first)
	}

	for i := first; i < len(r.cache); i++ {
		if at, found := r.findMesh(r.cache[i].topic); found {
			byMesh[at] = append(byMesh[at], protocol.Notice{Key: r.cache[i].key})
		}
	}
	return byMesh
}

// dropUntil removes the messages that arrived at or before the given value of router.beats.
func (c *messageCache) dropUntil(beat int) {
	*c = slices.DeleteFunc(*c, func(m cachedMessage) bool { return m.beat <= beat })
}

func (c *messageCache) dropForgotten(e protocol.Env) {
	*c = slices.DeleteFunc(*c, func(m cachedMessage) bool { return !e.Has(m.position) })
}

// announce sends IHAVE to some subscribers outside the mesh. If the messages are too many for one IHAVE, each
// subscriber gets its own random sample of them.
func (r *router) announce(e protocol.Env, m *mesh, recent []protocol.Notice) {
	if len(recent) == 0 {
		return
	}

	outside := r.candidates(e, m.topic, func(id protocol.NodeID) bool { return !m.has(id) })
	count := max(r.cfg.dLazy, int(r.cfg.gossipFactor*float64(len(outside))))
	for _, peer := range draw(e, outside, count) {
		notices := recent
		if len(recent) > r.cfg.maxIHave {
			// A copy, because the next draw reorders recent, and the notices of a sent packet must not change.
			notices = slices.Clone(draw(e, recent, r.cfg.maxIHave))
		}
		e.Send(peer, protocol.Packet{Kind: IHave, Notices: notices})
		r.announced += len(notices)
	}
}

// receiveIHave requests the announced messages that the node lacks, up to the sender's quota. It also requests a
// message that the node has already requested from another peer, because that peer may not answer.
func (r *router) receiveIHave(e protocol.Env, from protocol.NodeID, notices []protocol.Notice) {
	var lacking []protocol.Notice
	for _, n := range notices {
		_, has := e.Find(n.Key)
		if !has && !r.unwanted.isValidating(n.Key) && !e.Declines(n.Key) {
			lacking = append(lacking, protocol.Notice{Key: n.Key})
		}
	}
	if len(lacking) == 0 {
		return
	}

	q := r.quotaOf(from)
	allowed := r.cfg.maxIHave - int(q.requested)
	if len(lacking) > allowed {
		lacking = draw(e, lacking, allowed)
	}
	if len(lacking) > 0 {
		e.Send(from, protocol.Packet{Kind: IWant, Notices: lacking})
		q.requested += int32(len(lacking))
		r.requested += len(lacking)
	}
}

func (r *router) receiveIWant(e protocol.Env, from protocol.NodeID, notices []protocol.Notice) {
	for _, n := range notices {
		i, has := e.Find(n.Key)
		if !has {
			continue
		}
		cached := r.cache.find(i)
		if cached == nil {
			continue
		}

		peers := cached.ensurePeers()
		if peers.servedTo(from) < r.cfg.retransmissions {
			peers.requesters = append(peers.requesters, from)
			e.Relay(from, i)
		}
	}
}

// servedTo returns how often the node has sent the message to a peer in answer to an IWANT.
func (m *messagePeers) servedTo(peer protocol.NodeID) (times int) {
	for _, requester := range m.requesters {
		if requester == peer {
			times++
		}
	}
	return times
}

// Describe implements protocol.Describer. If several messages are cached, it describes the latest one.
func (r *router) Describe(protocol.Env) protocol.State {
	if len(r.cache) == 0 {
		return protocol.State{}
	}

	age := r.beats - r.cache[len(r.cache)-1].beat // in heartbeats
	left := r.cfg.cacheGossip - age
	if left <= 0 {
		return protocol.State{Text: "announces nothing, but still answers IWANT"}
	}
	return protocol.State{Text: fmt.Sprintf("announces its latest message to lazy peers; heartbeats left: %d", left)}
}
