package sampling

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
	"gossip/protocol"
)

var liarMetric = gossip.Metric{
	Name:    "sampling_liar_fraction",
	Unit:    "fraction",
	OfLiars: true,
	Doc:     "with a lie fault, the fraction of the entries in a node's view that name liars",
}

// SetLying implements gossip.Liar. A liar starts no more exchanges than other nodes, but offers only liars. It admits
// no other liar to its own view, so that its exchanges are with honest nodes.
func (s *sampling) SetLying(_ protocol.Env, isLying bool, _ float64) { s.isLying = isLying }

// isAccomplice reports whether another node is a liar. Only liars may call it.
func isAccomplice(e gossip.MemberEnv, id gossip.NodeID) bool {
	_, lies := slices.BinarySearch(*e.Liars(), id)
	return lies
}

// offerLiars returns the node itself and as many random liars as an offer can hold, all with the age 0.
func (s *sampling) offerLiars(e gossip.MemberEnv) []gossip.Descriptor {
	others := e.DrawSome(e.Liars(), s.cfg.offerSize()-1, e.ID()) // one entry is the node itself
	return append(view.Descriptors(e.ID()), view.Descriptors(others...)...)
}

// Measure returns the value of liarMetric, which is NaN for an empty view.
func (s *sampling) Measure(o protocol.Oracle, _ string) float64 {
	liars := 0
	for _, m := range s.view {
		if o.(gossip.InnerEnv).IsLiar(m.ID) {
			liars++
		}
	}
	return float64(liars) / float64(len(s.view))
}
