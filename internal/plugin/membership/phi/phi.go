package phi

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// phi is the membership at one node.
type phi struct {
	cfg      *config
	self     gossip.NodeID
	contacts gossip.Peers
	seeds    gossip.PeerList // without the node itself
	members  []member        // ascending by ID, with the node itself
	live     gossip.PeerList // the other members that are alive, ascending
	joining  *joining        // nil once the node has joined

	cycle      gossip.Alarm
	quietUntil time.Duration // the node declares no member dead before, because it was paused
}

func (p *phi) Join(e gossip.MemberEnv, isLate bool) {
	p.self, p.members = e.ID(), make([]member, 0, p.contacts.Len()+1)
	for i := range p.contacts.Len() {
		m := member{Version: Version{ID: p.contacts.At(i)}, state: gossip.Dead}
		if !isLate {
			m.Generation, m.state, m.since = founderGeneration, gossip.Alive, e.Now()
			m.arrivals = p.cfg.firstArrival(e.Now())
			p.live = append(p.live, m.ID)
		}
		p.members = append(p.members, m)
	}
	own := p.add(p.self)
	own.Generation, own.state = max(uint32(e.Now()/time.Second), founderGeneration+1), gossip.Alive
	for _, m := range p.members[:min(p.cfg.seeds, len(p.members))] {
		if m.ID != p.self {
			p.seeds = append(p.seeds, m.ID)
		}
	}
	p.cycle.Set(e, view.PeriodTimer, e.Within(p.cfg.interval))
	if isLate {
		p.joining = new(joining)
		p.continueJoining(e)
	}
}

// departureFanout is the number of members that a leaving node tells. It cannot gossip for a while afterwards,
// as a decommissioned Cassandra node does.
const departureFanout = 8

// Quit tells some members that the node leaves. Their gossip tells the others.
func (p *phi) Quit(e gossip.MemberEnv) {
	p.find(p.self).state = gossip.Left
	p.sendLastHeartbeat(e, e.DrawSome(&p.live, departureFanout, 0))
}

// ShutDown implements gossip.TokenKeeper. Cassandra tells all live members, and chitchat none.
func (p *phi) ShutDown(e gossip.MemberEnv) {
	if !p.cfg.likeChitchat {
		p.sendLastHeartbeat(e, p.live)
	}
}

func (p *phi) sendLastHeartbeat(e gossip.MemberEnv, to []gossip.NodeID) {
	own := p.find(p.self)
	own.Heartbeat = lastHeartbeat
	var r reply
	r.addState(p, own, Version{})
	for _, id := range to {
		p.sendReply(e, id, Ack2, &r)
	}
}

func (p *phi) TimerFired(e gossip.MemberEnv, timer gossip.Timer) {
	dueAt := p.cycle.At()
	if timer != view.PeriodTimer || !p.cycle.Due(e) {
		return
	}
	p.cycle.Set(e, view.PeriodTimer, e.Now()+p.cfg.interval)
	p.find(p.self).Heartbeat++
	p.sendSyn(e, p.drawPartners(e)...)
	p.notePause(e.Now(), e.Now()-dueAt)
	p.convict(e)
	p.expireJoinRequests(e)
}

// drawPartners returns the members that get a Syn in this cycle: live ones, and with some probability a dead one
// and a seed node. The probabilities are such that all nodes together contact each of those about once.
func (p *phi) drawPartners(e gossip.MemberEnv) []gossip.NodeID {
	partners := e.DrawSome(&p.live, p.cfg.fanout, 0)
	hasSeed := slices.ContainsFunc(partners, func(id gossip.NodeID) bool { return slices.Contains(p.seeds, id) })
	dead := p.deadMembers()
	if len(dead) > 0 && e.Rand().IntN(len(p.live)+1) < len(dead) {
		partners = append(partners, e.DrawOne(&dead))
	}
	if len(p.seeds) > 0 && (!hasSeed || len(p.live) < len(p.seeds)) &&
		(len(p.live) == 0 || e.Rand().IntN(len(p.live)+len(dead)) < len(p.seeds)) {
		partners = append(partners, e.DrawOne(&p.seeds))
	}
	return partners
}

// deadMembers includes the contacts of which nothing is known.
func (p *phi) deadMembers() (dead gossip.PeerList) {
	if len(p.live) == len(p.members)-1 {
		return nil
	}
	for i := range p.members {
		if m := &p.members[i]; m.state == gossip.Dead {
			dead = append(dead, m.ID)
		}
	}
	return dead
}

func (p *phi) Receive(e gossip.MemberEnv, from gossip.NodeID, packet *gossip.Packet) {
	if p.cfg.likeChitchat {
		p.find(p.self).Heartbeat++
	}
	switch packet.Kind {
	case Syn:
		p.receiveSyn(e, from, BodyOf(packet))
	case Ack:
		p.merge(e, from, packet)
		p.answerRequests(e, from, BodyOf(packet))
		p.stopAwaiting(e, from)
	case Ack2:
		p.merge(e, from, packet)
	case Echo:
		if m := p.findOther(from); m != nil && m.Heartbeat == lastHeartbeat {
			p.sendSyn(e, from) // it has started again; in a quick rolling restart, gossip would be too late
		}
		e.SendMembers(from, Echoed, gossip.MemberPacket{Datagram: p.cfg.datagrams})
	case Echoed:
		p.receiveEchoed(e, from)
		p.stopAwaiting(e, from)
	}
}

// LinkFailed does not change the state of the member: only its heartbeat counts.
func (p *phi) LinkFailed(e gossip.MemberEnv, id gossip.NodeID) { p.stopAwaiting(e, id) }
