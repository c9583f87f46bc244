package render

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/text"
)

// The sizes of text, in units.
const (
	chartTitleSize    = 15.0
	chartSubtitleSize = 11.5
	axisLabelSize     = 12.5
	tickSize          = 11.0
	legendSize        = 11.5
	captionSize       = 10.5
)

const (
	tickLength  = 5.0
	minorLength = 3.0
	tickGap     = 4.0 // between a tick and its label

	mostXTicks, mostYTicks = 10, 6
)

// A chartLayout holds what the parts of a figure need to know about each other.
type chartLayout struct {
	spacing
	chart    Chart
	measurer textMeasurer
	plot     plot
	legend   legend
	legendAt point // its upper left corner
	figure   *figure

	title, subtitle, xLabel, yLabel, caption paragraph
	textLeft, captionTop                     float64
}

// layOut places everything. It returns the figure, and the plot in it.
func layOut(c Chart) (*figure, plot, error) {
	m, err := newTextMeasurer()
	if err != nil {
		return nil, plot{}, err
	}
	l := fit(c, m)
	l.drawHeader()
	if c.Panels != nil {
		l.drawPanels()
	} else {
		l.drawAxes()
		l.drawSeries()
	}
	l.drawAxisLabels()
	l.legend.draw(l.figure, l.legendAt)
	l.figure.lines = append(l.figure.lines, l.caption.placed(point{l.textLeft, l.captionTop + captionSize})...)
	l.describe()
	return l.figure, l.plot, nil
}

// measure arranges the texts around a plot of the given size, and so finds the size of the figure.
func measure(c Chart, m textMeasurer, width, height float64) *chartLayout {
	l := &chartLayout{spacing: c.spacing(), chart: c, measurer: m, figure: &figure{warn: c.Warn},
		plot: plot{width: width, height: height,
			x: newXScale(c, mostXTicks), y: newYScale(c, ticksFor(height, mostYTicks))}}
	l.removeCrowdedTicks()
	l.measureWidth()
	l.measureHeight()
	return l
}

// ticksFor returns how many tick intervals fit on a y axis of the given height.
func ticksFor(height float64, most int) int { return min(most, max(2, int(height/(2*tickSize)))) }

// removeCrowdedTicks removes ticks of the x axis until their labels have room.
func (l *chartLayout) removeCrowdedTicks() {
	for most := mostXTicks - 1; most >= 2; most-- {
		room, last := true, 0.0
		for k, t := range l.plot.x.ticks {
			if t.label == "" {
				break // minor ticks come last
			}
			at, half := l.plot.x.place(t.at)*l.plot.width, l.measurer.labelWidth(t.label, tickSize)/2
			room = room && (k == 0 || at-half-last >= 1.2*tickSize)
			last = at + half
		}
		if room {
			return
		}
		l.plot.x.setTicks(most)
	}
}

// measureWidth sets the horizontal positions of the plot, the legend and the texts, and the width of the figure.
func (l *chartLayout) measureWidth() {
	p := &l.plot
	widest, beyond := 0.0, 0.0 // widest label of the y axis; how far labels of the x axis reach beyond it
	for _, y := range l.yScales() {
		for _, t := range y.ticks {
			widest = max(widest, l.measurer.labelWidth(t.label, tickSize))
		}
	}
	for _, t := range p.x.ticks {
		beyond = max(beyond, p.x.place(t.at)*p.width+l.measurer.labelWidth(t.label, tickSize)/2-p.width)
	}
	l.yLabel = l.measurer.wrap(line{text: l.chart.Y.Label, size: axisLabelSize, color: titleColor(),
		anchor: middle, upward: true}, p.height+2*(l.margin+topGap))
	p.at.x = l.margin + l.yLabel.height(l.labelGap+axisLabelSize) + widest + tickGap + tickLength
	right := p.at.x + p.width
	l.figure.width = right + max(l.margin+topGap, beyond+l.margin/2)

	l.textLeft = p.at.x
	if l.chart.isSized() { // the texts and the legend need the whole width
		l.textLeft, right = l.margin, l.figure.width-l.margin
	}
	l.legend = newLegend(l.chart, l.measurer, right-l.textLeft, p.height)
	if width, _ := l.legend.size(); l.legend.below {
		l.legendAt.x = min(p.at.x+(p.width-width)/2, right-width)
	} else if width > 0 {
		l.legendAt.x = right + max(1.5*l.margin, beyond+l.margin/2)
		l.figure.width = l.legendAt.x + width + l.margin
	}
}

// topGap is the padding above the plot, into which the highest tick label extends.
const topGap = 6.0

// measureHeight wraps the horizontal texts, and sets the vertical positions and the height of the figure.
func (l *chartLayout) measureHeight() {
	c, wrap, maxWidth := l.chart, l.measurer.wrap, l.figure.width-l.textLeft-l.margin
	l.title = wrap(line{text: c.Title, bold: true, size: chartTitleSize, color: titleColor()}, maxWidth)
	l.subtitle = l.measurer.wrapSubtitle(line{text: c.Subtitle, size: chartSubtitleSize, color: subtitleColor()},
		maxWidth)
	l.caption = wrap(line{text: c.Caption, size: captionSize, color: subtitleColor()}, maxWidth)
	l.xLabel = wrap(line{text: c.X.Label, size: axisLabelSize, color: titleColor(), anchor: middle}, l.plot.width)

	top := l.margin + topGap + l.title.height(1.5*chartTitleSize) + l.subtitle.height(1.6*chartSubtitleSize)
	bottom := top + l.plot.height + tickLength + tickGap + tickSize + l.xLabel.height(l.labelGap+axisLabelSize)
	l.plot.at.y, l.legendAt.y = top, top
	if _, height := l.legend.size(); l.legend.below {
		l.legendAt.y = bottom + l.legendGap
		bottom = l.legendAt.y + height
	}
	l.captionTop = bottom + l.labelGap
	l.figure.height = bottom + l.caption.height(l.labelGap+captionSize) + l.margin
}

