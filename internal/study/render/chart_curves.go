package render

import (
	"fmt"
	"math"
	"slices"
	"strconv"
)

// A plot is the rectangle that contains the curves of a chart.
type plot struct {
	at            point // the upper left corner
	width, height float64
	x, y          scale
}

// on converts a place in the plot, whose coordinates run from 0 to 1 along the axes, to a point of the figure.
func (p plot) on(place point) point {
	return point{p.at.x + place.x*p.width, p.at.y + (1-place.y)*p.height}
}

// A curvePoint is one point of a curve or of a band. On a curve, low equals high. The coordinates run from 0 to 1
// along the axes.
type curvePoint struct {
	x, low, high float64
	index        int // the index of the point in its series
}

func (c curvePoint) middle() point { return point{c.x, (c.low + c.high) / 2} }

// curve returns the points of a series, split into segments at its gaps.
func (p plot) curve(s Series) [][]curvePoint {
	return segments(len(s.X), !s.Apart, func(k int) (curvePoint, bool) {
		if !p.x.axis.canShow(s.X[k]) || !p.y.axis.canShow(s.Y[k]) {
			return curvePoint{}, false
		}
		y := p.y.place(s.Y[k])
		return curvePoint{x: p.x.place(s.X[k]), low: y, high: y, index: k}, true
	})
}

// band returns the band of a series, split into segments at its gaps. Each error bar is a segment of its own.
func (p plot) band(s Series) [][]curvePoint {
	return segments(len(s.Low), !s.HasBars(), func(k int) (curvePoint, bool) {
		isShown := p.y.axis.canShow(s.Low[k]) && p.y.axis.canShow(s.High[k]) && p.x.axis.canShow(s.X[k])
		isEmptyBar := s.HasBars() && s.Low[k] == s.High[k]
		if !isShown || isEmptyBar || !s.isMarked(k) {
			return curvePoint{}, false
		}
		return curvePoint{x: p.x.place(s.X[k]), low: p.y.place(s.Low[k]), high: p.y.place(s.High[k]), index: k}, true
	})
}

// segments collects the points from pointAt(0) to pointAt(n-1), and leaves a gap wherever pointAt returns false. If
// join is true, consecutive points form one segment. Otherwise each point is a segment of its own.
func segments(n int, join bool, pointAt func(k int) (curvePoint, bool)) [][]curvePoint {
	var all [][]curvePoint
	isOpen := false // the next point continues the last segment
	for k := range n {
		c, ok := pointAt(k)
		switch {
		case ok && isOpen:
			all[len(all)-1] = append(all[len(all)-1], c)
		case ok:
			all = append(all, []curvePoint{c})
		}
		isOpen = ok && join
	}
	return all
}

// farAway returns a point that is infinitely far from all points of a figure.
func farAway() point { return point{math.Inf(-1), 0} }

// thinOut removes each point of a line that is so close to the last kept point that it makes no visible difference.
func thinOut(line []point) []point {
	const near = 0.2
	last := farAway()
	return slices.DeleteFunc(line, func(at point) bool {
		if at.distance(last) < near {
			return true
		}
		last = at
		return false
	})
}

// drawBand returns the shapes for the intervals of a series: translucent areas, and error bars. A point without
// neighbors always has a bar.
func (p plot) drawBand(s Series, style curveStyle) []shape {
	all := p.drawHorizontalBars(s, style)
	for _, segment := range p.band(s) {
		if len(segment) == 1 {
			c := segment[0]
			all = append(all, p.drawBar(point{c.x, c.low}, point{c.x, c.high}, style))
			continue
		}

		// The outline runs forward along the upper bounds, and back along the lower bounds.
		corners := make([]point, 0, 2*len(segment))
		for _, c := range segment {
			corners = append(corners, p.on(point{c.x, c.high}))
		}
		for _, c := range slices.Backward(segment) {
			corners = append(corners, p.on(point{c.x, c.low}))
		}
		all = append(all, shape{
			class:  "band",
			paths:  [][]point{thinOut(corners)},
			closed: true,
			fill:   paint{style.color, bandOpacity},
		})
	}
	return all
}

