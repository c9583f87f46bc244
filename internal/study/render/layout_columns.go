package render

import "slices"

// hasColumns reports whether the nodes have partitions, and some partition has more than one node.
func hasColumns(in input) bool { return in.Groups != nil && len(columns(in.Groups)) < len(in.Groups) }

// columns returns the node indexes of each partition, ascending.
func columns(groups []int) [][]int {
	partitions := slices.Compact(slices.Sorted(slices.Values(groups))) // the distinct partitions, ascending
	all := make([][]int, len(partitions))
	for i, p := range groups {
		c, _ := slices.BinarySearch(partitions, p)
		all[c] = append(all[c], i)
	}
	return all
}

// placeColumns puts each partition in a column of its own.
//
// In a Turán graph, nodes in different columns are always neighbors. If all columns were at the same height, edges
// would run through the nodes in between. So every second column is lowered by a quarter of a row. If there are more
// columns than rows, each row is bent into an arch instead. A straight edge meets an arch in at most two points, so it
// misses the other nodes of that row.
func placeColumns(in input) []point {
	all := columns(in.Groups)
	rows := 0
	for _, column := range all {
		rows = max(rows, len(column))
	}
	if len(all) > rows {
		return arched(in, all, rows)
	}

	gaps := float64(max(1, len(all)-1))
	step := max(1.25, float64(rows-1)/gaps) // the picture is at least as wide as it is high
	points := make([]point, in.graph.Len())
	for c, column := range all {
		emptyAbove := (rows - len(column)) / 2 // centers a short column
		top := float64(emptyAbove) + 0.25*float64(c%2)
		for k, i := range column {
			points[i] = point{step * float64(c), top + float64(k)}
		}
	}
	return points
}

// arched places the nodes if there are more columns than rows. The closer a column is to the middle, the more it is
// stretched upward, so that each row is a parabola.
func arched(in input, all [][]int, rows int) []point {
	points := make([]point, in.graph.Len())
	last := float64(len(all) - 1)
	arch := 0.4 * last / float64(rows) // the top row rises by 40 % of the picture's width
	for c, column := range all {
		t := float64(c) / last
		stretch := 1 + arch*4*t*(1-t) // 1 at the sides, and 1+arch in the middle
		for k, i := range column {
			rowsFromBottom := float64(rows - k)
			points[i] = point{float64(c), -rowsFromBottom * stretch} // y grows downward
		}
	}
	return points
}
