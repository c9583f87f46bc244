package render

import "math"

// isLattice reports whether at least half of the edges join neighbors on a grid.
func isLattice(in input) bool {
	_, _, explained := lattice(in)
	return 2*explained >= in.graph.EdgeCount()
}

// placeGrid puts each node into its cell of the grid (see lattice). Cells without a node leave gaps. Edges
// that do not join neighbors on the grid, such as the closing edges of a torus and the random edges of an imperfect
// grid, are later bent around the nodes in between.
func placeGrid(in input) []point {
	number, width, _ := lattice(in)
	points := make([]point, in.graph.Len())
	for i := range points {
		row, column := number(i)/width, number(i)%width
		points[i] = point{float64(column), float64(row)}
	}
	return points
}

// lattice finds out how the nodes lie on a grid whose cells are numbered row by row from 0. number returns the cell of
// the node with index i, and width is the number of cells in a row. An edge is explained if it joins neighboring cells,
// and explained counts these edges.
//
// lattice tries two numberings, by node ID and by node index, and takes the one that explains more edges. IDs are right
// if the network has lost nodes, and indexes are right if the IDs had gaps before the grid was made.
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

// rowWidth returns the width of a row for a numbering, and the number of edges that then join neighbors on the grid.
// Edges within a row join numbers that differ by 1, and edges within a column join numbers that differ by the width. So
// the width is taken to be the most common difference other than 1.
func rowWidth(in input, number func(i int) int) (width, explained int) {
	g := in.graph
	count := make(map[int]int) // the number of edges, by the difference between the numbers of their ends
	for i := range g.Len() {
		for j := range g.Neighbors(i).All() {
			if j > i {
				count[number(j)-number(i)]++
			}
		}
	}

	// Of equally common widths, prefer the closest to a square grid, and then the smaller width.
	cells := number(g.Len()-1) + 1
	squareWidth := math.Ceil(math.Sqrt(float64(cells)))
	offSquare := func(w int) float64 { return math.Abs(float64(w) - squareWidth) }
	isBetter := func(a, b int) bool {
		switch {
		case count[a] != count[b]:
			return count[a] > count[b]
		case offSquare(a) != offSquare(b):
			return offSquare(a) < offSquare(b)
		}
		return a < b
	}
	width = max(1, int(squareWidth))
	for w := range count {
		if w != 1 && isBetter(w, width) {
			width = w
		}
	}

	explained = count[1] // the edges within rows
	if width > 1 {
		explained += count[width] // the edges within columns
	}
	return width, explained
}

// maxStraightLine is the number of nodes in the longest path that is drawn as one straight line. A longer path fills
// several rows, alternately to the right and to the left.
const maxStraightLine = 20

// arePaths reports whether every component is a path.
func arePaths(in input) bool {
	g := in.graph
	for i := range g.Len() {
		if g.Degree(i) > 2 {
			return false
		}
	}
	return isForest(in)
}

// placeLine places a path, beginning at the end with the lower index.
func placeLine(in input) []point {
	g := in.graph
	start := 0
	for g.Degree(start) > 1 {
		start++
	}

	n := g.Len()
	columns := n
	if n > maxStraightLine {
		columns = int(math.Ceil(1.2 * math.Sqrt(float64(n)))) // a little wider than a square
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
