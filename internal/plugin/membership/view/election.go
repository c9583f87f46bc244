package view

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
)

// A node remembers up to maxExpired roots that fell silent, so that it does not adopt them again from old reports. It
// keeps each root for expiredCycles + ElectionRules.Silence cycles, which is long enough for the last beat of that root
// to cross any overlay.
const (
	maxExpired    = 8
	expiredCycles = 32
)

// ElectionRules holds the timing of an Election; all nodes share it.
type ElectionRules struct {
	Interval time.Duration // the time between two cycles
	Silence  uint32        // the number of cycles without a new beat after which a node gives up its root

	// Settled is the number of cycles for which a node's root must stay the same before the node compares its root
	// with the roots of other nodes.
	Settled uint32

	// MaxLag, unless 0, is the number of beats by which two nodes with the same root may differ. A larger difference
	// shows that few links or none are left between their parts, before either node has given up the root.
	MaxLag int32
}

// Election is what a node knows of the root of its part of the overlay. Each connected part elects the node with the
// lowest ID as its root, so two nodes with different roots are in different parts.
//
// Peers tell each other their root and the latest beat of that root. The beat is a number that the root raises in each
// cycle, to show that it is still reachable.
type Election struct {
	rules *ElectionRules

	// current is the root. Its Number is the root's latest beat, which is the root's clock time in cycles, and may
	// wrap around.
	current gossip.Descriptor

	silentCycles uint32            // the number of cycles since the last new beat
	stableCycles uint32            // the number of cycles since the root changed, up to rules.Settled
	expired      List[expiredRoot] // the roots that fell silent, oldest first
}

// expiredRoot is what a node remembers about a root that fell silent.
type expiredRoot struct {
	lastBeat uint32
}

// Start makes the node its own root. It must be called before the other methods.
func (r *Election) Start(e gossip.MemberEnv, rules *ElectionRules) {
	r.rules = rules
	r.claim(e)
}

// Current returns the root. Its Number is the root's latest beat.
func (r *Election) Current() gossip.Descriptor { return r.current }

// claim makes the node its own root, with a new beat.
func (r *Election) claim(e gossip.MemberEnv) {
	beat := uint32(e.Now() / r.rules.Interval)
	r.adopt(gossip.Descriptor{ID: e.ID(), Number: beat})
}

// adopt stores a root with its beat, and reports whether the root is a different node than before.
func (r *Election) adopt(root gossip.Descriptor) (changed bool) {
	changed = root.ID != r.current.ID
	if changed {
		r.stableCycles = 0
	}
	r.current = gossip.Descriptor{ID: root.ID, Number: root.Number}
	r.silentCycles = 0
	return changed
}

// Cycle renews the beat if the node is the root, and otherwise gives up a root whose beats have stopped.
func (r *Election) Cycle(e gossip.MemberEnv) {
	r.stableCycles = min(r.stableCycles+1, r.rules.Settled)
	r.silentCycles++

	memory := time.Duration(expiredCycles+r.rules.Silence) * r.rules.Interval
	r.expired = slices.DeleteFunc(r.expired, func(m Entry[expiredRoot]) bool { return e.Now()-m.Since > memory })

	switch {
	case r.current.ID == e.ID():
		r.claim(e)
	case r.silentCycles > r.rules.Silence:
		r.expireCurrent(e)
		r.claim(e)
	}
}

// expireCurrent adds the current root to the expired roots, and forgets the oldest of them if there are too many.
func (r *Election) expireCurrent(e gossip.MemberEnv) {
	r.expired.Remove(r.current.ID)
	excess := max(len(r.expired)+1-maxExpired, 0)
	r.expired = append(r.expired[excess:], Entry[expiredRoot]{
		ID:    r.current.ID,
		Data:  expiredRoot{lastBeat: r.current.Number},
		Since: e.Now(),
	})
}

// Hear handles the root that a peer reports. The node adopts a root with a lower ID than its current root, and a later
// beat of its current root. It ignores stale reports, and reports that name the node itself. Hear returns true if the
// root is now a different node.
func (r *Election) Hear(e gossip.MemberEnv, root gossip.Descriptor) bool {
	isBetter := root.ID < r.current.ID || (root.ID == r.current.ID && isLaterBeat(root.Number, r.current.Number))
	if !isBetter || root.ID == e.ID() || r.hasExpired(root) {
		return false
	}
	return r.adopt(root)
}

// hasExpired reports whether a report of a root is stale: the node has given up that root, and the report has no later
// beat than the node knew then.
func (r *Election) hasExpired(root gossip.Descriptor) bool {
	m, found := r.expired.Find(root.ID)
	return found && !isLaterBeat(root.Number, m.Data.lastBeat)
}

// isLaterBeat reports whether beat a is later than beat b, allowing for wraparound.
func isLaterBeat(a, b uint32) bool { return int32(a-b) > 0 }

// DiffersFrom reports whether the root of another node, or its beat, shows a split, and not just an election that is
// under way. The list is that of a Ping or an Ack, whose only entry is the sender's root.
func (r *Election) DiffersFrom(list []gossip.Descriptor) bool {
	if len(list) != 1 {
		return false
	}

	other := list[0]
	if other.ID == r.current.ID {
		lead := int32(other.Number - r.current.Number)
		return r.rules.MaxLag > 0 && max(lead, -lead) > r.rules.MaxLag
	}
	return r.IsSettled() && !r.hasExpired(other)
}

// IsSettled reports whether the root has stayed the same for long enough to be compared with other roots.
func (r *Election) IsSettled() bool { return r.stableCycles == r.rules.Settled }

// Probe asks a member whether that member has a different root, unless id is 0.
func (r *Election) Probe(e gossip.MemberEnv, id gossip.NodeID) {
	if id != 0 {
		e.SendMembers(id, Ping, gossip.MemberPacket{List: []gossip.Descriptor{r.current}, Datagram: true})
	}
}

// AnswerPing answers a Ping. If the Ping names a root, the node answers only if its own root differs. The prober is
// the one that then joins the two parts, since only the reply shows that packets arrive in both directions.
func (r *Election) AnswerPing(e gossip.MemberEnv, from gossip.NodeID, list []gossip.Descriptor) {
	switch {
	case len(list) == 0: // the sender verifies that this node exists
		e.SendMembers(from, Ack, gossip.MemberPacket{Datagram: true})
	case r.DiffersFrom(list):
		e.SendMembers(from, Ack, gossip.MemberPacket{List: []gossip.Descriptor{r.current}, Datagram: true})
	}
}
