package netmodel

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/model/link"
)

// matrixTable makes the table of the rows that have nodes.
//
// A gap takes the time of the opposite direction. If that is missing too, it takes the flag that would apply
// without a matrix, if that is given, and else the shortest route through other rows.
func (in *Inputs) matrixTable(r Request) (*link.Table, string, error) {
	flag, path := in.matrixFlag()
	times := newOneWayTimes(in.Matrix, flag == RTTMatrixFlag)
	used := slices.Compact(slices.Sorted(slices.Values(r.Placement.rowOf)))
	table := &link.Table{Source: flag + " " + path, Regions: times.among(used, r.Placement.rowOf)}
	measured, gaps := survey(table.Regions.Times)
	for i, row := range table.Regions.Times {
		table.Longest = max(table.Longest, row[i])
	}
	notes := []string{r.Placement.how}
	if len(measured) > 0 {
		table.Longest = max(table.Longest, slices.Max(measured))
		notes = append(notes, "the measured latencies are "+spanText(slices.Min(measured), slices.Max(measured))+
			" one way")
	}
	switch pairs := text.Amount(gaps, "pair"); {
	case gaps == 0:
	case r.HasBetween:
		notes = append(notes, "--latency-between applies to "+pairs+" without a time")
	case r.HasLatency && !r.Placement.hasRegions:
		notes = append(notes, "--latency applies to "+pairs+" without a time")
	default:
		if err := in.routeGaps(table, times, used, r.Placement.hasRegions); err != nil {
			return nil, "", err
		}
		notes = append(notes, "the shortest route through other rows applies to "+pairs+" without a time")
	}
	if in.Matrix.LacksTimeWithin(r.Placement) {
		notes = append(notes, "--latency applies within a region")
	} else if r.HasLatency && (gaps == 0 || r.HasBetween || r.Placement.hasRegions) {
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

// survey returns the times between different rows, and how many pairs have none.
func survey(times [][]time.Duration) (measured []time.Duration, gaps int) {
	for from, row := range times {
		for to, latency := range row {
			if latency != gap && from != to {
				measured = append(measured, latency)
			}
		}
	}
	return measured, (len(times)*(len(times)-1) - len(measured)) / 2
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

// routeGaps gives the gaps of a table of some rows the shortest routes.
func (in *Inputs) routeGaps(table *link.Table, times *oneWayTimes, used []int32, hasRegions bool) error {
	route := func(i int) []time.Duration {
		all, row := times.routesFrom(int(used[i]), times.between), make([]time.Duration, len(used))
		for k, to := range used {
			row[k] = min(all[to], link.MaxLatency)
		}
		return row
	}
	if missing := slices.Index(route(0)[1:], gap); missing >= 0 {
		return in.noRouteError(int(used[0]), int(used[1+missing]), hasRegions)
	}
	table.Regions.RouteGaps(route)
	if len(used) > maxRowsRoutedAtOnce {
		table.Longest = max(table.Longest, min(times.boundOfRoutes(used), link.MaxLatency))
		return nil
	}
	for _, row := range table.Regions.All() {
		table.Longest = max(table.Longest, slices.Max(row))
	}
	return nil
}

// maxRowsRoutedAtOnce is the size up to which a table has the exact time of its longest route.
const maxRowsRoutedAtOnce = 128

func (in *Inputs) noRouteError(from, to int, hasRegions bool) error {
	flag := "--latency"
	if hasRegions {
		flag = "--latency-between"
	}
	return in.matrixError(fmt.Sprintf("add the time, or give one for all gaps, such as %s 50ms", flag),
		"it has no time between %s and %s, not even through other rows", in.Matrix.label(from),
		in.Matrix.label(to))
}
