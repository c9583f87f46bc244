package swim

import (
	"slices"
	"time"

	"gossip/internal/base/minheap"
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// swim is the membership at one node.
type swim struct {
	// The fields that nearly all packets and rounds of gossip need come first, in few cache lines.
	gossip.Peers // points to rings.peers, or to direct if there are no rings
	cfg          *config
	self         gossip.Descriptor
	unconfirmed  map[gossip.NodeID]bool // the contacts that are not known to be alive; see contacts.go
	tcpAcks      int                    // the number of probes answered on a link since the last datagram arrived
	news         newsQueue
	gossipTimer  gossip.Alarm

	// Only for memberlist's rules.
	recentDead   []gossip.NodeID // see gossipTargets
	tickersBegan time.Duration   // see nextTick
	forgetBefore time.Duration   // see isForgotten

	list   memberList
	rings  rings
	direct directPeers
	reach  reach

	probe         probe
	forOthers     []indirectProbe // probes sent on behalf of other nodes, oldest first
	lastNumber    uint32          // the Number of the latest Ping of a probe
	healthPenalty int             // Lifeguard's local health multiplier, which slows the node down; 0 is healthy

	suspects int // the number of members with a suspicion

	// reviews has the times at which to review the suspicions of members. Some are stale; see isStale.
	reviews    minheap.Heap[time.Duration, gossip.NodeID]
	lastReview uint32 // the number of the review that was scheduled last; reviews are numbered from 1

	period, probeTimer, nackTimer, suspicionTimer gossip.Alarm

	nextSync      time.Duration // the time of the next comparison of member lists
	nextReconnect time.Duration // the time of the next attempt to reconnect
	reconnectTurn int           // modulo len(list.gone), it selects the member to reconnect to; 0 at first
	synced        bool          // a MemberList has arrived, and all unconfirmed contacts have been pinged
}

// The packets that only SWIM has.
//
// News and all packets of a probe also carry updates in their lists. In these lists, the Number of a descriptor is the
// incarnation of the member. The sender's own descriptor also names its witness; see withWitness.
var (
	// Nack tells the sender of a PingFor that its target has not replied so far.
	Nack = view.NewKind("nack", "/NACK")
	// Digest has a hash of the sender's member list as its Number. The reply is a MemberList.
	Digest = view.NewKind("digest", "/DIGEST")
	// MemberList has all members if the lists of the two nodes differ, and otherwise none. Its Number is wantsList
	// or 0.
	MemberList = view.NewKind("list", "/LIST")
)

const (
	timerProbe     = view.PeriodTimer + 1 + iota // the reply to a probe is overdue
	timerNack                                    // the reply to an indirect probe is overdue
	timerSuspicion                               // a suspicion ends
	timerGossip                                  // updates are due to be sent
	timerCheck                                   // the next round of checks of direct reachability
)

func newSwim(cfg *config, contacts gossip.Peers) *swim {
	s := &swim{cfg: cfg, list: memberList{contacts: contacts}}
	s.list.changed = records{table: cfg.records, column: noColumn}
	s.reach.interval = cfg.interval

	neighbors := 2 * cfg.rings
	s.rings = rings{
		members: &s.list,
		reach:   &s.reach,
		nearest: make([]ringNeighbor, neighbors),
		peers:   make(view.List[view.NoData], 0, neighbors),
		watches: make([]watch, 0, neighbors),
	}

	s.direct.list = &s.list
	s.Peers = &s.direct
	if cfg.rings > 0 {
		s.Peers = &s.rings.peers
	}
	return s
}

func (s *swim) Member(id gossip.NodeID) (gossip.Member, bool)   { return s.list.get(id) }
func (s *swim) LinkFailed(e gossip.MemberEnv, id gossip.NodeID) { s.rings.linkFailed(e, id) }

func (s *swim) Joined() bool {
	return s.list.Len() == 0 || (s.synced && s.rings.isComplete())
}

func (s *swim) IsPeer(id gossip.NodeID) bool {
	return s.rings.peers.Has(id) || (s.cfg.rings == 0 && s.isDirectPeer(id))
}

func (s *swim) Join(e gossip.MemberEnv, isLate bool) {
	if isLate {
		s.markUnconfirmed()
	}
	s.self.ID = e.ID()
	shared := s.cfg.rosters.find(e.ID(), s.list.contacts, s.cfg.rings)
	s.list.addContacts(e, shared)

	s.sync(e)
	s.rings.join(e)

	s.nextSync = e.Within(1 + s.syncInterval()) // the 1 ns keeps the range from being empty if sync is off
	s.period.Set(e, view.PeriodTimer, e.Within(s.cfg.interval))
	s.tickersBegan = s.period.At() - s.cfg.interval // so the first period begins on a tick; see nextTick
}

// Quit announces the departure to some random members, and to each peer on its link, so that the peer knows
// why the link ends.
func (s *swim) Quit(e gossip.MemberEnv) {
	s.self.State = gossip.Left
	for _, peer := range s.rings.peers {
		s.send(e, view.News, peer.ID, gossip.MemberPacket{})
	}
	for _, id := range e.DrawSome(&s.list, s.retransmitLimit(), 0) {
		s.send(e, view.News, id, gossip.MemberPacket{Datagram: s.usesDatagrams()})
	}
}

func (s *swim) TimerFired(e gossip.MemberEnv, timer gossip.Timer) {
	switch timer {
	case view.PeriodTimer:
		if s.period.Due(e) {
			s.beginPeriod(e)
		}
	case timerProbe:
		if s.probeTimer.Due(e) {
			s.probeTimedOut(e)
		}
	case timerNack:
		if s.nackTimer.Due(e) {
			s.sendNacks(e)
		}
	case timerSuspicion:
		if s.suspicionTimer.Due(e) {
			s.reviewSuspicions(e)
		}
	case timerGossip:
		if s.gossipTimer.Due(e) {
			s.sendNews(e)
		}
	case timerCheck:
		if s.reach.timer.Due(e) {
			s.runChecks(e)
		}
	}
}

func (s *swim) beginPeriod(e gossip.MemberEnv) {
	if s.cfg.likeMemberlist {
		s.tick(e)
	} else {
		s.endProbe(e)
		s.startProbe(e)
	}
	s.repair(e)
}

func (s *swim) probeTimedOut(e gossip.MemberEnv) {
	if s.probe.target == 0 {
		return
	}
	if s.cfg.likeMemberlist {
		s.continueMemberlistProbe(e)
	} else {
		s.askForHelp(e)
	}
}

func (s *swim) Receive(e gossip.MemberEnv, from gossip.NodeID, packet *gossip.Packet) {
	kind, p := packet.Kind, packet.Control.Members
	if p.Datagram {
		s.tcpAcks = 0
	}
	isReconnect := s.isReconnect(from, kind) // must be asked before the packet changes the state of its sender

	// memberlist replies with its own list before it merges the received one.
	if s.cfg.likeMemberlist && kind == MemberList && p.Number == wantsList {
		s.send(e, MemberList, from, gossip.MemberPacket{List: s.describeAll()})
	}

	s.learnAll(e, from, kind, p.List)
	if s.unconfirmed != nil {
		s.confirmContacts(from, kind, p)
	}
	if s.cfg.checksReach() {
		s.receiveForPeers(e, from, kind, p)
	}

	switch kind {
	case view.Ping:
		s.send(e, view.Ack, from, gossip.MemberPacket{Number: p.Number, Datagram: p.Datagram})
	case view.Ack:
		s.receiveAck(e, from, p)
	case view.PingFor:
		s.probeFor(e, from, p)
	case Nack:
		if p.Number == s.probe.number {
			s.probe.pendingHelpers = without(s.probe.pendingHelpers, from)
		}
	case Digest, MemberList:
		s.receiveSync(e, from, kind, p)
	}

	if isReconnect {
		e.LinkUp(from) // makes the node fetch the messages that it lacks
	}
}

// learnAll calls learn for the entries of a packet's list that may be new.
func (s *swim) learnAll(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind, list []gossip.Descriptor) {
	if kind != MemberList {
		s.learnUpdates(e, from, list)
		return
	}

	for _, d := range list {
		if d.ID == from || !s.isInitialEntry(d) {
			s.learnFromFullList(e, from, d)
		}
	}
}

// learnUpdates is learnAll for a packet other than a MemberList. Its list has the sender's own entry, and updates.
func (s *swim) learnUpdates(e gossip.MemberEnv, from gossip.NodeID, list []gossip.Descriptor) {
	// A list has an entry for the sender itself, which memberlist's packets lack. To imitate memberlist, the loop skips
	// that entry, unless the sender is unknown.
	skipsOwnEntry := s.cfg.likeMemberlist && !s.cfg.verify

	for k := 0; k < len(list); k++ {
		k += s.list.changed.countCovered(list[k:], from) // skips updates that are not new
		if k == len(list) {
			break
		}

		d := list[k]
		if d.ID != from && s.isInitialEntry(d) {
			continue
		}
		if skipsOwnEntry && d.ID == from && d.State == gossip.Alive {
			skipsOwnEntry = false // a later entry about the sender is an update
			if s.list.knows(from) {
				continue
			}
		}
		s.learn(e, from, d)
	}
}

// learnFromFullList is learn for an entry of a MemberList.
func (s *swim) learnFromFullList(e gossip.MemberEnv, from gossip.NodeID, d gossip.Descriptor) {
	if s.cfg.likeMemberlist && isForgottenBySender(d) && !s.unconfirmed[d.ID] {
		return
	}

	if d.State == gossip.Dead && !s.cfg.verify {
		// After a partition, each side lists the other side as dead. Only suspect such a member, so that it can refute.
		d.State = gossip.Suspect
	}
	if d.State == gossip.Suspect && s.cfg.likeMemberlist {
		d.Accuser = e.ID() // memberlist's lists name no accusers
	}
	s.learn(e, from, d)
}

// isInitialEntry reports whether an entry only repeats what the node has assumed about a contact from the start, and so
// changes nothing. That is true of nearly all entries of a long MemberList.
func (s *swim) isInitialEntry(d gossip.Descriptor) bool {
	if d.State != gossip.Alive || d.Number != 0 || !s.list.isInRoster(d.ID) {
		return false
	}

	// With memberlist's rules, even such an entry can revive a dead member; see isForgotten.
	return !s.cfg.likeMemberlist || s.list.lives(d.ID)
}

// receiveForPeers handles what a packet says about links, and about which nodes can reach each other.
func (s *swim) receiveForPeers(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind,
	p *gossip.MemberPacket) {
	r := &s.rings
	isAnswer := kind == view.Ack || kind == Nack || kind == MemberList || kind == view.Accept
	if isAnswer {
		s.noteAnswer(e, from, kind, p)
	}

	// In an entry with the state Alive, the Accuser field accuses nobody, and has two other uses.
	for _, d := range p.List {
		if d.State != gossip.Alive || d.Accuser == 0 {
			continue
		}
		switch {
		case d.ID == from:
			r.noteWitness(e, from, witnessIn(d), kind == view.Neighbor)
		case d.ID == e.ID() && r.peers.Has(d.Accuser): // this node has missed a probe from the Accuser
			s.reach.check(e, d.Accuser)
		}
	}

	if kind == view.Neighbor || kind == view.Accept || kind == view.Disconnect {
		r.receive(e, from, kind, p)
	}

	switch kind {
	case view.Ping:
		senderHasLink := p.Number&peerFlag != 0
		if senderHasLink && !r.peers.Has(from) && !r.wants(from) { // only the sender believes that the two are peers
			e.Signal(from, view.Disconnect)
		}
	case view.Neighbor:
		// The node cannot accept a sender that is silent or gone. An answer to a check could make that sender usable.
		isUrgentButGone := p.Number == view.Urgent && !s.list.lives(from)
		if s.reach.isSilent(from) || isUrgentButGone {
			const asDatagram = false
			s.sendCheck(e, from, asDatagram)
		}
	}
}

// without removes an ID from a list, in place.
func without(ids []gossip.NodeID, id gossip.NodeID) []gossip.NodeID {
	if i := slices.Index(ids, id); i >= 0 {
		return slices.Delete(ids, i, i+1)
	}
	return ids
}
