package gossip

import (
	"slices"
	"time"
)

// view is a short list of members.
type view []Member

// Len implements Peers.
func (v *view) Len() int { return len(*v) }

// At implements Peers.
func (v *view) At(i int) NodeID { return (*v)[i].ID }

// index returns the position of a member, or -1.
func (v view) index(id NodeID) int {
	for i := range v {
		if v[i].ID == id {
			return i
		}
	}
	return -1
}

func (v view) has(id NodeID) bool { return v.index(id) >= 0 }

// remove reports whether the member was there.
func (v *view) remove(id NodeID) bool {
	i := v.index(id)
	if i >= 0 {
		*v = slices.Delete(*v, i, i+1)
	}
	return i >= 0
}

// link adds a peer to a view of standing links. If it is there already, its link is a new one.
func (v *view) link(n *Node, id NodeID) {
	if v.has(id) {
		n.forgetLink(id)
	} else {
		*v = append(*v, n.toldBy(id, id))
		n.addAction(NewPeers, 0)
	}
	n.linkChanged(LinkUp, id)
}

// unlink removes a peer from a view of standing links, and reports whether it was there.
func (v *view) unlink(n *Node, id NodeID) bool {
	wasPeer := v.remove(id)
	if wasPeer {
		n.addAction(NewPeers, 0)
		n.forgetLink(id)
	}
	return wasPeer
}

// toldBy returns a living member of which a node has just told; 0 stands for the list of contacts.
func (n *Node) toldBy(by, id NodeID) Member {
	if by == 0 {
		return Member{ID: id, Since: n.now(), Cause: Contact}
	}
	return Member{ID: id, Since: n.now(), By: by, Cause: Told}
}

func findMember(id NodeID, views ...view) (Member, bool) {
	for _, v := range views {
		if i := v.index(id); i >= 0 {
			return v[i], true
		}
	}
	return Member{}, false
}

// drawOne returns a random one of some nodes. There must be one.
func drawOne(n *Node, from Peers) NodeID { return from.At(n.random().IntN(from.Len())) }

// drawSome returns up to count different ones of some nodes, in random order. It never returns except.
func drawSome(n *Node, from Peers, count int, except NodeID) []NodeID {
	size := min(count+1, from.Len())
	drawn := make([]NodeID, 0, size)
	for len(drawn) < size {
		if id := drawOne(n, from); !slices.Contains(drawn, id) {
			drawn = append(drawn, id)
		}
	}
	drawn = slices.DeleteFunc(drawn, func(id NodeID) bool { return id == except })
	return drawn[:min(count, len(drawn))]
}

// partialView is what the memberships share in which a node knows only some others: their cycles, and the
// members that were lost.
type partialView struct {
	contacts    Peers
	lost        view            // in the order in which they are called
	met         map[NodeID]bool // members that have spoken to this node, except founders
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
	wasLost := v.lost.remove(id)
	if wasLost {
		n.notify(n.toldBy(id, id))
	}
	return wasLost
}

// verify reports whether a member of which a node tells is known to exist. If not, it asks that member, which
// gets in by its Ack. So invented members take nobody's place.
func (v *partialView) verify(n *Node, by, id NodeID) bool {
	exists := by == 0 || n.isFounder(id) || v.met[id]
	if !exists {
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

// takeTurn reports whether something is due that happens every so often, and if so notes the next time. 0
// means never.
func (n *Node) takeTurn(next *time.Duration, every time.Duration) bool {
	if every == 0 || n.now() < *next {
		return false
	}
	*next = n.now() + every
	return true
}
