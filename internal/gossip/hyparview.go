package gossip

import (
	"slices"
	"time"
)

// hyParView is HyParView (Leitão, Pereira, Rodrigues, DSN 2007). The peers are a small active view, which is
// the same at both ends of a link. Shuffles keep a larger passive view fresh, and that replaces lost peers.
//
// Three rules go beyond the paper:
//
//   - No member enters the active view before it has answered, so invented members take nobody's place.
//   - A node repeats its Accept to all peers in each cycle. That shows peers that stand still, and links of
//     which only one end knows because a packet got lost.
//   - A request is urgent not only for a node without peers, but also to a member that was lost, and if two
//     places stay empty. Else parts of a network whose views are full would never meet again.
type hyParView struct {
	partialView
	cfg        *hyParViewConfig
	active     view          // Number: cycles since the last packet
	passive    view          // in the order in which they are asked
	asked      view          // to be a peer, and since when; Number: the priority
	offered    []Descriptor  // in the last shuffle
	tries      int           // how many more members may refuse before the node waits for the next cycle
	forced     int           // urgent requests to fill the view, in this cycle
	nextBridge time.Duration // when a member that was lost may take a peer's place again
}

// hyParViewConfig holds the parameters; all nodes share it.
type hyParViewConfig struct {
	active, passive, shuffleActive, shufflePassive, quickStart int
	activeWalk, passiveWalk, silence                           uint32
	interval, reconnect                                        time.Duration
}

// The priorities of a Neighbor request.
const (
	ifRoom  = iota
	urgent  // the receiver drops another peer if it must
	joining // the same, and it tells others of the sender: JOIN in the paper
)

// maxRefusals bounds the search for a peer: in a network whose views are full, each try is a link in vain.
const maxRefusals = 12

// maxForced ends the game in which nodes without peers push each other out of the one view that they know.
const maxForced = 3

func hyParViewMembership() MembershipInfo {
	const paper = "Leitão et al. 2007, for 10,000 nodes"
	return MembershipInfo{
		Name: "hyparview", Summary: "a small active view of peers, and a passive " +
			"view to replace them",
		Doc: `
Each node has a small active view and a larger passive view. The members of the active view are its
peers, to which it keeps persistent links. The passive view is refreshed by shuffles with other nodes.
When the link to a peer breaks, a member of the passive view replaces that peer immediately. Every
protocol runs over HyParView, and plumtree was designed for it.`[1:],
		Source: "Leitão, Pereira, Rodrigues, DSN 2007",
		Params: []Param{
			countParam("active", "5", 3, 64, "size of the active view, which holds a node's peers", paper),
			countParam("passive", "30", 4, maxViewSize,
				"size of the passive view, which holds replacements for failed peers", paper),
			countParam("active_walk", "6", 0, 16,
				"length in hops of the random walks of joins and shuffles (ARWL in the paper)",
				paper),
			countParam("passive_walk", "3", 0, 16,
				"number of hops left in a join's random walk at which the new node is added to a passive "+
					"view (PRWL in the paper)", paper),
			countParam("shuffle_active", "3", 0, 64,
				"number of members of the active view sent in a shuffle", paper),
			countParam("shuffle_passive", "4", 0, 64,
				"number of members of the passive view sent in a shuffle", paper),
			timeParam("interval", "5s",
				"time between a node's cycles of shuffles and heartbeats",
				"our choice: keeps an idle network cheap"),
			countParam("silence", "3", 2, 1000, "number of cycles after which a silent peer is declared dead",
				"our choice; the paper detects only broken links"),
			reconnectParam(), quickStartParam(),
		},
		prepare: func(v values) (func(Peers) membership, bool) {
			cfg := &hyParViewConfig{
				active: v.count("active"), passive: v.count("passive"), quickStart: v.count("quick_start"),
				shuffleActive: v.count("shuffle_active"), shufflePassive: v.count("shuffle_passive"),
				activeWalk: uint32(v["active_walk"]), passiveWalk: uint32(v["passive_walk"]),
				silence: uint32(v["silence"]), interval: v.duration("interval"),
				reconnect: v.duration("reconnect"),
			}
			return func(contacts Peers) membership {
				return &hyParView{cfg: cfg, partialView: partialView{contacts: contacts}}
			}, true
		},
	}
}

func (h *hyParView) Len() int              { return len(h.active) }
func (h *hyParView) At(i int) NodeID       { return h.active[i].ID }
func (h *hyParView) isPeer(id NodeID) bool { return h.active.has(id) }
func (h *hyParView) joined() bool          { return h.quickCycles == 0 && len(h.asked) == 0 }

func (h *hyParView) members(yield func(Member) bool) {
	slices.Values(slices.Concat(h.active, h.passive, h.lost))(yield)
}

