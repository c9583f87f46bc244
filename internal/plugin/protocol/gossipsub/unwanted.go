package gossipsub

import (
	"maps"

	"gossip/protocol"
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
	validating map[protocol.Key]int // messages that have arrived here, and wait for the processing delay
}

type peerMessage struct {
	peer protocol.NodeID
	key  protocol.Key
}

func (u *unwanted) has(peer protocol.NodeID, key protocol.Key) bool {
	_, found := u.byPeers[peerMessage{peer, key}]
	return found
}

func (u *unwanted) validates(key protocol.Key) bool {
	_, found := u.validating[key]
	return found
}

// endValidation reports whether Preview has handled the message.
func (u *unwanted) endValidation(key protocol.Key) bool {
	found := u.validates(key)
	delete(u.validating, key)
	return found
}

func (u *unwanted) dropUntil(beat int) {
	maps.DeleteFunc(u.byPeers, func(_ peerMessage, added int) bool { return added <= beat })
	maps.DeleteFunc(u.validating, func(_ protocol.Key, added int) bool { return added <= beat })
}

// Preview implements protocol.Previewer. IDONTWANT leaves before the message is validated, because the other
// copies are sent during that time.
func (r *router) Preview(e protocol.Env, from protocol.NodeID, message protocol.Message) {
	u, m := &r.unwanted, r.joinedMesh(message.Topic)
	if m == nil || u.validates(message.Key) || len(u.validating) >= maxValidating {
		return
	}
	if u.validating == nil {
		u.validating = make(map[protocol.Key]int)
	}
	u.validating[message.Key] = r.beats
	r.sendIDontWant(e, from, m, message)
}

func (r *router) sendIDontWant(e protocol.Env, from protocol.NodeID, m *mesh, message protocol.Message) {
	if r.cfg.largeFrom == 0 || len(message.Text) < r.cfg.largeFrom {
		return
	}
	for _, peer := range m.peers {
		if peer != from {
			e.SendNotice(peer, IDontWant, protocol.Notice{Key: message.Key})
		}
	}
}

// receiveIDontWant ignores the messages that the node has: their copies are queued, and are not taken back.
func (r *router) receiveIDontWant(e protocol.Env, from protocol.NodeID, notices []protocol.Notice) {
	u := &r.unwanted
	for _, n := range notices {
		if _, has := e.Find(n.Key); has {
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
