package gossip

import (
	"slices"
	"time"
)

// hyParView is HyParView (Leitão, Pereira, Rodrigues, DSN 2007). The peers are a small active view, which is
// the same at both ends of a link. Shuffles keep a larger passive view fresh, and that replaces lost peers.
//
// Four rules go beyond the paper:
//
//   - No member enters the active view before it has answered, so invented members take nobody's place.
//   - A node repeats its Accept to all peers in each cycle. That shows peers that stand still, and links of
//     which only one end knows because a packet got lost.
//   - A request is urgent not only for a node without peers, but also to a peer that was lost, and if two
//     places stay empty. That mixes the parts of a network after a partition, though their views are full.
//   - Nodes find out whether the overlay is split, and then join its parts with a bridge: a link that no
//     request displaces. See hyparview_split.go.
type hyParView struct {
	partialView
	cfg        *hyParViewConfig
	active     view          // Number: cycles since the last packet
	passive    view          // in the order in which they are asked
	asked      view          // to be a peer, and since when; Number: the priority
	offered    []Descriptor  // in the last shuffle
	tries      int           // how many more members may refuse before the node waits for the next cycle
	forced     int           // urgent requests to fill the view, in this cycle
	evictions  int           // how often peers have dropped this node since its view was last nearly full
	returned   NodeID        // a peer that was lost, and is still to be asked; 0 if there is none
	nextReturn time.Duration // when such a member may take a peer's place again
	bridges    []NodeID      // the peers whose links have joined parts of the overlay
	nextBridge time.Duration // when the node may ask for another bridge
	root       rootElection
}

// The priorities of a Neighbor request.
const (
	ifRoom   = iota
	urgent   // the receiver drops another peer if it must
	joining  // the same, and it tells others of the sender: JOIN in the paper
	bridging // the link joins two parts of the overlay: the receiver exceeds its view if it must
)

// formerPeer is the Number of a lost member that was in the active view.
const formerPeer = 1

// maxRefusals bounds the search for a peer: in a network whose views are full, each try is a link in vain.
const maxRefusals = 12

// Nodes that lack peers and can reach only one member push each other out of its view. maxForced bounds their
// urgent requests in a cycle, and after maxEvictions they send none, so that the overlay becomes stable.
const (
	maxForced    = 3
	maxEvictions = 6
)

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
func (h *hyParView) join(n *Node, _ bool) {
	h.root.claim(n, h.cfg)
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
	}
	h.root.cycle(n, h.cfg)
	h.sendHeartbeats(n, 0)
	if !h.lacksPeers() {
		h.evictions = 0
	}
	if n.takeTurn(&h.nextCall, h.cfg.reconnect) {
		h.referMembers(n, h.callLost(n), h.probe(n))
	}
	h.askReturned(n)
	if len(h.active) > 0 {
		h.shuffle(n, drawOne(n, h), MemberPacket{Number: h.cfg.activeWalk})
	} else if len(h.passive) > 0 {
		h.shuffle(n, drawOne(n, &h.passive), MemberPacket{Datagram: true})
	}
}

// lacksPeers reports whether at least two places of the active view are empty.
func (h *hyParView) lacksPeers() bool { return h.cfg.active-len(h.active) >= 2 }

// askReturned asks the latest peer that was lost and is back, unless the node has just asked another one.
func (h *hyParView) askReturned(n *Node) {
	if h.passive.has(h.returned) && n.takeTurn(&h.nextReturn, h.cfg.reconnect) {
		h.ask(n, h.returned, urgent)
		h.returned = 0
	}
}

// callLost returns the member that it has called, or 0.
func (h *hyParView) callLost(n *Node) NodeID {
	id := h.nextLost()
	if id != 0 {
		h.shuffle(n, id, MemberPacket{Datagram: true})
	}
	return id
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
		isUrgent := empty == h.cfg.active || h.tries == 0 && h.lacksPeers()
		if isUrgent && h.forced < maxForced && h.evictions < maxEvictions {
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
	if kind != PingFor && len(p.List) > 1+h.cfg.shuffleActive+h.cfg.shufflePassive {
		return
	}
	if i := h.active.index(from); i >= 0 {
		h.active[i].Number = 0
	}
	if id, hops := departureIn(n, from, kind, p); id != 0 {
		h.receiveDeparture(n, from, id, hops)
		return
	}
	lost, wasLost := findMember(from, h.lost)
	h.noteHeard(n, from)
	h.reserve.add(from)
	switch kind {
	case Neighbor:
		h.receiveNeighbor(n, from, p.Number)
	case Accept:
		h.receiveAccept(n, from)
		h.receiveHeartbeat(n, from, p.List)
	case Disconnect:
		h.receiveDisconnect(n, from)
	case Ping:
		h.answerProbe(n, from, p.List)
	case PingFor:
		h.receiveReferral(n, from, p.List)
	case Ack:
		h.receiveAck(n, from, p.List)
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
		h.readmit(n, lost)
	}
	h.fill(n)
}

// readmit handles a lost member that has sent a packet. Only a former peer may displace another one, or
// else each request that gets lost would change the overlay.
func (h *hyParView) readmit(n *Node, m Member) {
	h.addPassive(n, m.ID, descriptors(m.ID), nil)
	if m.Number == formerPeer {
		h.returned = m.ID
		h.askReturned(n)
	}
	h.callLost(n) // a partition may be over
}

func (h *hyParView) receiveDeparture(n *Node, from, id NodeID, hops uint32) {
	h.noteDeparture(n, from, id, hops, false)
	h.passive.remove(id)
	if id == from {
		h.drop(n, id, Left, Told)
	}
	h.fill(n)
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