func (h *hyParView) member(id NodeID) (Member, bool) {
	return findMember(id, h.active, h.passive, h.lost)
}

// join first fills the passive view in the quick cycles. If all nodes of a line joined their neighbors at
// once, they would form islands.
func (h *hyParView) join(n *Node) {
	h.addContacts(n)
	h.startCycles(n, h.cfg.interval, h.cfg.quickStart+1) // the last one asks for the first peer
	for _, m := range h.passive {                        // all at once, since most may be dead
		h.shuffle(n, m.ID, MemberPacket{Datagram: true})
	}
}

func (h *hyParView) addContacts(n *Node) {
	h.addPassive(n, 0, descriptors(drawSome(n, h.contacts, h.cfg.passive, 0)...), nil)
}

func (h *hyParView) quit(n *Node) {
	for _, m := range h.active {
		n.signal(Goodbye, m.ID)
	}
}

func (h *hyParView) timerFired(n *Node, _ Timer) {
	if !h.period.due(n) {
		return
	}
	if len(h.passive) == 0 {
		h.addContacts(n)
	}
	switch {
	case h.quickCycles == 0 || len(h.passive) == 0:
		h.quickCycles = 0
		h.cycle(n)
	case h.quickCycles == 1:
		h.ask(n, drawOne(n, &h.passive), joining)
	default:
		h.shuffle(n, drawOne(n, &h.passive), MemberPacket{Datagram: true})
	}
	h.setNextCycle(n, h.cfg.interval)
	h.tries, h.forced = maxRefusals, 0
	h.fill(n)
}

func (h *hyParView) cycle(n *Node) {
	for len(h.asked) > 0 && n.now()-h.asked[0].Since >= h.cfg.interval {
		h.drop(n, h.asked[0].ID, Dead, NoAnswer)
	}
	for i, peer := range slices.Backward(h.active) {
		if peer.Number >= h.cfg.silence {
			h.drop(n, peer.ID, Dead, NoAnswer)
			n.signal(Disconnect, peer.ID)
			continue
		}
		h.active[i].Number++
		n.signal(Accept, peer.ID)
	}
	if n.takeTurn(&h.nextCall, h.cfg.reconnect) {
		h.callLost(n)
	}
	if len(h.active) > 0 {
		h.shuffle(n, drawOne(n, h), MemberPacket{Number: h.cfg.activeWalk})
	}
}

func (h *hyParView) callLost(n *Node) {
	if id := h.nextLost(); id != 0 {
		h.shuffle(n, id, MemberPacket{Datagram: true})
	}
}

// fill asks members of the passive view to take the empty places of the active one.
func (h *hyParView) fill(n *Node) {
	for range len(h.passive) {
		empty := h.cfg.active - len(h.active) - len(h.asked)
		if empty <= 0 || h.tries <= 0 || h.quickCycles > 0 {
			return
		}
		next := h.passive[0]
		h.passive = append(slices.Delete(h.passive, 0, 1), next)
		if h.asked.has(next.ID) {
			continue
		}
		h.tries--
		isUrgent := empty == h.cfg.active || h.tries == 0 && h.cfg.active-len(h.active) >= 2
		if isUrgent && h.forced < maxForced {
			h.forced++
			h.ask(n, next.ID, urgent)
		} else {
			h.ask(n, next.ID, ifRoom)
		}
	}
}

// ask asks a member to be a peer.
func (h *hyParView) ask(n *Node, id NodeID, priority uint32) {
	if id != n.id && !h.active.has(id) && !h.asked.has(id) && len(h.asked) < 2*h.cfg.active {
		h.asked = append(h.asked, Member{ID: id, Since: n.now(), Number: priority})
		n.sendMembers(Neighbor, id, MemberPacket{Number: priority})
	}
}

func (h *hyParView) receive(n *Node, from NodeID, kind PacketKind, p *MemberPacket) {
	if len(p.List) > 1+h.cfg.shuffleActive+h.cfg.shufflePassive {
		return
	}
	if i := h.active.index(from); i >= 0 {
		h.active[i].Number = 0
	}
	wasLost := kind != Goodbye && h.noteHeard(n, from)
	switch kind {
	case Neighbor:
		h.receiveNeighbor(n, from, p.Number)
	case Accept:
		h.receiveAccept(n, from)
	case Disconnect:
		h.asked.remove(from)
		h.demote(n, from)
	case Ping:
		n.sendMembers(Ack, from, MemberPacket{Datagram: true})
	case Ack:
		h.addPassive(n, from, descriptors(from), nil)
	case Goodbye:
		h.drop(n, from, Left, Told)
	case ForwardJoin, Shuffle:
		h.walk(n, from, kind, p)
	case Shuffled:
		h.addPassive(n, from, p.List, h.offered)
		if p.Number == 0 { // the sender has joined, so the network is there
			h.quickCycles = min(h.quickCycles, 1)
		}
		h.hurry(n)
	}
	if wasLost {
		h.addPassive(n, from, descriptors(from), nil)
		if n.takeTurn(&h.nextBridge, h.cfg.reconnect) {
			h.ask(n, from, urgent)
		}
		h.callLost(n) // a partition may be over
	}
	h.fill(n)
}

