package gossip

import (
	"slices"
	"time"
)

// How HyParView finds and repairs a split overlay.
//
// Each connected part of the overlay elects its lowest ID as its root, with the heartbeats that peers send
// each other anyway. Now and then a node probes a member that is not its peer. If that member has another
// root, the two are in different parts, and they link. In a connected overlay all nodes have the same root,
// so probes change no view.
//
// Such a link is a bridge. It may displace another link and so split off another part, but no request
// displaces a bridge. So the bridges only grow, and the repair ends, however few pairs of nodes can reach each
// other.

const (
	// maxExtraBridges is the number of bridges by which an active view may exceed its size.
	maxExtraBridges = 64
	// probesIfLacking is the number of members of the reserve that a node probes at once if it lacks peers.
	probesIfLacking = 4
	// settledCycles is the number of cycles for which a node keeps its root before it compares it with others.
	settledCycles = 2
	// maxAnnouncements bounds the changes of the root that a node announces between two heartbeats.
	maxAnnouncements = 8
	// A node remembers up to maxExpired roots that fell silent, each for expiredCycles. That is long enough
	// for their last beats to cross any overlay.
	maxExpired    = 8
	expiredCycles = 32
)

// rootElection is what a node knows of the root of its part of the overlay.
type rootElection struct {
	// current is the root. Its Number is the latest beat: the root's time in cycles, which may wrap around.
	current       Descriptor
	silentCycles  uint32 // since the last new beat
	cycles        uint32 // since the root changed, up to settledCycles
	announcements int    // in this cycle
	expired       view   // Number: the last beat
}

// claim makes the node its own root, with a new beat.
func (e *rootElection) claim(n *Node, cfg *hyParViewConfig) {
	e.adopt(Descriptor{ID: n.id, Number: uint32(n.now() / cfg.interval)})
}

func (e *rootElection) adopt(root Descriptor) (changed bool) {
	if changed = root.ID != e.current.ID; changed {
		e.cycles = 0
	}
	e.current, e.silentCycles = Descriptor{ID: root.ID, Number: root.Number}, 0
	return changed
}

// cycle gives up a root whose beats have stopped.
func (e *rootElection) cycle(n *Node, cfg *hyParViewConfig) {
	e.cycles, e.silentCycles, e.announcements = min(e.cycles+1, settledCycles), e.silentCycles+1, 0
	e.expired = slices.DeleteFunc(e.expired, func(m Member) bool {
		return n.now()-m.Since > time.Duration(expiredCycles+cfg.silence)*cfg.interval
	})
	switch {
	case e.current.ID == n.id:
		e.claim(n, cfg)
	case e.silentCycles > cfg.silence:
		e.expired.remove(e.current.ID)
		e.expired = append(e.expired[max(len(e.expired)+1-maxExpired, 0):],
			Member{ID: e.current.ID, Number: e.current.Number, Since: n.now()})
		e.claim(n, cfg)
	}
}

// hear takes the root of a peer if it is lower or has a new beat, and reports whether the root has changed.
func (e *rootElection) hear(n *Node, root Descriptor) bool {
	isBetter := root.ID < e.current.ID || root.ID == e.current.ID && isLaterBeat(root.Number, e.current.Number)
	return isBetter && root.ID != n.id && !e.hasExpired(root) && e.adopt(root)
}

// hasExpired reports whether the node has given up a root, and this beat is no reason to take it back.
func (e *rootElection) hasExpired(root Descriptor) bool {
	m, found := findMember(root.ID, e.expired)
	return found && !isLaterBeat(root.Number, m.Number)
}

func isLaterBeat(a, b uint32) bool { return int32(a-b) > 0 }

// differsFrom reports whether another node's root shows a split, and not just an election that is under way.
func (e *rootElection) differsFrom(list []Descriptor) bool {
	return len(list) == 1 && list[0].ID != e.current.ID && e.isSettled() && !e.hasExpired(list[0])
}

func (e *rootElection) isSettled() bool { return e.cycles == settledCycles }

// sendHeartbeats repeats the Accept to all peers but one.
func (h *hyParView) sendHeartbeats(n *Node, except NodeID) {
	heartbeat := &Control{Members: &MemberPacket{List: []Descriptor{h.root.current}}}
	n.sendToPeers(Packet{Kind: Accept, Control: heartbeat}, except)
}

// receiveHeartbeat announces a new root at once. So the nodes of a part agree long before they are settled,
// and after one bridge the other nodes see no reason for more.
func (h *hyParView) receiveHeartbeat(n *Node, from NodeID, list []Descriptor) {
	if len(list) == 1 && h.active.has(from) && h.root.hear(n, list[0]) &&
		h.root.announcements < maxAnnouncements {
		h.root.announcements++
		h.sendHeartbeats(n, from)
	}
}

// probe asks members whether they have another root. A node that lacks peers is more likely to be cut off.
// It returns the first of these members, or 0.
func (h *hyParView) probe(n *Node) NodeID {
	if !h.root.isSettled() {
		return 0
	}
	members := []NodeID{h.nextToProbe(n, h.active)}
	if h.lacksPeers() {
		for range probesIfLacking - 1 {
			members = append(members, h.nextToProbe(n, h.active))
		}
		members = append(members, drawSome(n, &h.passive, 1, 0)...)
	}
	for i, id := range members {
		if id != 0 && !slices.Contains(members[:i], id) {
			n.sendMembers(Ping, id, MemberPacket{List: []Descriptor{h.root.current}, Datagram: true})
		}
	}
	return members[0]
}

// answerProbe names the root only if it differs. The prober then asks for the bridge, since only the reply
// shows that packets arrive in both directions.
func (h *hyParView) answerProbe(n *Node, from NodeID, list []Descriptor) {
	switch {
	case len(list) == 0: // the sender verifies that this node exists
		n.sendMembers(Ack, from, MemberPacket{Datagram: true})
	case h.root.differsFrom(list):
		n.sendMembers(Ack, from, MemberPacket{List: []Descriptor{h.root.current}, Datagram: true})
	}
}

func (h *hyParView) receiveAck(n *Node, from NodeID, list []Descriptor) {
	h.addPassive(n, from, descriptors(from), nil)
	if h.root.differsFrom(list) && !h.active.has(from) && !h.asked.has(from) &&
		n.takeTurn(&h.nextBridge, h.cfg.reconnect) {
		h.ask(n, from, bridging)
	}
}
