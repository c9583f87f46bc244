package detection

import (
	"slices"
	"time"

	"gossip/internal/base/idset"
	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
)

// listings has what the live nodes currently think of each member, in a membership with a full view. The methods that
// record something do nothing if the receiver is nil.
type listings struct {
	byMember map[int]*listing // the listing of each member that a node has ever accused, by ID
	timeline *timeline        // nil without Request.Listings

	nodes  int         // the size of the network
	down   idset.Set   // the nodes that have crashed, or have yet to join
	paused idset.Set   // the live nodes that have an active pause
	pauses map[int]int // the number of active pauses of each node, by ID

	poolDeaths measure.Counts

	// wronglyGone has the live members that some node lists as dead or as left.
	wronglyGone idset.Set
	recoveredAt time.Duration // when wronglyGone last became empty
}

// listing has the nodes that list one member in a state other than Alive.
type listing struct {
	asSuspect, asDead, asLeft idset.Set

	// withdrawals has the nodes that listed the member as dead until recently. For alarmGap, each counts toward the
	// next pool death, because a refutation can reach the first nodes before the death has reached the last ones.
	withdrawals []withdrawal

	// isPoolDeath says that the pool has believed the latest death, or that it was real. Such a death lasts until no
	// majority has listed the member as dead for alarmGap.
	isPoolDeath bool
	majorityAt  time.Duration // when a majority was last seen to believe the death
}

// withdrawal says when a node stopped listing a member as dead.
type withdrawal struct {
	node int
	at   time.Duration
}

func newListings(cfg runspec.Config) *listings {
	l := &listings{
		byMember:   make(map[int]*listing),
		nodes:      cfg.Graph.Len(),
		pauses:     make(map[int]int),
		poolDeaths: make(measure.Counts),
	}
	for _, id := range cfg.Faults.Newcomers() {
		l.down.Add(id)
	}
	if cfg.Request.Listings {
		l.timeline = newTimeline(cfg.Affected)
	}
	return l
}

// isMajority reports whether a set of live nodes has more than half of the running nodes other than the member. Paused
// nodes are left out, because they cannot notice anything.
func (l *listings) isMajority(nodes *idset.Set, member int) bool {
	others := l.nodes - l.down.Len() - l.paused.Len()
	if !l.down.Has(member) && !l.paused.Has(member) {
		others--
	}
	votes := nodes.Len() - nodes.CountShared(&l.paused)
	return 2*votes > others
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

	if l.isMajority(&listed.asDead, o.Member) {
		listed.majorityAt = o.At
	} else if o.At-listed.majorityAt >= alarmGap {
		listed.isPoolDeath = false
	}

	beginsPoolDeath := false
	if o.State == gossip.Dead {
		beginsPoolDeath = l.noteDead(o, listed)
	} else {
		listed.withdraw(o)
	}
	listed.asSuspect.Put(o.Node, o.State == gossip.Suspect)
	listed.asLeft.Put(o.Node, o.State == gossip.Left)

	l.updateWronglyGone(o.At, o.Member)
	l.timeline.update(o.At, o.Member, listed, beginsPoolDeath || l.isMajority(&listed.asDead, o.Member))
}

// noteDead notes that a node has come to list a member as dead, and reports whether that begins a pool death.
func (l *listings) noteDead(o Opinion, listed *listing) bool {
	listed.asDead.Add(o.Node)
	if listed.isPoolDeath || l.down.Has(o.Member) {
		return false
	}

	isOld := func(w withdrawal) bool { return o.At-w.at >= alarmGap }
	listed.withdrawals = slices.DeleteFunc(listed.withdrawals, isOld)
	believers := listed.asDead.Clone()
	for _, w := range listed.withdrawals {
		believers.Add(w.node)
	}
	if !l.isMajority(believers, o.Member) {
		return false
	}

	listed.beginPoolDeath(o.At)
	l.poolDeaths[o.Member]++
	l.timeline.addPoolDeath(o.At, o.Member)
	return true
}

// withdraw notes that a node does not list the member as dead.
func (l *listing) withdraw(o Opinion) {
	wasDead := l.asDead.Remove(o.Node)
	if wasDead && !l.isPoolDeath {
		l.withdrawals = append(l.withdrawals, withdrawal{node: o.Node, at: o.At})
	}
}

func (l *listing) beginPoolDeath(at time.Duration) {
	l.isPoolDeath = true
	l.majorityAt = at
	l.withdrawals = nil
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
		if listed.asSuspect.Len() > 0 && !l.down.Has(member) {
			return true
		}
	}
	return l.wronglyGone.Len() > 0
}

func (l *listings) updateWronglyGone(at time.Duration, member int) {
	listed := l.byMember[member]
	isGone := listed != nil && listed.asDead.Len()+listed.asLeft.Len() > 0
	if isGone && !l.down.Has(member) {
		l.wronglyGone.Add(member)
		return
	}

	wasWrong := l.wronglyGone.Remove(member)
	if wasWrong && l.wronglyGone.Len() == 0 {
		l.recoveredAt = at
	}
}

// crashed forgets the opinions of a node that has crashed. The order of the map does not affect the results.
func (l *listings) crashed(at time.Duration, node int) {
	if l == nil {
		return
	}

	l.down.Add(node)
	l.paused.Remove(node)
	delete(l.pauses, node)
	l.updateWronglyGone(at, node)

	isOfNode := func(w withdrawal) bool { return w.node == node }
	for member, listed := range l.byMember {
		listed.asDead.Remove(node) // a crash is no withdrawal
		listed.withdrawals = slices.DeleteFunc(listed.withdrawals, isOfNode)
		l.note(Opinion{At: at, Node: node, Member: member, State: gossip.Alive})
	}
}

// started notes that a node has restarted or joined.
func (l *listings) started(at time.Duration, node int) {
	if l == nil {
		return
	}

	l.down.Remove(node)
	l.updateWronglyGone(at, node)

	// News of the crash may still be spreading. That news is late, but not false, so it must begin no pool death.
	if listed := l.byMember[node]; listed != nil && listed.asDead.Len() > 0 {
		listed.beginPoolDeath(at)
	}
}

// addPauses adds change, which is 1 or -1, to the number of active pauses of a live node.
func (l *listings) addPauses(node, change int) {
	if l == nil || l.down.Has(node) {
		return
	}

	l.pauses[node] = max(0, l.pauses[node]+change)
	l.paused.Put(node, l.pauses[node] > 0)
}

// endSettling is called after the settle time. It keeps the pool deaths that still last, and counts each once.
func (l *listings) endSettling() {
	if l == nil {
		return
	}

	l.recoveredAt = 0
	clear(l.poolDeaths)
	for member, listed := range l.byMember {
		listed.withdrawals = nil
		listed.majorityAt = 0
		listed.isPoolDeath = l.isMajority(&listed.asDead, member) && !l.down.Has(member)
		if listed.isPoolDeath {
			l.poolDeaths[member] = 1
		}
	}
	l.timeline.endSettling(l.poolDeaths)
}
