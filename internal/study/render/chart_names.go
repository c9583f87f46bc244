package render

// This file lays out an x axis that has names in place of numbers.

const tickRowHeight = 1.2 * tickSize

// arrangeNames puts the names of the x axis into as many rows as they need. Unlike a number, a name that is left out
// cannot be inferred from its neighbors.
func (l *chartLayout) arrangeNames() {
	const overhang = 40.0 // how far a name may reach beyond the plot; the y axis and its label are at least this wide
	x := &l.plot.x
	slot := l.plot.width / float64(len(x.ticks))

	widths := make([]float64, len(x.ticks))
	for k, t := range x.ticks {
		name := l.measurer.cut(line{text: t.label, size: tickSize}, slot+2*overhang)
		x.ticks[k].label = name.text
		widths[k] = l.measurer.width(name)
	}

	for !fitInRows(widths, slot, x.extraRows+1) {
		x.extraRows++
	}
}

// fitInRows reports whether labels that take turns in some rows keep clear of each other. slot is the distance between
// two ticks.
func fitInRows(widths []float64, slot float64, rows int) bool {
	for k := rows; k < len(widths); k++ {
		if (widths[k-rows]+widths[k])/2+tickGap > slot*float64(rows) {
			return false
		}
	}
	return true
}

// sideBySide returns a copy of the series that is moved a little along the x axis, so that it does not cover the points
// of other series at the same name. index is its place among count series.
func (s Series) sideBySide(index, count int) Series {
	distance := min(0.12, 0.7/float64(count)) // the distance between two names is 1
	shift := distance * (float64(index) - float64(count-1)/2)
	s.X = mapped(s.X, func(x float64) float64 { return x + shift })
	return s
}
