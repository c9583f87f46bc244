package report

import (
	"cmp"
	"slices"

	"gossip/internal/model/measure"
)

// Flaps adds up the false alarms of all runs for each member, and sorts the members by descending count. A member
// flaps when it is declared dead although it is alive. If a fault affects a member in only some of the runs, the member
// can have two entries: one as affected, and one as healthy.
func (s *Summary) Flaps() (flaps []measure.Flap) {
	index := make(map[measure.Flap]int) // the position of each member in flaps; the keys have no Count
	for _, run := range s.Runs {
		for _, f := range run.Flaps {
			member := measure.Flap{Node: f.Node, IsAffected: f.IsAffected}
			if _, isListed := index[member]; !isListed {
				index[member] = len(flaps)
				flaps = append(flaps, member)
			}
			flaps[index[member]].Count += f.Count
		}
	}

	slices.SortStableFunc(flaps, func(a, b measure.Flap) int { return cmp.Or(b.Count-a.Count, a.Node-b.Node) })
	return flaps
}
