package gossipsub

import (
	"cmp"
	"maps"
	"slices"

	"gossip/protocol"
)

// The limits for IDONTWANT, as in go-libp2p-pubsub.
const (
	unwantedHeartbeats = 3    // the number of heartbeats for which an IDONTWANT stays in effect
	maxUnwanted        = 1000 // the most IDs accepted from one peer between two heartbeats
)

// maxValidating bounds the messages that a node remembers while it validates them.
const maxValidating = 1 << 14

// unwanted tracks which copies are unwanted, for the messages that the node has not forwarded yet. A peer wants no copy
// once it has sent IDONTWANT. The node itself wants no further copy while it validates the first one.
type unwanted struct {
	refusals []refusal // ascending by the time of the key, then by its origin

	// validating holds the messages that have arrived at this node and wait out the processing delay. The value is
	// router.beats at the arrival.
	validating map[protocol.Key]int
}

// refusal records that a peer has sent IDONTWANT for a message. It is unrelated to protocol.Refusal.
type refusal struct {
	key  protocol.Key
	peer protocol.NodeID
	beat int // the value of router.beats when the IDONTWANT arrived
}

// span returns the range of u.refusals that holds the refusals of a message. If there are none, the range is empty and
// lies where they would be inserted.
func (u *unwanted) span(key protocol.Key) (first, end int) {
	first, _ = slices.BinarySearchFunc(u.refusals, key, func(r refusal, key protocol.Key) int {
		return cmp.Or(cmp.Compare(r.key.Time, key.Time), cmp.Compare(r.key.Origin, key.Origin))
	})

	end = first
	for end < len(u.refusals) && u.refusals[end].key == key {
		end++
	}
	return first, end
}

func (u *unwanted) isValidating(key protocol.Key) bool {
	_, found := u.validating[key]
	return found
}

// endValidation removes a message from u.validating, and reports whether Preview had added it.
func (u *unwanted) endValidation(key protocol.Key) bool {
	found := u.isValidating(key)
	delete(u.validating, key)
	return found
}

// dropUntil removes the refusals and validations that arrived at or before the given value of router.beats.
func (u *unwanted) dropUntil(beat int) {
	u.refusals = slices.DeleteFunc(u.refusals, func(r refusal) bool { return r.beat <= beat })
	maps.DeleteFunc(u.validating, func(_ protocol.Key, added int) bool { return added <= beat })
}

// Preview implements protocol.Previewer. It sends IDONTWANT before the message is validated, because the peers would
// send their copies during the validation.
func (r *router) Preview(e protocol.Env, from protocol.NodeID, message protocol.Message) {
	u := &r.unwanted
	m := r.joinedMesh(message.Topic)
	if m == nil || u.isValidating(message.Key) || len(u.validating) >= maxValidating {
		return
	}

	if u.validating == nil {
		u.validating = make(map[protocol.Key]int)
	}
	u.validating[message.Key] = r.beats
	r.sendIDontWant(e, from, m, message)
}

// sendIDontWant tells the mesh peers, except the sender, not to send a message. It does so only for a large message.
func (r *router) sendIDontWant(e protocol.Env, from protocol.NodeID, m *mesh, message protocol.Message) {
	if r.cfg.minLargeSize == 0 || len(message.Text) < r.cfg.minLargeSize {
		return
	}
	for _, peer := range m.peers {
		if peer != from {
			e.SendNotice(peer, IDontWant, protocol.Notice{Key: message.Key})
		}
	}
}

// receiveIDontWant records a peer's refusals, up to its quota. It ignores the messages that the node already has. The
// node has forwarded those, and does not withdraw copies from its send queue.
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
		u.refusals = slices.Insert(u.refusals, end, refusal{key: n.Key, peer: from, beat: r.beats})
	}
}
