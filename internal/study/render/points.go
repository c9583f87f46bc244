package render

import (
	"cmp"
	"math"
	"slices"
)

// A point is a place on the plane; x grows to the right and y downward, as on a screen.
type point struct{ x, y float64 }

func (p point) plus(q point) point       { return point{p.x + q.x, p.y + q.y} }
func (p point) minus(q point) point      { return point{p.x - q.x, p.y - q.y} }
func (p point) times(f float64) point    { return point{p.x * f, p.y * f} }
func (p point) length() float64          { return math.Hypot(p.x, p.y) }
func (p point) between(q point) point    { return point{(p.x + q.x) / 2, (p.y + q.y) / 2} }
func (p point) dot(q point) float64      { return p.x*q.x + p.y*q.y }
func polar(r, angle float64) point       { return point{r * math.Cos(angle), r * math.Sin(angle)} }
func (p point) distance(q point) float64 { return p.minus(q).length() }

// offsetFromSegment returns the vector to p from the nearest point of a segment. t says where that point is, from 0 at
// a to 1 at b.
func (p point) offsetFromSegment(a, b point) (offset point, t float64) {
	along := b.minus(a)
	t = p.minus(a).dot(along) / along.dot(along)
	t = min(1, max(0, t))
	return p.minus(a).minus(along.times(t)), t
}

// bounds returns the upper left and the lower right corner of the rectangle around the points.
func bounds(points []point) (low, high point) {
	if len(points) == 0 {
		return point{}, point{}
	}
	low, high = points[0], points[0]
	for _, p := range points[1:] {
		low = point{min(low.x, p.x), min(low.y, p.y)}
		high = point{max(high.x, p.x), max(high.y, p.y)}
	}
	return low, high
}

// A pointGrid sorts points into square cells, to find the points near a place quickly.
type pointGrid struct {
	origin        point
	cell          float64 // the side of a cell
	columns, rows int
	cells         [][]int32 // the cells, row by row; each lists the indexes of its points, ascending
}

// newPointGrid sorts the points into cells of the given side. It makes the cells wider if there would be
// many more cells than points.
func newPointGrid(points []point, cell float64) *pointGrid {
	low, high := bounds(points)
	size := high.minus(low)

	// Find the smallest side of a cell that gives about maxCells cells. Usually the area of the picture decides. For
	// points along a line the area is 0, so the longer side of the picture decides.
	maxCells := 4*float64(len(points)) + 16
	minCellForArea := math.Sqrt(size.x * size.y / maxCells)
	minCellForSide := max(size.x, size.y) / maxCells
	cell = max(cell, minCellForArea, minCellForSide)

	grid := &pointGrid{origin: low, cell: cell, columns: 1, rows: 1}
	if cell > 0 {
		grid.columns = int(size.x/cell) + 1
		grid.rows = int(size.y/cell) + 1
	}

	grid.cells = make([][]int32, grid.columns*grid.rows)
	for i, p := range points {
		c := grid.index(p)
		grid.cells[c] = append(grid.cells[c], int32(i))
	}
	return grid
}

// at returns the column and row of a place, which may be outside the grid.
func (grid *pointGrid) at(p point) (column, row int) {
	if grid.cell == 0 { // all points in one place
		return 0, 0
	}
	p = p.minus(grid.origin).times(1 / grid.cell)
	return int(math.Floor(p.x)), int(math.Floor(p.y))
}

// index returns the cell of one of the points. Rounding may put a point just outside the grid, so the
// result is clamped.
func (grid *pointGrid) index(p point) int {
	column, row := grid.at(p)
	column = min(max(column, 0), grid.columns-1)
	row = min(max(row, 0), grid.rows-1)
	return row*grid.columns + column
}

// near calls visit for every point in the cell of p and the eight cells around it. These include all points
// that are closer than a cell's side. The order is always the same.
func (grid *pointGrid) near(p point, visit func(i int)) {
	column, row := grid.at(p)
	grid.visitCells(column-1, row-1, column+1, row+1, visit)
}

// nearSegment calls visit once for every point within the given distance of a segment, and for some points farther
// away.
func (grid *pointGrid) nearSegment(a, b point, distance float64, visit func(i int)) {
	left, top := grid.at(point{min(a.x, b.x) - distance, min(a.y, b.y) - distance})
	right, bottom := grid.at(point{max(a.x, b.x) + distance, max(a.y, b.y) + distance})
	grid.visitCells(left, top, right, bottom, visit)
}

// visitCells calls visit for every point in a rectangle of cells, which includes its bounds and may exceed the grid.
func (grid *pointGrid) visitCells(left, top, right, bottom int, visit func(i int)) {
	for y := max(top, 0); y <= min(bottom, grid.rows-1); y++ {
		for x := max(left, 0); x <= min(right, grid.columns-1); x++ {
			for _, i := range grid.cells[y*grid.columns+x] {
				visit(int(i))
			}
		}
	}
}

// minDistance returns the smallest distance between two points, +Inf if there are fewer than two.
func minDistance(points []point) float64 {
	best := math.Inf(1)
	fromLeft := slices.Clone(points)
	slices.SortFunc(fromLeft, func(p, q point) int { return cmp.Compare(p.x, q.x) })
	for i, p := range fromLeft {
		for _, q := range fromLeft[i+1:] {
			if q.x-p.x >= best { // q and all later points are too far to the right
				break
			}
			best = min(best, p.distance(q))
		}
	}
	return best
}
