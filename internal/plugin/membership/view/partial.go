package view

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// Partial is the common state of the memberships in which a node knows only some other nodes. It holds the schedule of
// the node's cycles, and what the node remembers about members outside its views.
type Partial struct {
	Contacts      gossip.Peers  // the nodes through which this node joins
	Lost          List[Loss]    // members that are gone, in the order of the next attempts to reconnect
	Period        gossip.Alarm  // the alarm of PeriodTimer
	QuickCycles   int           // the number of quick cycles that remain; see quickPause
	NextReconnect time.Duration // the time of the next attempt to reconnect

	// met holds the members that have sent a packet to this node, and so are known to exist. It omits the founders,
	// which are the nodes that started the network, because they are known to exist anyway.
	met map[gossip.NodeID]bool

	departed map[gossip.NodeID]time.Duration // the members that are said to have left, with the time of the last news
	reserve  reserve
}

// Loss is what a node remembers about a lost member.
type Loss struct {
	WasPeer bool // the node had a standing link to the member
}

// A new node knows only its contacts, and would be cut off if they died. So its first cycles are quick cycles, which
// do not wait for the usual interval.
const (
	quickPause = 20 * time.Millisecond  // the time from a reply to the next quick cycle
	quickWait  = 500 * time.Millisecond // the time from a request to the next quick cycle, if no reply arrives
)

// QuickStartParam declares the parameter quick_start.
func QuickStartParam() param.Param {
	return param.NewInteger("quick_start", "20", 0, 1000,
		"number of initial cycles that a new node runs as fast as replies arrive, to learn of more "+
			"members than its seed nodes",
		"our choice: enough to mix the views of a line topology; the papers use 0")
}

// maxLost is the maximum number of lost members that a node remembers. A reply from one of them is enough to heal a
// partition.
const maxLost = 32

// StartCycles schedules the first cycle at a random time. A node without contacts runs no quick cycles.
func (v *Partial) StartCycles(e gossip.MemberEnv, interval time.Duration, quickCycles int) {
	maxDelay := interval
	if v.Contacts.Len() > 0 && quickCycles > 0 {
		v.QuickCycles = quickCycles
		maxDelay = quickPause
	}
	v.Period.Set(e, PeriodTimer, e.Within(maxDelay))
}

// SetNextCycle schedules the next cycle, and counts down the quick cycles. It is called in each cycle.
func (v *Partial) SetNextCycle(e gossip.MemberEnv, interval time.Duration) {
	var at time.Duration
	switch {
	case v.QuickCycles > 1: // the next cycle is a quick one
		at = e.Now() + min(interval, quickWait)
	case v.QuickCycles == 1: // the first regular cycle is at a random time, so that nodes do not act together
		at = e.Within(interval)
	default:
		at = e.Now() + interval
	}

	v.QuickCycles = max(v.QuickCycles-1, 0)
	v.Period.Set(e, PeriodTimer, at)
}

// Hurry starts the next quick cycle soon. It is called when an exchange is complete.
func (v *Partial) Hurry(e gossip.MemberEnv) {
	if v.QuickCycles > 0 {
		v.Period.Advance(e, PeriodTimer, e.Now()+quickPause)
	}
}

// NoteLost remembers a member that is gone. If there was news that the member has left, NoteLost ignores state and
// cause, and lists the member as Left. If the list is full, NoteLost drops a random entry, so that both old and recent
// losses remain.
func (v *Partial) NoteLost(e gossip.MemberEnv, id gossip.NodeID, state gossip.MemberState, cause gossip.Cause) {
	if v.Lost.Has(id) {
		return
	}
	if v.hasLeft(id) {
		state, cause = gossip.Left, gossip.Told
	}

	if len(v.Lost) == maxLost {
		v.Lost.Remove(e.DrawOne(&v.Lost))
	}

	m := Entry[Loss]{ID: id, Since: e.Now(), State: state, Cause: cause}
	if cause == gossip.Told {
		m.By = id // the news of a departure comes from the member itself
	}
	v.Lost = append(v.Lost, m)
	e.Notify(m.Member())
}

// NoteHeard records that a packet has arrived from a member, and reports whether that member was lost.
func (v *Partial) NoteHeard(e gossip.MemberEnv, id gossip.NodeID) bool {
	if !e.IsFounder(id) {
		if v.met == nil {
			v.met = make(map[gossip.NodeID]bool)
		}
		v.met[id] = true
	}

	if len(v.departed) > 0 {
		delete(v.departed, id)
	}

	wasLost := v.Lost.Remove(id)
	if wasLost {
		e.Notify(NewEntry[NoData](e, id, id).Member())
	}
	return wasLost
}

