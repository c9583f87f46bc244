package render

import "math"

// isLattice reports whether at least half of the edges join neighbors on a grid.
func isLattice(in input) bool {
	_, _, explained := lattice(in)
	return 2*explained >= in.graph.EdgeCount()
}

// placeGrid puts the nodes in rows, in the order of their numbers. Missing numbers leave gaps. Other edges
// (those that close a torus, the random ones of an imperfect grid) are later bent around the nodes in
// between.
func placeGrid(in input) []point {
	number, width, _ := lattice(in)
	points := make([]point, in.graph.Len())
	for i := range points {
		points[i] = point{float64(number(i) % width), float64(number(i) / width)}
	}
	return points
}

// lattice finds how the nodes are numbered through the grid, from 0 and row by row, and how wide a row is.
// The numbers are the ids, or the indexes if these explain more edges. (Ids fit if the network lost nodes,
// indexes if the ids had gaps before the grid was made.) An edge is explained if it joins neighbors on the
// grid.
func lattice(in input) (number func(i int) int, width, explained int) {
	byID := func(i int) int { return in.graph.ID(i) - 1 }
	byIndex := func(i int) int { return i }
	widthByID, countByID := rowWidth(in, byID)
	widthByIndex, countByIndex := rowWidth(in, byIndex)
	if countByID >= countByIndex {
		return byID, widthByID, countByID
	}
	return byIndex, widthByIndex, countByIndex
}

// rowWidth returns the width of a row for a numbering, and the number of edges that then join neighbors on
// the grid. Edges within a row join numbers that differ by 1. The width is the most common other
// difference; among equally common ones, that which makes the grid squarest.
func rowWidth(in input, number func(i int) int) (width, explained int) {
	g := in.graph
	count := make(map[int]int)
	for i := range g.Len() {
		for j := range g.Neighbors(i).All() {
			if j > i {
				count[number(j)-number(i)]++
			}
		}
	}
	square := math.Ceil(math.Sqrt(float64(number(g.Len()-1) + 1)))
	off := func(w int) float64 { return math.Abs(float64(w) - square) }
	width = max(1, int(square))
	for w, c := range count {
		switch {
		case w == 1 || c < count[width]:
		case c > count[width] || off(w) < off(width) || off(w) == off(width) && w < width:
			width = w
		}
	}
	explained = count[1]
	if width > 1 {
		explained += count[width]
	}
	return width, explained
}

// maxStraightLine is the longest path that is drawn as one straight line. A longer one fills several rows,
// alternately to the right and to the left.
const maxStraightLine = 20

// arePaths reports whether every component is a path.
func arePaths(in input) bool {
	g := in.graph
	for i := range g.Len() {
		if g.Degree(i) > 2 {
			return false
		}
	}
	return g.EdgeCount() == g.Len()-len(components(g))
}

// placeLine places a path, beginning at the end with the lower index.
func placeLine(in input) []point {
	g, start := in.graph, 0
	for g.Degree(start) > 1 {
		start++
	}
	n := g.Len()
	columns := n
	if n > maxStraightLine {
		columns = int(math.Ceil(1.2 * math.Sqrt(float64(n))))
	}
	points := make([]point, n)
	for k, i := range walk(g, start) {
		row, column := k/columns, k%columns
		if row%2 == 1 {
			column = columns - 1 - column
		}
		points[i] = point{float64(column), float64(row)}
	}
	return points
}
