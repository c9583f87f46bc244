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

// on converts a place, from 0 to 1 on either axis, to a point of the figure.
func (p plot) on(place point) point {
	return point{p.at.x + place.x*p.width, p.at.y + (1-place.y)*p.height}
}

// A curvePoint is one point of a curve, or of a band from low to high. All are places on the axes, from 0
// to 1.
type curvePoint struct {
	x, low, high float64
	index        int // in the series
}

func (c curvePoint) middle() point { return point{c.x, (c.low + c.high) / 2} }

// curve returns the points of a series, in segments between which there are gaps.
func (p plot) curve(s Series) [][]curvePoint {
	return segments(len(s.X), !s.Apart, func(k int) (curvePoint, bool) {
		if !p.x.axis.canShow(s.X[k]) || !p.y.axis.canShow(s.Y[k]) {
			return curvePoint{}, false
		}
		y := p.y.place(s.Y[k])
		return curvePoint{p.x.place(s.X[k]), y, y, k}, true
	})
}

// band is curve for the band of a series. Points apart have none.
func (p plot) band(s Series) [][]curvePoint {
	return segments(len(s.Low), true, func(k int) (curvePoint, bool) {
		inside := p.y.axis.canShow(s.Low[k]) && p.y.axis.canShow(s.High[k])
		if s.Apart || !inside || !p.x.axis.canShow(s.X[k]) {
			return curvePoint{}, false
		}
		return curvePoint{p.x.place(s.X[k]), p.y.place(s.Low[k]), p.y.place(s.High[k]), k}, true
	})
}

// segments calls of(k) for k from 0 to n-1. If join is set, it joins consecutive points; there is a gap where
// of returns false.
func segments(n int, join bool, of func(k int) (curvePoint, bool)) [][]curvePoint {
	var all [][]curvePoint
	joined := false
	for k := range n {
		c, ok := of(k)
		switch {
		case ok && joined:
			all[len(all)-1] = append(all[len(all)-1], c)
		case ok:
			all = append(all, []curvePoint{c})
		}
		joined = ok && join
	}
	return all
}

// thinOut removes points of a line that are too close to the last one to be seen.
func thinOut(line []point) []point {
	const near = 0.2
	last := point{math.Inf(-1), 0}
	return slices.DeleteFunc(line, func(at point) bool {
		if at.distance(last) < near {
			return true
		}
		last = at
		return false
	})
}

// drawBand returns the band of a series: translucent areas, and an error bar for each single point.
func (p plot) drawBand(s Series, style curveStyle) []shape {
	var all []shape
	for k := range s.Low {
		if y := p.y.place(s.Y[k]); s.Apart && s.Low[k] < s.High[k] {
			all = append(all, p.drawBar(point{p.x.place(s.Low[k]), y}, point{p.x.place(s.High[k]), y}, style))
		}
	}
	for _, segment := range p.band(s) {
		if c := segment[0]; len(segment) == 1 {
			all = append(all, p.drawBar(point{c.x, c.low}, point{c.x, c.high}, style))
			continue
		}
		corners := make([]point, 0, 2*len(segment))
		for _, c := range segment {
			corners = append(corners, p.on(point{c.x, c.high}))
		}
		for _, c := range slices.Backward(segment) {
			corners = append(corners, p.on(point{c.x, c.low}))
		}
		all = append(all, shape{class: "band", paths: [][]point{thinOut(corners)}, closed: true,
			fill: paint{style.color, bandOpacity}})
	}
	return all
}

// drawBar returns an error bar between two places.
func (p plot) drawBar(low, high point, style curveStyle) shape {
	low, high = p.on(low), p.on(high)
	half := point{5, 0} // of the caps
	if low.x < high.x {
		half = point{0, 5}
	}
	return shape{class: "bar", stroke: paint{style.color.mix(RGB{0xFF, 0xFF, 0xFF}, 0.35), 1}, width: 1.2,
		paths: [][]point{{low, high}, {low.minus(half), low.plus(half)}, {high.minus(half), high.plus(half)}}}
}

func (p plot) drawCurve(s Series, style curveStyle) shape {
	curve := shape{class: "curve", title: s.Name, stroke: paint{style.color, 1}, width: curveWidth,
		dash: style.dash}
	for _, segment := range p.curve(s) {
		if len(segment) == 1 {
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

const (
	// If the mean distance of the points is at least markerRoom, all are marked; otherwise markers are at
	// least markerGap apart. Where markers only help to tell curves apart, they are at least sparseGap
	// apart.
	markerRoom, markerGap, sparseGap = 5.0, 26.0, 90.0
)

// drawMarks returns the markers of a series. If points is set, they mark all points, or as many as there is
// room for. Otherwise they mark only single points, and a few others if the style needs them.
func (p plot) drawMarks(s Series, style curveStyle, points bool) []shape {
	apart := 0.0
	switch {
	case !points:
		apart = sparseGap
	case p.width/float64(max(1, len(s.X))) < markerRoom:
		apart = markerGap
	}
	var all []shape
	last := point{math.Inf(-1), 0}
	for _, segment := range p.curve(s) {
		alone := len(segment) == 1
		if !points && !alone {
			if !style.sparse {
				continue
			}
			last = p.on(segment[0].middle()) // no marker at the start, where many curves meet
		}
		for _, at := range segment {
			place := p.on(at.middle())
			if alone || place.distance(last) >= apart {
				last = place
				all = append(all, style.mark(place, pointTitle(s.Name, s.X[at.index], s.Y[at.index])))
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
