package netmodel

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/model/link"
)

// matrixTable makes the table from those rows of the matrix in which nodes are placed. It also returns a note for the
// user.
//
// A gap is a pair of rows for which the matrix has no time. A gap takes the first of these that exists:
//
//  1. the time of the opposite direction,
//  2. --latency-between, if it is given,
//  3. --latency, if it is given and the rows are single nodes,
//  4. the shortest route through other rows.
//
// In the cases 2 and 3, the gap stays in the table, and link.Model falls back on the flag.
func (in *Inputs) matrixTable(r Request) (*link.Table, string, error) {
	flag, path := in.matrixFlag()
	times := newOneWayTimes(in.Matrix, flag == RTTMatrixFlag)
	used := slices.Sorted(slices.Values(r.Placement.rowOf)) // the rows that have nodes
	used = slices.Compact(used)
	table := &link.Table{Source: flag + " " + path, Regions: times.among(used, r.Placement.rowOf)}

	notes := append(slices.Clone(in.Matrix.remarks), r.Placement.how)
	measured, gaps := measuredAndMissing(table.Regions.Times)
	for i, row := range table.Regions.Times {
		table.Longest = max(table.Longest, row[i]) // the time within a region, which measured does not include
	}
	if len(measured) > 0 {
		shortest, longest := slices.Min(measured), slices.Max(measured)
		table.Longest = max(table.Longest, longest)
		notes = append(notes, "the measured latencies are "+spanText(shortest, longest)+" one way")
	}

	latencyFillsGaps := gaps != 0 && !r.HasBetween && r.HasLatency && !r.Placement.hasRegions
	pairs := text.Amount(gaps, "pair")
	switch {
	case gaps == 0: // nothing to fill
	case r.HasBetween:
		notes = append(notes, "--latency-between applies to "+pairs+" without a time")
	case latencyFillsGaps:
		notes = append(notes, "--latency applies to "+pairs+" without a time")
	default:
		if err := in.routeGaps(table, times, used, r.Placement.hasRegions); err != nil {
			return nil, "", err
		}
		notes = append(notes, "the shortest route through other rows applies to "+pairs+" without a time")
	}

	// Tell the user what the other flags do.
	if in.Matrix.LacksTimeWithin(r.Placement) {
		notes = append(notes, "--latency applies within a region")
	} else if r.HasLatency && !latencyFillsGaps {
		notes = append(notes, "--latency has no effect")
	}
	if r.HasBetween && gaps == 0 {
		notes = append(notes, "--latency-between has no effect")
	}
	if flag == LatencyMatrixFlag && in.Matrix.title.IsRoundTrip {
		notes = append(notes, in.Matrix.title.OneWayRemark("--"+flag))
	}
	if in.unit == 0 && in.Matrix.title.Unit == 0 && areMostlyTiny(measured) {
		notes = append(notes, "if the numbers are seconds, add --latency-unit s")
	}
	return table, path + ": " + strings.Join(notes, "; "), nil
}

// measuredAndMissing returns the times between different rows, and how many pairs of rows have no time. In the given
// table, each pair has a time in both directions or in neither.
func measuredAndMissing(times [][]time.Duration) (measured []time.Duration, gaps int) {
	for from, row := range times {
		for to, latency := range row {
			if latency != gap && from != to {
				measured = append(measured, latency)
			}
		}
	}

	directions := len(times) * (len(times) - 1)
	missingDirections := directions - len(measured)
	return measured, missingDirections / 2
}

// areMostlyTiny reports whether more than half of the times are too short for a network of several sites.
func areMostlyTiny(times []time.Duration) bool {
	tiny := 0
	for _, latency := range times {
		if latency < time.Millisecond/2 {
			tiny++
		}
	}
	return 2*tiny > len(times)
}

// routeGaps fills the gaps of a table with the shortest routes through the whole matrix, and updates table.Longest.
// used lists the rows of the matrix that the table has.
func (in *Inputs) routeGaps(table *link.Table, times *oneWayTimes, used []int32, hasRegions bool) error {
	// route returns row i of the table with its gaps filled.
	route := func(i int) []time.Duration {
		all := times.routesFrom(int(used[i]), times.between)
		row := make([]time.Duration, len(used))
		for k, to := range used {
			row[k] = min(all[to], link.MaxLatency)
		}
		return row
	}

	// All rows are connected if the first row has a route to each of the others.
	toOthers, others := route(0)[1:], used[1:]
	if missing := slices.Index(toOthers, gap); missing >= 0 {
		return in.noRouteError(int(used[0]), int(others[missing]), hasRegions)
	}
	table.Regions.RouteGaps(route)

	if len(used) > maxRowsRoutedAtOnce {
		bound := min(times.boundOfRoutes(used), link.MaxLatency)
		table.Longest = max(table.Longest, bound)
		return nil
	}
	for _, row := range table.Regions.All() {
		table.Longest = max(table.Longest, slices.Max(row))
	}
	return nil
}

// maxRowsRoutedAtOnce is the largest table for which all routes are computed in advance, so that its Longest is
// exact. The Longest of a larger table is an upper bound.
const maxRowsRoutedAtOnce = 128

func (in *Inputs) noRouteError(from, to int, hasRegions bool) error {
	flag := "--latency"
	if hasRegions {
		flag = "--latency-between"
	}

	hint := fmt.Sprintf("add the time, or give one for all gaps, such as %s 50ms", flag)
	return in.matrixError(hint, "it has no time between %s and %s, not even through other rows",
		in.Matrix.label(from), in.Matrix.label(to))
}
