package gossipsub

import (
	"slices"

	"gossip/internal/core/gossip"
)

// A node sends each peer the whole list of its topics, and repeats it at each heartbeat until the peer confirms
// it. So a lost packet does not hide a subscriber for good.

// SubscriptionChanged implements gossip.TopicObserver.
func (r *router) SubscriptionChanged(e *gossip.Env, topic string, subscribes bool) {
	r.topicsChanged(e)
	if subscribes {
		r.join(e, r.ensureMesh(topic))
	} else {
		r.leave(e, r.ensureMesh(topic))
	}
}

// topicsChanged tells all peers the topics. The version is the time, so it also grows across a restart.
func (r *router) topicsChanged(e *gossip.Env) {
	r.version = max(int64(e.Now()), r.version+1)
	r.repeatTopics(e)
}

func (r *router) repeatTopics(e *gossip.Env) {
	if r.version == 0 {
		return
	}
	for k := range e.Peers().Len() {
		id := e.Peers().At(k)
		if p := r.peer(id); !p.isDown && p.confirmed != r.version {
			r.sendTopics(e, id)
		}
	}
}

func (r *router) sendTopics(e *gossip.Env, to gossip.NodeID) {
	e.SendBody(to, Topics, &topicList{r.version, r.peer(to).version, e.Topics()})
}

func (r *router) receiveTopics(e *gossip.Env, from gossip.NodeID, list *topicList) {
	p := r.peer(from)
	if list.confirmed == r.version {
		p.confirmed = list.confirmed
	}
	if list.version == 0 {
		return
	}
	if list.version > p.version {
		p.version, p.topics = list.version, list.topics
		for _, m := range r.meshes {
			if !p.takes(m.topic) {
				r.remove(e, m, from)
			}
		}
	}
	e.SendBody(from, Topics, &topicList{confirmed: p.version})
}

// takes reports whether messages of a topic can be sent to the peer. p is nil for a peer without state.
func (p *peerState) takes(topic string) bool {
	if p == nil {
		return topic == ""
	}
	_, subscribes := slices.BinarySearch(p.topics, topic)
	return !p.isDown && (topic == "" || subscribes)
}

// candidates returns the peers that take a topic and meet a condition. The list is valid until the next call.
func (r *router) candidates(e *gossip.Env, topic string, fits func(gossip.NodeID) bool) []gossip.NodeID {
	list, peers := r.cfg.candidates[:0], e.Peers()
	for k := range peers.Len() {
		if id := peers.At(k); r.peers[id].takes(topic) && fits(id) {
			list = append(list, id)
		}
	}
	r.cfg.candidates = list
	return list
}

// draw moves up to count random elements to the start of a list, and returns them.
func draw[T any](e *gossip.Env, list []T, count int) []T {
	count = min(max(count, 0), len(list))
	for i := range count {
		j := i + e.Rand().IntN(len(list)-i)
		list[i], list[j] = list[j], list[i]
	}
	return list[:count]
}
