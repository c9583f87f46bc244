package render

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
	panelTitleHeight                              = 24.0
	bandHeight, bandBarHeight                     = 22.0, 5.0
	subplotTitleHeight, subplotHeight, subplotGap = 22.0, 100.0, 24.0
	mostSubplotTicks                              = 4
)

// panelsHeight returns the height of all panels, without the labels below the last plot.
func (c Chart) panelsHeight() float64 {
	height := -subplotGap
	for _, p := range c.Panels {
		if p.Title != "" {
			height += panelTitleHeight
		}
		height += bandHeight*float64(len(p.Bands)) + (subplotTitleHeight+subplotHeight+subplotGap)*float64(len(p.Plots))
	}
	return height
}

// subplotScales returns the y axes of the plots of a panel. They reach from 0 to at least 1.
func (c Chart) subplotScales() (scales []scale) {
	if c.Panels == nil {
		return nil
	}
	for i := range c.Panels[0].Plots {
		together := Chart{Y: c.Y, Series: []Series{{X: []float64{0, 1}, Y: []float64{0, 1}}}}
		for _, p := range c.Panels {
			together.Series = append(together.Series, p.Plots[i].Series...)
		}
		scales = append(scales, newYScale(together, mostSubplotTicks))
	}
	return scales
}

// drawPanels fills the plot with the panels.
func (l *chartLayout) drawPanels() {
	top, scales := l.plot.at.y, l.chart.subplotScales()
	write := func(words line, baseline float64) {
		words.at = point{l.plot.at.x, baseline}
		l.figure.lines = append(l.figure.lines, l.measurer.cut(words, l.plot.width))
	}
	for _, p := range l.chart.Panels {
		if p.Title != "" {
			top += panelTitleHeight
			write(line{text: p.Title, size: axisLabelSize, bold: true, color: titleColor()}, top-tickGap)
		}
		for _, band := range p.Bands {
			top += bandHeight
			l.labelBand(band, top-bandBarHeight-tickGap)
			l.shade(band, top-bandBarHeight, top, 0.6)
		}
		for i, subplot := range p.Plots {
			top += subplotTitleHeight
			write(line{text: subplot.Title, size: legendSize, color: titleColor()}, top-tickLength)
			for _, band := range p.Bands {
				l.shade(band, top, top+subplotHeight, 0.07)
			}
			part := *l
			part.chart.Series, part.plot.at.y, part.plot.height, part.plot.y = subplot.Series, top, subplotHeight, scales[i]
			part.drawAxes()
			part.drawSeries()
			top += subplotHeight + subplotGap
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
