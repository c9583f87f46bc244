package render

import (
	"math"
	"slices"
)

// A scale maps the numbers of an axis to places from 0 to 1.
type scale struct {
	axis      Axis
	low, high float64 // the ends of the axis
	least     float64 // the smallest step between ticks: 1 if all values are whole numbers, else 0
	ticks     []tick
	zero      bool // a logarithmic axis begins with 0 and a break

	isUnlabeled bool // the labels of the ticks are below another plot
}

// On a logarithmic axis with 0, these are the places of 0, of the break, and of the low end.
const zeroPlace, breakPlace, lowPlace = 0.04, 0.08, 0.12

// place returns the place of v: 0 at the low end, 1 at the high end. The axis must be able to show v.
func (s scale) place(v float64) float64 {
	low, high, first := s.low, s.high, 0.0
	if s.zero {
		first = lowPlace
	}
	if s.zero && v <= 1/maxFinite {
		return zeroPlace
	}
	if s.axis.Log {
		v, low, high = math.Log10(v), math.Log10(low), math.Log10(high)
	}
	return first + (1-first)*min(1, max(0, (v-low)/(high-low)))
}

// newXScale ends the axis at the ends of the data, or at a tick very near. If points are marked, it adds a
// margin, so that no marker is cut.
func newXScale(c Chart, most int) scale {
	x, _ := c.drawnValues()
	least := 1.0
	if slices.ContainsFunc(x, func(v float64) bool { return v != math.Trunc(v) }) {
		least = 0
	}
	scaled := c.X.scaled(x)
	low, high := slices.Min(scaled), slices.Max(scaled)
	alone := low == high
	low, high = c.X.separateEnds(low, high, low == 0 && !c.Points)
	switch {
	case (c.Points || c.Y.Names != nil) && !alone:
		low, high = c.X.widened(low, high, 0.04)
	case !c.X.Log:
		const near = 0.025 // of the axis
		first, last := extendLinear(low, high, most)
		if low-first < near*(high-low) {
			low = first
		}
		if last-high < near*(high-low) {
			high = last
		}
	}
	return c.X.scale(low, high, most, least, len(scaled) < len(x))
}

// newYScale ends the axis at ticks. It begins the axis at 0 if that is near.
func newYScale(c Chart, most int) scale {
	if n := len(c.Y.Names); n > 0 {
		return c.Y.scale(0.5, float64(n)+0.5, most, 0, false)
	}
	if c.Shares && !c.Y.Log {
		return c.Y.scale(0, 1, most, 0, false)
	}
	_, y := c.drawnValues()
	scaled := c.Y.scaled(y)
	low, high := c.Y.separateEnds(slices.Min(scaled), slices.Max(scaled), true)
	if c.Y.Log {
		low, high = extendLog(low, high)
	} else {
		if low != 0 && c.marked() { // markers and ends of bars are hard to see on the x axis
			low -= 0.03 * (high - low)
		}
		low, high = extendLinear(low, high, most)
	}
	return c.Y.scale(low, high, most, 0, len(scaled) < len(y))
}

// marked reports whether the chart shows marked points: on the curves, or instead of them.
func (c Chart) marked() bool {
	lone := true
	for _, s := range c.Series {
		lone = lone && len(s.X) <= 1
	}
	return c.Points || lone
}

// drawnValues returns the numbers for which the axes need room: those of the points that are drawn and of
// the ends of their bands.
func (c Chart) drawnValues() (x, y []float64) {
	for _, s := range c.Series {
		for k := range s.X {
			if !c.X.canShow(s.X[k]) || !c.Y.canShow(s.Y[k]) {
				continue
			}
			x, y = append(x, s.X[k]), append(y, s.Y[k])
			switch {
			case s.Low == nil:
			case s.Apart && c.X.canShow(s.Low[k]) && c.X.canShow(s.High[k]):
				x = append(x, s.Low[k], s.High[k])
			case !s.Apart && c.Y.canShow(s.Low[k]) && c.Y.canShow(s.High[k]):
				y = append(y, s.Low[k], s.High[k])
			}
		}
	}
	return x, y
}

