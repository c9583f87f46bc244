package fault

import "slices"

// Effects is a set of things that a change does to a network. It is a column of changeTable.
type Effects uint16

// The single effects.
const (
	StopsNodes       Effects = 1 << iota // nodes go down, and lose their data
	StartsNodes                          // nodes that were down or absent become live, without data
	SuspendsNodes                        // nodes stay live and keep their data, but do not run
	KeepsNodesAbsent                     // nodes do not exist from the start of the run until the change
	BlocksLinks                          // no packet passes some links until the fault ends
	ClosesLinks                          // links go down, and their nodes notice it
	ReopensLinks                         // nodes open links again
	DropsPackets                         // links lose some or all packets, and no node notices
	DelaysPackets                        // packets arrive later
)

// Groups of effects. A change belongs to a group if it has any of the group's effects.
const (
	// SilencesNodes means that live nodes cease to answer their peers and clients.
	SilencesNodes = StopsNodes | SuspendsNodes
	// ChangesLiveNodes means that other nodes are live after the change than before it.
	ChangesLiveNodes = StopsNodes | StartsNodes
	// DegradesLinks means that links stay open, but lose or delay packets.
	DegradesLinks = DropsPackets | DelaysPackets
	// CausesOutage means that nodes or links do not work for some time.
	CausesOutage = SilencesNodes | KeepsNodesAbsent | BlocksLinks | ClosesLinks
)

// HasEffect reports whether a change of kind k has any of the effects.
func (k ChangeKind) HasEffect(e Effects) bool { return k.row().effects&e != 0 }

// HasEffect reports whether a change of the timeline has any of the effects.
func (t Timeline) HasEffect(e Effects) bool {
	return slices.ContainsFunc(t, func(c Change) bool { return c.Kind.HasEffect(e) })
}

// OnlyDegradesLinks reports whether the timeline has no other changes than the beginnings of losses and delays. A run
// then has no last consequence to wait for.
func (t Timeline) OnlyDegradesLinks() bool {
	return !slices.ContainsFunc(t, func(c Change) bool { return !c.Kind.HasEffect(DegradesLinks) })
}

// MayHaveEffect reports whether a fault of this kind can begin with any of the effects. It considers neither the nodes
// nor the amount of the fault, so "cut 1 -> 2 by 5%" counts as a full cut. The changes of a timeline are exact.
func (f Fault) MayHaveEffect(e Effects) bool {
	return f.mayBeginWith(func(k ChangeKind) bool { return k.HasEffect(e) })
}

// MayHaveEffect reports whether Fault.MayHaveEffect is true for a fault of the plan.
func (p Plan) MayHaveEffect(e Effects) bool {
	return slices.ContainsFunc(p, func(f Fault) bool { return f.MayHaveEffect(e) })
}

// HasOutages reports whether the plan may keep nodes or links of a network of n nodes from working for some time. A
// leave or a churn counts only if it stops a node. All other faults count even if they select none.
func (p Plan) HasOutages(n int) bool {
	return p.Has(Down) || p.Crashes(n) || p.MayHaveEffect(CausesOutage&^StopsNodes)
}

// SilentStates names the states, such as "paused", in which the plan may leave some of n nodes unable to answer.
func (p Plan) SilentStates(n int) (states []string) {
	if p.Crashes(n) {
		states = append(states, "down")
	}
	if p.MayHaveEffect(KeepsNodesAbsent) {
		states = append(states, "absent")
	}
	if p.MayHaveEffect(SuspendsNodes) {
		states = append(states, "paused")
	}
	return states
}

// Active returns the wanted changes whose faults the timeline does not end. isWanted must select only beginnings. It
// must not select crashes, which another fault can end for some of their nodes; see Spans.
func (t Timeline) Active(isWanted func(Change) bool) (active Timeline) {
	for _, c := range t {
		if isWanted(c) {
			active = append(active, c)
			continue
		}

		isEnded := func(begin Change) bool { return begin.Number == c.Number && begin.Kind.End() == c.Kind }
		active = slices.DeleteFunc(active, isEnded)
	}
	return active
}

// mayBeginWith reports whether a fault of this kind can begin with a wanted kind of change.
func (f Fault) mayBeginWith(isWanted func(ChangeKind) bool) bool {
	for k := range changeKindLimit {
		if isWanted(k) && slices.Contains(k.row().faults, f.Kind) {
			return true
		}
	}
	return false
}
