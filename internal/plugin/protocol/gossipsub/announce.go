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
	position int // in the store
	beat     int // heartbeats before it arrived
	key      protocol.Key
	topic    string
	peers    *messagePeers // nil for most messages
}

// messagePeers is what peers have done about a message.
type messagePeers struct {
	requesters []protocol.NodeID // one entry for each IWANT that was answered
	deliverers []protocol.NodeID // peers that got credit for it; only with scoring
}

func (m *cachedMessage) ensurePeers() *messagePeers {
	if m.peers == nil {
		m.peers = new(messagePeers)
	}
	return m.peers
}

// add returns the new entry, which is valid until the cache changes.
func (c *messageCache) add(position int, m protocol.Message, beat int) *cachedMessage {
	*c = append(*c, cachedMessage{position: position, beat: beat, key: m.Key, topic: m.Topic})
	return &(*c)[len(*c)-1]
}

func (c messageCache) find(position int) *cachedMessage {
	at, found := slices.BinarySearchFunc(c, position, func(m cachedMessage, position int) int {
		return cmp.Compare(m.position, position)
	})
	if !found {
		return nil
	}
	return &c[at]
}

// recent returns the messages that the node announces, for each of its meshes. It uses the memory of space.
func (r *router) recent(space [][]protocol.Notice) [][]protocol.Notice {
	byMesh := append(space[:0], make([][]protocol.Notice, len(r.meshes))...)
	first := len(r.cache)
	for first > 0 && r.cache[first-1].beat > r.beats-r.cfg.cacheGossip {
		first--
	}
	if len(r.meshes) == 1 {
		byMesh[0] = make([]protocol.Notice, 0, len(r.cache)-first)
	}
	for i := first; i < len(r.cache); i++ {
		if at, found := r.findMesh(r.cache[i].topic); found {
			byMesh[at] = append(byMesh[at], protocol.Notice{Key: r.cache[i].key})
		}
	}
	return byMesh
}

func (c *messageCache) dropUntil(beat int) {
	*c = slices.DeleteFunc(*c, func(m cachedMessage) bool { return m.beat <= beat })
}

func (c *messageCache) dropForgotten(e protocol.Env) {
	*c = slices.DeleteFunc(*c, func(m cachedMessage) bool { return !e.Has(m.position) })
}

// announce sends IHAVE to some subscribers outside the mesh. If there are too many messages, each gets another
// random part of them.
func (r *router) announce(e protocol.Env, m *mesh, recent []protocol.Notice) {
	if len(recent) == 0 {
		return
	}
	outside := r.candidates(e, m.topic, func(id protocol.NodeID) bool { return !m.has(id) })
	for _, peer := range draw(e, outside, max(r.cfg.dLazy, int(r.cfg.gossipFactor*float64(len(outside))))) {
		notices := recent
		if len(recent) > r.cfg.maxIHave {
			notices = slices.Clone(draw(e, recent, r.cfg.maxIHave))
		}
		e.Send(peer, protocol.Packet{Kind: IHave, Notices: notices})
		r.announced += len(notices)
	}
}

// receiveIHave requests all that the node lacks, even if it has asked another peer for it: that one may not
// answer.
func (r *router) receiveIHave(e protocol.Env, from protocol.NodeID, notices []protocol.Notice) {
	var lacking []protocol.Notice
	for _, n := range notices {
		if _, has := e.Find(n.Key); !has && !r.unwanted.validates(n.Key) && !e.Declines(n.Key) {
			lacking = append(lacking, protocol.Notice{Key: n.Key})
		}
	}
	if len(lacking) == 0 {
		return
	}
	q := r.quotaOf(from)
	if allowed := r.cfg.maxIHave - int(q.requested); len(lacking) > allowed {
		lacking = draw(e, lacking, allowed)
	}
	if len(lacking) > 0 {
		e.Send(from, protocol.Packet{Kind: IWant, Notices: lacking})
		q.requested, r.requested = q.requested+int32(len(lacking)), r.requested+len(lacking)
	}
}

func (r *router) receiveIWant(e protocol.Env, from protocol.NodeID, notices []protocol.Notice) {
	for _, n := range notices {
		i, has := e.Find(n.Key)
		if !has {
			continue
		}
		if cached := r.cache.find(i); cached != nil && cached.ensurePeers().servedTo(from) < r.cfg.retransmissions {
			cached.peers.requesters = append(cached.peers.requesters, from)
			e.Relay(from, i)
		}
	}
}

func (m *messagePeers) servedTo(peer protocol.NodeID) (times int) {
	for _, requester := range m.requesters {
		if requester == peer {
			times++
		}
	}
	return times
}

// Describe implements protocol.Describer. Of several messages it tells of the latest.
func (r *router) Describe(protocol.Env) protocol.State {
	if len(r.cache) == 0 {
		return protocol.State{}
	}
	left := r.cache[len(r.cache)-1].beat + r.cfg.cacheGossip - r.beats
	if left <= 0 {
		return protocol.State{Text: "announces nothing, but still answers IWANT"}
	}
	return protocol.State{Text: fmt.Sprintf("announces its latest message to lazy peers; heartbeats left: %d", left)}
}