func (l *chartLayout) drawHeader() {
	below := l.margin + l.title.height(1.5*chartTitleSize)
	l.figure.lines = slices.Concat(l.figure.lines, l.title.placed(point{l.textLeft, l.margin + 0.75*chartTitleSize}),
		l.subtitle.placed(point{l.textLeft, below + 0.75*chartSubtitleSize}))
}

// drawAxes draws the axes with their ticks, and a grid line at each tick with a label.
func (l *chartLayout) drawAxes() {
	p, f := l.plot, l.figure
	corner := p.on(point{0, 0})
	grid := shape{class: "grid", stroke: paint{gridColor(), 1}, width: 0.8}
	axis := shape{class: "axis", stroke: paint{axisColor(), 1}, width: 1,
		paths: [][]point{{p.on(point{0, 1}), corner, p.on(point{1, 0})}}}
	gap := shape{class: "break", stroke: paint{RGB{0xFF, 0xFF, 0xFF}, 1}, width: 2}
	text := line{size: tickSize, color: titleColor().mix(RGB{0xFF, 0xFF, 0xFF}, 0.15)}
	for _, side := range [...]struct {
		scale
		along, across point // the sides of the plot, from the corner
		outward       point // one unit
		label         point // from the axis
		anchor        anchor
	}{
		{p.x, point{p.width, 0}, point{0, -p.height}, point{0, 1},
			point{0, tickLength + tickGap + digitHeight*tickSize}, middle},
		{p.y, point{0, -p.height}, point{p.width, 0}, point{-1, 0},
			point{-tickLength - tickGap, digitHeight / 2 * tickSize}, end},
	} {
		for _, t := range side.ticks {
			at, length := corner.plus(side.along.times(side.place(t.at))), minorLength
			if t.label != "" {
				length = tickLength
				grid.paths = append(grid.paths, []point{at, at.plus(side.across)})
			}
			axis.paths = append(axis.paths, []point{at, at.plus(side.outward.times(length))})
			if text.anchor, text.at = side.anchor, at.plus(side.label); !side.isUnlabeled {
				f.lines = append(f.lines, l.measurer.label(t.label, text)...)
			}
		}
		if side.zero {
			at, out := corner.plus(side.along.times(breakPlace)), side.outward.times(minorLength)
			half := point{side.outward.y, side.outward.x}.times(2.5) // along the axis
			from, to := at.minus(half), at.plus(half)
			gap.paths = append(gap.paths, []point{from.between(at), at.between(to)})
			axis.paths = append(axis.paths, []point{from.minus(out), from.plus(out)},
				[]point{to.minus(out), to.plus(out)})
		}
	}
	f.shapes = append(f.shapes, grid, axis, gap)
}

func (l *chartLayout) drawAxisLabels() {
	below := tickLength + tickGap + tickSize + l.labelGap + 0.8*axisLabelSize
	l.figure.lines = slices.Concat(l.figure.lines,
		l.xLabel.placed(l.plot.on(point{0.5, 0}).plus(point{0, below})),
		l.yLabel.placed(point{l.margin + 0.8*axisLabelSize, l.plot.on(point{0, 0.5}).y}))
}

// drawSeries draws all bands, then all curves, then all markers, so that no band covers a curve.
func (l *chartLayout) drawSeries() {
	var bands, curves, marks []shape
	for i, s := range l.chart.Series {
		style := l.chart.style(i)
		bands = append(bands, l.plot.drawBand(s, style)...)
		curves = append(curves, l.plot.drawCurve(s, style))
		marks = append(marks, l.plot.drawMarks(s, style, l.chart.Points)...)
	}
	l.figure.shapes = slices.Concat(l.figure.shapes, bands, curves, marks)
}

// describe sets the name and the summary of the figure.
func (l *chartLayout) describe() {
	var names []string
	for i, s := range l.chart.Series {
		name := s.Name
		if name == "" {
			name = fmt.Sprintf("series %d", i+1)
		}
		names = append(names, name)
	}
	axis := func(name string, s scale) string {
		description := name + " axis"
		if strings.TrimSpace(s.axis.Label) != "" {
			description += " (" + s.axis.Label + ")"
		}
		if s.axis.Log {
			description += ", logarithmic,"
		}
		if s.zero {
			description += " with 0 and"
		}
		if marks := s.axis.Marks; marks != nil {
			return description + " from " + marks[0].Label + " to " + marks[len(marks)-1].Label
		}
		unit := 1.0
		if s.axis.Percent {
			unit = 100
		}
		return description + fmt.Sprintf(" from %.6g to %.6g", unit*s.low, unit*s.high)
	}
	l.figure.name = cmp.Or(strings.TrimSpace(l.chart.Title), "Chart")
	l.figure.summary = fmt.Sprintf("A chart of %s: %s. %s; %s.", text.Amount(len(names), "curve"),
		strings.Join(names, ", "), axis("x", l.plot.x), axis("y", l.plot.y))
}
