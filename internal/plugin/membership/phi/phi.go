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
	seeds    gossip.PeerList // the seed nodes, without the node itself

	list    memberList
	live    gossip.PeerList // the other members that are alive, ascending
	dead    gossip.PeerList // the dead members and the contacts of which nothing is known, ascending
	joining *joining        // nil once the node has joined

	otherTokens map[gossip.NodeID]*tokens // the tokens of a member, if they differ from what usualTokensOf returns

	cycle      gossip.Alarm
	quietUntil time.Duration // the time before which no member is declared dead; see notePause
	worst      status        // a status whose phi is at least that of any member; see updateWorst
	stage      warmUpStage   // only for simulations; see warmup.go
}

func (p *phi) Join(e gossip.MemberEnv, isLate bool) {
	p.self = e.ID()
	others := make(gossip.PeerList, p.contacts.Len())
	for i := range others {
		others[i] = p.contacts.At(i)
	}
	all := slices.Clone(others)
	setListed(&all, p.self, true)
	p.initList(e, all, isLate)

	// The seed nodes are the nodes with the lowest IDs.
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
	p.dead = others
	p.joining = new(joining)
	p.continueJoining(e)
}

// initList creates the entries of the node itself and of its contacts. A late node knows nothing about its contacts
// yet, but the nodes that start a network assume that all of them are alive.
func (p *phi) initList(e gossip.MemberEnv, ids []gossip.NodeID, isLate bool) {
	p.setIDs(ids)
	l := &p.list
	l.versions = make([]version, len(ids))
	l.statuses = make([]status, len(ids))
	l.histories = make([]history, len(ids))

	for i := range ids {
		m := l.at(i)
		switch {
		case m.id == p.self:
			startSecond := uint32(e.Now() / time.Second)
			generation := max(startSecond, founderGeneration+1) // the lower generations are reserved
			*m.version = newVersion(generation, 0)
		case isLate:
			m.state = gossip.Dead
		default:
			*m.version = newVersion(founderGeneration, 0)
			m.since = e.Now()
			p.cfg.restartArrivals(m.status, e.Now())
		}
	}
}

// departureFanout is the number of members that a leaving node tells. A decommissioned Cassandra node keeps gossiping
// for a while after it has left, but our node cannot do that.
const departureFanout = 8

// Quit tells some members that the node is leaving. Their gossip tells the others.
func (p *phi) Quit(e gossip.MemberEnv) {
	p.own().state = gossip.Left
	p.sendLastHeartbeat(e, e.DrawSome(&p.live, departureFanout, 0))
}

// ShutDown implements gossip.TokenKeeper. Cassandra announces a shutdown to all live members, but chitchat to none.
func (p *phi) ShutDown(e gossip.MemberEnv) {
	if !p.cfg.likeChitchat {
		p.sendLastHeartbeat(e, p.live)
	}
}

// sendLastHeartbeat ends the node's heartbeats, and sends its final state to some members in an unrequested Ack2.
func (p *phi) sendLastHeartbeat(e gossip.MemberEnv, to []gossip.NodeID) {
	own := p.own()
	*own.version = newVersion(own.generation(), lastHeartbeat)

	// A receiver that does not know this node needs the node's tokens. statesAt includes them if the receiver's version
	// is of an older generation. So pretend that the receiver has version 0 at this node's position.
	position, _ := p.list.index(p.self)
	theirs := make([]version, position+1)
	r := p.statesAt([]int32{int32(position)}, theirs)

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
	p.endSamplingIfDue(e.Now())
	p.raiseHeartbeat()
	p.sendSyn(e, p.drawPartners(e)...)

	p.notePause(e.Now(), e.Now()-dueAt)
	if p.stage == notSampled {
		p.convict(e)
	} else {
		p.continueWarmUp(e.Now())
	}
	p.expireJoinRequests(e)
}

// raiseHeartbeat adds 1 to the node's own heartbeat, which is the low half of its version.
func (p *phi) raiseHeartbeat() { *p.own().version++ }

// drawPartners returns the members that get a Syn in this cycle: live members, and with some probability a dead member
// and a seed node. The probabilities are such that all nodes together contact each dead member and each seed node about
// once per cycle.
func (p *phi) drawPartners(e gossip.MemberEnv) []gossip.NodeID {
	partners := e.DrawSome(&p.live, p.cfg.fanout, 0)
	drewSeed := slices.ContainsFunc(partners, func(id gossip.NodeID) bool { return slices.Contains(p.seeds, id) })

	live, dead := len(p.live), len(p.dead)
	runningNodes := live + 1 // including this node
	if dead > 0 && withChance(e, dead, runningNodes) {
		partners = append(partners, e.DrawOne(&p.dead))
	}

	// A seed node among the live partners is enough, unless there are fewer live members than seed nodes.
	seeds := len(p.seeds)
	needsSeed := seeds > 0 && (!drewSeed || live < seeds)
	if needsSeed && (live == 0 || withChance(e, seeds, live+dead)) {
		partners = append(partners, e.DrawOne(&p.seeds))
	}
	return partners
}

// withChance draws a random number, and returns true with the probability k/n.
func withChance(e gossip.MemberEnv, k, n int) bool { return e.Rand().IntN(n) < k }

func (p *phi) Receive(e gossip.MemberEnv, from gossip.NodeID, packet *gossip.Packet) {
	p.endSamplingIfDue(e.Now())
	if p.cfg.likeChitchat { // chitchat also counts each received packet as a heartbeat
		p.raiseHeartbeat()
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
			// The member had shut down, so it must have started again. Fetch its new state at once, because in a quick
			// rolling restart gossip would bring that news too late.
			p.sendSyn(e, from)
		}
		e.SendMembers(from, Echoed, gossip.MemberPacket{Datagram: p.cfg.datagrams})
	case Echoed:
		p.receiveEchoed(e, from)
		p.stopAwaiting(e, from)
	}
}

// LinkFailed does not change the state of the member: only its heartbeat counts.
func (p *phi) LinkFailed(e gossip.MemberEnv, id gossip.NodeID) { p.stopAwaiting(e, id) }
