package fault

import (
	"cmp"
	"fmt"
	"slices"
)

// Idleness says why a fault touches nothing. It is the predicate of a sentence whose subject is the fault, or "" if the
// fault touches something.
type Idleness string

const noEffect = "has no effect, because "

// The reasons that follow from a timeline and a network; see Fault.WhyIdle.
const (
	SelectsNoNode Idleness = noEffect + "it selects no node"
	NoDuration    Idleness = noEffect + "it ends when it begins"
	NeutralAmount Idleness = noEffect + `the value after "by" changes nothing`
	NoneDown      Idleness = noEffect + "none of its nodes is down"
	AlreadyDown   Idleness = noEffect + "its nodes are down already"
	Removed       Idleness = noEffect + "its nodes have been removed from the network"
	NoneLive      Idleness = noEffect + "its nodes are down or have not joined yet"
	NoneToDraw    Idleness = noEffect + "too few nodes are left to draw one"
	EmptySide     Idleness = noEffect + "no node is left for one of its sides"
	NoLink        Idleness = noEffect + "it covers no link of the topology"
	NoLatency     Idleness = noEffect + "messages take no time; add --latency"
	NoMembership  Idleness = noEffect + "only memberships send datagrams"
)

// The reasons that only a run shows; see Watch.
const (
	AfterEnd        Idleness = noEffect + "it begins after the run has ended"
	NeverJoins      Idleness = "only keeps its nodes absent, because the run ends before they join"
	AfterLastPacket Idleness = "affects no packet, because it begins after the messages have spread"
	OnlyCounts      Idleness = "only changes which nodes are counted, because it begins after the messages have spread"
	NoPacket        Idleness = "affects no packet, because none takes its links while it lasts"
	NoDatagram      Idleness = "affects no packet, because no datagram takes its links while it lasts"
)

// Note returns the sentence for a fault with the given text.
func (i Idleness) Note(faultText string) string { return fmt.Sprintf("fault %q %s", faultText, i) }

// Scene describes the network on which a fault acts.
type Scene struct {
	Peers        func(id int) []int // the nodes to which a node has links; nil if any two nodes can have a link
	HasLatency   bool
	HasDatagrams bool
}

// WhyIdle returns the reason for each fault of the plan that touches nothing, by the number of the fault. line is a
// timeline of the plan. observed has the result of Watch.Idle, or is nil; a reason that needs no run takes precedence.
func (p Plan) WhyIdle(line Timeline, s Scene, observed map[int]Idleness) map[int]Idleness {
	var reasons map[int]Idleness
	for number, f := range p {
		own := slices.DeleteFunc(slices.Clone(line), func(c Change) bool { return c.Number != number })
		reason := cmp.Or(f.WhyIdle(own, s), observed[number])
		if reason == "" {
			continue
		}
		if reason == AlreadyDown && p.Has(Join) {
			reason = NoneLive
		}

		if reasons == nil {
			reasons = make(map[int]Idleness)
		}
		reasons[number] = reason
	}
	return reasons
}

// WhyIdle returns the reason why the fault touches nothing, given the changes that it has in a timeline.
func (f Fault) WhyIdle(changes Timeline, s Scene) Idleness {
	if reason := f.WhyAlwaysIdle(s.HasDatagrams); reason != "" {
		return reason
	}
	if len(changes) == 0 {
		return f.whyNoChange()
	}

	begin := changes[0] // a fault of links has the same links in each occurrence
	switch {
	case begin.Kind == Slow && !s.HasLatency:
		return NoLatency
	case s.Peers != nil && begin.missesAllLinks(s.Peers):
		return NoLink
	}
	return ""
}

// WhyAlwaysIdle is like WhyIdle, but finds only the reasons that need neither a timeline nor the links.
func (f Fault) WhyAlwaysIdle(hasDatagrams bool) Idleness {
	switch {
	case f.hasNeutralAmount():
		return NeutralAmount
	case f.isEmpty:
		return NoDuration
	case f.drawsZero():
		return SelectsNoNode
	case f.isOnUDP && !hasDatagrams:
		return NoMembership
	}
	return ""
}

// whyNoChange returns the reason why a timeline has no change of the fault.
func (f Fault) whyNoChange() Idleness {
	switch {
	case f.Kind == Up.Fault() && !f.targets[0].isDrawn():
		return NoneDown
	case f.kind().separator != "":
		return EmptySide
	case f.targets[0].isDrawn():
		return NoneToDraw
	}
	return AlreadyDown
}

// IsZero reports whether a number turns the fault off, as in "crash 0%" or "slow 3 by 1". In a sweep, such a fault is
// the control.
func (f Fault) IsZero() bool { return f.isEmpty || f.drawsZero() || f.hasNeutralAmount() }

func (f Fault) drawsZero() bool {
	return slices.ContainsFunc(f.targets, func(nodes Nodes) bool {
		return nodes.isDrawn() && nodes.Percent == 0 && nodes.Number == 0
	})
}

func (f Fault) hasNeutralAmount() bool {
	a := f.kind().amount
	return a != nil && f.amount == a.neutral
}

// missesAllLinks reports whether the change begins a fault of links, and the network has none of these links.
func (c Change) missesAllLinks(peersOf func(id int) []int) bool {
	rule, isOfLinks := c.Rule()
	if !isOfLinks {
		return false
	}

	// Each link of the rule has an end in Nodes or in Groups.
	for _, id := range slices.Concat(c.Nodes, slices.Concat(c.Groups...)) {
		for _, peer := range peersOf(id) {
			if rule.Links.Has(id-1, peer-1) || rule.Links.Has(peer-1, id-1) {
				return false
			}
		}
	}
	return true
}
