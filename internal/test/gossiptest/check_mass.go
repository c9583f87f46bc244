package gossiptest

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// massChecks returns the checks for an aggregation that computes a mean. Each of its nodes holds a sum and a weight,
// which together are called mass. Exchanges move mass between nodes, and must not change the total.
func massChecks() []check {
	agreement := func(isLossy bool) checkFunc {
		return inEachComponent(isLossy, (*schedule).requireAgreement, (*schedule).requireMass)
	}
	return []check{
		{"mass", checkMass, manySeeds(), allVariants},
		{"agreement on reliable links", agreement(false), manySeeds(), allVariants},
		{"agreement on lossy links", agreement(true), manySeeds(), allVariants},
	}
}

// inEachComponent returns a check that runs a random schedule, and then checks each component and the whole network.
func inEachComponent(isLossy bool, checkComponent func(*schedule, []gossip.NodeID),
	checkNetwork func(*schedule)) checkFunc {
	return func(t testing.TB, protocol *gossip.Protocol, seed uint64) {
		s := newSchedule(t, protocol, seed)
		s.isLossy = isLossy
		s.run(40)

		for _, component := range s.components() {
			checkComponent(s, component)
		}
		checkNetwork(s)
	}
}

// massBalance is the mass that must be in a network: the mass that starting nodes and duplicated packets have added,
// minus the mass of crashed nodes and lost packets.
type massBalance struct {
	gossip.SumWeight

	// peak is the largest sum or weight so far. Rounding errors are proportional to the peak, not to the current mass:
	// duplicated packets can make the mass grow a billionfold, and crashes can remove nearly all of it again.
	peak float64
}

func (m *massBalance) add(s gossip.SumWeight) {
	m.Sum += s.Sum
	m.Weight += s.Weight
	m.peak = max(m.peak, math.Abs(m.Sum), m.Weight)
}

func (m *massBalance) remove(s gossip.SumWeight) {
	m.add(gossip.SumWeight{Sum: -s.Sum, Weight: -s.Weight})
}

// checkMass checks after each event of a lossy schedule that no exchange has changed the mass.
func checkMass(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	s := newSchedule(t, protocol, seed)
	s.isLossy = true
	for range 40 {
		s.run(1)
		s.requireMass()
	}
	s.requireSafety()
}

// massAt returns the mass that the given nodes hold, together with the mass of the packets in flight to them.
func (s *schedule) massAt(ids []gossip.NodeID) gossip.SumWeight {
	var held massBalance
	for _, id := range ids {
		held.add(s.Node(id).SumWeight())
	}
	for _, l := range s.sortedLinks() {
		if !slices.Contains(ids, l.to) {
			continue
		}
		for i := range l.packets {
			held.add(l.packets[i].Mass())
		}
	}
	return held.SumWeight
}

func (s *schedule) requireMass() {
	const advice = "an exchange has changed the total mass: what one node gives up, the other must add, and a " +
		"kind that carries it meanwhile needs CarriesMass"
	held := s.massAt(s.IDs())
	require.InDelta(s.t, s.mass.Sum, held.Sum, 1e-9*s.mass.peak, advice)
	require.InDelta(s.t, s.mass.Weight, held.Weight, 1e-9*s.mass.peak, advice)
}

// requireAgreement waits until all nodes of a component have settled on the same estimate: the total sum in the
// component divided by its total weight.
func (s *schedule) requireAgreement(component []gossip.NodeID) {
	held := s.massAt(component)
	if held.Weight == 0 {
		return // the component has no weight, so it has no mean to agree on
	}

	want := held.Sum / held.Weight
	agrees := func(id gossip.NodeID) bool {
		estimate, ok := s.Node(id).Estimate()
		return ok && math.Abs(estimate-want) <= 1e-6*max(1, math.Abs(want))
	}
	isUnfinished := func(id gossip.NodeID) bool {
		// A node that is alone in its component receives nothing, so it is not required to settle.
		return !agrees(id) || (len(component) > 1 && !s.Node(id).Settled())
	}

	s.ElapseUntil(func() bool { return !slices.ContainsFunc(component, isUnfinished) })
	for _, id := range component {
		estimate, _ := s.Node(id).Estimate()
		require.True(s.t, agrees(id), "node %d of %v estimates %v, not %v", id, component, estimate, want)
		require.False(s.t, isUnfinished(id), "node %d of %v never settles", id, component)
	}
}
