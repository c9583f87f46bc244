package gossipsub

import (
	"cmp"
	"maps"
	"slices"

	"gossip/protocol"
)

// Limits for IDONTWANT, those of go-libp2p-pubsub.
const (
	unwantedHeartbeats = 3    // for which it holds
	maxUnwanted        = 1000 // IDs from one peer between two heartbeats
)

// maxValidating bounds the messages that a node remembers while it validates them.
const maxValidating = 1 << 14

// unwanted says who needs no copy of a message that the node has not forwarded yet.
type unwanted struct {
	refusals []refusal // ascending by the time and the origin of the key
	// validating has the messages that have arrived here, and wait for the processing delay, with the number of
	// heartbeats before they arrived.
	validating map[protocol.Key]int
}

// refusal is an ID in the IDONTWANT of a peer.
type refusal struct {
	key  protocol.Key
	peer protocol.NodeID
	beat int // heartbeats before it arrived
}

// span returns where the refusals of a message are, or belong.
func (u *unwanted) span(key protocol.Key) (first, end int) {
	first, _ = slices.BinarySearchFunc(u.refusals, key, func(r refusal, key protocol.Key) int {
		return cmp.Or(cmp.Compare(r.key.Time, key.Time), cmp.Compare(r.key.Origin, key.Origin))
	})
	for end = first; end < len(u.refusals) && u.refusals[end].key == key; {
		end++
	}
	return first, end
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
	u.refusals = slices.DeleteFunc(u.refusals, func(r refusal) bool { return r.beat <= beat })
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
		q := r.quotaOf(from)
		if q.unwanted == maxUnwanted {
			return
		}
		q.unwanted++
		_, end := u.span(n.Key)
		u.refusals = slices.Insert(u.refusals, end, refusal{n.Key, from, r.beats})
	}
}
