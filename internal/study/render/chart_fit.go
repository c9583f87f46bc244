package render

// This file decides how large the plot of a chart is.

// spacing has the distances of a chart, in units.
type spacing struct {
	margin   float64 // around the chart
	labelGap float64 // between tick labels and the label of their axis

	legendGap float64 // above a legend that is below the plot

	sampleGap, columnGap, rowHeight float64 // in the legend

	// The rows of a panel; subplotGap is below each of its plots.
	panelTitle, band, subplotTitle, subplotGap float64
}

// spacing is tight in a chart with a Size, because the page around it has its own margins.
func (c Chart) spacing() spacing {
	if c.isSized() {
		return spacing{margin: 2, labelGap: 4, legendGap: 4, sampleGap: 4, columnGap: 10, rowHeight: 14,
			panelTitle: 17, band: 18, subplotTitle: 17, subplotGap: 5}
	}
	return spacing{margin: 16, labelGap: 9, legendGap: 11.2, sampleGap: 8, columnGap: 20, rowHeight: 18,
		panelTitle: 24, band: 22, subplotTitle: 22, subplotGap: 24}
}

func (c Chart) isSized() bool { return c.Size != Size{} }

const (
	// The size of the plot in a chart without a Size; names on the y axis may make it higher.
	plotWidth, plotHeight = 520.0, 310.0

	minPlotWidth = 50.0
	minShare     = 0.3 // of the usual height, for the plot or for each plot of a panel
)

// plotHeightAt returns the height of the plot if its curves get a share of their usual height.
func (c Chart) plotHeightAt(share float64) float64 {
	if c.Panels != nil {
		return c.panelsHeight(share * subplotHeight)
	}
	return max(share*plotHeight, 1.4*tickSize*float64(len(c.Y.Names)))
}

// fit sizes the plot so that the figure has the chart's Size. The figure is larger if the plot would fall below its
// minimum size.
func fit(c Chart, m textMeasurer) *chartLayout {
	if !c.isSized() {
		return measure(c, m, plotWidth, c.plotHeightAt(1))
	}
	const freeSteps, slack = 3, 1e-6
	wantedWidth, wantedHeight := c.Size.inUnits()
	width, height := wantedWidth, wantedHeight
	for step := 0; ; step++ { // the ticks and the line breaks depend on the size of the plot
		l := measure(c, m, width, height)
		nextWidth := max(minPlotWidth, width+wantedWidth-l.figure.width)
		nextHeight := max(c.plotHeightAt(minShare), height+wantedHeight-l.figure.height)
		if step >= freeSteps { // from now on the plot only shrinks, so that the search ends
			if nextWidth > width-slack && nextHeight > height-slack {
				l.figure.width, l.figure.height = max(l.figure.width, wantedWidth), max(l.figure.height, wantedHeight)
				return l
			}
			nextWidth, nextHeight = min(width, nextWidth), min(height, nextHeight)
		}
		width, height = nextWidth, nextHeight
	}
}

// IsCrowded reports whether the Size leaves the curves less than two thirds of their usual height.
func (c Chart) IsCrowded() bool {
	m, err := newTextMeasurer()
	return err == nil && c.check() == nil && fit(c, m).plot.height < c.plotHeightAt(2.0/3)
}
