package sim

import (
	"time"

	"gossip/internal/core/gossip"
)

// listings has what the live nodes currently think of each member, in a membership with a full view. The methods that
// record something do nothing if the receiver is nil.
type listings struct {
	byMember map[int]*listing // by ID; a member that no node has ever accused has no listing
	timeline *timeline        // nil without Request.Listings

	nodes  int         // the size of the network
	down   idSet       // the nodes that have crashed, or have yet to join
	pauses map[int]int // the number of active pauses of each paused node, by ID

	poolDeaths Counts

	// wronglyGone has the live members that some node lists as dead or as left.
	wronglyGone idSet
	recoveredAt time.Duration // when wronglyGone last became empty
}

// listing has the nodes that list one member in a state other than Alive.
type listing struct {
	asSuspect, asDead, asLeft idSet

	// withdrawn has the nodes that listed the member as dead until recently. They count toward a pool death, because a
	// refutation can reach the first nodes before the news of the death has reached the last ones.
	withdrawn   idSet
	withdrawnAt time.Duration // when a node last stopped listing the member as dead

	isPoolDeath bool // the latest death was believed by the pool, or was real
}

func newListings(cfg Config) *listings {
	l := &listings{
		byMember:   make(map[int]*listing),
		nodes:      cfg.Graph.Len(),
		pauses:     make(map[int]int),
		poolDeaths: make(Counts),
	}
	for _, id := range cfg.Faults.Newcomers() {
		l.down.add(id)
	}
	if cfg.Request.Listings {
		l.timeline = newTimeline(cfg.Affected)
	}
	return l
}

// isMajority reports whether a number of nodes is more than half of the running nodes other than the member. Paused
// nodes are left out, because they cannot notice anything.
func (l *listings) isMajority(count, member int) bool {
	others := l.nodes - l.down.len - len(l.pauses)
	if !l.down.has(member) && l.pauses[member] == 0 {
		others--
	}
	return 2*count > others
}

func (l *listings) note(o Opinion) {
	if l == nil {
		return
	}

	listed := l.byMember[o.Member]
	if listed == nil && o.State == gossip.Alive {
		return
	}
	if listed == nil {
		listed = new(listing)
		l.byMember[o.Member] = listed
	}

	beginsPoolDeath := false
	if o.State == gossip.Dead {
		beginsPoolDeath = l.noteDead(o, listed)
	} else if listed.asDead.remove(o.Node) {
		listed.withdrawn.add(o.Node)
		listed.withdrawnAt = o.At
	}
	listed.asSuspect.set(o.Node, o.State == gossip.Suspect)
	listed.asLeft.set(o.Node, o.State == gossip.Left)

	l.updateWronglyGone(o.At, o.Member)
	l.timeline.update(o.At, o.Member, listed, beginsPoolDeath || l.isMajority(listed.asDead.len, o.Member))
}

// noteDead notes that a node has come to list a member as dead, and reports whether that begins a pool death.
func (l *listings) noteDead(o Opinion, listed *listing) bool {
	if o.At-listed.withdrawnAt >= alarmGap { // the withdrawals belong to an earlier death
		listed.withdrawn.clear()
		listed.isPoolDeath = listed.isPoolDeath && l.isMajority(listed.asDead.len, o.Member)
	}
	listed.withdrawn.remove(o.Node)
	listed.asDead.add(o.Node)

	believers := listed.asDead.len + listed.withdrawn.len
	if listed.isPoolDeath || l.down.has(o.Member) || !l.isMajority(believers, o.Member) {
		return false
	}
	listed.isPoolDeath = true
	l.poolDeaths[o.Member]++
	return true
}

// isPoolDeath reports whether the pool has believed the latest death of a member.
func (l *listings) isPoolDeath(member int) bool {
	if l == nil {
		return false
	}
	listed := l.byMember[member]
	return listed != nil && listed.isPoolDeath
}

func (l *listings) accusesLiveMember() bool {
	for member, listed := range l.byMember {
		if listed.asSuspect.len > 0 && !l.down.has(member) {
			return true
		}
	}
	return l.wronglyGone.len > 0
}

func (l *listings) updateWronglyGone(at time.Duration, member int) {
	listed := l.byMember[member]
	isGone := listed != nil && listed.asDead.len+listed.asLeft.len > 0
	if isGone && !l.down.has(member) {
		l.wronglyGone.add(member)
		return
	}

	wasWrong := l.wronglyGone.remove(member)
	if wasWrong && l.wronglyGone.len == 0 {
		l.recoveredAt = at
	}
}

// crashed forgets the opinions of a node that has crashed. The order of the map does not affect the results.
func (l *listings) crashed(at time.Duration, node int) {
	if l == nil {
		return
	}

	l.down.add(node)
	delete(l.pauses, node)
	l.updateWronglyGone(at, node)

	for member, listed := range l.byMember {
		withdrawnAt := listed.withdrawnAt // a crash is no refutation, so it does not prolong a death
		l.note(Opinion{At: at, Node: node, Member: member, State: gossip.Alive})
		listed.withdrawn.remove(node)
		listed.withdrawnAt = withdrawnAt
	}
}

// started notes that a node has restarted or joined.
func (l *listings) started(at time.Duration, node int) {
	if l == nil {
		return
	}

	l.down.remove(node)
	l.updateWronglyGone(at, node)

	// News of the crash may still be spreading. That news is late, but not false, so it must begin no pool death.
	if listed := l.byMember[node]; listed != nil && listed.asDead.len > 0 {
		listed.isPoolDeath = true
		listed.withdrawnAt = at
	}
}

// addPauses adds change, which is 1 or -1, to the number of active pauses of a live node.
func (l *listings) addPauses(node, change int) {
	if l == nil {
		return
	}

	l.pauses[node] += change
	if l.pauses[node] <= 0 || l.down.has(node) {
		delete(l.pauses, node)
	}
}

// endSettling is called after the settle time. It keeps the pool deaths that still last, and counts each once.
func (l *listings) endSettling() {
	if l == nil {
		return
	}

	l.recoveredAt = 0
	clear(l.poolDeaths)
	for member, listed := range l.byMember {
		listed.withdrawn.clear()
		listed.withdrawnAt = 0
		listed.isPoolDeath = l.isMajority(listed.asDead.len, member) && !l.down.has(member)
		if listed.isPoolDeath {
			l.poolDeaths[member] = 1
		}
	}
	l.timeline.endSettling()
}
