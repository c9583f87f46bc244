package gossip

import (
	"cmp"
	"math/bits"
	"slices"
	"time"
)

// swim is SWIM (Das, Gupta, Motivala, DSN 2002) with Lifeguard (Dadgar, Phillips, Currey, DSN 2018). This
// file has the probes; swim_news.go has what a node believes and passes on, swim_list.go its list of members,
// swim_rings.go its peers, and swim_reach.go the members that it cannot reach directly.
type swim struct {
	Peers  // direct, or the peers of the rings
	cfg    *swimConfig
	self   Descriptor
	list   memberList
	rings  rings
	direct directPeers
	reach  reach

	unconfirmed map[NodeID]bool // contacts, see swim_contacts.go

	probe      probe
	forOthers  []indirectProbe // oldest first
	lastNumber uint32          // of a Ping
	health     int             // Lifeguard's local health multiplier: 0 is healthy
	tcpAcks    int             // probes that were answered on a link since the last datagram came

	suspicions map[NodeID]*suspicion
	alarms     []alarm // ascending by time
	news       newsQueue

	period, probeTimer, nackTimer, suspicionTimer, gossipTimer resettableTimer
	nextSync, nextCall                                         time.Duration
	lastCalled                                                 int  // position among the gone members
	synced                                                     bool // a member has answered a Digest
}

// probe is the probe of the current period.
type probe struct {
	target  NodeID // 0 if it was answered
	number  uint32
	helpers []NodeID // that have not sent a Nack
	helped  bool     // there were helpers
}

// indirectProbe is a Ping that the node has sent for another one.
type indirectProbe struct {
	asker               NodeID
	number, askerNumber uint32
	nackAt              time.Duration // 0 if no Nack is to be sent
}

const (
	maxHealth    = 8  // S in the Lifeguard paper
	maxForOthers = 64 // indirect probes that a node remembers
	// After minTCPAcks UDP counts as blocked. One is not enough: on a busy machine links would add to the
	// load.
	minTCPAcks = 3
)

func (s *swim) udpPasses() bool { return s.tcpAcks < minTCPAcks }

func newSwim(cfg *swimConfig, contacts Peers) *swim {
	s := &swim{cfg: cfg, list: memberList{contacts: contacts}, suspicions: make(map[NodeID]*suspicion)}
	s.reach.interval = cfg.interval
	s.rings = rings{living: &s.list, reach: &s.reach, nearest: make([]ringNeighbor, 2*cfg.rings)}
	s.direct.list = &s.list
	s.Peers = &s.direct
	if cfg.rings > 0 {
		s.Peers = &s.rings.peers
	}
	return s
}

func (s *swim) member(id NodeID) (Member, bool) { return s.list.get(id) }
func (s *swim) linkFailed(n *Node, id NodeID)   { s.rings.linkFailed(n, id) }
func (s *swim) joined() bool                    { return s.list.Len() == 0 || s.synced && s.rings.complete() }

func (s *swim) isPeer(id NodeID) bool {
	return s.rings.peers.has(id) || s.cfg.rings == 0 && s.isDirectPeer(id)
}

func (s *swim) join(n *Node, isLate bool) {
	if isLate {
		s.markUnconfirmed()
	}
	s.self.ID = n.id
	s.list.addContacts(n.now())
	s.sync(n)
	s.rings.rebuild(n)
	s.nextSync = n.within(1 + s.syncInterval())
	s.period.set(n, timerPeriod, n.within(s.cfg.interval))
}

// quit tells the peers on their links, so that they know why these end.
func (s *swim) quit(n *Node) {
	s.self.State = Left
	for _, peer := range s.rings.peers {
		s.send(n, News, peer.ID, MemberPacket{})
	}
	for _, id := range drawSome(n, &s.list, s.retransmitLimit(), 0) {
		s.send(n, News, id, MemberPacket{Datagram: s.udpPasses()})
	}
}

func (s *swim) timerFired(n *Node, timer Timer) {
	switch {
	case timer == timerPeriod && s.period.due(n):
		s.endProbe(n)
		s.startProbe(n)
		s.mend(n)
	case timer == timerProbe && s.probeTimer.due(n) && s.probe.target != 0:
		if s.probe.helped {
			s.askForMoreHelp(n)
		} else {
			s.askForHelp(n)
		}
	case timer == timerNack && s.nackTimer.due(n):
		s.sendNacks(n)
	case timer == timerSuspicion && s.suspicionTimer.due(n):
		s.endSuspicions(n)
	case timer == timerGossip && s.gossipTimer.due(n):
		s.gossip(n)
	case timer == timerCheck && s.reach.timer.due(n):
		s.runChecks(n)
	}
}

