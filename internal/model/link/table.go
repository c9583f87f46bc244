package link

import (
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"time"
)

// A Table gives the one-way latency of pairs of nodes. Exactly one of Regions, Edges and Points is set. Its
// JSON is part of the state file of a network. Several goroutines may use it.
type Table struct {
	Source  string        `json:"source"` // the flag that it came from and its value, such as "latency geo"
	Longest time.Duration `json:"longest_ns"`

	Regions *RegionTimes `json:"regions,omitempty"`
	Edges   *EdgeTimes   `json:"edges,omitempty"`
	Points  Points       `json:"points,omitempty"`
}

// Gap stands for a time that is not known.
const Gap time.Duration = -1

// Between returns the latency from the node with index a to that with index b, and whether the table has one.
// It has none for nodes that were added later. t may be nil.
func (t *Table) Between(a, b int) (time.Duration, bool) {
	latency := Gap
	switch {
	case t == nil || max(a, b) >= t.nodes():
	case t.Regions != nil:
		latency = t.Regions.between(t.Regions.RowOf[a], t.Regions.RowOf[b])
	case t.Edges != nil:
		latency = t.Edges.between(a, b)
	default:
		latency = t.Points.Between(a, b)
	}
	return latency, latency != Gap
}

func (t *Table) nodes() int {
	switch {
	case t.Regions != nil:
		return len(t.Regions.RowOf)
	case t.Edges != nil:
		return len(t.Edges.First) - 1
	}
	return len(t.Points)
}

// Validate refuses a table from a damaged file, in which Between would fail. t may be nil.
func (t *Table) Validate() error {
	if t != nil && (t.Regions != nil && !t.Regions.isValid() || t.Edges != nil && !t.Edges.isValid()) {
		return errors.New("the latency table is malformed")
	}
	return nil
}

// RegionTimes is a matrix of latencies, and the row of each node. A region may be a single node.
type RegionTimes struct {
	RowOf []int32           `json:"row_of"`   // by node index
	Times [][]time.Duration `json:"times_ns"` // from the region of the row to that of the column; -1 for a gap

	routed []func() []time.Duration // by row, see RouteGaps
}

// RouteGaps replaces the gaps by what route returns for their rows. Most runs use few of them, so route is called
// for a row when one of its gaps is first needed.
func (r *RegionTimes) RouteGaps(route func(row int) []time.Duration) {
	for row := range r.Times {
		r.routed = append(r.routed, sync.OnceValue(func() []time.Duration { return route(row) }))
	}
}

func (r *RegionTimes) between(from, to int32) time.Duration {
	if latency := r.Times[from][to]; latency != Gap || r.routed == nil || from == to {
		return latency
	}
	return r.routed[from]()[to]
}

// All returns the Times with all their routes.
func (r *RegionTimes) All() [][]time.Duration {
	all := slices.Clone(r.Times)
	for row, routed := range r.routed {
		all[row] = routed()
	}
	return all
}

// MarshalJSON includes the routes.
func (r *RegionTimes) MarshalJSON() ([]byte, error) {
	type plain RegionTimes
	return json.Marshal(plain{RowOf: r.RowOf, Times: r.All()})
}

func (r *RegionTimes) isValid() bool {
	isInvalidRow := func(row []time.Duration) bool { return len(row) != len(r.Times) || slices.Min(row) < Gap }
	return allBelow(r.RowOf, len(r.Times)) && !slices.ContainsFunc(r.Times, isInvalidRow)
}

// allBelow reports whether all indexes are from 0 to limit-1.
func allBelow(indexes []int32, limit int) bool {
	return !slices.ContainsFunc(indexes, func(i int32) bool { return i < 0 || int(i) >= limit })
}
