package phi

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// The packets of the membership. The first three are an exchange, and have a Body. Their list of members names
// those whose state has tokens, so that the driver adds their addresses.
var (
	// Syn has the versions of all members that the sender knows.
	Syn = newKind("syn", "/SYN")
	// Ack has the states that are newer than in a Syn, and the sender's versions of those that are older.
	Ack = newKind("syn-ack", "/SYNACK")
	// Ack2 has the states that an Ack has asked for.
	Ack2 = newKind("ack2", "/ACKTWO")
	// Echo asks a dead member whose heartbeat has risen for an Echoed.
	Echo = view.NewKind("echo", "/ECHO")
	// Echoed shows that the sender can be reached directly.
	Echoed = view.NewKind("echoed", "/ECHOED")
)

func newKind(name, verb string) *gossip.PacketKind {
	kind := view.NewKind(name, verb)
	kind.Parse = parseBody
	return kind
}

func (p *phi) sendSyn(e gossip.MemberEnv, to ...gossip.NodeID) {
	body := &Body{Versions: make([]Version, 0, len(p.members))}
	for i := range p.members {
		if m := &p.members[i]; m.isKnown() {
			body.Versions = append(body.Versions, m.Version)
		}
	}
	for _, id := range to {
		e.SendBody(id, Syn, gossip.MemberPacket{Datagram: p.cfg.datagrams}, body)
	}
}

// reply is an Ack or an Ack2 under construction.
type reply struct {
	Body
	listed []gossip.Descriptor
	tokens int
}

// maxTokensPerPacket keeps a line well below 1 MiB. The states that do not fit follow in later exchanges.
const maxTokensPerPacket = 1 << 15

// addState adds the state of a member for a node that has an older version of it.
func (r *reply) addState(p *phi, m *member, theirs Version) {
	s := State{Version: m.Version, HasLeft: m.state == gossip.Left}
	if theirs.Generation < m.Generation {
		s.tokens = p.tokensOf(m)
		if r.tokens += len(*s.tokens); r.tokens > maxTokensPerPacket {
			return
		}
		r.listed = append(r.listed, gossip.Descriptor{ID: m.ID})
	}
	r.States = append(r.States, s)
}

func (p *phi) sendReply(e gossip.MemberEnv, to gossip.NodeID, kind *gossip.PacketKind, r *reply) {
	e.SendBody(to, kind, gossip.MemberPacket{List: r.listed, Datagram: p.cfg.datagrams}, &r.Body)
}

// receiveSyn compares two lists of versions that are both ascending by ID.
func (p *phi) receiveSyn(e gossip.MemberEnv, from gossip.NodeID, syn *Body) {
	expected := len(p.members) / 2
	r := &reply{Body: Body{Versions: make([]Version, 0, expected), States: make([]State, 0, expected)}}
	rest := syn.Versions
	for i := range p.members {
		m, theirs := &p.members[i], Version{}
		for ; len(rest) > 0 && rest[0].ID < m.ID; rest = rest[1:] {
			r.Versions = append(r.Versions, Version{ID: rest[0].ID})
		}
		if len(rest) > 0 && rest[0].ID == m.ID {
			theirs, rest = rest[0], rest[1:]
		}
		if m.ID == p.self {
			p.supersede(e, theirs)
		}
		switch {
		case m.isNewerThan(theirs):
			r.addState(p, m, theirs)
		case !theirs.isNewerThan(m.Version):
		case p.cfg.likeChitchat && theirs.Generation == m.Generation && theirs.Heartbeat != lastHeartbeat:
			p.raiseHeartbeat(e, from, m, State{Version: theirs}) // chitchat takes heartbeats from the digest
		default:
			r.Versions = append(r.Versions, m.Version)
		}
	}
	for _, unknown := range rest {
		r.Versions = append(r.Versions, Version{ID: unknown.ID})
	}
	p.sendReply(e, from, Ack, r)
}

// answerRequests sends the Ack2 for an Ack.
func (p *phi) answerRequests(e gossip.MemberEnv, from gossip.NodeID, ack *Body) {
	r := &reply{Body: Body{States: make([]State, 0, len(ack.Versions))}}
	for _, theirs := range ack.Versions {
		if m := p.find(theirs.ID); m != nil && m.isNewerThan(theirs) {
			r.addState(p, m, theirs)
		}
	}
	p.sendReply(e, from, Ack2, r)
}

// merge takes the states of a packet that are newer than those of the node.
func (p *phi) merge(e gossip.MemberEnv, from gossip.NodeID, packet *gossip.Packet) {
	for _, s := range BodyOf(packet).States {
		switch m := p.find(s.ID); {
		case s.ID == p.self:
			p.supersede(e, s.Version)
		case m != nil && !s.isNewerThan(m.Version):
		case m != nil && s.Generation == m.Generation:
			p.raiseHeartbeat(e, from, m, s)
		case s.tokens != nil && !isForged(s.Version, e.Now()) && isListed(packet, s.ID):
			p.replace(e, from, s)
		}
	}
}

// raiseHeartbeat takes a newer state of the same generation.
func (p *phi) raiseHeartbeat(e gossip.MemberEnv, from gossip.NodeID, m *member, s State) {
	m.Heartbeat = s.Heartbeat
	p.cfg.addArrival(&m.arrivals, e.Now())
	p.noteRise(e, from, m, s.HasLeft)
}

// isListed reports whether a packet names a member in its list, whose IDs the core has checked.
func isListed(packet *gossip.Packet, id gossip.NodeID) bool {
	_, found := slices.BinarySearchFunc(packet.Control.Members.List, id,
		func(d gossip.Descriptor, id gossip.NodeID) int { return cmp.Compare(d.ID, id) })
	return found
}

// isForged reports whether a generation is higher than any that a process can have. If nodes accepted the
// largest one, its member could never supersede it.
func isForged(v Version, now time.Duration) bool {
	return int64(v.Generation) > int64((now+gossip.MaxClockLead)/time.Second)
}

// replace takes the state of a new member, or of a new generation.
func (p *phi) replace(e gossip.MemberEnv, from gossip.NodeID, s State) {
	m := p.find(s.ID)
	if m == nil {
		m = p.add(s.ID)
	}
	wasKnown, wasRunning := m.isKnown(), m.state == gossip.Alive && m.Generation != founderGeneration
	m.Version, m.tokens = s.Version, s.tokens
	if m.heardAt = e.Now(); m.state != gossip.Alive {
		m.arrivals = p.cfg.firstArrival(e.Now())
	}
	if !wasKnown {
		m.since, m.by, m.cause = e.Now(), 0, gossip.Unconfirmed
		if !p.cfg.echo && !s.HasLeft && from != m.ID {
			return // the state may be of a member that died long ago, so the heartbeat has to rise first
		}
	}
	p.noteRise(e, from, m, s.HasLeft)
	if wasRunning && m.state == gossip.Alive {
		m.since, m.by, m.cause = e.Now(), 0, gossip.Restarted
		e.Notify(m.exported())
	}
}

// supersede raises the generation of the node above a version of it that another node has. That version is from
// an earlier process which started in the same second, or before the clock was set back.
func (p *phi) supersede(e gossip.MemberEnv, theirs Version) {
	if own := p.find(p.self); theirs.isNewerThan(own.Version) && !isForged(theirs, e.Now()) {
		own.Generation = theirs.Generation + 1
	}
}
