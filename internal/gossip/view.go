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

// takeTurn reports whether something is due that happens every so often, and if so notes the next time. 0
// means never.
func (n *Node) takeTurn(next *time.Duration, every time.Duration) bool {
	if every == 0 || n.now() < *next {
		return false
	}
	*next = n.now() + every
	return true
}
