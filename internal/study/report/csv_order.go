package report

import (
	"slices"

	"gossip/internal/model/measure"
	"gossip/internal/study/scenario"
)

// columnOrder has the indexes of a line's cells, in the order in which CSV has them. nil keeps the order.
type columnOrder []int

// columnOrder moves the columns of the settings and the metrics with IsLastInCSV to the end. head begins with the
// settings that have the given keys.
func (r *Report) columnOrder(head, keys []string) columnOrder {
	lastColumns := r.lastMetricColumns()

	var first, lastMetrics, lastSettings columnOrder
	for i, name := range head {
		isSetting := i < len(keys)
		switch {
		case isSetting && r.isLastSetting(keys[i]):
			lastSettings = append(lastSettings, i)
		case !isSetting && slices.Contains(lastColumns, name):
			lastMetrics = append(lastMetrics, i)
		default:
			first = append(first, i)
		}
	}

	if len(first) == len(head) {
		return nil
	}
	return slices.Concat(first, lastMetrics, lastSettings)
}

// lastMetricColumns names the columns of the metrics with IsLastInCSV, unless the user has chosen the metrics.
func (r *Report) lastMetricColumns() (names []string) {
	if r.chosenMetrics() != nil {
		return nil
	}

	for _, m := range measure.Metrics() {
		if m.IsLastInCSV {
			inRows := []string{m.Name, metricPrefix + m.Name, m.Name + "_diff"}
			names = slices.Concat(names, inRows, statColumns(m), differenceColumns(m))
		}
	}
	return names
}

func (r *Report) isLastSetting(key string) bool {
	isLast := func(s scenario.Setting) bool { return s.Name == key && s.IsLastInCSV }
	return r.design.AnyPoint(func(p scenario.Point) bool { return slices.ContainsFunc(p.Settings, isLast) })
}

func (o columnOrder) apply(line []string) []string {
	if o == nil {
		return line
	}

	ordered := make([]string, len(o))
	for i, from := range o {
		ordered[i] = line[from]
	}
	return ordered
}
