package swim

import (
	"math/rand/v2"
	"slices"
	"sort"
	"time"

	"gossip/internal/core/gossip"
)

// memberList holds all members that a node knows. Each member has a fixed position: the contacts come first, and the
// other members follow. Since 10,000 simulated nodes know 10,000 members each, the list stores only what differs from
// the initial assumption that all contacts are alive. As gossip.Peers, it holds the members that are not gone.
type memberList struct {
	contacts     gossip.Peers // ascending
	contactCount int          // 0 until the node joins
	roster       *roster      // the roster of the contacts and the node itself; nil if there is none
	self         gossip.NodeID

	others   []gossip.NodeID // the members that are not contacts, in the order in which the node learned of them
	changed  records         // the records of the members that have ever differed from the initial assumption
	gone     []int32         // the positions of the members that are dead or have left, ascending
	joinedAt time.Duration   // the Member.Since of the contacts that have no record
	digest   uint32          // the XOR of digestOf of all members

	// A pass is a series of probes that visits each position once. It goes around the list in steps of stride, so it
	// needs no shuffled copy of the list.
	passSize int // the size of the list when the current pass began
	passLeft int // the number of positions that the pass has yet to visit
	position int // the position that was visited last
	stride   int // coprime to passSize, so that the pass visits each position once
	passes   int // the number of passes that have begun
}

// Len implements gossip.Peers.
func (l *memberList) Len() int { return l.size() - len(l.gone) }

// At implements gossip.Peers.
func (l *memberList) At(i int) gossip.NodeID { return l.idAt(positionWithout(l.gone, i)) }

// positionWithout returns the i-th position that is not in skipped, which must be ascending. That is i plus the number
// of skipped positions before the result.
func positionWithout(skipped []int32, i int) int {
	// Before skipped[k] there are k skipped positions, and so skipped[k] - k others. If these are more than i, the
	// result lies before skipped[k].
	return i + sort.Search(len(skipped), func(k int) bool { return int(skipped[k])-k > i })
}

func (l *memberList) positionOf(id gossip.NodeID) (_ int32, known bool) {
	if position, isContact := l.findContact(id); isContact {
		return int32(position), true
	}
	i := slices.Index(l.others, id)
	return int32(l.contactCount + i), i >= 0
}

func (l *memberList) size() int { return l.contactCount + len(l.others) }

func (l *memberList) idAt(position int) gossip.NodeID {
	if position >= l.contactCount {
		return l.others[position-l.contactCount]
	}
	return l.contacts.At(position)
}

// rosterCount returns the number of members that are in the roster. They have the first positions of the list.
func (l *memberList) rosterCount() int {
	if l.roster == nil {
		return 0
	}
	return l.contactCount
}

// isInRoster reports whether the list has a roster, and id is one of the contacts in that roster.
func (l *memberList) isInRoster(id gossip.NodeID) bool {
	return l.roster != nil && id != 0 && id != l.self && int(id) <= l.roster.size
}

// findContact returns the position of a contact. It searches only the positions that the ID can have. The fewer IDs
// are missing from the contacts, the shorter that search is.
func (l *memberList) findContact(id gossip.NodeID) (position int, found bool) {
	count := l.contactCount
	if count == 0 {
		return 0, false
	}

	// With a roster, the contacts are all IDs from 1 on, except the node's own. For example, node 3 has the contacts
	// 1, 2, 4 and 5 at the positions 0, 1, 2 and 3.
	if l.roster != nil {
		if id < l.self {
			return int(id) - 1, l.isInRoster(id)
		}
		return int(id) - 2, l.isInRoster(id)
	}

	// The position is id - 1, less the number of lower IDs that are not contacts. That number is between 0 and missing,
	// so the position is in the range from first to end.
	highestID := int(l.contacts.At(count - 1))
	missing := highestID - count // the number of IDs up to highestID that are not contacts
	first := max(int(id)-1-missing, 0)
	end := min(int(id), count)
	i, found := sort.Find(end-first, func(i int) int { return int(id) - int(l.contacts.At(first+i)) })
	return first + i, found
}

// get returns the state of a member. A contact without a record has been alive since the node joined.
func (l *memberList) get(id gossip.NodeID) (_ gossip.Member, known bool) {
	if r := l.changed.find(id); r != nil {
		return gossip.Member{
			ID:          id,
			Incarnation: r.incarnation,
			Since:       r.since,
			By:          r.by,
			State:       r.state,
			Cause:       r.cause,
		}, true
	}
	_, known = l.findContact(id)
	return gossip.Member{ID: id, Since: l.joinedAt}, known
}

