package netmodel

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/model/link"
)

// matrixTable makes the table from the rows of the matrix that have nodes. It also returns a note for the user.
//
// A gap takes the time of the opposite direction. If that time is missing too, the gap takes the latency that would
// apply without a matrix (--latency-between or --latency), if that flag is given. Otherwise it takes the shortest
// route through other rows.
func (in *Inputs) matrixTable(r Request) (*link.Table, string, error) {
	flag, path := in.matrixFlag()
	times := newOneWayTimes(in.Matrix, flag == RTTMatrixFlag)
	used := slices.Sorted(slices.Values(r.Placement.rowOf))
	used = slices.Compact(used)
	table := &link.Table{Source: flag + " " + path, Regions: times.among(used, r.Placement.rowOf)}

	notes := []string{r.Placement.how}
	measured, gaps := survey(table.Regions.Times)
	for i, row := range table.Regions.Times {
		table.Longest = max(table.Longest, row[i]) // measured does not include the diagonal
	}
	if len(measured) > 0 {
		shortest, longest := slices.Min(measured), slices.Max(measured)
		table.Longest = max(table.Longest, longest)
		notes = append(notes, "the measured latencies are "+spanText(shortest, longest)+" one way")
	}

	latencyFillsGaps := gaps != 0 && !r.HasBetween && r.HasLatency && !r.Placement.hasRegions
	pairs := text.Amount(gaps, "pair")
	switch {
	case gaps == 0:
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

	if in.Matrix.LacksTimeWithin(r.Placement) {
		notes = append(notes, "--latency applies within a region")
	} else if r.HasLatency && !latencyFillsGaps {
		notes = append(notes, "--latency has no effect")
	}
	if r.HasBetween && gaps == 0 {
		notes = append(notes, "--latency-between has no effect")
	}
	if in.unit == 0 && areMostlyTiny(measured) {
		notes = append(notes, "if the numbers are seconds, add --latency-unit s")
	}
	return table, path + ": " + strings.Join(notes, "; "), nil
}

// survey returns the times between different rows, and how many pairs of rows have no time in either direction.
func survey(times [][]time.Duration) (measured []time.Duration, gaps int) {
	for from, row := range times {
		for to, latency := range row {
			if latency != gap && from != to {
				measured = append(measured, latency)
			}
		}
	}

	directions := len(times) * (len(times) - 1)
	return measured, (directions - len(measured)) / 2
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
	route := func(i int) []time.Duration {
		all := times.routesFrom(int(used[i]), times.between)
		row := make([]time.Duration, len(used))
		for k, to := range used {
			row[k] = min(all[to], link.MaxLatency)
		}
		return row
	}

	// All rows are connected if the first row has a route to each of the others.
	if missing := slices.Index(route(0)[1:], gap); missing >= 0 {
		return in.noRouteError(int(used[0]), int(used[1+missing]), hasRegions)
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
