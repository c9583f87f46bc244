package hyparview

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// hyParView is HyParView (Leitão, Pereira, Rodrigues, DSN 2007). The peers of a node form its small active view. Active
// views are symmetric: the two ends of a link list each other. Shuffles refresh a larger passive view, whose members
// replace lost peers.
//
// Four rules go beyond the paper:
//
//   - No member enters the active view before it has answered, so forged entries displace no peer.
//   - A node repeats its Accept to all peers in each cycle, as a heartbeat. That reveals unresponsive peers, and links
//     that only one end knows about because a packet was lost.
//   - A node sends an urgent request to a lost peer that is back, and also if two places of its active view stay
//     empty. In the paper, only a node without peers sends urgent requests. The receiver of an urgent request drops
//     a peer if its view is full, so these requests mix the parts of a network after a partition.
//   - Nodes find out whether the overlay is split, and then join its parts with a bridge: a link that no
//     request displaces. See split.go.
type hyParView struct {
	cfg     *config
	active  view.List[peerState]
	passive view.List[view.NoData] // the candidates for peers, in the order in which they will be asked
	asked   view.List[request]     // the members with an unanswered Neighbor request, oldest first
	offered []gossip.Descriptor    // the members that the last shuffle offered

	// These counters limit the search for peers; see fill.
	triesLeft  int // how many more members the node may ask before it waits for the next cycle
	urgentSent int // the number of urgent requests sent since the cycle began or a member was lost
	evictions  int // how often peers have dropped this node since its active view was last nearly full

	returned   gossip.NodeID // a lost peer that is back, and has not been asked yet; 0 if there is none
	nextReturn time.Duration // the earliest time at which the node may ask another returned peer

	bridges    []gossip.NodeID // the peers whose links have joined parts of the overlay
	nextBridge time.Duration   // the earliest time at which the node may ask for another bridge

	root          view.Election
	announcements int // the number of changes of the root that the node has announced in this cycle

	view.Partial
}

// The priorities of a Neighbor request, besides view.IfRoom and view.Urgent.
const (
	joining  = 2 // urgent, and the receiver announces the sender to its peers: JOIN in the paper
	bridging = 3 // the link joins two parts of the overlay, so the receiver's view may exceed its size
)

// ForwardJoin announces that the first member of the list has joined. Number is the number of hops that remain.
var ForwardJoin = view.NewKind("forward-join", "/FORWARDJOIN")

// peerState is what a node keeps about each member of its active view.
type peerState struct {
	silentCycles uint32 // cycles since the last packet from the peer
}

// request is a Neighbor packet that has not been answered.
type request struct {
	priority uint32
}

// maxTries bounds the Neighbor requests of one search for peers. Without a bound, a node in a network where all views
// are full would keep opening links for requests that are then refused.
const maxTries = 12

// An urgent request can evict another node from the receiver's view. Nodes that lack peers and can reach only one
// member would keep evicting each other there. Two limits end this: a node sends at most maxUrgent urgent requests in a
// cycle, and none after it has been evicted maxEvictions times.
const (
	maxUrgent    = 3
	maxEvictions = 6
)

func (h *hyParView) Len() int                     { return len(h.active) }
func (h *hyParView) At(i int) gossip.NodeID       { return h.active[i].ID }
func (h *hyParView) IsPeer(id gossip.NodeID) bool { return h.active.Has(id) }
func (h *hyParView) Joined() bool                 { return h.QuickCycles == 0 && len(h.asked) == 0 }

func (h *hyParView) Members(yield func(gossip.Member) bool) {
	if h.active.Members(yield) && h.passive.Members(yield) {
		h.Lost.Members(yield)
	}
}

func (h *hyParView) Member(id gossip.NodeID) (gossip.Member, bool) {
	if m, found := h.active.Find(id); found {
		return m.Member(), true
	}
	if m, found := h.passive.Find(id); found {
		return m.Member(), true
	}
	m, found := h.Lost.Find(id)
	return m.Member(), found
}

// knows reports whether a node is among the Members.
func (h *hyParView) knows(id gossip.NodeID) bool {
	return h.active.Has(id) || h.passive.Has(id) || h.Lost.Has(id)
}