func (s *swim) startProbe(n *Node) {
	s.probe = probe{target: s.list.nextTarget(n.random())}
	if s.probe.target != 0 {
		s.probe.number = s.ping(n, s.probe.target)
		s.probeTimer.set(n, timerProbe, n.now()+s.slowed(s.cfg.timeout))
	}
	s.period.set(n, timerPeriod, n.now()+s.slowed(s.cfg.interval))
}

// ping sends a Ping as a datagram, and returns its number.
func (s *swim) ping(n *Node, id NodeID, list ...Descriptor) uint32 {
	s.lastNumber++
	s.send(n, Ping, id, MemberPacket{List: list, Number: s.lastNumber, Datagram: true})
	return s.lastNumber
}

func (s *swim) askForHelp(n *Node) {
	p := &s.probe
	p.helpers = s.drawHelpers(n, p.target, s.cfg.indirect)
	p.helped = len(p.helpers) > 0
	for _, id := range p.helpers {
		s.send(n, PingFor, id, MemberPacket{Number: p.number, List: descriptors(p.target), Datagram: true})
	}
	if s.cfg.tcp {
		s.send(n, Ping, p.target, MemberPacket{Number: p.number})
	}
	if s.cfg.checksReach() {
		s.reach.check(n, p.target)
	}
	isSlow := s.health > 0 || s.reach.roundTrip > s.cfg.timeout // more helpers would only add to the load
	if m, _ := s.list.get(p.target); s.cfg.verify && p.helped && !isSlow && m.State == Alive {
		s.probeTimer.set(n, timerProbe, n.now()+(s.cfg.interval-s.cfg.timeout)/2)
	}
}

// askForMoreHelp prevents a suspicion if cuts are in the way of the first helpers, too.
func (s *swim) askForMoreHelp(n *Node) {
	p := &s.probe
	for _, id := range s.drawHelpers(n, p.target, manyHelpers) {
		s.send(n, PingFor, id, MemberPacket{Number: p.number, List: descriptors(p.target), Datagram: true})
	}
}

// endProbe suspects a target that has not answered. If the helpers are silent too, the fault may be ours.
func (s *swim) endProbe(n *Node) {
	if s.probe.target == 0 {
		return
	}
	m, _ := s.list.get(s.probe.target)
	s.reach.noteHelper(m.ID, 0)
	if !s.probe.helped || len(s.probe.helpers) > 0 {
		s.changeHealth(+1)
	}
	s.suspect(n, 0, m, Descriptor{ID: m.ID, Number: m.Number, State: Suspect, Accuser: n.id})
}

// slowed stretches a time while the node is not healthy. Unlike Lifeguard we slow down news, too: on a
// machine that is too busy it would cause more suspicions, and these more news.
func (s *swim) slowed(d time.Duration) time.Duration { return d * time.Duration(1+s.health) }

func (s *swim) changeHealth(by int) {
	if s.cfg.health {
		s.health = min(max(s.health+by, 0), maxHealth)
	}
}

func (s *swim) receive(n *Node, from NodeID, kind PacketKind, p *MemberPacket) {
	if p.Datagram {
		s.tcpAcks = 0
	}
	for _, d := range p.List {
		if kind == MemberList && d.State == Dead && !s.cfg.verify {
			d.State = Suspect // after a partition each side lists the other as dead
		}
		s.learn(n, from, d)
	}
	if s.unconfirmed != nil {
		s.confirmContacts(from, kind, p)
	}
	if s.cfg.checksReach() {
		s.receiveForPeers(n, from, kind, p)
	}
	switch kind {
	case Ping:
		s.send(n, Ack, from, MemberPacket{Number: p.Number, Datagram: p.Datagram})
	case Ack:
		s.receiveAck(n, from, p)
	case PingFor:
		s.probeFor(n, from, p)
	case Nack:
		if p.Number == s.probe.number {
			s.probe.helpers = without(s.probe.helpers, from)
		}
	case Digest, MemberList:
		s.receiveSync(n, from, kind, p)
	}
}

// receiveForPeers handles what a packet says about links, and about who reaches whom.
func (s *swim) receiveForPeers(n *Node, from NodeID, kind PacketKind, p *MemberPacket) {
	r := &s.rings
	if kind == Ack || kind == Nack || kind == MemberList || kind == Accept {
		s.noteAnswer(n, from, kind, p)
	}
	for _, d := range p.List {
		switch {
		case d.State != Alive || d.Accuser == 0:
		case d.ID == from:
			r.noteWitness(n, from, d.Accuser, kind == Neighbor)
		case d.ID == n.id && r.peers.has(d.Accuser): // the node has missed its probe
			s.reach.check(n, d.Accuser)
		}
	}
	if kind == Neighbor || kind == Accept || kind == Disconnect {
		r.receive(n, from, kind, p)
	}
	switch {
	case kind == Ping && p.Number&peerFlag != 0 && !r.peers.has(from) && !r.wants(from):
		n.signal(Disconnect, from)
	case kind == Neighbor && (s.reach.isSilent(from) || p.Number == urgent && !s.list.lives(from)):
		s.sendCheck(n, from, false) // its answer would make it usable
	}
}