// Verify reports whether the member id is known to exist. If so, it adds the member to the reserve. If not, it pings
// the member, which enters the view only when its Ack arrives. So neither forged entries nor members that have left can
// displace another member. namedBy is the node that has named the member, or 0 for a contact, which is trusted.
func (v *Partial) Verify(e gossip.MemberEnv, namedBy, id gossip.NodeID) bool {
	isContact := namedBy == 0
	exists := !v.hasLeft(id) && (isContact || e.IsFounder(id) || v.met[id])
	if exists {
		v.reserve.add(id)
	} else {
		e.SendMembers(id, Ping, gossip.MemberPacket{Datagram: true})
	}
	return exists
}

// hasLeft reports whether a member is said to have left, and has sent no packet since.
func (v *Partial) hasLeft(id gossip.NodeID) bool {
	if len(v.departed) == 0 {
		return false
	}
	_, found := v.departed[id]
	return found
}

// NextLost returns the lost member to contact next, in rotation, or 0 if there is none.
func (v *Partial) NextLost() gossip.NodeID {
	if len(v.Lost) == 0 {
		return 0
	}
	first := v.Lost[0]
	v.Lost = append(slices.Delete(v.Lost, 0, 1), first)
	return first.ID
}

// reserveSize is the number of slots in a reserve. In a network with fewer nodes, a node forgets no member.
// A node probes one slot or one contact at each attempt to reconnect. So if only one pair of nodes can link two parts
// of the overlay, finding that pair can take reserveSize + 1 attempts.
const reserveSize = 64

// reserve holds members that a node has known, and that it probes in turn. Views forget members, so two parts of a
// network can end up with views that name nobody in the other part. The reserve outlasts that: a member stays until
// another member takes its slot. A small part of the network has too few members to take all slots, so its nodes keep
// some members of the other part.
type reserve struct {
	// slots holds each member at the index ID modulo reserveSize. An empty slot holds 0.
	slots [reserveSize]gossip.NodeID

	// turn is the position of NextToProbe in a round, which has a turn for each slot and one for the contacts.
	turn int
}

func (r *reserve) add(id gossip.NodeID) { r.slots[id%reserveSize] = id }

// Prefetch reads the fields that most events need. The result is meaningless, but keeps the compiler from removing the
// reads.
func (v *Partial) Prefetch() int { return len(v.Lost) + int(v.Period.At()) + int(v.NextReconnect) }

// IsCycleDue reports whether a timer that fires at the given time will start a cycle, provided that the cycle is not
// rescheduled before then.
func (v *Partial) IsCycleDue(at time.Duration) bool { return at >= v.Period.At() }

// Reserve puts a member into the reserve.
func (v *Partial) Reserve(id gossip.NodeID) { v.reserve.add(id) }

// InReserve implements gossip.ReserveKeeper.
func (v *Partial) InReserve(id gossip.NodeID) bool { return v.reserve.slots[id%reserveSize] == id }

// NextToProbe returns the member of the reserve whose turn it is. Once in each round, it returns a random contact
// instead. It skips peers and lost members, which the node contacts anyway. It returns 0 if that leaves no member.
func (v *Partial) NextToProbe(e gossip.MemberEnv, isPeer func(gossip.NodeID) bool) gossip.NodeID {
	const turns = reserveSize + 1 // one for each slot, and one for the contacts
	r := &v.reserve
	for range turns {
		r.turn = (r.turn + 1) % turns

		// Each node starts at a different slot, so that the network as a whole probes all members in each cycle.
		slot := (r.turn + int(e.ID())) % turns

		var id gossip.NodeID
		if slot < reserveSize {
			id = r.slots[slot]
		} else if v.Contacts.Len() > 0 {
			id = e.DrawOne(v.Contacts)
		}

		if id != 0 && id != e.ID() && !isPeer(id) && !v.Lost.Has(id) {
			return id
		}
	}
	return 0
}

// ReferMembers tells a random peer about two members that the node has just tried to contact. lost is the result of
// NextLost, and probed is the result of NextToProbe. After links were cut, the peer may be the only node that can reach
// the two members, but may never have heard of them. If lost is 0, nothing is sent. If probed is 0, only lost is sent.
func (v *Partial) ReferMembers(e gossip.MemberEnv, lost, probed gossip.NodeID) {
	if lost == 0 || e.Peers().Len() == 0 {
		return
	}

	var list []gossip.Descriptor
	if probed == 0 || probed == lost {
		list = Descriptors(lost)
	} else {
		list = Descriptors(lost, probed)
	}

	peer := e.DrawOne(e.Peers())
	e.SendMembers(peer, PingFor, gossip.MemberPacket{List: list, Datagram: true})
}

// ReceiveReferral handles the list that a peer has sent with ReferMembers. Verify pings each member, or puts it into
// the reserve, where it waits for its turn to be probed.
func (v *Partial) ReceiveReferral(e gossip.MemberEnv, from gossip.NodeID, list []gossip.Descriptor) {
	const maxReferred = 2
	for _, d := range list[:min(len(list), maxReferred)] {
		if d.ID != e.ID() {
			v.Verify(e, from, d.ID)
		}
	}
}