// Join starts the quick cycles, which fill the passive view before the node asks for its first peer. Without quick
// cycles, a node could ask only its contacts. If all nodes of a line topology did so at once, the overlay would fall
// into disconnected parts.
func (h *hyParView) Join(e gossip.MemberEnv, _ bool) {
	h.root.Start(e, &h.cfg.election)
	h.addContacts(e)
	h.StartCycles(e, h.cfg.interval, h.cfg.quickStart+1) // the extra cycle requests the first peer

	// Try all contacts at once, because most of them may be dead.
	for _, m := range h.passive {
		h.shuffleDirectly(e, m.ID)
	}
}

func (h *hyParView) addContacts(e gossip.MemberEnv) {
	contacts := e.DrawSome(h.Contacts, h.cfg.passiveSize, 0)
	h.addPassive(e, 0, view.Descriptors(contacts...), nil)
}

func (h *hyParView) Quit(e gossip.MemberEnv) {
	for _, m := range h.active {
		e.Signal(m.ID, view.Goodbye)
	}
}

func (h *hyParView) TimerFired(e gossip.MemberEnv, _ gossip.Timer) {
	if !h.Period.Due(e) {
		return
	}

	if len(h.passive) == 0 {
		h.addContacts(e)
	}
	if len(h.passive) == 0 {
		h.QuickCycles = 0 // a quick cycle needs a member to contact
	}

	switch h.QuickCycles {
	case 0:
		h.cycle(e)
	case 1: // the last quick cycle requests the first peer
		h.ask(e, e.DrawOne(&h.passive), joining)
	default:
		h.shuffleDirectly(e, e.DrawOne(&h.passive))
	}

	h.SetNextCycle(e, h.cfg.interval)
	h.triesLeft = maxTries
	h.urgentSent = 0
	h.fill(e)
}

// cycle runs a regular cycle, as opposed to a quick one.
func (h *hyParView) cycle(e gossip.MemberEnv) {
	h.dropSilentMembers(e)
	h.root.Cycle(e)
	h.announcements = 0
	h.sendHeartbeats(e, 0)
	if !h.lacksPeers() {
		h.evictions = 0
	}

	if view.TakeTurn(e, &h.NextReconnect, h.cfg.reconnect) {
		lost := h.callLost(e)
		probed := h.probe(e)
		h.ReferMembers(e, lost, probed)
	}
	h.askReturned(e)

	if len(h.active) > 0 {
		h.shuffle(e, e.DrawOne(&h.active), gossip.MemberPacket{Number: h.cfg.activeWalk}) // begins a random walk
	} else if len(h.passive) > 0 {
		h.shuffleDirectly(e, e.DrawOne(&h.passive))
	}
}

// dropSilentMembers declares dead the members that have not answered a Neighbor request within one interval, and the
// peers that have been silent for too many cycles. It counts one more silent cycle for the other peers.
func (h *hyParView) dropSilentMembers(e gossip.MemberEnv) {
	for len(h.asked) > 0 && e.Now()-h.asked[0].Since >= h.cfg.interval {
		h.drop(e, h.asked[0].ID, gossip.Dead, gossip.NoAnswer)
	}

	for i, peer := range slices.Backward(h.active) { // backward, because drop removes the peer from the list
		if peer.Data.silentCycles >= h.cfg.silence {
			h.drop(e, peer.ID, gossip.Dead, gossip.NoAnswer)
			e.Signal(peer.ID, view.Disconnect)
			continue
		}
		h.active[i].Data.silentCycles++
	}
}

// lacksPeers reports whether at least two places of the active view are empty.
func (h *hyParView) lacksPeers() bool { return h.cfg.activeSize-len(h.active) >= 2 }

// askReturned asks the lost peer that came back last to be a peer again. The node sends at most one such request per
// reconnect interval.
func (h *hyParView) askReturned(e gossip.MemberEnv) {
	if !h.passive.Has(h.returned) { // no peer has returned, or it is no longer a candidate
		return
	}
	if view.TakeTurn(e, &h.nextReturn, h.cfg.reconnect) {
		h.ask(e, h.returned, view.Urgent)
		h.returned = 0
	}
}

// callLost sends a Shuffle to the next lost member, and returns that member, or 0 if there is none.
func (h *hyParView) callLost(e gossip.MemberEnv) gossip.NodeID {
	id := h.NextLost()
	if id != 0 {
		h.shuffleDirectly(e, id)
	}
	return id
}

