package netmodel

import (
	"slices"
	"time"

	"gossip/internal/model/link"
)

// oneWayTimes are the one-way latencies that follow from a matrix. Where the matrix has a gap, the time of the opposite
// direction is used.
type oneWayTimes struct {
	times       [][]time.Duration // the times of the matrix
	isRoundTrip bool              // the matrix has round-trip times
	measuredTo  [][]int32         // each row's columns that have a time in either direction, in any order
}

func newOneWayTimes(m *Matrix, isRoundTrip bool) *oneWayTimes {
	t := &oneWayTimes{times: m.times, isRoundTrip: isRoundTrip, measuredTo: make([][]int32, m.Size)}
	for from, row := range m.times {
		for to, latency := range row {
			if latency == gap {
				continue
			}
			t.measuredTo[from] = append(t.measuredTo[from], int32(to))
			if m.times[to][from] == gap { // otherwise the loop adds this entry when it visits the row m.times[to]
				t.measuredTo[to] = append(t.measuredTo[to], int32(from))
			}
		}
	}
	return t
}

func (t *oneWayTimes) between(from, to int) time.Duration {
	latency := t.times[from][to]
	if latency == gap {
		latency = t.times[to][from]
	}
	if t.isRoundTrip && latency != gap {
		latency /= 2
	}
	return latency
}

// among returns a table with only the used rows of the matrix, and the columns with the same indexes. used is
// ascending. rowOf maps each node to its row in the matrix.
func (t *oneWayTimes) among(used, rowOf []int32) *link.RegionTimes {
	newRow := slices.Repeat([]int32{-1}, len(t.times)) // the index of each row in the result; -1 if it is not used
	for i, row := range used {
		newRow[row] = int32(i)
	}

	kept := &link.RegionTimes{RowOf: make([]int32, len(rowOf))}
	for _, from := range used {
		row := slices.Repeat([]time.Duration{gap}, len(used))
		for _, to := range t.measuredTo[from] {
			if newRow[to] >= 0 {
				row[newRow[to]] = t.between(int(from), int(to))
			}
		}
		kept.Times = append(kept.Times, row)
	}

	for node, row := range rowOf {
		kept.RowOf[node] = newRow[row]
	}
	return kept
}

// routesFrom returns the row with index self, with its gaps filled by the shortest routes. The function takes must
// return the time from one row to another, or gap.
func (t *oneWayTimes) routesFrom(self int, takes func(from, to int) time.Duration) []time.Duration {
	row := slices.Repeat([]time.Duration{gap}, len(t.times))
	for _, to := range t.measuredTo[self] {
		row[to] = takes(self, int(to))
	}

	var gaps []int32
	for to, latency := range row {
		if latency == gap {
			gaps = append(gaps, int32(to))
		}
	}

	link.FillGaps(row, self, func(from int, visit func(int, time.Duration)) {
		// A destination can change the row only if it is both in t.measuredTo[from] and in gaps. So it is enough to
		// scan the shorter of these two lists. That is fast even for a large matrix with few gaps.
		candidates := t.measuredTo[from]
		if len(gaps) < len(candidates) {
			candidates = gaps
		}
		for _, to := range candidates {
			if latency := takes(from, int(to)); latency != gap {
				visit(int(to), latency)
			}
		}
	})
	return row
}

// boundOfRoutes returns an upper bound for the routes between the used rows. Any two of these rows are connected
// through the first used row, and this detour takes at most twice the longest route from that row.
//
// But link.FillGaps never replaces a measured time, even if a detour is shorter. To allow for this, the bound adds the
// longest measured time.
func (t *oneWayTimes) boundOfRoutes(used []int32) time.Duration {
	slower := func(a, b int) time.Duration { return max(t.between(a, b), t.between(b, a)) }
	fromFirst := t.routesFrom(int(used[0]), slower)

	var farthest, longestLink time.Duration
	for _, from := range used {
		farthest = max(farthest, fromFirst[from])
		for _, to := range t.measuredTo[from] {
			longestLink = max(longestLink, t.between(int(from), int(to)))
		}
	}
	return 2*farthest + longestLink
}
