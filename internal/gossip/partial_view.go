package gossip

import (
	"cmp"
	"slices"
	"time"
)

// partialView is what the memberships share in which a node knows only some others: their cycles, and what
// a node remembers of members outside its views.
type partialView struct {
	contacts    Peers
	lost        view                     // in the order in which they are called
	met         map[NodeID]bool          // members that have spoken to this node, except founders
	departed    map[NodeID]time.Duration // members that are said to have left, and when that was last news
	reserve     reserve
	period      resettableTimer
	quickCycles int // that are still to come
	nextCall    time.Duration
}

// A new node knows only its contacts, and would be cut off if these died. So its first cycles follow each
// other quickly: the next one comes quickPause after an answer, and quickWait after a request without one.
const (
	quickPause = 20 * time.Millisecond
	quickWait  = 500 * time.Millisecond
)

func quickStartParam() Param {
	return countParam("quick_start", "20", 0, 1000,
		"number of initial cycles that a new node runs as fast as replies arrive, to learn of more "+
			"members than its seed nodes",
		"our choice: enough to mix the views of a line topology; the papers use 0")
}

// maxLost bounds the lost members that a node remembers. One that answers is enough to heal a partition.
const maxLost = 32

// startCycles sets the first cycle.
func (v *partialView) startCycles(n *Node, interval time.Duration, quickCycles int) {
	if v.contacts.Len() > 0 && quickCycles > 0 {
		v.quickCycles, interval = quickCycles, quickPause
	}
	v.period.set(n, timerPeriod, n.within(interval))
}

// setNextCycle is called in each cycle.
func (v *partialView) setNextCycle(n *Node, interval time.Duration) {
	at := n.now() + interval
	switch {
	case v.quickCycles > 1:
		at = n.now() + min(interval, quickWait)
	case v.quickCycles == 1:
		at = n.within(interval)
	}
	v.quickCycles = max(v.quickCycles-1, 0)
	v.period.set(n, timerPeriod, at)
}

// hurry is called when an exchange is complete.
func (v *partialView) hurry(n *Node) {
	if v.quickCycles > 0 {
		v.period.advance(n, timerPeriod, n.now()+quickPause)
	}
}

// noteLost remembers a member that is gone. A random one makes room, so that some of any age stay.
func (v *partialView) noteLost(n *Node, id NodeID, state MemberState, cause Cause) {
	if v.lost.has(id) {
		return
	}
	if _, hasLeft := v.departed[id]; hasLeft {
		state, cause = Left, Told
	}
	if len(v.lost) == maxLost {
		v.lost.remove(drawOne(n, &v.lost))
	}
	m := Member{ID: id, Since: n.now(), State: state, Cause: cause}
	if cause == Told {
		m.By = id
	}
	v.lost = append(v.lost, m)
	n.notify(m)
}

// noteHeard is called for the sender of each packet, and reports whether that was lost.
func (v *partialView) noteHeard(n *Node, id NodeID) bool {
	if !n.isFounder(id) {
		if v.met == nil {
			v.met = make(map[NodeID]bool)
		}
		v.met[id] = true
	}
	delete(v.departed, id)
	wasLost := v.lost.remove(id)
	if wasLost {
		n.notify(n.toldBy(id, id))
	}
	return wasLost
}

// verify reports whether a member of which a node tells is known to exist. If not, it asks that member, which
// gets in by its Ack. So invented members, and members that have left, take nobody's place.
func (v *partialView) verify(n *Node, by, id NodeID) bool {
	_, hasLeft := v.departed[id]
	exists := !hasLeft && (by == 0 || n.isFounder(id) || v.met[id])
	if exists {
		v.reserve.add(id)
	} else {
		n.sendMembers(Ping, id, MemberPacket{Datagram: true})
	}
	return exists
}

func (n *Node) isFounder(id NodeID) bool {
	founders := n.store.shared.cfg.Founders
	return founders == 0 || int(id) <= founders
}

// nextLost returns the lost member whose turn it is to be called; 0 if there is none.
func (v *partialView) nextLost() NodeID {
	if len(v.lost) == 0 {
		return 0
	}
	first := v.lost[0]
	v.lost = append(slices.Delete(v.lost, 0, 1), first)
	return first.ID
}

// reserveSize is the number of members in a reserve. A node of a smaller network forgets no member.
const reserveSize = 64

// reserve holds members that a node has known. Views forget members, so two parts of a network can end up
// with views that name nobody in the other part. A member stays in the reserve until another one takes its
// slot, and a small part has too few members to take all slots.
type reserve struct {
	slots [reserveSize]NodeID // by ID modulo the size; 0 is empty
	turn  int                 // counts through the slots, and one more for the contacts
}

func (r *reserve) add(id NodeID) { r.slots[id%reserveSize] = id }

func (v *partialView) inReserve(id NodeID) bool { return v.reserve.slots[id%reserveSize] == id }

// nextToProbe returns the member of the reserve whose turn it is, or once in each round a random contact. It
// skips peers and lost members, which are contacted anyway, and returns 0 if there is no other member.
func (v *partialView) nextToProbe(n *Node, peers view) NodeID {
	r := &v.reserve
	for range reserveSize + 1 {
		// Each node starts at another slot, so that a network probes all its members in each cycle.
		r.turn = (r.turn + 1) % (reserveSize + 1)
		var id NodeID
		if slot := (r.turn + int(n.id)) % (reserveSize + 1); slot < reserveSize {
			id = r.slots[slot]
		} else if v.contacts.Len() > 0 {
			id = drawOne(n, v.contacts)
		}
		if id != 0 && id != n.id && !peers.has(id) && !v.lost.has(id) {
			return id
		}
	}
	return 0
}

// referMembers names two members that the node has just tried to contact to a random peer, if it has lost
// any. After a cut, that peer may be the only node that can reach them, and may never have heard of them.
func (v *partialView) referMembers(n *Node, lost, probed NodeID) {
	if lost != 0 && n.peers.Len() > 0 {
		list := descriptors(lost, cmp.Or(probed, lost))
		n.sendMembers(PingFor, drawOne(n, n.peers), MemberPacket{List: slices.Compact(list), Datagram: true})
	}
}

// receiveReferral puts the members of referMembers into the reserve, where they wait for their turn.
func (v *partialView) receiveReferral(n *Node, from NodeID, list []Descriptor) {
	for _, d := range list[:min(len(list), 2)] {
		if d.ID != n.id {
			v.verify(n, from, d.ID)
		}
	}
}

// InReserve reports whether the node may contact a node that is not among its Members. The driver has to keep
// the address of that node.
func (n *Node) InReserve(id NodeID) bool {
	m, hasReserve := n.peers.(interface{ inReserve(NodeID) bool })
	return hasReserve && m.inReserve(id)
}
