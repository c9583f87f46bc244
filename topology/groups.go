package topology

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
)

// Groups returns the group of each node of g, by node index. Groups are numbered from 0. If g has more nodes than the
// spec, because nodes were added later, the nodes with IDs above s.N have the group -1.
//
// The groups of a [Turan] graph are its partitions. The groups of a [Zones] graph, and of any spec with ZoneSizes, are
// its zones. Other specs have no groups, and the result is nil.
func Groups(s Spec, g *Graph) []int {
	sizes := s.GroupSizes()
	if sizes == nil {
		return nil
	}

	groups := make([]int, g.Len())
	group := 0
	lastID := sizes[0] // the largest ID in the current group
	for i := range groups {
		for g.ID(i) > lastID && group+1 < len(sizes) {
			group++
			lastID += sizes[group]
		}

		if g.ID(i) <= lastID {
			groups[i] = group
		} else {
			groups[i] = -1
		}
	}
	return groups
}

// GroupSizes returns the number of nodes in each of the [Groups], or nil if the spec has no groups or is invalid.
func (s Spec) GroupSizes() []int {
	kind, resolved, err := s.resolve()
	switch {
	case err != nil:
		return nil
	case len(s.ZoneSizes) > 0:
		return s.ZoneSizes
	case kind.Name == Turan || kind.Name == Zones:
		count := resolved.int(kind.Params[0].Name) // the first parameter is the number of partitions or zones
		return equalSizes(resolved.N, count)
	}
	return nil
}

// equalSizes divides n nodes into groups whose sizes differ by at most 1. The larger groups come last.
func equalSizes(n, groups int) []int {
	sizes := make([]int, groups)
	for i := range sizes {
		sizes[i] = (n + i) / groups // n/groups, plus 1 for the last n%groups groups
	}
	return sizes
}

// HasZones reports whether the nodes are divided into zones.
func (s Spec) HasZones() bool { return text.SameName(s.Kind, Zones) || len(s.ZoneSizes) > 0 }

// ZonesOf returns the result of [Groups] if the groups are zones, and nil otherwise.
func ZonesOf(s Spec, g *Graph) []int {
	if !s.HasZones() {
		return nil
	}
	return Groups(s, g)
}

func (s Spec) checkZoneSizes() *ParamError {
	if len(s.ZoneSizes) == 0 {
		return nil
	}

	sum := 0
	for _, size := range s.ZoneSizes {
		sum += min(size, MaxNodes+1) // the limit keeps huge sizes from overflowing the sum
	}

	switch {
	case s.Kind == Turan:
		return refuse(nodesParam, "a Turán graph has no zones")
	case slices.Min(s.ZoneSizes) < 1 || sum != s.N:
		return refuse(nodesParam, fmt.Sprintf("the sizes of the zones must be positive and add up to %d", s.N))
	case s.Kind == Zones && s.int("zones") != len(s.ZoneSizes):
		return refuse("zones", "must be the number of zone sizes", set("zones", float64(len(s.ZoneSizes))))
	}
	return nil
}
