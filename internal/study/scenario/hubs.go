package scenario

import (
	"slices"

	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/internal/model/runspec"
	"gossip/topology"
)

// This file adapts the origins of the messages to attacks on hubs, and has the notes about hubs.

// DefaultsToRandomOrigin reports whether an attack replaces the default origin, node 1, which is a hub in many
// topologies. The result holds for all points of a sweep, so that failures and attacks are compared on equal terms.
func (s *Scenario) DefaultsToRandomOrigin() bool {
	return s.Text(originFlag) == "" && HasAttack(s.FaultTexts(), s.names())
}

// HasAttack reports whether one of the faults, which may have sweeps, harms hubs.
func HasAttack(faultTexts []string, names nodename.Table) bool {
	return slices.ContainsFunc(faultTexts, func(text string) bool { return fault.NewTemplate(text, names).IsAttack() })
}

// withoutAttacked returns the possible origins that are not attacked, or all of them if none would be left. Both lists
// are ascending.
func withoutAttacked(candidates, attacked []int) []int {
	others := slices.DeleteFunc(slices.Clone(candidates), func(id int) bool {
		_, isAttacked := slices.BinarySearch(attacked, id)
		return isAttacked
	})
	if len(others) == 0 {
		return candidates
	}
	return others
}

// largestSafeHub returns the origin for --from hubs: the candidate with the most peers that no attack selects when it
// is the origin. Random faults spare the origin, so an attack may find it live although these would have taken it.
func (s *Setup) largestSafeHub(candidates []int, n int, degrees fault.Degrees, seed uint64) int {
	plan := s.Faults.WithDegrees(degrees)
	for {
		hub := degrees.Hubs(candidates, 1, seed)[0]
		spared := origins([]runspec.Message{{Origin: hub}}, s.Writes)
		attacked, _ := plan.Attacked(n, seed, spared...) // Workload has checked the plan

		others := withoutAttacked(candidates, attacked)
		if slices.Contains(others, hub) {
			return hub
		}
		candidates = others
	}
}

// usesHubs reports whether the faults, --among, --from or --upload select hubs.
func (s *Setup) usesHubs() bool {
	return s.Faults.HasHubs() || s.among.areHubs() || s.Load.From == fault.Hubs || s.Upload.HasHubs()
}

// MissesHubs reports whether the runs select hubs, but the graph of a run has none; see fault.Degrees.LacksHubs.
func (s *Setup) MissesHubs(graph *topology.Graph) bool {
	return s.usesHubs() && fault.DegreesIn(graph).LacksHubs(slices.Collect(graph.IDs()))
}

// noteHubs adds the notes about the hubs of a point that follow from its settings.
func (w *Sweep) noteHubs(p Point) {
	s := p.Setup
	if s.usesHubs() && p.HasMembership() {
		w.addNote(fault.ContactsNote)
	}

	writesOnFirstNode := slices.ContainsFunc(s.Writes, func(write runspec.Write) bool { return write.Node == 1 })
	if writesOnFirstNode && s.Faults.HasHubs() {
		w.addNote("an attack on hubs does not spare node 1, which takes a write; 'on NODE' in --write chooses another")
	}
}
