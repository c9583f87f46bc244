package sim

import (
	"math"

	"gossip/internal/core/gossip"
)

// mass is a total of the sums and the weights that nodes or packets hold. The exchanges of an aggregation conserve it.
type mass gossip.SumWeight

// add adds a part to the total (sign is 1), or removes it (sign is -1).
func (m *mass) add(part gossip.SumWeight, sign int) {
	m.Sum += float64(sign) * part.Sum
	m.Weight += float64(sign) * part.Weight
}

// initialMass is the mass with which the nodes begin.
type initialMass struct {
	mass
	absoluteSum float64 // the sum of the absolute values, which is not near 0 even if the values cancel each other
}

// remainingMass returns the mass that live nodes and packets in flight hold.
func (s *simulation) remainingMass() mass {
	remaining := s.tally.massInFlight
	for i := range s.nodes {
		if !s.faults.down(uint32(i)) {
			remaining.add(s.nodes[i].SumWeight(), 1)
		}
	}
	return remaining
}

// errorOf returns the fraction by which a mass differs from the initial mass: in its sum or in its weight, whichever
// differs more. If all values are 0, only the weight counts.
func (initial initialMass) errorOf(m mass) float64 {
	weightError := math.Abs(m.Weight-initial.Weight) / initial.Weight
	if initial.absoluteSum == 0 {
		return weightError
	}
	sumError := math.Abs(m.Sum-initial.Sum) / initial.absoluteSum
	return max(sumError, weightError)
}
