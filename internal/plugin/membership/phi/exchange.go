package phi

import (
	"math/bits"
	"slices"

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
	body, l := new(Body), &p.list
	if len(p.dead) == 0 || !slices.Contains(l.versions, 0) {
		body.digest = versionList{l.ids, slices.Clone(l.versions)}
	} else {
		for i, v := range l.versions {
			if v != 0 {
				body.digest.add(l.ids[i], v)
			}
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

func (p *phi) sendReply(e gossip.MemberEnv, to gossip.NodeID, kind *gossip.PacketKind, r *reply) {
	e.SendBody(to, kind, gossip.MemberPacket{List: r.listed, Datagram: p.cfg.datagrams}, &r.Body)
}

// workspace is memory for one event. Each slice has an element for each position in the list.
type workspace struct {
	theirs       []version
	newer, older []int32
}

func (p *phi) workspace() workspace {
	w, size := &p.cfg.workspace, len(p.list.ids)
	if len(w.theirs) < size {
		*w = workspace{make([]version, size), make([]int32, size), make([]int32, size)}
	}
	return workspace{w.theirs[:size], w.newer[:size], w.older[:size]}
}

func (p *phi) receiveSyn(e gossip.MemberEnv, from gossip.NodeID, syn *Body) {
	l, w := &p.list, p.workspace()
	theirs, unknown := l.align(syn.digest, w.theirs)
	own, _ := l.index(p.self)
	p.supersede(e, theirs[own])
	newer, older := compare(l.versions, theirs, w.newer, w.older)
	r := p.statesAt(newer, theirs)
	if p.cfg.likeChitchat {
		older = p.takeHeartbeats(e, from, older, theirs)
	}
	r.digest = l.pick(older)
	for _, id := range unknown {
		i, _ := slices.BinarySearch(r.digest.ids, id)
		r.digest = versionList{slices.Insert(r.digest.ids, i, id), slices.Insert(r.digest.versions, i, 0)}
	}
	p.sendReply(e, from, Ack, r)
}

// align returns the versions of a digest in the positions of the list, if necessary in the memory of space. It also
// returns the members that the list lacks.
func (l *memberList) align(digest versionList, space []version) (theirs []version, unknown []gossip.NodeID) {
	if len(digest.ids) == len(l.ids) && &digest.ids[0] == &l.ids[0] {
		return digest.versions, nil
	}
	clear(space)
	i := 0
	for k, id := range digest.ids {
		for i < len(l.ids) && l.ids[i] < id {
			i++
		}
		if i < len(l.ids) && l.ids[i] == id {
			space[i] = digest.versions[k]
		} else {
			unknown = append(unknown, id)
		}
	}
	return space, unknown
}

// compare returns the positions at which ours are newer, and those at which they are older, in the memory of the last
// two arguments. Both cases are equally likely, so the loop has no branch.
func compare(ours, theirs []version, newer, older []int32) (_, _ []int32) {
	var newerCount, olderCount uint64
	for i, v := range theirs[:len(ours)] {
		newer[newerCount], older[olderCount] = int32(i), int32(i)
		_, isNewer := bits.Sub64(uint64(v), uint64(ours[i]), 0)
		_, isOlder := bits.Sub64(uint64(ours[i]), uint64(v), 0)
		newerCount, olderCount = newerCount+isNewer, olderCount+isOlder
	}
	return newer[:newerCount], older[:olderCount]
}

// pick returns the versions at some positions.
func (l *memberList) pick(positions []int32) versionList {
	picked := versionList{make([]gossip.NodeID, len(positions)), make([]version, len(positions))}
	ids, versions := l.ids, l.versions[:len(l.ids)]
	for k, i := range positions {
		picked.ids[k], picked.versions[k] = ids[i], versions[i]
	}
	return picked
}

// statesAt returns the states at some positions, which it overwrites, for a node that has older versions there.
func (p *phi) statesAt(positions []int32, theirs []version) *reply {
	l, r := &p.list, new(reply)
	ours, hasAnyLeft := l.versions, len(p.live)+len(p.dead)+1 < len(l.ids)
	count := 0
	for _, i := range positions {
		isPlain := ours[i].continues(theirs[i]) && !(hasAnyLeft && l.statuses[i].state == gossip.Left)
		if isPlain || p.addExtra(r, int(i), theirs[i]) {
			positions[count] = i
			count++
		}
	}
	r.states = l.pick(positions[:count])
	return r
}

// maxTokensPerPacket keeps a line well below 1 MiB. The states that do not fit follow in later exchanges.
const maxTokensPerPacket = 1 << 15

// addExtra adds what a node with an older version of a member lacks besides the version, if that fits.
func (p *phi) addExtra(r *reply, position int, theirs version) (fits bool) {
	m := p.list.at(position)
	x := extra{id: m.id, hasLeft: m.state == gossip.Left}
	if theirs.generation() < m.generation() {
		x.tokens = p.tokensOf(m.id)
		if r.tokens += len(*x.tokens); r.tokens > maxTokensPerPacket {
			return false
		}
		r.listed = append(r.listed, gossip.Descriptor{ID: m.id})
	}
	r.extras = append(r.extras, x)
	return true
}

// takeHeartbeats takes the heartbeats at some positions from a digest, as chitchat does. It returns the positions for
// which the node needs the whole state.
func (p *phi) takeHeartbeats(e gossip.MemberEnv, from gossip.NodeID, older []int32, theirs []version) []int32 {
	l, risen, rest := &p.list, &p.cfg.risen, older[:0]
	risen.ids, risen.versions = risen.ids[:0], risen.versions[:0]
	for _, i := range older {
		if theirs[i].continues(l.versions[i]) {
			risen.add(l.ids[i], theirs[i])
		} else {
			rest = append(rest, i)
		}
	}
	p.merge(e, from, &Body{states: *risen}, nil)
	return rest
}

// answerRequests sends the Ack2 for an Ack.
func (p *phi) answerRequests(e gossip.MemberEnv, from gossip.NodeID, ack *Body) {
	l, w := &p.list, p.workspace()
	newer := w.newer[:0]
	for k, id := range ack.digest.ids {
		i, found := l.index(id)
		if theirs := ack.digest.versions[k]; found && l.versions[i] > theirs {
			newer, w.theirs[i] = append(newer, int32(i)), theirs
		}
	}
	p.sendReply(e, from, Ack2, p.statesAt(newer, w.theirs))
}
