package phi

import (
	"math/bits"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// The packets of the membership. The first three form an exchange, and have a Body. Their MemberPacket.List names the
// members whose states include tokens, so that the driver adds the addresses of these members.
var (
	// Syn has the versions of all members that the sender knows.
	Syn = newKind("syn", "/SYN")
	// Ack answers a Syn. It has the states that are newer at the sender of the Ack. Its digest requests the states that
	// are newer in the Syn.
	Ack = newKind("syn-ack", "/SYNACK")
	// Ack2 has the states that an Ack has asked for.
	Ack2 = newKind("ack2", "/ACKTWO")
	// Echo goes to a dead member whose heartbeat has risen, and asks it for an Echoed.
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
	l := p.exchanged()
	body := new(Body)

	// The digest omits unknown members, which have the version 0. Every unknown member is in p.dead, so if p.dead is
	// empty, the versions need not be searched.
	hasUnknown := len(p.dead) > 0 && slices.Contains(l.versions, 0)
	if !hasUnknown {
		body.digest = versionList{ids: l.ids, versions: slices.Clone(l.versions)}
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
	listed []gossip.Descriptor // the members whose states include tokens
	tokens int                 // the number of tokens counted against maxTokensPerPacket
}

func (p *phi) sendReply(e gossip.MemberEnv, to gossip.NodeID, kind *gossip.PacketKind, r *reply) {
	e.SendBody(to, kind, gossip.MemberPacket{List: r.listed, Datagram: p.cfg.datagrams}, &r.Body)
}

// workspace is scratch memory for one event. Each slice has an element for each position in the member list.
type workspace struct {
	theirs       []version // the versions that the other node of an exchange has
	newer, older []int32   // the positions at which this node's version is newer, or older
}

// workspace returns the scratch memory that all nodes share, cut to the length of this node's list.
func (p *phi) workspace() workspace {
	w := &p.cfg.workspace
	size := len(p.list.ids)
	if len(w.theirs) < size {
		*w = workspace{theirs: make([]version, size), newer: make([]int32, size), older: make([]int32, size)}
	}
	return workspace{theirs: w.theirs[:size], newer: w.newer[:size], older: w.older[:size]}
}

// receiveSyn compares the digest of a Syn with the node's list, and sends the Ack.
func (p *phi) receiveSyn(e gossip.MemberEnv, from gossip.NodeID, syn *Body) {
	l := p.exchanged()
	w := p.workspace()
	theirs, unknown := l.align(syn.digest, w.theirs)
	if own, _ := p.list.index(p.self); own < len(l.ids) {
		p.supersede(e, theirs[own])
	}

	newer, older := compare(l.versions, theirs, w.newer, w.older)
	r := p.statesAt(newer, theirs)
	if p.cfg.likeChitchat {
		older = p.takeHeartbeats(e, from, older, theirs)
	}

	// Request the states that are newer at the other node. For a member that the list lacks, the request has the
	// version 0.
	r.digest = l.pick(older)
	for _, id := range unknown {
		i, _ := slices.BinarySearch(r.digest.ids, id)
		r.digest.ids = slices.Insert(r.digest.ids, i, id)
		r.digest.versions = slices.Insert(r.digest.versions, i, 0)
	}
	p.sendReply(e, from, Ack, r)
}

// align rearranges the versions of a digest, so that theirs[i] is the version of the member at position i of the list,
// or 0. The result may use the memory of space. align also returns the members of the digest that the list lacks.
func (l *versionList) align(digest versionList, space []version) (theirs []version, unknown []gossip.NodeID) {
	sharesIDs := len(digest.ids) == len(l.ids) && &digest.ids[0] == &l.ids[0] // the same slice; see setIDs
	if sharesIDs {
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

// compare returns the positions at which our version is newer, and the positions at which it is older. The results use
// the memory of newer and older.
//
// Both cases are equally likely, so the loop avoids branches, which the processor could not predict. It writes each
// position after the end of both results, and then adds 1 to the count of a result only if the position belongs there.
// The 1 is the borrow of bits.Sub64(a, b, 0), which is 1 if a < b, and otherwise 0.
func compare(ours, theirs []version, newer, older []int32) (_, _ []int32) {
	var newerCount, olderCount uint64
	for i, v := range theirs[:len(ours)] {
		newer[newerCount] = int32(i)
		older[olderCount] = int32(i)
		_, isNewer := bits.Sub64(uint64(v), uint64(ours[i]), 0)
		_, isOlder := bits.Sub64(uint64(ours[i]), uint64(v), 0)
		newerCount += isNewer
		olderCount += isOlder
	}
	return newer[:newerCount], older[:olderCount]
}

// pick returns the IDs and the versions at the given positions.
func (l *versionList) pick(positions []int32) versionList {
	picked := versionList{ids: make([]gossip.NodeID, len(positions)), versions: make([]version, len(positions))}
	ids, versions := l.ids, l.versions[:len(l.ids)] // equal lengths save a bounds check
	for k, i := range positions {
		picked.ids[k], picked.versions[k] = ids[i], versions[i]
	}
	return picked
}

// statesAt returns a reply with the states of the members at the given positions of the list. theirs has the older
// versions that the receiver knows, indexed by position. The slice positions is overwritten.
func (p *phi) statesAt(positions []int32, theirs []version) *reply {
	l := &p.list
	ours := l.versions
	// Besides the members that have left, the list holds only the live members, the dead members and the node itself.
	hasAnyLeft := len(p.live)+len(p.dead)+1 < len(l.ids)

	r := new(reply)
	count := 0 // the number of states that fit into the packet; their positions are moved to the front
	for _, i := range positions {
		needsExtra := !ours[i].continues(theirs[i]) || (hasAnyLeft && l.statuses[i].state == gossip.Left)
		if needsExtra {
			if fits := p.addExtra(r, int(i), theirs[i]); !fits {
				continue
			}
		}
		positions[count] = i
		count++
	}

	r.states = l.pick(positions[:count])
	return r
}

// maxTokensPerPacket keeps the text of a packet well below 1 MiB. The states that do not fit follow in later exchanges.
const maxTokensPerPacket = 1 << 15

// addExtra adds the extra of the member at a position to a reply. theirs is the older version of that member which the
// receiver has. If the member's tokens do not fit into the packet, addExtra adds nothing and returns false.
func (p *phi) addExtra(r *reply, position int, theirs version) (fits bool) {
	m := p.list.at(position)
	x := extra{id: m.id, hasLeft: m.state == gossip.Left}
	if theirs.generation() < m.generation() {
		x.tokens = p.tokensOf(m.id)
		r.tokens += len(*x.tokens)
		if r.tokens > maxTokensPerPacket {
			return false
		}
		r.listed = append(r.listed, gossip.Descriptor{ID: m.id})
	}
	r.extras = append(r.extras, x)
	return true
}

// takeHeartbeats merges heartbeats straight from a digest, as chitchat does. older has the positions at which the
// digest has a newer version than this node. It returns the positions for which the node still needs the whole state.
func (p *phi) takeHeartbeats(e gossip.MemberEnv, from gossip.NodeID, older []int32, theirs []version) []int32 {
	l := &p.list
	risen := &p.cfg.risen
	risen.ids, risen.versions = risen.ids[:0], risen.versions[:0]

	rest := older[:0]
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
	l := &p.list
	w := p.workspace()
	newer := w.newer[:0]
	for k, id := range ack.digest.ids {
		i, found := l.index(id)
		theirs := ack.digest.versions[k]
		if found && l.versions[i] > theirs {
			newer = append(newer, int32(i))
			w.theirs[i] = theirs
		}
	}

	p.sendReply(e, from, Ack2, p.statesAt(newer, w.theirs))
}
