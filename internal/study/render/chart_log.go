package render

import (
	"fmt"

	"gossip/internal/base/text"
)

// FitLogAxes makes a logarithmic axis linear if it has no value above 0. It returns a note for each such axis, and
// for each logarithmic axis that has zeros or negative values.
func (c *Chart) FitLogAxes() (notes []string) {
	linear := *c // on linear axes, drawnValues includes the negative values
	linear.X.Log, linear.Y.Log = false, false
	x, y := linear.drawnValues()
	notes = c.X.fitLog("x", x)
	return append(notes, c.Y.fitLog("y", y)...)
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
