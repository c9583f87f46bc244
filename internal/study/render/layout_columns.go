package render

import "slices"

// hasColumns reports whether the nodes have partitions, and one of them has more than one node.
func hasColumns(in input) bool { return in.Groups != nil && len(columns(in.Groups)) < len(in.Groups) }

// columns returns the node indexes of each partition, ascending.
func columns(groups []int) [][]int {
	partitions := slices.Compact(slices.Sorted(slices.Values(groups)))
	all := make([][]int, len(partitions))
	for i, p := range groups {
		c, _ := slices.BinarySearch(partitions, p)
		all[c] = append(all[c], i)
	}
	return all
}

// placeColumns puts each partition in a column of its own.
//
// In a Turán graph, nodes in different columns are always neighbors. If all columns were at the same
// height, edges would run through the nodes in between. So every other column is lowered by a quarter of a
// row. If there are more columns than rows, the columns are taller toward the middle instead, because no
// straight line meets an arch in three points.
func placeColumns(in input) []point {
	all := columns(in.Groups)
	rows := 0
	for _, column := range all {
		rows = max(rows, len(column))
	}
	last := float64(max(1, len(all)-1))
	if len(all) > rows {
		return arched(in, all, rows)
	}
	step := max(1.25, float64(rows-1)/last) // at least as wide as high
	points := make([]point, in.graph.Len())
	for c, column := range all {
		top := float64((rows-len(column))/2) + 0.25*float64(c%2)
		for k, i := range column {
			points[i] = point{step * float64(c), top + float64(k)}
		}
	}
	return points
}

// arched is placeColumns for more columns than rows.
func arched(in input, all [][]int, rows int) []point {
	points := make([]point, in.graph.Len())
	last := float64(len(all) - 1)
	arch := 0.4 * last / float64(rows)
	for c, column := range all {
		t := float64(c) / last
		for k, i := range column {
			points[i] = point{float64(c), -float64(rows-k) * (1 + arch*4*t*(1-t))}
		}
	}
	return points
}