// recordOf returns a copy of the record of a member, or an empty record.
func (l *memberList) recordOf(id gossip.NodeID) (_ record, known bool) {
	if r := l.changed.find(id); r != nil {
		return *r, true
	}
	_, known = l.findContact(id)
	return record{}, known
}

// ensureRecord returns the stored record of a known member, which it adds if necessary.
func (l *memberList) ensureRecord(id gossip.NodeID) *record {
	r := l.changed.find(id)
	if r == nil {
		r = l.changed.add(id)
		r.since = l.joinedAt
	}
	return r
}

func (l *memberList) knows(id gossip.NodeID) bool {
	_, known := l.positionOf(id)
	return known
}

// lives reports whether a member is known and not gone. A suspect counts as live.
func (l *memberList) lives(id gossip.NodeID) bool {
	r, known := l.recordOf(id)
	return known && !r.state.Gone()
}

func (l *memberList) all(yield func(gossip.Member) bool) {
	for position := range l.size() {
		m, _ := l.get(l.idAt(position))
		if !yield(m) {
			return
		}
	}
}

// addContacts is called when the node joins. The roster may be nil.
func (l *memberList) addContacts(e gossip.MemberEnv, r *roster) {
	l.self = e.ID()
	l.contactCount = l.contacts.Len()
	l.roster = r
	l.joinedAt = e.Now()
	l.changed.table.join(l.self, &l.changed)

	if r != nil {
		// The roster's digest includes the node itself, which a second XOR removes.
		l.digest ^= r.digest ^ digestOf(gossip.Member{ID: l.self})
		return
	}
	for i := range l.contactCount {
		l.digest ^= digestOf(gossip.Member{ID: l.contacts.At(i)})
	}
}

// set stores the state of a member, which may be new, and updates the digest and the positions in l.gone.
func (l *memberList) set(m gossip.Member) {
	old, known := l.get(m.ID)
	if known {
		l.digest ^= digestOf(old) // a second XOR removes the old hash
	} else {
		l.others = append(l.others, m.ID)
	}

	r := l.ensureRecord(m.ID)
	r.incarnation = m.Incarnation
	r.state = m.State
	r.cause = m.Cause
	r.since = m.Since
	r.by = m.By
	l.digest ^= digestOf(m)

	if old.State.Gone() == m.State.Gone() {
		return
	}
	position, _ := l.positionOf(m.ID)
	if i, wasGone := slices.BinarySearch(l.gone, position); wasGone {
		l.gone = slices.Delete(l.gone, i, i+1)
	} else {
		l.gone = slices.Insert(l.gone, i, position)
	}
}

// digestOf returns the hash of a member. It is 0 for a member that is gone, because a node that joins later
// never learns of that member.
func digestOf(m gossip.Member) uint32 {
	if m.State.Gone() {
		return 0
	}
	return hashPair(m.ID, m.Incarnation)
}

func hashPair(id gossip.NodeID, number uint32) uint32 {
	pair := (uint64(id) << 32) | uint64(number)
	return uint32(gossip.Scramble(pair))
}

// nextTarget returns the member to probe, or 0 if there is no live member. Each member is probed once in a
// pass, and each pass has a different order (Das et al. 2002, section 4.3).
func (l *memberList) nextTarget(random *rand.Rand) gossip.NodeID {
	for l.Len() > 0 {
		if l.passLeft == 0 {
			l.beginPass(random)
		}

		l.passLeft--
		l.position = (l.position + l.stride) % l.passSize
		if id := l.idAt(l.position); l.lives(id) {
			return id
		}
	}
	return 0
}

// beginPass draws the first position and the stride of a pass.
func (l *memberList) beginPass(random *rand.Rand) {
	l.passes++
	l.passSize = l.size()
	l.passLeft = l.passSize

	l.position = random.IntN(l.passSize)

	// Draw strides until one is coprime to passSize. A list of one member needs no draw, since gcd(0, 1) is 1.
	l.stride = 0
	for gcd(l.stride, l.passSize) != 1 {
		l.stride = random.IntN(l.passSize)
	}
}

func gcd(a, b int) int {
	for b != 0 {
		a, b = b, a%b
	}
	return a
}
