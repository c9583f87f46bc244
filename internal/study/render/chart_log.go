package render

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
)

// SetLogY makes all y axes logarithmic or linear.
func (c *Chart) SetLogY(isLog bool) {
	for _, axis := range c.yAxes() {
		axis.Log = isLog
	}
}

// FitLogAxes makes a logarithmic axis linear if it has no value above 0. It returns a note for each such axis, and
// for each logarithmic axis that has zeros or negative values.
func (c *Chart) FitLogAxes() (notes []string) {
	if c.X.Log && c.X.Names != nil {
		c.X.Log = false
		notes = append(notes, "the x axis is not logarithmic, because it has names")
	}
	if c.Y.Log && c.hasRows() {
		c.Y.Log = false
		notes = append(notes, "the y axis is not logarithmic, because it has names")
	}
	x, _ := c.allValues()
	notes = append(notes, c.X.fitLog("x", x)...)

	axes := c.yAxes()
	for i, part := range c.parts() {
		_, y := part.allValues()
		for _, note := range axes[i].fitLog("y", y) {
			if !slices.Contains(notes, note) {
				notes = append(notes, note)
			}
		}
	}
	return notes
}

// allValues is drawnValues for linear axes, so it includes the negative values.
func (c Chart) allValues() (x, y []float64) {
	c.X.Log, c.Y.Log = false, false
	return c.drawnValues()
}

// fitLog is FitLogAxes for one axis, whose name is "x" or "y".
func (a *Axis) fitLog(name string, values []float64) (notes []string) {
	if !a.Log {
		return nil
	}

	zeros, negatives := 0, 0
	for _, v := range values {
		if v < 0 {
			negatives++
		} else if v <= nearlyZero {
			zeros++
		}
	}

	if zeros+negatives == len(values) {
		a.Log = false
		return []string{fmt.Sprintf("the %s axis is linear, because it has no value above 0", name)}
	}
	if zeros > 0 {
		notes = append(notes, fmt.Sprintf("the logarithmic %s axis shows 0 beyond a break", name))
	}
	if negatives > 0 {
		notes = append(notes, fmt.Sprintf("the logarithmic %s axis omits %s, counting the ends of intervals",
			name, text.Count(negatives, "negative value")))
	}
	return notes
}
