package swim

import (
	"cmp"
	"math/bits"
	"slices"
	"time"

	"gossip/internal/base/minheap"
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// swim is the membership at one node.
type swim struct {
	// The fields that nearly all packets and rounds of gossip need come first, in few cache lines.
	gossip.Peers // the field direct, or rings.peers if there are rings
	cfg          *config
	self         gossip.Descriptor
	unconfirmed  map[gossip.NodeID]bool // contacts that are not known to be alive, see contacts.go
	tcpAcks      int                    // probes that were answered on a link since the last datagram came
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

	probe      probe
	forOthers  []indirectProbe // probes sent on behalf of other nodes, oldest first
	lastNumber uint32          // the Number of the latest Ping of a probe
	health     int             // Lifeguard's local health multiplier: 0 is healthy

	suspects  int                                        // members with a suspicion
	alarms    minheap.Heap[time.Duration, gossip.NodeID] // when to review a suspicion, which may have ended by then
	alarmsSet uint32

	period, probeTimer, nackTimer, suspicionTimer gossip.Alarm
	nextSync, nextCall                            time.Duration
	lastCalled                                    int  // index in list.gone of the last reconnect
	synced                                        bool // a member has answered a Digest
}

// The packets that only SWIM has. Each packet of a probe, and News, also carries updates in its list. There a
// descriptor's Number is the incarnation of the member, and the sender's own Accuser is its witness, see
// bridges.go.
var (
	// Nack tells the sender of a PingFor that its target has not replied so far.
	Nack = view.NewKind("nack", "/NACK")
	// Digest has a hash of the sender's member list as its Number. The reply is a MemberList.
	Digest = view.NewKind("digest", "/DIGEST")
	// MemberList has all members if the lists differ, and else none. Its Number is wantsList or 0.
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
	s.reach.interval = cfg.interval
	s.rings = rings{members: &s.list, reach: &s.reach, nearest: make([]ringNeighbor, 2*cfg.rings)}
	s.rings.peers, s.rings.watches = make(view.List[view.NoData], 0, 2*cfg.rings), make([]watch, 0, 2*cfg.rings)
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
	return s.list.Len() == 0 || s.synced && s.rings.complete()
}

func (s *swim) IsPeer(id gossip.NodeID) bool {
	return s.rings.peers.Has(id) || s.cfg.rings == 0 && s.isDirectPeer(id)
}

func (s *swim) Join(e gossip.MemberEnv, isLate bool) {
	if isLate {
		s.markUnconfirmed()
	}
	s.self.ID = e.ID()
	s.list.addContacts(e, s.cfg.rosters.find(e.ID(), s.list.contacts, s.cfg.rings))
	s.sync(e)
	s.rings.join(e)
	s.nextSync = e.Within(1 + s.syncInterval())
	s.period.Set(e, view.PeriodTimer, e.Within(s.cfg.interval))
	s.tickersBegan = s.period.At() - s.cfg.interval
}

// Quit announces the departure to some random members, and to each peer on its link, so that the peer knows
// why the link ends.
func (s *swim) Quit(e gossip.MemberEnv) {
	s.self.State = gossip.Left
	for _, peer := range s.rings.peers {
		s.send(e, view.News, peer.ID, gossip.MemberPacket{})
	}
	for _, id := range e.DrawSome(&s.list, s.retransmitLimit(), 0) {
		s.send(e, view.News, id, gossip.MemberPacket{Datagram: s.udpPasses()})
	}
}

func (s *swim) TimerFired(e gossip.MemberEnv, timer gossip.Timer) {
	switch {
	case timer == view.PeriodTimer && s.period.Due(e):
		if s.cfg.likeMemberlist {
			s.tick(e)
		} else {
			s.endProbe(e)
			s.startProbe(e)
		}
		s.mend(e)
	case timer == timerProbe && s.probeTimer.Due(e) && s.probe.target != 0:
		if s.cfg.likeMemberlist {
			s.continueTimedProbe(e)
		} else {
			s.askForHelp(e)
		}
	case timer == timerNack && s.nackTimer.Due(e):
		s.sendNacks(e)
	case timer == timerSuspicion && s.suspicionTimer.Due(e):
		s.endSuspicions(e)
	case timer == timerGossip && s.gossipTimer.Due(e):
		s.sendNews(e)
	case timer == timerCheck && s.reach.timer.Due(e):
		s.runChecks(e)
	}
}

func (s *swim) Receive(e gossip.MemberEnv, from gossip.NodeID, packet *gossip.Packet) {
	kind, p := packet.Kind, packet.Control.Members
	if p.Datagram {
		s.tcpAcks = 0
	}
	reconnects := s.isReconnect(from, kind)
	if s.cfg.likeMemberlist && kind == MemberList && p.Number == wantsList { // memberlist replies before it merges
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
			s.probe.helpers = without(s.probe.helpers, from)
		}
	case Digest, MemberList:
		s.receiveSync(e, from, kind, p)
	}
	if reconnects {
		e.LinkUp(from)
	}
}

// learnAll handles the list of a packet.
func (s *swim) learnAll(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind, list []gossip.Descriptor) {
	skipsSender := s.cfg.likeMemberlist && !s.cfg.verify && kind != MemberList
	for k := 0; k < len(list); k++ {
		if kind != MemberList {
			if k += s.list.changed.countCovered(list[k:], from); k == len(list) {
				break
			}
		}
		d := list[k]
		if d.ID != from && s.isInitialEntry(d) {
			continue
		}
		if kind == MemberList && s.cfg.likeMemberlist && isForgottenBySender(d) && !s.unconfirmed[d.ID] {
			continue
		}
		if kind == MemberList && d.State == gossip.Dead && !s.cfg.verify {
			d.State = gossip.Suspect // after a partition each side lists the other as dead
		}
		if kind == MemberList && d.State == gossip.Suspect && s.cfg.likeMemberlist {
			d.Accuser = e.ID() // memberlist's lists name no accusers
		}
		if skipsSender && d.ID == from && d.State == gossip.Alive { // memberlist's packets lack this entry
			skipsSender = false
			if s.list.knows(from) {
				continue
			}
		}
		s.learn(e, from, d)
	}
}

