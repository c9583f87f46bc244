package link

import (
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"time"
)

// A Table gives the one-way latency of pairs of nodes. Exactly one of Regions, Edges and Points is set. Its
// JSON is part of the state file of a network. It is safe for concurrent use.
type Table struct {
	Source  string        `json:"source"`     // the flag that made the table and its value, such as "latency geo"
	Longest time.Duration `json:"longest_ns"` // the highest latency between possible peers, or an upper bound for it

	Regions *RegionTimes `json:"regions,omitempty"`
	Edges   *EdgeTimes   `json:"edges,omitempty"`
	Points  Points       `json:"points,omitempty"`
}

// Gap stands for a time that is not known.
const Gap time.Duration = -1

// Between returns the latency from node index a to node index b, and whether the table has a latency for this pair.
// t may be nil.
func (t *Table) Between(a, b int) (time.Duration, bool) {
	if t == nil || !t.Covers(max(a, b)) {
		return Gap, false
	}

	var latency time.Duration
	switch {
	case t.Regions != nil:
		latency = t.Regions.between(t.Regions.RowOf[a], t.Regions.RowOf[b])
	case t.Edges != nil:
		latency = t.Edges.between(a, b)
	default:
		latency = t.Points.Between(a, b)
	}
	return latency, latency != Gap
}

// Covers reports whether the table has a node index. It may lack the nodes that were added to a running network.
func (t *Table) Covers(i int) bool { return i < t.nodes() }

func (t *Table) nodes() int {
	switch {
	case t.Regions != nil:
		return len(t.Regions.RowOf)
	case t.Edges != nil:
		return t.Edges.nodes()
	}
	return len(t.Points)
}

// Validate refuses a table from a damaged file, in which Between would fail. t may be nil.
func (t *Table) Validate() error {
	if t == nil {
		return nil
	}

	hasBadRegions := t.Regions != nil && !t.Regions.isValid()
	hasBadEdges := t.Edges != nil && !t.Edges.isValid()
	if hasBadRegions || hasBadEdges {
		return errors.New("the latency table is malformed")
	}
	return nil
}

// RegionTimes is a matrix of the latencies between regions, and the region of each node. A region may be a single node.
type RegionTimes struct {
	RowOf []int32           `json:"row_of"`   // the region of each node, by node index
	Times [][]time.Duration `json:"times_ns"` // Times[a][b] is the latency from region a to region b, or Gap

	routed []func() []time.Duration // routed[a] returns row a with its gaps filled; see RouteGaps
}

// RouteGaps sets the function that returns a row with its gaps filled. Most runs use few of the gaps, so route is
// called for a row only when one of its gaps is first needed.
func (r *RegionTimes) RouteGaps(route func(row int) []time.Duration) {
	for row := range r.Times {
		r.routed = append(r.routed, sync.OnceValue(func() []time.Duration { return route(row) }))
	}
}

func (r *RegionTimes) between(from, to int32) time.Duration {
	latency := r.Times[from][to]
	// A gap on the diagonal stays, because no route through other regions can give the latency within a region.
	if latency != Gap || r.routed == nil || from == to {
		return latency
	}
	return r.routed[from]()[to]
}

// All returns Times with the gaps filled by the function that was passed to RouteGaps.
func (r *RegionTimes) All() [][]time.Duration {
	all := slices.Clone(r.Times)
	for row, routed := range r.routed {
		all[row] = routed()
	}
	return all
}

// MarshalJSON writes the matrix as All returns it.
func (r *RegionTimes) MarshalJSON() ([]byte, error) {
	type plain RegionTimes // lacks this method, which Marshal would otherwise call again
	return json.Marshal(plain{RowOf: r.RowOf, Times: r.All()})
}

func (r *RegionTimes) isValid() bool {
	isInvalidRow := func(row []time.Duration) bool {
		return len(row) != len(r.Times) || slices.Min(row) < Gap // Gap is the only valid negative time
	}
	return allBelow(r.RowOf, len(r.Times)) && !slices.ContainsFunc(r.Times, isInvalidRow)
}

// allBelow reports whether all indexes are from 0 to limit-1.
func allBelow(indexes []int32, limit int) bool {
	for _, i := range indexes {
		if i < 0 || int(i) >= limit {
			return false
		}
	}
	return true
}
