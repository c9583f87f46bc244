package declare

import (
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/blame"
	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// member is a user's membership at one node. It passes events to the user's Behavior, and turns the changes of that
// Behavior's view into what the core expects of a gossip.Membership.
type member struct {
	*sharedByMembers
	behavior protocol.Behavior // a protocol.Viewer
	env      memberEnv

	view    []gossip.NodeID // ascending
	entries []viewEntry     // entries[i] is about view[i]
}

// viewEntry is what a member keeps about a node of its view.
type viewEntry struct {
	since    time.Duration // when the node entered the view
	by       gossip.NodeID // the sender of the packet at which the node entered the view; 0 at other events
	isBroken bool          // the link has failed, and the node has sent no packet of the membership since
}

// sharedByMembers is what the members of one Setup have in common. They run on one goroutine.
type sharedByMembers struct {
	name        string
	kinds       []*gossip.PacketKind
	isPeriodic  bool
	newBehavior func() protocol.Behavior

	// These buffers are reused in each event.
	sorted, oldView, drawn []gossip.NodeID
	oldEntries             []viewEntry
}

func (s *sharedByMembers) newMember(contacts gossip.Peers) gossip.Membership {
	m := &member{sharedByMembers: s, env: memberEnv{shared: s, contacts: contacts}}
	blame.CallMembership(s.name, func() { m.behavior = s.newBehavior() })
	return m
}

func (m *member) Len() int               { return len(m.view) }
func (m *member) At(i int) gossip.NodeID { return m.view[i] }

func (m *member) IsPeer(id gossip.NodeID) bool {
	_, found := slices.BinarySearch(m.view, id)
	return found
}

func (m *member) Members(yield func(gossip.Member) bool) {
	for i := range m.view {
		if !yield(m.memberAt(i)) {
			return
		}
	}
}

func (m *member) Member(id gossip.NodeID) (gossip.Member, bool) {
	i, found := slices.BinarySearch(m.view, id)
	if !found {
		return gossip.Member{}, false
	}
	return m.memberAt(i), true
}

func (m *member) memberAt(i int) gossip.Member {
	entry := m.entries[i]
	cause := gossip.Told
	if entry.by == 0 {
		cause = gossip.Contact
	}
	return gossip.Member{ID: m.view[i], Since: entry.since, By: entry.by, Cause: cause}
}

// InReserve implements gossip.ReserveKeeper. The Behavior may remember any node, so a real node keeps all addresses.
// The largest ID of the network limits their number.
func (m *member) InReserve(gossip.NodeID) bool { return true }

func (m *member) Joined() bool { return len(m.view) > 0 || m.env.contacts.Len() == 0 }

// Quit does nothing, because a Behavior has no such event.
func (m *member) Quit(gossip.MemberEnv) {}

func (m *member) Join(e gossip.MemberEnv, _ bool) {
	m.handle(e, 0, func() { m.behavior.Start(&m.env) })
}

func (m *member) TimerFired(e gossip.MemberEnv, timer gossip.Timer) {
	m.handle(e, 0, func() { m.behavior.TimerFired(&m.env, timer-gossip.FirstMembershipTimer) })
}

func (m *member) LinkFailed(e gossip.MemberEnv, id gossip.NodeID) {
	m.handle(e, 0, func() { m.behavior.LinkChanged(&m.env, id, protocol.WentDown) })
	if i, isKept := slices.BinarySearch(m.view, id); isKept {
		m.entries[i].isBroken = !m.isPeriodic
	}
}

func (m *member) Receive(e gossip.MemberEnv, from gossip.NodeID, p *gossip.Packet) {
	if !slices.Contains(m.kinds, p.Kind) { // the sender has another membership
		return
	}
	packet := protocol.Packet{Kind: p.Kind.Declared, Body: p.Control.Body}
	m.handle(e, from, func() { m.behavior.Receive(&m.env, from, packet) })

	// The protocol has to catch up with a peer that has stayed in the view while its link was broken.
	if i, isPeer := slices.BinarySearch(m.view, from); isPeer && m.entries[i].isBroken {
		m.entries[i].isBroken = false
		e.LinkUp(from)
	}
}

// Measure implements protocol.Measurer. The core calls it only if the membership has metrics.
func (m *member) Measure(o protocol.Oracle, metric string) (value float64) {
	m.env.MemberEnv = gossip.MemberEnv{InnerEnv: o.(gossip.InnerEnv)}
	blame.CallMembership(m.name, func() { value = m.behavior.(protocol.Measurer).Measure(&m.env, metric) })
	return value
}

// DescribeMember implements gossip.MemberDescriber. The core calls it only if the Behavior is a protocol.Describer.
func (m *member) DescribeMember(e gossip.MemberEnv) (text string) {
	m.env.MemberEnv = e
	blame.CallMembership(m.name, func() { text = m.behavior.(protocol.Describer).Describe(&m.env).Text })
	return text
}

// handle passes an event to the Behavior by calling deliver, and then follows its view. from is the sender of the
// event's packet, or 0.
func (m *member) handle(e gossip.MemberEnv, from gossip.NodeID, deliver func()) {
	m.env.MemberEnv = e
	blame.CallMembership(m.name, func() {
		deliver()
		m.sorted = append(m.sorted[:0], m.behavior.(protocol.Viewer).View()...)
	})
	slices.Sort(m.sorted)
	if slices.Equal(m.sorted, m.view) {
		return
	}

	if err := m.checkView(e, m.sorted); err != nil {
		panic(blame.Mistake{Err: err})
	}
	m.setView(m.sorted, viewEntry{since: e.Now(), by: from})
	e.PeersChanged()
	if !m.isPeriodic {
		m.reportLinks(e)
	}
}

// checkView returns an error unless an ascending list has only other nodes of the network, and each of them once.
func (m *member) checkView(e gossip.MemberEnv, view []gossip.NodeID) *problem.Error {
	for i, id := range view {
		var wrong, hint string
		switch {
		case id == 0 || id > e.LargestID():
			wrong = fmt.Sprintf("the ID %d, which no node has,", id)
			hint = "IDs start at 1; take them from Env.Peers and from packets, and leave empty slots out of the View"
		case id == e.ID():
			wrong = "that node itself"
			hint = "skip e.ID() when you merge a list that you have received"
		case i > 0 && id == view[i-1]:
			wrong = fmt.Sprintf("node %d twice", id)
			hint = "before you add a node, check whether the view has it"
		default:
			continue
		}
		text := fmt.Sprintf("membership %s gives node %d a view with %s in it", m.name, e.ID(), wrong)
		return &problem.Error{Text: text, Hint: hint}
	}
	return nil
}

// setView copies an ascending view, and leaves the previous one in oldView. New nodes get the entry fresh.
func (m *member) setView(view []gossip.NodeID, fresh viewEntry) {
	m.oldView = append(m.oldView[:0], m.view...)
	m.oldEntries = append(m.oldEntries[:0], m.entries...)

	m.view = append(m.view[:0], view...)
	m.entries = m.entries[:0]
	for _, id := range view {
		entry := fresh
		if i, isOld := slices.BinarySearch(m.oldView, id); isOld {
			entry = m.oldEntries[i]
		}
		m.entries = append(m.entries, entry)
	}
}

// reportLinks tells the protocol how the view differs from oldView.
func (m *member) reportLinks(e gossip.MemberEnv) {
	for _, id := range m.oldView {
		if !m.IsPeer(id) {
			e.ResetLink(id)
		}
	}
	for _, id := range m.view {
		if _, isOld := slices.BinarySearch(m.oldView, id); !isOld {
			e.LinkUp(id)
		}
	}
}