// drawHorizontalBars returns the error bars for XLow and XHigh.
func (p plot) drawHorizontalBars(s Series, style curveStyle) (bars []shape) {
	for k := range s.XLow {
		isShown := p.x.axis.canShow(s.XLow[k]) && p.y.axis.canShow(s.Y[k])
		if isShown && s.XLow[k] < s.XHigh[k] && s.isMarked(k) {
			y := p.y.place(s.Y[k])
			left, right := p.x.place(s.XLow[k]), p.x.place(s.XHigh[k])
			bars = append(bars, p.drawBar(point{left, y}, point{right, y}, style))
		}
	}
	return bars
}

// drawBar returns an error bar between two places in the plot.
func (p plot) drawBar(low, high point, style curveStyle) shape {
	low, high = p.on(low), p.on(high)
	halfCap := point{5, 0}
	if low.x < high.x { // a horizontal bar has vertical caps
		halfCap = point{0, 5}
	}

	return shape{
		class: "bar",
		paths: [][]point{
			{low, high},
			{low.minus(halfCap), low.plus(halfCap)},
			{high.minus(halfCap), high.plus(halfCap)},
		},
		stroke: paint{style.color.mix(white(), 0.35), 1},
		width:  1.2,
	}
}

func (p plot) drawCurve(s Series, style curveStyle) shape {
	curve := shape{class: "curve", title: s.Name, stroke: paint{style.color, 1}, width: curveWidth, dash: style.dash}
	for _, segment := range p.curve(s) {
		if len(segment) == 1 { // drawMarks shows a point without neighbors
			continue
		}
		var line []point
		for _, at := range segment {
			line = append(line, p.on(at.middle()))
		}
		curve.paths = append(curve.paths, thinOut(line))
	}
	return curve
}

// asSteps returns a distribution function with the corners of its steps, from 0 at its first x until the end of the
// x axis.
func (p plot) asSteps(s Series) Series {
	if len(s.X) == 0 {
		return s
	}

	// Each value appears twice: where its step begins, and where it ends.
	doubled := func(values []float64) (corners []float64) {
		if values == nil {
			return nil
		}
		corners = []float64{0}
		for _, v := range values {
			corners = append(corners, v, v)
		}
		return corners
	}

	s.X = append(doubled(s.X)[1:], p.x.high)
	s.Y = doubled(s.Y)
	s.Low = doubled(s.Low)
	s.High = doubled(s.High)
	return s
}

const (
	markerRoom = 5.0  // all points get a marker if their mean distance is at least this
	markerGap  = 26.0 // the least distance between markers if there is no room for all
	sparseGap  = 90.0 // the least distance between markers that only help to tell curves apart
)

// drawMarks returns the markers of a series. If markPoints is true, it marks all points, or as many as there is room
// for. Otherwise it marks only the points without neighbors, and a few others if style.alwaysMarked is set.
func (p plot) drawMarks(s Series, style curveStyle, markPoints bool) []shape {
	minGap := 0.0
	switch {
	case s.Labels != nil: // each label needs its marker
	case !markPoints:
		minGap = sparseGap
	case p.width/float64(max(1, len(s.X))) < markerRoom:
		minGap = markerGap
	}

	var all []shape
	last := farAway() // the position of the last marker
	for _, segment := range p.curve(s) {
		isAlone := len(segment) == 1
		if !markPoints && !isAlone {
			if !style.alwaysMarked {
				continue
			}
			// Many curves meet at the start, so treat the first point as if it had a marker already.
			last = p.on(segment[0].middle())
		}

		for _, c := range segment {
			at := p.on(c.middle())
			hasRoom := isAlone || at.distance(last) >= minGap
			if hasRoom && s.isMarked(c.index) {
				last = at
				title := pointTitle(s.Name, s.X[c.index], s.Y[c.index])
				all = append(all, style.mark(at, title))
			}
		}
	}
	return all
}

func pointTitle(name string, x, y float64) string {
	title := fmt.Sprintf("(%s, %s)", strconv.FormatFloat(x, 'g', 6, 64), strconv.FormatFloat(y, 'g', 6, 64))
	if name != "" {
		return name + " " + title
	}
	return title
}
