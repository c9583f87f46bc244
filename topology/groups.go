package topology

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
)

// Groups returns the group of each node by index: a number from 0, or -1 for a node that was added after g
// was generated from the spec. The groups of a Turan graph are its partitions, and those of Zones or of a spec
// with ZoneSizes its zones. Other specs have none, and the result is nil.
func Groups(s Spec, g *Graph) []int {
	sizes := s.GroupSizes()
	if sizes == nil {
		return nil
	}
	groups, group, last := make([]int, g.Len()), 0, sizes[0] // last is the largest ID in the group
	for i := range groups {
		for g.ID(i) > last && group+1 < len(sizes) {
			group++
			last += sizes[group]
		}
		if groups[i] = group; g.ID(i) > last {
			groups[i] = -1
		}
	}
	return groups
}

// GroupSizes returns the number of nodes in each of the Groups, or nil if the spec has none or is invalid.
func (s Spec) GroupSizes() []int {
	kind, resolved, err := s.resolve()
	switch {
	case err != nil:
		return nil
	case len(s.ZoneSizes) > 0:
		return s.ZoneSizes
	case kind.Name == Turan || kind.Name == Zones:
		return equalSizes(resolved.N, resolved.int(kind.Params[0].Name))
	}
	return nil
}

// equalSizes divides n nodes into groups whose sizes differ by at most 1. The larger groups come last.
func equalSizes(n, groups int) []int {
	sizes := make([]int, groups)
	for i := range sizes {
		sizes[i] = (n + i) / groups
	}
	return sizes
}

// HasZones reports whether the nodes are divided into zones.
func (s Spec) HasZones() bool { return text.SameName(s.Kind, Zones) || len(s.ZoneSizes) > 0 }

// ZonesOf is Groups if the groups are zones, and else nil.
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
		sum += min(size, MaxNodes+1)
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
