package gossipsub

import (
	"maps"

	"gossip/internal/core/gossip"
)

// Limits for IDONTWANT, those of go-libp2p-pubsub.
const (
	unwantedHeartbeats = 3    // for which it holds
	maxUnwanted        = 1000 // IDs from one peer between two heartbeats
)

// maxValidating bounds the messages that a node remembers while it validates them.
const maxValidating = 1 << 14

// unwanted says who needs no copy of a message that the node has not forwarded yet. The values are the number
// of heartbeats before an entry was added.
type unwanted struct {
	byPeers    map[peerMessage]int
	validating map[gossip.Key]int // messages that have arrived here, and wait for the processing delay
}

type peerMessage struct {
	peer gossip.NodeID
	key  gossip.Key
}

func (u *unwanted) has(peer gossip.NodeID, key gossip.Key) bool {
	_, found := u.byPeers[peerMessage{peer, key}]
	return found
}

func (u *unwanted) validates(key gossip.Key) bool {
	_, found := u.validating[key]
	return found
}

// endValidation reports whether Preview has handled the message.
func (u *unwanted) endValidation(key gossip.Key) bool {
	found := u.validates(key)
	delete(u.validating, key)
	return found
}

func (u *unwanted) dropUntil(beat int) {
	maps.DeleteFunc(u.byPeers, func(_ peerMessage, added int) bool { return added <= beat })
	maps.DeleteFunc(u.validating, func(_ gossip.Key, added int) bool { return added <= beat })
}

// Preview implements gossip.Previewer. IDONTWANT leaves before the message is validated, because the other
// copies are sent during that time.
func (r *router) Preview(e *gossip.Env, from gossip.NodeID, message *gossip.Message) {
	u, m := &r.unwanted, r.joinedMesh(message.Topic)
	if m == nil || u.validates(message.Key) || len(u.validating) >= maxValidating {
		return
	}
	if u.validating == nil {
		u.validating = make(map[gossip.Key]int)
	}
	u.validating[message.Key] = r.beats
	r.sendIDontWant(e, from, m, message)
}

func (r *router) sendIDontWant(e *gossip.Env, from gossip.NodeID, m *mesh, message *gossip.Message) {
	if r.cfg.largeFrom == 0 || len(message.Text) < r.cfg.largeFrom {
		return
	}
	p := gossip.Packet{Kind: IDontWant, Control: &gossip.Control{Notices: []gossip.Notice{{Key: message.Key}}}}
	for _, peer := range m.peers {
		if peer != from {
			e.Send(peer, p)
		}
	}
}

// receiveIDontWant ignores the messages that the node has: their copies are queued, and are not taken back.
func (r *router) receiveIDontWant(e *gossip.Env, from gossip.NodeID, notices []gossip.Notice) {
	u := &r.unwanted
	for _, n := range notices {
		if _, has := e.Store().Find(n.Key); has {
			continue
		}
		p := r.peer(from)
		if p.unwanted++; p.unwanted > maxUnwanted {
			return
		}
		if u.byPeers == nil {
			u.byPeers = make(map[peerMessage]int)
		}
		u.byPeers[peerMessage{from, n.Key}] = r.beats
	}
}
