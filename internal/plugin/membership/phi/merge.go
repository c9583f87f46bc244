package phi

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/gossip"
)

// merge takes the states of a packet that are newer than those of the node. listed is the members that it names.
func (p *phi) merge(e gossip.MemberEnv, from gossip.NodeID, body *Body, listed []gossip.Descriptor) {
	ids, versions, extras := body.states.ids, body.states.versions, body.extras
	for k, end := 0, -1; k < len(ids); k++ { // end is the position of the next extra
		if end < k {
			if end = len(ids); len(extras) > 0 {
				end = k + slices.Index(ids[k:], extras[0].id)
			}
		}
		if k += p.mergeHeartbeats(ids[k:end], versions[k:end], e.Now()); k < len(ids) {
			var x extra
			x, extras = takeExtra(extras, ids[k])
			p.mergeState(e, from, versions[k], x, listed)
		}
	}
}

// mergeHeartbeats is mergeState for the usual states, which only raise the heartbeat of a live member, or are not new.
// It stops at the first other one, and returns its position.
func (p *phi) mergeHeartbeats(ids []gossip.NodeID, versions []version, now time.Duration) int {
	cfg, self, leastGap := p.cfg, p.self, p.worst.meanGap
	known := p.list.versions[:p.list.consecutive]
	statuses, versions, k := p.list.statuses[:len(known)], versions[:len(ids)], 0
	for ; k < len(ids); k++ {
		i, v := uint(ids[k])-1, versions[k]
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
		leastGap = min(leastGap, s.meanGap)
	}
	p.worst.meanGap = leastGap
	return k
}

func (p *phi) mergeState(e gossip.MemberEnv, from gossip.NodeID, v version, x extra, listed []gossip.Descriptor) {
	switch m, found := p.list.find(x.id); {
	case x.id == p.self:
		p.supersede(e, v)
	case found && v <= *m.version:
	case found && v.generation() == m.generation():
		*m.version = v
		p.cfg.addArrival(m.status, e.Now())
		p.watch(m)
		p.noteRise(e, from, m, x.hasLeft)
	case x.tokens != nil && !isForged(v, e.Now()) && isListed(listed, x.id):
		p.replace(e, from, v, x)
	}
}

// isListed reports whether a packet names a member in its list, whose IDs the core has checked.
func isListed(list []gossip.Descriptor, id gossip.NodeID) bool {
	_, found := slices.BinarySearchFunc(list, id,
		func(d gossip.Descriptor, id gossip.NodeID) int { return cmp.Compare(d.ID, id) })
	return found
}

// isForged reports whether a generation is higher than any that a process can have. If nodes accepted the
// largest one, its member could never supersede it.
func isForged(v version, now time.Duration) bool {
	return int64(v.generation()) > int64((now+gossip.MaxClockLead)/time.Second)
}

// replace takes the state of a new member, or of a new generation.
func (p *phi) replace(e gossip.MemberEnv, from gossip.NodeID, v version, x extra) {
	m := p.ensure(x.id)
	wasKnown, wasRunning := m.isKnown(), m.state == gossip.Alive && m.generation() != founderGeneration
	*m.version = v
	p.setTokens(m.id, x.tokens)
	if m.heardAt = e.Now(); m.state != gossip.Alive {
		p.cfg.restartArrivals(m.status, e.Now())
	}
	p.watch(m)
	if !wasKnown {
		m.since, m.by, m.cause = e.Now(), 0, gossip.Unconfirmed
		if !p.cfg.echo && !x.hasLeft && from != m.id {
			return // the state may be of a member that died long ago, so the heartbeat has to rise first
		}
	}
	p.noteRise(e, from, m, x.hasLeft)
	if wasRunning && m.state == gossip.Alive {
		m.since, m.by, m.cause = e.Now(), 0, gossip.Restarted
		e.Notify(m.exported())
	}
}

// supersede raises the generation of the node above a version of it that another node has. That version is from
// an earlier process which started in the same second, or before the clock was set back.
func (p *phi) supersede(e gossip.MemberEnv, theirs version) {
	if own := p.own(); theirs > *own.version && !isForged(theirs, e.Now()) {
		*own.version = newVersion(theirs.generation()+1, own.heartbeat())
	}
}
