package phi

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/gossip"
)

// merge adopts the states of a body that are newer than the node's own. listed is the MemberPacket.List of the packet.
//
// It alternates between two paths. mergeHeartbeats handles as many consecutive states as it can, but never one with an
// extra. mergeState then handles the one state at which mergeHeartbeats has stopped.
func (p *phi) merge(e gossip.MemberEnv, from gossip.NodeID, body *Body, listed []gossip.Descriptor) {
	ids, versions, extras := body.states.ids, body.states.versions, body.extras
	nextExtra := findNextExtra(ids, 0, extras)

	for k := 0; k < len(ids); k++ {
		k += p.mergeHeartbeats(ids[k:nextExtra], versions[k:nextExtra], e.Now())
		if k == len(ids) {
			return
		}

		var x extra
		x, extras = takeExtra(extras, ids[k])
		p.mergeState(e, from, versions[k], x, listed)
		if k == nextExtra {
			nextExtra = findNextExtra(ids, k+1, extras)
		}
	}
}

// findNextExtra returns the position in ids of the state to which the first of the extras belongs, or len(ids) if there
// are no extras. The search begins at the position start.
func findNextExtra(ids []gossip.NodeID, start int, extras []extra) int {
	if len(extras) == 0 {
		return len(ids)
	}
	return start + slices.Index(ids[start:], extras[0].id)
}

// mergeHeartbeats is a fast mergeState for the usual states, which either are not new or only raise the heartbeat of a
// live member. It stops at the first state of another sort, and returns the number of states that it has handled.
func (p *phi) mergeHeartbeats(ids []gossip.NodeID, versions []version, now time.Duration) int {
	cfg, self := p.cfg, p.self

	// The loop does the work of updateWorst. An arrival at the time now cannot lower p.worst.heardAt, so the loop
	// tracks only the smallest mean gap.
	minGap := p.worst.meanGap

	// This path covers only the members whose position is their ID minus 1; see memberList.consecutive. Slices of equal
	// length save bounds checks.
	known := p.list.versions[:p.list.consecutive]
	statuses := p.list.statuses[:len(known)]
	versions = versions[:len(ids)]

	k := 0
	for ; k < len(ids); k++ {
		i := uint(ids[k]) - 1
		v := versions[k]
		if i >= uint(len(known)) || ids[k] == self {
			break
		}
		if v <= known[i] {
			continue
		}
		s := &statuses[i]
		if !v.continues(known[i]) || s.state != gossip.Alive {
			break
		}

		known[i] = v
		cfg.addArrival(s, now)
		minGap = min(minGap, s.meanGap)
	}

	p.worst.meanGap = minGap
	return k
}

// mergeState adopts the state of one member, which consists of v and x, if it is newer than the node's own.
func (p *phi) mergeState(e gossip.MemberEnv, from gossip.NodeID, v version, x extra, listed []gossip.Descriptor) {
	if x.id == p.self {
		p.supersede(e, v)
		return
	}

	m, found := p.list.find(x.id)
	if found && v <= *m.version {
		return
	}
	if found && v.generation() == m.generation() {
		*m.version = v
		p.cfg.addArrival(m.status, e.Now())
		p.updateWorst(m)
		p.noteRise(e, from, m, x.hasLeft)
		return
	}

	// The member is new, or has a new generation. Such a state must come with tokens, and the packet's list must
	// name the member.
	if x.tokens != nil && !isForged(v, e.Now()) && hasDescriptor(listed, x.id) {
		p.adoptGeneration(e, from, v, x)
	}
}

// hasDescriptor reports whether the ascending list of a packet names a member. The core checks the IDs in that list,
// but not the IDs in a body.
func hasDescriptor(list []gossip.Descriptor, id gossip.NodeID) bool {
	_, found := slices.BinarySearchFunc(list, id,
		func(d gossip.Descriptor, id gossip.NodeID) int { return cmp.Compare(d.ID, id) })
	return found
}

// isForged reports whether the generation of a version is higher than any that a process can have. A generation is the
// Unix time at which a process started, so it cannot be far in the future. Without this check, a forger could give a
// member the largest possible generation, which the member could never supersede.
func isForged(v version, now time.Duration) bool {
	maxGeneration := int64((now + gossip.MaxClockLead) / time.Second)
	return int64(v.generation()) > maxGeneration
}

// adoptGeneration adopts the state of a new member, or of a member's new generation.
func (p *phi) adoptGeneration(e gossip.MemberEnv, from gossip.NodeID, v version, x extra) {
	m := p.ensure(x.id)
	wasKnown := m.isKnown()

	// founderGeneration is only a placeholder, so a generation that replaces it is not a sign of a restart.
	wasRunning := m.state == gossip.Alive && m.generation() != founderGeneration

	*m.version = v
	p.setTokens(m.id, x.tokens)
	m.heardAt = e.Now()
	if m.state != gossip.Alive {
		p.cfg.restartArrivals(m.status, e.Now())
	}
	p.updateWorst(m)

	if !wasKnown {
		m.since = e.Now()
		m.by = 0
		m.cause = gossip.Unconfirmed

		// The state may be of a member that died long ago. So the member normally counts as alive only when its
		// heartbeat rises again. There is no such wait if the member has sent the state itself, will be sent an Echo,
		// or has left.
		isSecondHand := from != m.id
		if isSecondHand && !p.cfg.echo && !x.hasLeft {
			return
		}
	}

	p.noteRise(e, from, m, x.hasLeft)
	if wasRunning && m.state == gossip.Alive { // the member has restarted without having been declared dead
		m.since = e.Now()
		m.by = 0
		m.cause = gossip.Restarted
		e.Notify(m.exported())
	}
}

// supersede raises the node's own generation if a peer reports a version of this node that is newer than the node's
// own. Such a version comes from a previous process of this node. Either that process started in the same second as
// this one, or the clock has been set back since.
func (p *phi) supersede(e gossip.MemberEnv, theirs version) {
	own := p.own()
	if theirs > *own.version && !isForged(theirs, e.Now()) {
		*own.version = newVersion(theirs.generation()+1, own.heartbeat())
	}
}
