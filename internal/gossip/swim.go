package gossip

import (
	"math/bits"
	"slices"
	"time"
)

// swim is SWIM (Das, Gupta, Motivala, DSN 2002) with Lifeguard (Dadgar, Phillips, Currey, DSN 2018). This
// file has the probes; swim_news.go has what a node believes and passes on, swim_list.go its list of members,
// and swim_rings.go its peers.
type swim struct {
	Peers // the list, or the peers of the rings
	cfg   *swimConfig
	self  Descriptor
	list  memberList
	rings rings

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

// swimConfig holds the parameters; all nodes share it.
type swimConfig struct {
	interval, timeout, gossipInterval, sync, reconnect time.Duration
	indirect, fanout, retransmit, rings                int
	suspicion, suspicionMax, confirmations             int
	health, confirm, buddy, tcp, verify                bool
}

const (
	maxHealth    = 8  // S in the Lifeguard paper
	maxForOthers = 64 // indirect probes that a node remembers
	// After minTCPAcks UDP counts as blocked. One is not enough: on a busy machine links would add to the
	// load.
	minTCPAcks = 3
)

func (s *swim) udpPasses() bool { return s.tcpAcks < minTCPAcks }

func swimMembership() MembershipInfo {
	return MembershipInfo{
		Name: "swim", Summary: "every node knows all members and detects failures by probing",
		Doc: `
In each protocol period a node probes one member over UDP. If there is no reply, it asks other members
to probe indirectly, and then suspects the member. A suspect that does not refute the suspicion in time
is declared dead. Membership updates are piggybacked on the probes. The initial nodes of a network all
know each other, regardless of the topology. A node's peers are its neighbors on hash rings of the live
members.`[1:],
		Source:   "Das, Gupta, Motivala, DSN 2002 (SWIM); Dadgar, Phillips, Currey, DSN 2018 (Lifeguard)",
		FullView: true,
		Params:   swimParams(),
		prepare: func(v values) (func(Peers) membership, bool) {
			cfg := v.swim()
			return func(contacts Peers) membership { return newSwim(cfg, contacts) }, cfg.rings > 0
		},
	}
}

func swimParams() []Param {
	const lan, lifeguard = "memberlist's LAN configuration", "Dadgar et al. 2018"
	return []Param{
		timeParam("interval", "1s", "protocol period: time between a node's probes", lan),
		timeParam("timeout", "500ms", "time that a node waits for the reply to a probe before it probes "+
			"indirectly; capped at half of swim_interval", lan),
		countParam("indirect", "3", 0, 64,
			"number of members asked to probe indirectly (k in the SWIM paper)", lan),
		switchParam("tcp",
			"retry an unanswered probe over TCP, and send updates over TCP while UDP is blocked", lan),
		countParam("suspicion", "4", 1, 1000,
			"minimum suspicion timeout in protocol periods; multiplied by log10(n) for n > 10 members", lan),
		switchParam("health",
			"Lifeguard's local health: a node that misses replies or is suspected probes more slowly",
			lifeguard),
		switchParam("confirm", "Lifeguard's dynamic suspicion timeout: it starts at its maximum and "+
			"shrinks as other members confirm the suspicion", lifeguard),
		countParam("suspicion_max", "6", 1, 100, "maximum suspicion timeout, as a multiple of the minimum; "+
			"applies while a suspicion is unconfirmed", lan),
		countParam("confirmations", "2", 1, 16, "number of independent confirmations that reduce the "+
			"suspicion timeout to its minimum (K in the Lifeguard paper)", lan),
		switchParam("buddy", "Lifeguard's buddy system: a probe tells a suspected member of the suspicion",
			lifeguard),
		switchParam("verify",
			"ask a member directly before accepting a report that it has joined, left or died",
			"our choice: otherwise one false report gets a live member declared dead; the papers use false"),
		countParam("retransmit", "4", 1, 100, "retransmission multiplier: with n members, a node sends "+
			"each update swim_retransmit x ceil(log10(n+1)) times", lan),
		countParam("fanout", "3", 0, 64, "number of members that a node gossips updates to between probes; "+
			"0 only piggybacks updates on probes, as in the SWIM paper", lan),
		timeParam("gossip_interval", "200ms",
			"time between rounds of gossip while a node has updates to send", lan),
		orOff(timeParam("sync", "30s", "time between full comparisons of member lists; "+
			"twice as long from 32 other members, three times from 64, and so on", lan)),
		reconnectParam(),
		countParam("rings", "2", 0, 16, "number of hash rings, each of which gives a node two peers; "+
			"0 makes all members peers, without persistent links",
			"our choice: resembles a random graph of degree 4"),
	}
}

func (v values) swim() *swimConfig {
	return &swimConfig{
		interval: v.duration("interval"), timeout: min(v.duration("timeout"), v.duration("interval")/2),
		gossipInterval: v.duration("gossip_interval"), sync: v.duration("sync"),
		reconnect: v.duration("reconnect"), indirect: v.count("indirect"), fanout: v.count("fanout"),
		retransmit: v.count("retransmit"), rings: v.count("rings"), suspicion: v.count("suspicion"),
		suspicionMax: v.count("suspicion_max"), confirmations: v.count("confirmations"),
		health: v.flag("health"), confirm: v.flag("confirm"), buddy: v.flag("buddy"), tcp: v.flag("tcp"),
		verify: v.flag("verify"),
	}
}

func newSwim(cfg *swimConfig, contacts Peers) *swim {
	s := &swim{cfg: cfg, list: memberList{contacts: contacts}, suspicions: make(map[NodeID]*suspicion)}
	s.rings = rings{living: &s.list, nearest: make([]ringNeighbor, 2*cfg.rings)}
	s.Peers = &s.list
	if cfg.rings > 0 {
		s.Peers = &s.rings.peers
	}
	return s
}

func (s *swim) members(yield func(Member) bool) { s.list.all(yield) }
func (s *swim) member(id NodeID) (Member, bool) { return s.list.get(id) }
func (s *swim) linkFailed(n *Node, id NodeID)   { s.rings.linkFailed(n, id) }
func (s *swim) joined() bool                    { return s.list.Len() == 0 || s.synced && s.rings.complete() }

func (s *swim) isPeer(id NodeID) bool {
	return s.rings.peers.has(id) || s.cfg.rings == 0 && s.list.lives(id)
}

func (s *swim) join(n *Node) {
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
		s.askForHelp(n)
	case timer == timerNack && s.nackTimer.due(n):
		s.sendNacks(n)
	case timer == timerSuspicion && s.suspicionTimer.due(n):
		s.endSuspicions(n)
	case timer == timerGossip && s.gossipTimer.due(n):
		s.gossip(n)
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
func (s *swim) ping(n *Node, id NodeID) uint32 {
	s.lastNumber++
	s.send(n, Ping, id, MemberPacket{Number: s.lastNumber, Datagram: true})
	return s.lastNumber
}

func (s *swim) askForHelp(n *Node) {
	p := &s.probe
	p.helpers = drawSome(n, &s.list, s.cfg.indirect, p.target)
	p.helped = len(p.helpers) > 0
	for _, id := range p.helpers {
		s.send(n, PingFor, id, MemberPacket{Number: p.number, List: descriptors(p.target), Datagram: true})
	}
	if s.cfg.tcp {
		s.send(n, Ping, p.target, MemberPacket{Number: p.number})
	}
}

// endProbe suspects a target that has not answered. If the helpers are silent too, the fault may be ours.
func (s *swim) endProbe(n *Node) {
	if s.probe.target == 0 {
		return
	}
	m, _ := s.list.get(s.probe.target)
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
	default:
		s.rings.receive(n, from, kind)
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
	o := indirectProbe{asker: asker, number: s.ping(n, p.List[0].ID), askerNumber: p.Number}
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
			s.send(n, Digest, s.list.idAt(int(gone[i])), MemberPacket{Number: s.digest()})
		}
	}
	s.rings.retry(n)
}

func (s *swim) syncInterval() time.Duration {
	return s.cfg.sync * time.Duration(1+bits.Len(uint(s.list.Len()/32)))
}

// digest is the same at two nodes that agree on who lives.
func (s *swim) digest() uint32 {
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
	s.synced = s.synced || kind == MemberList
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
