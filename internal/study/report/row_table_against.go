package report

import (
	"maps"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
)

// This file sums up the rows of nodes or runs by the metric of --against.

// A rowGroup has the rows of a point whose values of --against fall into one bin.
type rowGroup struct {
	rows   int
	values [][]float64 // the values of each of the other metrics
}

// meansAgainst returns a table with the means of the metrics for each value of --against, or for each range of values.
// It returns nil if --against names no metric, or if there is nothing to compare.
func (r *Report) meansAgainst(metrics []measure.Metric) *rowTable {
	against := r.design.Against.Metric
	others := withoutMetric(metrics, against)
	if against.Name == "" || len(others) == 0 {
		return nil
	}

	points := r.finishedPoints()
	xs := r.distributionsOf(against, points)
	bins, hasBins := binsOf(xs)
	if !hasBins {
		return nil
	}

	t := &rowTable{keys: []heading{xs[0].heading}, columns: []heading{{name: string(r.rowKind()) + "s"}}}
	var scales []scale
	for i, m := range others {
		scales = append(scales, r.scaleOf(m))
		t.columns = append(t.columns, r.rowHeading(m, scales[i]))
	}

	for _, p := range points {
		groups := r.groupRows(*p, others, bins)
		for _, bin := range slices.Sorted(maps.Keys(groups)) {
			cells := []string{bins.title(bin), text.Thousands(groups[bin].rows)}
			for i, values := range groups[bin].values {
				cells = append(cells, scales[i].statText(meanOrNil(values)))
			}
			t.lines = append(t.lines, tableLine{point: p, cells: cells})
		}
	}
	return t
}

// groupRows returns the groups of a point's rows, by their bins. It leaves out the rows that lack the value of
// --against.
func (r *Report) groupRows(p Summary, metrics []measure.Metric, bins binning) map[float64]*rowGroup {
	against := r.design.Against.Metric
	unit := r.scaleOf(against).factor

	groups := make(map[float64]*rowGroup)
	for x := range r.rowsOf(p, append([]measure.Metric{against}, metrics...)) {
		if x.values[0] == nil {
			continue
		}

		bin := bins.of(x.values[0].Mean / unit)
		if groups[bin] == nil {
			groups[bin] = &rowGroup{values: make([][]float64, len(metrics))}
		}
		group := groups[bin]

		group.rows++
		for i, value := range x.values[1:] {
			if value != nil {
				group.values[i] = append(group.values[i], value.Mean)
			}
		}
	}
	return groups
}

// meanOrNil returns the mean of some values without an interval, because the nodes of a run are not independent. It
// returns nil if there are no values.
func meanOrNil(values []float64) *Stat {
	if len(values) == 0 {
		return nil
	}
	return &Stat{Mean: StatOf(values).Mean}
}
