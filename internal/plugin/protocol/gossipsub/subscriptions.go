package gossipsub

import (
	"slices"

	"gossip/protocol"
)

// A node sends each peer the whole list of its topics, and repeats the list at each heartbeat until the peer confirms
// it. So a lost packet does not hide a subscriber permanently.
//
// Each list has a version. r.version is the version of this node's list, and peerState.version is that of a peer's
// list. A topicList packet is written from its sender's view: version belongs to the sender's list, and confirmed to
// the receiver's.

func (r *router) SubscriptionChanged(e protocol.Env, topic string, subscribes bool) {
	// Send the list only once if a client changes several topics at once. This method is then called for each topic,
	// but e.Topics has all changes from the first call on. So only the first call sees a new number of topics.
	if len(e.Topics()) != r.topicCount {
		r.topicsChanged(e)
	}

	if subscribes {
		r.join(e, r.ensureMesh(topic))
	} else {
		r.leave(e, r.ensureMesh(topic))
	}
}

// topicsChanged gives the topic list a new version, and sends the list to all peers. The version is the current time,
// so that it also increases across a restart. If the time has not advanced, the version still grows by 1.
func (r *router) topicsChanged(e protocol.Env) {
	r.version = max(int64(e.Now()), r.version+1)
	r.topicCount = len(e.Topics())
	r.repeatTopics(e)
}

// repeatTopics sends the topic list to each connected peer that has not confirmed the current version.
func (r *router) repeatTopics(e protocol.Env) {
	if r.version == 0 {
		return // the node has never had a list to send
	}

	peers := e.Peers()
	for k := range peers.Len() {
		id := peers.At(k)
		if p := r.peer(id); !p.isDown && p.confirmed != r.version {
			r.sendTopics(e, id)
		}
	}
}

func (r *router) sendTopics(e protocol.Env, to protocol.NodeID) {
	ourVersion, theirVersion := r.version, r.peer(to).version
	list := &topicList{version: ourVersion, confirmed: theirVersion, topics: e.Topics()}
	e.Send(to, protocol.Packet{Kind: Topics, Body: list})
}

func (r *router) receiveTopics(e protocol.Env, from protocol.NodeID, list *topicList) {
	p := r.peer(from)
	confirmsOurList := list.confirmed == r.version
	if confirmsOurList {
		p.confirmed = r.version
	}

	theirVersion := list.version
	if theirVersion == 0 {
		return // the packet is only a confirmation
	}

	if theirVersion > p.version {
		p.version = theirVersion
		p.topics = list.topics
		for _, m := range r.meshes {
			if !p.takes(m.topic) {
				r.remove(e, m, from)
			}
		}
	}

	confirmation := &topicList{confirmed: p.version}
	e.Send(from, protocol.Packet{Kind: Topics, Body: confirmation})
}

// takes reports whether messages of a topic can be sent to the peer. p may be nil: a peer without state has sent no
// topics, so it takes only the messages without a topic.
func (p *peerState) takes(topic string) bool {
	if p == nil {
		return topic == ""
	}
	_, subscribes := slices.BinarySearch(p.topics, topic)
	return !p.isDown && (topic == "" || subscribes)
}

// candidates returns the peers to which messages of a topic can be sent, and for which fits is true. The list is
// scratch space that all nodes share, and is valid until the next call.
func (r *router) candidates(e protocol.Env, topic string, fits func(protocol.NodeID) bool) []protocol.NodeID {
	list := r.cfg.candidates[:0]
	peers := e.Peers()
	for k := range peers.Len() {
		id := peers.At(k)
		if r.peers[id].takes(topic) && fits(id) {
			list = append(list, id)
		}
	}
	r.cfg.candidates = list
	return list
}

// draw moves up to count random elements to the start of a list, and returns them.
func draw[T any](e protocol.Env, list []T, count int) []T {
	count = min(max(count, 0), len(list))
	for i := range count {
		j := i + e.Rand().IntN(len(list)-i)
		list[i], list[j] = list[j], list[i]
	}
	return list[:count]
}