func (s *swim) receiveAck(n *Node, from NodeID, p *MemberPacket) {
	if p.Number == s.probe.number && s.probe.target != 0 {
		if !p.Datagram {
			s.tcpAcks++
		}
		if m, _ := s.list.get(from); s.tcpAcks == minTCPAcks && m.State == Alive {
			n.notify(Member{ID: from, Cause: OnlyTCP})
		}
		s.reach.noteHelper(s.probe.target, from)
		s.probe.target = 0
		s.probeTimer.drop(n, timerProbe)
		s.changeHealth(-1)
	}
	i := slices.IndexFunc(s.forOthers, func(o indirectProbe) bool { return o.number == p.Number })
	if i >= 0 {
		s.send(n, Ack, s.forOthers[i].asker, MemberPacket{Number: s.forOthers[i].askerNumber, Datagram: true})
		s.forOthers = slices.Delete(s.forOthers, i, i+1)
	}
}

func (s *swim) probeFor(n *Node, asker NodeID, p *MemberPacket) {
	if len(p.List) == 0 || p.List[0].ID == n.id {
		return
	}
	missed := Descriptor{ID: p.List[0].ID, Accuser: asker}
	o := indirectProbe{asker: asker, number: s.ping(n, missed.ID, missed), askerNumber: p.Number}
	if s.cfg.health {
		o.nackAt = n.now() + s.cfg.timeout*4/5 // in time for the end of the asker's period
		s.nackTimer.advance(n, timerNack, o.nackAt)
	}
	s.forOthers = append(s.forOthers[max(len(s.forOthers)-maxForOthers+1, 0):], o)
}

func (s *swim) sendNacks(n *Node) {
	for i, o := range s.forOthers {
		if o.nackAt > n.now() {
			s.nackTimer.advance(n, timerNack, o.nackAt)
		} else if o.nackAt != 0 {
			s.send(n, Nack, o.asker, MemberPacket{Number: o.askerNumber, Datagram: true})
			s.forOthers[i].nackAt = 0
		}
	}
}

// mend makes up for what news has missed: it compares lists, calls the dead, and asks for missing links.
func (s *swim) mend(n *Node) {
	if n.takeTurn(&s.nextSync, s.syncInterval()) || !s.synced {
		s.sync(n)
	}
	if gone := s.list.gone; len(gone) > 0 && n.takeTurn(&s.nextCall, s.cfg.reconnect) {
		// All nodes together call each lost member about once, not each of them.
		if i := n.random().IntN(max(len(gone), s.list.Len())); i < len(gone) {
			s.lastCalled = cmp.Or(s.lastCalled, i) + 1 // in turn, since only one may be within reach
			id := s.list.idAt(int(gone[s.lastCalled%len(gone)]))
			s.send(n, Digest, id, MemberPacket{Number: s.digest()})
		}
	}
	s.rings.retry(n)
}

func (s *swim) syncInterval() time.Duration {
	return s.cfg.sync * time.Duration(1+bits.Len(uint(s.list.Len()/32)))
}

// digest is the same at two nodes that agree on who lives, and have no unconfirmed contacts.
func (s *swim) digest() uint32 {
	if s.unconfirmed != nil {
		return digestOf(Member{ID: s.self.ID, Number: s.list.digest})
	}
	return s.list.digest ^ digestOf(Member{ID: s.self.ID, Number: s.self.Number})
}

func (s *swim) sync(n *Node) {
	if s.list.Len() > 0 {
		s.send(n, Digest, drawOne(n, &s.list), MemberPacket{Number: s.digest()})
	}
}

// wantsList is the Number of a MemberList whose receiver should send its own.
const wantsList = 1

// receiveSync exchanges whole lists if the digests differ.
func (s *swim) receiveSync(n *Node, from NodeID, kind PacketKind, p *MemberPacket) {
	if kind == MemberList {
		s.synced = s.askContacts(n) || s.synced
	}
	switch {
	case kind == Digest && p.Number == s.digest():
		s.send(n, MemberList, from, MemberPacket{})
	case kind == Digest:
		s.send(n, MemberList, from, MemberPacket{List: s.describeAll(), Number: wantsList})
	case p.Number == wantsList:
		s.send(n, MemberList, from, MemberPacket{List: s.describeAll()})
	}
}

func without(ids []NodeID, id NodeID) []NodeID {
	if i := slices.Index(ids, id); i >= 0 {
		return slices.Delete(ids, i, i+1)
	}
	return ids
}
