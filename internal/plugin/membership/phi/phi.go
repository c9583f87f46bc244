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
	list     memberList
	live     gossip.PeerList // the other members that are alive, ascending
	dead     gossip.PeerList // ascending, with the contacts of which nothing is known
	joining  *joining        // nil once the node has joined

	otherTokens map[gossip.NodeID]*tokens // of the members that do not have the usual ones

	cycle      gossip.Alarm
	quietUntil time.Duration // the node declares no member dead before, because it was paused
	worst      status        // see watch
}

func (p *phi) Join(e gossip.MemberEnv, isLate bool) {
	p.self = e.ID()
	others := make(gossip.PeerList, p.contacts.Len())
	for i := range others {
		others[i] = p.contacts.At(i)
	}
	all := slices.Clone(others)
	setListed(&all, p.self, true)
	p.setIDs(all)
	l := &p.list
	l.versions, l.statuses, l.histories = make([]version, len(all)), make([]status, len(all)), make([]history, len(all))
	for i := range all {
		switch m := l.at(i); {
		case m.id == p.self:
			*m.version = newVersion(max(uint32(e.Now()/time.Second), founderGeneration+1), 0)
		case isLate:
			m.state = gossip.Dead
		default:
			*m.version, m.since = newVersion(founderGeneration, 0), e.Now()
			p.cfg.restartArrivals(m.status, e.Now())
		}
	}
	for _, id := range all[:min(p.cfg.seeds, len(all))] {
		if id != p.self {
			p.seeds = append(p.seeds, id)
		}
	}
	p.cycle.Set(e, view.PeriodTimer, e.Within(p.cfg.interval))
	if !isLate {
		p.live = others
		return
	}
	p.dead, p.joining = others, new(joining)
	p.continueJoining(e)
}

// departureFanout is the number of members that a leaving node tells. It cannot gossip for a while afterwards,
// as a decommissioned Cassandra node does.
const departureFanout = 8

// Quit tells some members that the node leaves. Their gossip tells the others.
func (p *phi) Quit(e gossip.MemberEnv) {
	p.own().state = gossip.Left
	p.sendLastHeartbeat(e, e.DrawSome(&p.live, departureFanout, 0))
}

// ShutDown implements gossip.TokenKeeper. Cassandra tells all live members, and chitchat none.
func (p *phi) ShutDown(e gossip.MemberEnv) {
	if !p.cfg.likeChitchat {
		p.sendLastHeartbeat(e, p.live)
	}
}

func (p *phi) sendLastHeartbeat(e gossip.MemberEnv, to []gossip.NodeID) {
	own := p.own()
	*own.version |= lastHeartbeat
	i, _ := p.list.index(p.self)
	r := p.statesAt([]int32{int32(i)}, make([]version, i+1))
	for _, id := range to {
		p.sendReply(e, id, Ack2, r)
	}
}

func (p *phi) TimerFired(e gossip.MemberEnv, timer gossip.Timer) {
	dueAt := p.cycle.At()
	if timer != view.PeriodTimer || !p.cycle.Due(e) {
		return
	}
	p.cycle.Set(e, view.PeriodTimer, e.Now()+p.cfg.interval)
	*p.own().version++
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
	if len(p.dead) > 0 && e.Rand().IntN(len(p.live)+1) < len(p.dead) {
		partners = append(partners, e.DrawOne(&p.dead))
	}
	if len(p.seeds) > 0 && (!hasSeed || len(p.live) < len(p.seeds)) &&
		(len(p.live) == 0 || e.Rand().IntN(len(p.live)+len(p.dead)) < len(p.seeds)) {
		partners = append(partners, e.DrawOne(&p.seeds))
	}
	return partners
}

func (p *phi) Receive(e gossip.MemberEnv, from gossip.NodeID, packet *gossip.Packet) {
	if p.cfg.likeChitchat {
		*p.own().version++
	}
	switch packet.Kind {
	case Syn:
		p.receiveSyn(e, from, BodyOf(packet))
	case Ack:
		p.merge(e, from, BodyOf(packet), packet.Control.Members.List)
		p.answerRequests(e, from, BodyOf(packet))
		p.stopAwaiting(e, from)
	case Ack2:
		p.merge(e, from, BodyOf(packet), packet.Control.Members.List)
	case Echo:
		if m, found := p.findOther(from); found && m.heartbeat() == lastHeartbeat {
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
