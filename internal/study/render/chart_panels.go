package render

import "slices"

// A Panel is a part of a chart with plots of its own, one below the other. All panels share the x axis and the legend,
// and their n-th plots share the y axis.
type Panel struct {
	Title string // may be empty
	Bands []Band // each has a row above the plots, and shades them
	Plots []Subplot
}

// A Band marks some intervals of the x axis.
type Band struct {
	Label     string
	Intervals [][2]float64
}

// A Subplot has the same series, by name and order, as the others of its chart.
type Subplot struct {
	Title  string
	Series []Series
}

const (
	subplotHeight    = 100.0 // in a chart without a Size
	bandBarHeight    = 5.0
	mostSubplotTicks = 4
)

// panelsHeight returns the height of all panels, given that of each plot, without the labels below the last one.
func (c Chart) panelsHeight(each float64) float64 {
	s := c.spacing()
	height := -s.subplotGap
	for n, p := range c.Panels {
		if p.Title != "" {
			height += s.panelTitle
		}
		height += s.band*float64(len(c.bandRows(n))) + (s.subplotTitle+each+s.subplotGap)*float64(len(p.Plots))
	}
	return height
}

// bandRows returns the bands that have a row in the n-th panel. A chart with a Size does not repeat those of the panel
// above.
func (c Chart) bandRows(n int) []Band {
	isSame := func(a, b Band) bool { return a.Label == b.Label && slices.Equal(a.Intervals, b.Intervals) }
	if c.isSized() && n > 0 && slices.EqualFunc(c.Panels[n].Bands, c.Panels[n-1].Bands, isSame) {
		return nil
	}
	return c.Panels[n].Bands
}

// subplotHeight returns the height of each plot of a panel.
func (l *chartLayout) subplotHeight() float64 {
	c := l.chart
	return (l.plot.height - c.panelsHeight(0)) / float64(len(c.Panels)*len(c.Panels[0].Plots))
}

// yScales returns the y axis of the plot, or those of the plots of a panel, which reach from 0 to at least 1.
func (l *chartLayout) yScales() (scales []scale) {
	c := l.chart
	if c.Panels == nil {
		return []scale{l.plot.y}
	}
	for i := range c.Panels[0].Plots {
		together := Chart{Y: c.Y, Series: []Series{{X: []float64{0, 1}, Y: []float64{0, 1}}}}
		for _, p := range c.Panels {
			together.Series = append(together.Series, p.Plots[i].Series...)
		}
		scales = append(scales, newYScale(together, ticksFor(l.subplotHeight(), mostSubplotTicks)))
	}
	return scales
}

// drawPanels fills the plot with the panels. In a chart with a Size, only the last plot has labels on its x axis.
func (l *chartLayout) drawPanels() {
	top, height, scales := l.plot.at.y, l.subplotHeight(), l.yScales()
	write := func(words line, baseline float64) {
		words.at = point{l.plot.at.x, baseline}
		l.figure.lines = append(l.figure.lines, l.measurer.cut(words, l.plot.width))
	}
	for n, p := range l.chart.Panels {
		if p.Title != "" {
			top += l.panelTitle
			write(line{text: p.Title, size: axisLabelSize, bold: true, color: titleColor()}, top-tickGap)
		}
		for _, band := range l.chart.bandRows(n) {
			top += l.band
			l.labelBand(band, top-bandBarHeight-tickGap)
			l.shade(band, top-bandBarHeight, top, 0.6)
		}
		for i, subplot := range p.Plots {
			top += l.subplotTitle
			write(line{text: subplot.Title, size: legendSize, color: titleColor()}, top-tickLength)
			for _, band := range p.Bands {
				l.shade(band, top, top+height, 0.07)
			}
			part := *l
			part.chart.Series, part.plot.at.y, part.plot.height, part.plot.y = subplot.Series, top, height, scales[i]
			part.plot.x.isUnlabeled = l.chart.isSized() && (n < len(l.chart.Panels)-1 || i < len(p.Plots)-1)
			part.drawAxes()
			part.drawSeries()
			top += height + l.subplotGap
		}
	}
}

// labelBand writes the label where the band begins, or as close to that as it fits.
func (l *chartLayout) labelBand(b Band, baseline float64) {
	p := l.plot
	label := l.measurer.cut(line{text: b.Label, size: captionSize, color: subtitleColor()}, p.width)
	label.at = point{p.at.x + min(p.x.place(b.Intervals[0][0])*p.width, p.width-l.measurer.width(label)), baseline}
	l.figure.lines = append(l.figure.lines, label)
}

// shade fills the intervals of a band between two heights. An instant is one unit wide.
func (l *chartLayout) shade(b Band, top, bottom, opacity float64) {
	area := shape{class: "interval", title: b.Label, closed: true, fill: paint{axisColor(), opacity}}
	at := func(x float64) float64 { return l.plot.on(point{l.plot.x.place(x), 0}).x }
	for _, interval := range b.Intervals {
		left := at(interval[0])
		right := max(at(interval[1]), left+1)
		area.paths = append(area.paths, []point{{left, top}, {right, top}, {right, bottom}, {left, bottom}})
	}
	l.figure.shapes = append(l.figure.shapes, area)
}