func (h *hyParView) receiveNeighbor(n *Node, from NodeID, priority uint32) {
	if !h.makeRoom(n, from, priority) {
		n.signal(Disconnect, from)
		return
	}
	n.signal(Accept, from) // before all that the protocol sends
	h.promote(n, from)
	for _, peer := range h.active {
		if priority == joining && peer.ID != from {
			n.sendMembers(ForwardJoin, peer.ID,
				MemberPacket{List: descriptors(from), Number: h.cfg.activeWalk})
		}
	}
}

func (h *hyParView) receiveAccept(n *Node, from NodeID) {
	switch request, wasAsked := findMember(from, h.asked); {
	case h.active.has(from):
	case wasAsked && h.makeRoom(n, from, request.Number):
		h.promote(n, from)
	default:
		h.asked.remove(from)
		n.signal(Disconnect, from)
	}
}

// makeRoom reports whether a member can be a peer. If that is urgent, a random other one has to go.
func (h *hyParView) makeRoom(n *Node, id NodeID, priority uint32) bool {
	if len(h.active) < h.cfg.active || h.active.has(id) {
		return true
	}
	if priority != ifRoom {
		other := drawOne(n, h)
		h.demote(n, other)
		n.signal(Disconnect, other)
	}
	return priority != ifRoom
}

func (h *hyParView) promote(n *Node, id NodeID) {
	h.asked.remove(id)
	h.passive.remove(id)
	h.active.link(n, id)
}

func (h *hyParView) demote(n *Node, id NodeID) {
	if h.active.unlink(n, id) {
		h.addPassive(n, id, descriptors(id), nil)
		h.tries = maxRefusals
	}
}

func (h *hyParView) linkFailed(n *Node, id NodeID) {
	h.drop(n, id, Dead, LinkLost)
	h.fill(n)
}

func (h *hyParView) drop(n *Node, id NodeID, state MemberState, cause Cause) {
	h.noteLost(n, id, state, cause)
	h.asked.remove(id)
	h.passive.remove(id)
	h.active.unlink(n, id)
	h.tries, h.forced = maxRefusals, 0
}

// shuffle offers the node itself and some of both views.
func (h *hyParView) shuffle(n *Node, to NodeID, p MemberPacket) {
	p.List = descriptors(slices.Concat([]NodeID{n.id},
		drawSome(n, h, h.cfg.shuffleActive, 0), drawSome(n, &h.passive, h.cfg.shufflePassive, 0))...)
	h.offered = p.List
	n.sendMembers(Shuffle, to, p)
}

// walk passes a ForwardJoin or a Shuffle to a random peer, or handles it if its walk ends here.
func (h *hyParView) walk(n *Node, from NodeID, kind PacketKind, p *MemberPacket) {
	if len(p.List) == 0 {
		return
	}
	origin, hops, next := p.List[0].ID, min(p.Number, h.cfg.activeWalk), drawSome(n, h, 1, from)
	if kind == ForwardJoin && hops == h.cfg.passiveWalk {
		h.addPassive(n, from, p.List, nil)
	}
	switch {
	case hops > 0 && len(next) > 0:
		n.sendMembers(kind, next[0], MemberPacket{List: p.List, Number: hops - 1})
	case kind == ForwardJoin:
		h.ask(n, origin, urgent)
	case origin != n.id:
		reply := descriptors(drawSome(n, &h.passive, len(p.List), origin)...)
		n.sendMembers(Shuffled, origin,
			MemberPacket{List: reply, Number: uint32(h.quickCycles), Datagram: true})
		h.addPassive(n, origin, p.List, reply)
	}
}

// addPassive adds unknown members. A full view first drops those that the other side has got, then random
// ones.
func (h *hyParView) addPassive(n *Node, by NodeID, list, sent []Descriptor) {
	for _, d := range list {
		if _, known := h.member(d.ID); known || d.ID == n.id || !h.verify(n, by, d.ID) {
			continue
		}
		for ; len(h.passive) == h.cfg.passive && len(sent) > 0; sent = sent[1:] {
			h.passive.remove(sent[0].ID)
		}
		if len(h.passive) == h.cfg.passive {
			h.passive.remove(drawOne(n, &h.passive))
		}
		h.passive = append(h.passive, n.toldBy(by, d.ID))
	}
}