// separateEnds returns the ends of an axis for data from low to high. If low and high are nearly equal, it
// moves them apart. Otherwise, if fromZero is set and 0 is near, it moves one end to 0.
func (a Axis) separateEnds(low, high float64, fromZero bool) (float64, float64) {
	size := max(math.Abs(low), math.Abs(high))
	same := high-low <= minRelativeLength*size || size < 1/maxFinite
	center := (low + high) / 2
	switch {
	case same && a.Log:
		return center / 3, center * 3
	case same && size < 1/maxFinite && fromZero:
		return 0, 1
	case same && size < 1/maxFinite:
		return -1, 1
	case same && fromZero:
		return min(0, center), max(0, center)
	case same:
		return center - size/2, center + size/2
	case a.Log || !fromZero:
		return low, high
	case low > 0 && low < 0.5*high:
		return 0, high
	case high < 0 && high > 0.5*low:
		return low, 0
	}
	return low, high
}

// minRelativeLength is the smallest length of an axis, relative to its largest value. Numbers that are
// closer differ only by rounding.
const minRelativeLength = 1e-9

// widened moves both ends outward by a fraction of the axis.
func (a Axis) widened(low, high, share float64) (float64, float64) {
	if a.Log {
		factor := math.Pow(high/low, share)
		return low / factor, high * factor
	}
	margin := share * (high - low)
	return low - margin, high + margin
}

// extendLinear moves the ends outward to the next ticks.
func extendLinear(low, high float64, most int) (float64, float64) {
	digit, power := niceStep((high - low) / float64(most))
	step := timesPower(digit, power)
	return timesPower(math.Floor(low/step+1e-6)*digit, power),
		timesPower(math.Ceil(high/step-1e-6)*digit, power)
}

// extendLog moves the ends outward: to powers of ten if these are near, else to 1, 2 or 5 times a power of
// ten.
func extendLog(low, high float64) (float64, float64) {
	near := max(0.16, 0.25*math.Log10(high/low))
	below := math.Pow10(int(math.Floor(math.Log10(low) + 1e-9)))
	above := math.Pow10(int(math.Ceil(math.Log10(high) - 1e-9)))
	if math.Log10(low/below) > near {
		below = 1 / timesPower(niceStep(1/low))
	}
	if math.Log10(above/high) > near {
		above = timesPower(niceStep(high))
	}
	return below, above
}

func (a Axis) scale(low, high float64, most int, least float64, zero bool) scale {
	s := scale{axis: a, low: low, high: high, least: least, zero: zero}
	s.setTicks(most)
	return s
}

// setTicks sets the ticks of the axis. The number of labels is most, or a little more, or less.
func (s *scale) setTicks(most int) {
	factor := 1.0
	if s.axis.Percent {
		factor = 100
	}
	if s.axis.Log {
		s.ticks = logTicks(factor*s.low, factor*s.high, most)
	} else {
		s.ticks = linearTicks(factor*s.low, factor*s.high, most, s.least)
	}
	for k, t := range s.ticks {
		if s.ticks[k].at /= factor; s.axis.Bytes && t.label != "" {
			s.ticks[k].label = bytesLabel(t.at)
		}
	}
	if s.axis.Marks != nil {
		s.ticks = s.spacedMarks(most)
	}
	for k, name := range s.axis.Names {
		s.ticks = append(s.ticks[:k], tick{float64(k + 1), name})
	}
	if s.zero {
		s.ticks = append([]tick{{0, "0"}}, s.ticks...)
	}
}

// spacedMarks returns the marks that are on the axis, and at least 1/most of it apart. It prefers the two ends.
func (s *scale) spacedMarks(most int) (ticks []tick) {
	marks := slices.DeleteFunc(slices.Clone(s.axis.Marks), func(m Mark) bool { return m.At < s.low || m.At > s.high })
	isApart := func(from, to float64) bool { return s.place(to)-s.place(from) >= 0.9/float64(most) }
	for k, m := range marks {
		last := len(marks) - 1
		if k == 0 || isApart(ticks[len(ticks)-1].at, m.At) && (k == last || isApart(m.At, marks[last].At)) {
			ticks = append(ticks, tick{m.At, m.Label})
		}
	}
	return ticks
}