// isInitialEntry reports whether an entry says only what the node has assumed of a contact from its start, and
// so changes nothing. Nearly all entries of a long MemberList do.
func (s *swim) isInitialEntry(d gossip.Descriptor) bool {
	if d.State != gossip.Alive || d.Number != 0 || !s.list.isInRoster(d.ID) {
		return false
	}
	return !s.cfg.likeMemberlist || s.list.lives(d.ID) // see isForgotten
}

// receiveForPeers handles what a packet says about links, and about who reaches whom.
func (s *swim) receiveForPeers(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind,
	p *gossip.MemberPacket) {
	r := &s.rings
	if kind == view.Ack || kind == Nack || kind == MemberList || kind == view.Accept {
		s.noteAnswer(e, from, kind, p)
	}
	for _, d := range p.List {
		switch {
		case d.State != gossip.Alive || d.Accuser == 0:
		case d.ID == from:
			r.noteWitness(e, from, d.Accuser, kind == view.Neighbor)
		case d.ID == e.ID() && r.peers.Has(d.Accuser): // this node has missed a probe of that peer
			s.reach.check(e, d.Accuser)
		}
	}
	if kind == view.Neighbor || kind == view.Accept || kind == view.Disconnect {
		r.receive(e, from, kind, p)
	}
	switch {
	case kind == view.Ping && p.Number&peerFlag != 0 && !r.peers.Has(from) && !r.wants(from):
		e.Signal(from, view.Disconnect)
	case kind == view.Neighbor && (s.reach.isSilent(from) || p.Number == view.Urgent && !s.list.lives(from)):
		s.sendCheck(e, from, false) // an answer would make the sender usable as a peer
	}
}

// mend repairs what updates have missed: it compares member lists, contacts members that are gone, and
// requests missing links.
func (s *swim) mend(e gossip.MemberEnv) {
	if view.TakeTurn(e, &s.nextSync, s.syncInterval()) || !s.synced {
		s.sync(e)
	}
	if s.cfg.likeMemberlist && len(s.list.gone) > 0 {
		s.resumeReconnecting(e)
	}
	if gone := s.list.gone; len(gone) > 0 && view.TakeTurn(e, &s.nextCall, s.cfg.reconnect) {
		// The probability is such that all nodes together contact each gone member about once.
		if i := e.Rand().IntN(max(len(gone), s.list.Len())); i < len(gone) {
			s.lastCalled = cmp.Or(s.lastCalled, i) + 1 // in turn, because only one may be reachable
			id := s.list.idAt(int(gone[s.lastCalled%len(gone)]))
			s.compareLists(e, id)
		}
	}
	s.rings.retry(e)
}

func (s *swim) syncInterval() time.Duration {
	return s.cfg.sync * time.Duration(1+bits.Len(uint(s.list.Len()/32)))
}

// digest returns a hash of the live members. Two nodes have the same hash if they agree on these members and
// have no unconfirmed contacts.
//
// memberlist always exchanges the lists, and each suspect in them counts as a confirmation. With its rules, the
// hashes are therefore equal only if neither node has a suspect, so that the exchange would change nothing.
func (s *swim) digest() uint32 {
	if s.unconfirmed != nil || s.cfg.likeMemberlist && s.suspects > 0 {
		return hashPair(s.self.ID, s.list.digest)
	}
	return s.list.digest ^ digestOf(gossip.Member{ID: s.self.ID, Incarnation: s.self.Number})
}

func (s *swim) sync(e gossip.MemberEnv) {
	if s.list.Len() > 0 {
		s.compareLists(e, e.DrawOne(&s.list))
	}
}

// compareLists begins with a digest. With memberlist's rules, a node that knows that the digests differ sends its list
// at once, as the library always does: the list then arrives even if no reply does.
func (s *swim) compareLists(e gossip.MemberEnv, id gossip.NodeID) {
	if s.cfg.likeMemberlist && s.suspects > 0 {
		s.send(e, MemberList, id, gossip.MemberPacket{List: s.describeAll(), Number: wantsList, Stream: gossip.NewStream})
		return
	}
	s.send(e, Digest, id, gossip.MemberPacket{Number: s.digest()})
}

// wantsList is the Number of a MemberList whose receiver should send its own.
const wantsList = 1

// receiveSync exchanges whole lists if the digests differ.
func (s *swim) receiveSync(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind,
	p *gossip.MemberPacket) {
	if kind == MemberList {
		s.synced = s.askContacts(e) || s.synced
	}
	switch {
	case kind == Digest && p.Number == s.digest():
		s.send(e, MemberList, from, gossip.MemberPacket{})
	case kind == Digest:
		s.send(e, MemberList, from, gossip.MemberPacket{List: s.describeAll(), Number: wantsList})
	case p.Number == wantsList && !s.cfg.likeMemberlist:
		s.send(e, MemberList, from, gossip.MemberPacket{List: s.describeAll()})
	}
}

func without(ids []gossip.NodeID, id gossip.NodeID) []gossip.NodeID {
	if i := slices.Index(ids, id); i >= 0 {
		return slices.Delete(ids, i, i+1)
	}
	return ids
}
