package sim

import (
	"slices"

	"gossip/internal/model/measure"
)

// honestRanks returns the inputs of the honest nodes that are not absent.
func (s *simulation) honestRanks() measure.Ranks {
	ranks := make(measure.Ranks, 0, s.audience.liveHonest)
	for i := range s.n {
		if s.audience.isHonest(uint32(i)) && !s.joins.isAbsent(i) {
			ranks = append(ranks, s.input(i))
		}
	}
	slices.Sort(ranks)
	return ranks
}

// setRankError sets rank_error.
func (e *estimates) setRankError(s *simulation, r *measure.Result) {
	var sum, count float64
	for i := range s.nodes {
		if estimate, ok := s.nodes[i].Estimate(); ok && s.isLiveHonest(i) {
			sum += e.ranks.Offset(estimate)
			count++
		}
	}
	r.Set("rank_error", sum/count)
}
