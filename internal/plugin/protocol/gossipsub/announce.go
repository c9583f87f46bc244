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
	position   int               // in the store
	beat       int               // heartbeats before it arrived
	requesters []protocol.NodeID // one entry for each IWANT that was answered
	deliverers []protocol.NodeID // peers that got credit for it; only with scoring
}

// add returns the new entry, which is valid until the cache changes.
func (c *messageCache) add(position, beat int) *cachedMessage {
	*c = append(*c, cachedMessage{position: position, beat: beat})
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

// recent returns the messages that arrived after a heartbeat, by topic.
func (c messageCache) recent(e protocol.Env, after int) (byTopic map[string][]protocol.Notice) {
	for _, cached := range c {
		if cached.beat <= after {
			continue
		}
		if byTopic == nil {
			byTopic = make(map[string][]protocol.Notice)
		}
		m := e.Message(cached.position)
		byTopic[m.Topic] = append(byTopic[m.Topic], protocol.Notice{Key: m.Key})
	}
	return byTopic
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
	p := r.peer(from)
	if allowed := r.cfg.maxIHave - p.requested; len(lacking) > allowed {
		lacking = draw(e, lacking, allowed)
	}
	if len(lacking) > 0 {
		e.Send(from, protocol.Packet{Kind: IWant, Notices: lacking})
		p.requested, r.requested = p.requested+len(lacking), r.requested+len(lacking)
	}
}

func (r *router) receiveIWant(e protocol.Env, from protocol.NodeID, notices []protocol.Notice) {
	for _, n := range notices {
		i, has := e.Find(n.Key)
		if !has {
			continue
		}
		if cached := r.cache.find(i); cached != nil && cached.servedTo(from) < r.cfg.retransmissions {
			cached.requesters = append(cached.requesters, from)
			e.Relay(from, i)
		}
	}
}

func (m *cachedMessage) servedTo(peer protocol.NodeID) (times int) {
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