// fill asks members of the passive view to take the empty places of the active view. A place with an unanswered request
// counts as taken.
func (h *hyParView) fill(e gossip.MemberEnv) {
	for range len(h.passive) {
		empty := h.cfg.activeSize - len(h.active) - len(h.asked)
		if empty <= 0 || h.triesLeft <= 0 || h.QuickCycles > 0 {
			return
		}

		// Rotate the passive view, so that its members are asked in turn.
		next := h.passive[0]
		h.passive = append(slices.Delete(h.passive, 0, 1), next)
		if h.asked.Has(next.ID) {
			continue
		}

		h.triesLeft--
		isAlone := len(h.active) == 0 && len(h.asked) == 0
		isLastTry := h.triesLeft == 0
		isUrgent := isAlone || (isLastTry && h.lacksPeers())
		if isUrgent && h.urgentSent < maxUrgent && h.evictions < maxEvictions {
			h.urgentSent++
			h.ask(e, next.ID, view.Urgent)
		} else {
			h.ask(e, next.ID, view.IfRoom)
		}
	}
}

// ask asks a member to be a peer, unless too many requests are unanswered.
func (h *hyParView) ask(e gossip.MemberEnv, id gossip.NodeID, priority uint32) {
	if id == e.ID() || h.active.Has(id) || h.asked.Has(id) {
		return
	}
	maxUnanswered := 2 * h.cfg.activeSize
	if len(h.asked) >= maxUnanswered {
		return
	}

	h.asked = append(h.asked, view.Entry[request]{ID: id, Since: e.Now(), Data: request{priority}})
	e.SendMembers(id, view.Neighbor, gossip.MemberPacket{Number: priority})
}

func (h *hyParView) Receive(e gossip.MemberEnv, from gossip.NodeID, packet *gossip.Packet) {
	kind, p := packet.Kind, packet.Control.Members
	// Ignore a list that is longer than any that a correct node sends. ReceiveReferral limits the list of a PingFor.
	if kind != view.PingFor && len(p.List) > h.cfg.shuffleLength() {
		return
	}

	if i := h.active.Index(from); i >= 0 {
		h.active[i].Data.silentCycles = 0
	}
	if id, hops := view.DepartureIn(e, from, kind, p); id != 0 {
		h.receiveDeparture(e, from, id, hops)
		return
	}

	lost, wasLost := h.Lost.Find(from)
	h.NoteHeard(e, from)
	h.Reserve(from)

	switch kind {
	case view.Neighbor:
		h.receiveNeighbor(e, from, p.Number)
	case view.Accept:
		h.receiveAccept(e, from)
		h.receiveHeartbeat(e, from, p.List)
	case view.Disconnect:
		h.receiveDisconnect(e, from)
	case view.Ping:
		h.root.AnswerPing(e, from, p.List)
	case view.PingFor:
		h.ReceiveReferral(e, from, p.List)
	case view.Ack:
		h.receiveAck(e, from, p.List)
	case ForwardJoin, view.Shuffle:
		h.walk(e, from, kind, p)
	case view.Shuffled:
		h.addPassive(e, from, p.List, h.offered)
		// The Number is the sender's count of remaining quick cycles. If it is 0, the sender has joined, so there is an
		// overlay to join, and this node skips to its last quick cycle.
		if p.Number == 0 {
			h.QuickCycles = min(h.QuickCycles, 1)
		}
		h.Hurry(e)
	}

	if wasLost {
		h.readmit(e, lost)
	}
	h.fill(e)
}

// readmit handles a lost member that has sent a packet, and puts it back into the passive view. If the member was a
// peer, it also gets an urgent request, which may displace a current peer. Other members get none: one unanswered
// request is enough to make them lost, so every lost packet could otherwise change the overlay.
func (h *hyParView) readmit(e gossip.MemberEnv, m view.Entry[view.Loss]) {
	h.addPassive(e, m.ID, view.Descriptors(m.ID), nil)
	if m.Data.WasPeer {
		h.returned = m.ID
		h.askReturned(e)
	}
	h.callLost(e) // a partition may be over, so try another lost member
}

// receiveDeparture handles the news that the member id has left. A peer is dropped only if it says so itself.
func (h *hyParView) receiveDeparture(e gossip.MemberEnv, from, id gossip.NodeID, hops uint32) {
	const asDatagram = false
	h.NoteDeparture(e, from, id, hops, asDatagram)
	h.passive.Remove(id)
	if id == from {
		h.drop(e, id, gossip.Left, gossip.Told)
	}
	h.fill(e)
}
