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
	times := in.Matrix.oneWay(flag == RTTMatrixFlag)
	used := slices.Compact(slices.Sorted(slices.Values(r.Placement.rowOf)))
	measured, gaps := survey(times, used)
	notes := []string{r.Placement.how}
	if len(measured) > 0 {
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
		if err := in.routeGaps(times, used, r.Placement.hasRegions); err != nil {
			return nil, "", err
		}
		notes = append(notes, "the shortest route through other rows applies to "+pairs+" without a time")
	}
	table := &link.Table{Source: flag + " " + path, Regions: keepRows(times, used, r.Placement.rowOf)}
	for _, row := range table.Regions.Times {
		table.Longest = max(table.Longest, slices.Max(row))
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

// oneWay returns a copy of the times in which a gap has the time of the opposite direction.
func (m *Matrix) oneWay(isRoundTrip bool) [][]time.Duration {
	times := make([][]time.Duration, m.Size)
	for from := range times {
		times[from] = slices.Clone(m.times[from])
		for to, latency := range times[from] {
			if latency == gap {
				latency = m.times[to][from]
			}
			if isRoundTrip && latency != gap {
				latency /= 2
			}
			times[from][to] = latency
		}
	}
	return times
}

// survey returns the times between different used rows, and how many pairs have none.
func survey(times [][]time.Duration, used []int32) (measured []time.Duration, gaps int) {
	for _, from := range used {
		for _, to := range used {
			if latency := times[from][to]; latency != gap && from != to {
				measured = append(measured, latency)
			} else if from < to {
				gaps++
			}
		}
	}
	return measured, gaps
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

// routeGaps fills the gaps in the used rows with the shortest routes.
func (in *Inputs) routeGaps(times [][]time.Duration, used []int32, hasRegions bool) error {
	measuredTo := make([][]int32, len(times))
	for from, row := range times {
		measuredTo[from] = columnsWhere(row, func(latency time.Duration) bool { return latency != gap })
	}
	filled := make(map[int32][]time.Duration) // routes use only measured times, so the rows change last
	for _, self := range used {
		row := slices.Clone(times[self])
		gaps := columnsWhere(row, func(latency time.Duration) bool { return latency == gap })
		link.FillGaps(row, int(self), func(from int, visit func(int, time.Duration)) {
			candidates := measuredTo[from]
			if len(gaps) < len(candidates) { // so that a large matrix with few gaps is quick, too
				candidates = gaps
			}
			for _, to := range candidates {
				if times[from][to] != gap {
					visit(int(to), times[from][to])
				}
			}
		})
		for _, to := range used {
			if to != self && row[to] == gap {
				return in.noRouteError(int(self), int(to), hasRegions)
			}
			row[to] = min(row[to], link.MaxLatency)
		}
		filled[self] = row
	}
	for self, row := range filled {
		times[self] = row
	}
	return nil
}

func columnsWhere(row []time.Duration, holds func(time.Duration) bool) (columns []int32) {
	for column, latency := range row {
		if holds(latency) {
			columns = append(columns, int32(column))
		}
	}
	return columns
}

func (in *Inputs) noRouteError(from, to int, hasRegions bool) error {
	flag := "--latency"
	if hasRegions {
		flag = "--latency-between"
	}
	return in.matrixError(fmt.Sprintf("add the time, or give one for all gaps, such as %s 50ms", flag),
		"it has no time between %s and %s, not even through other rows", in.Matrix.label(from),
		in.Matrix.label(to))
}

// keepRows returns the times among the used rows, which are ascending.
func keepRows(times [][]time.Duration, used, rowOf []int32) *link.RegionTimes {
	kept := &link.RegionTimes{RowOf: make([]int32, len(rowOf))}
	newRow := make([]int32, len(times))
	for i, from := range used {
		row := make([]time.Duration, len(used))
		for j, to := range used {
			row[j] = times[from][to]
		}
		newRow[from], kept.Times = int32(i), append(kept.Times, row)
	}
	for node, row := range rowOf {
		kept.RowOf[node] = newRow[row]
	}
	return kept
}
