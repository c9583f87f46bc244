package render

import (
	"math"
	"slices"
	"strconv"

	"gossip/topology"
)

const (
	margin         = 28.0 // the space around the picture
	maxCanvasWidth = 1600

	// The radius of a node is the least of the three bounds below. The mean spacing is the side of one square if the
	// canvas is divided into as many squares as there are nodes. A hub takes several squares.
	maxRadius    = 19.0
	nodeShare    = 0.36 // a fraction of the smallest distance between two nodes; it keeps circles apart
	spacingShare = 0.17 // a fraction of the mean spacing; it keeps edges visible

	// minRadius overrides these bounds. It keeps the nodes of a very large graph visible, even if some then overlap.
	minRadius = 1.0

	// maxAspect and minAspect bound the ratio of the picture's height to its width.
	maxAspect, minAspect = 1.05, 0.16

	// maxScale is the largest length of one unit of a layout, which is about the distance between two neighbors. It
	// keeps a network of two nodes from spanning the whole canvas.
	maxScale = 240.0
)

// fit sets the size of the canvas and scales the points to it, with the same factor for both axes. The
// width grows with the number of nodes; the height depends on the picture.
func (s *scene) fit(points []point) []point {
	s.width = math.Round(min(maxCanvasWidth, 560+20*math.Sqrt(float64(len(points)))))
	if s.named {
		s.width = math.Round(min(maxCanvasWidth, namedCanvas*s.width))
	}
	titleScale := min(1.8, max(0.7, s.width/640)) // the title grows with the canvas
	s.titleSize = 17 * titleScale

	// The centers of the nodes get an area below the header.
	border := margin + maxRadius
	top := border + s.headerBottom()
	areaWidth := s.width - 2*border
	if s.named {
		areaWidth -= 2 * nameMargin
	}

	low, high := bounds(points)
	extent := high.minus(low)
	areaHeight, scale := areaWidth*0.3, 1.0 // the values for a single node
	if extent.x > 0 || extent.y > 0 {
		const tiny = 1e-9 // avoids a division by 0 if all points are in one row or one column
		aspect := extent.y / max(extent.x, tiny)
		areaHeight = areaWidth * min(maxAspect, max(minAspect, aspect))

		scaleByWidth := areaWidth / max(extent.x, tiny)
		scaleByHeight := areaHeight / max(extent.y, tiny)
		scale = min(maxScale, scaleByWidth, scaleByHeight)
	}
	s.height = math.Round(top + areaHeight + border)

	pointsCenter := low.between(high)
	areaCenter := point{s.width / 2, (top + s.height - border) / 2}
	placed := make([]point, len(points))
	for i, p := range points {
		placed[i] = areaCenter.plus(p.minus(pointsCenter).times(scale))
	}
	return placed
}

// baseRadius returns the radius of a node before growHubs.
func (s *scene) baseRadius(g *topology.Graph, points []point) float64 {
	squares := 0.0
	for _, factor := range growthFactors(g) {
		squares += factor * factor
	}
	spacing := math.Sqrt(s.width * s.height / squares)

	radius := min(maxRadius, nodeShare*minDistance(points), spacingShare*spacing)
	if s.named {
		radius = min(radius, namedRadius)
	}
	return max(minRadius, radius)
}

// styleEdges makes the edges thinner and paler the denser they are. Thin lines stay apart where there is room, and
// a low opacity keeps a dense picture from turning black.
func (s *scene) styleEdges(points []point) {
	length := 0.0
	for _, e := range s.edges {
		length += points[e.a].distance(points[e.b])
	}
	density := length / (s.width * s.height) // 1/density is the mean distance between two lines

	// The least width is 1.1 for 8 nodes, and 0.1 less for each doubling of the nodes.
	doublings := math.Log2(float64(len(points)) / 8)
	thinnest := max(0.6, 1.1-0.1*doublings)
	wantedWidth := 0.035 / max(density, 1e-9) // with this width, the edges cover 3.5 % of the canvas
	s.edgeWidth = min(1.8, max(thinnest, wantedWidth))

	coverage := max(density*s.edgeWidth, 1e-9) // about the fraction of the canvas that edges cover
	wantedOpacity := 0.24 * math.Pow(coverage, -0.6)
	s.edgeOpacity = min(0.75, max(0.05, wantedOpacity))
}

// brokenDash is the length of the dashes of a broken edge, and of the gaps between them.
const brokenDash = 4.0

// brokenOpacity returns the opacity of the edges of nodes that are down.
func (s *scene) brokenOpacity() float64 { return s.edgeOpacity / 2 }

// boldWidth returns the width of the edges over which a node first received the message.
func (s *scene) boldWidth() float64 { return 2.5 * s.edgeWidth }

const (
	// digitWidth and digitHeight are the size of a digit, relative to the font size. They are the same in Helvetica,
	// Arial and Liberation Sans.
	digitWidth  = 0.556
	digitHeight = 0.72

	// The bounds of the font size of node labels.
	minFontSize = 7.0
	maxFontSize = 15.0
)

// labelSize returns the font size with which every label fits into its circle, or 0 if that is too small to
// read.
func (s *scene) labelSize() float64 {
	size := maxFontSize
	for _, n := range s.nodes {
		// The corners of the label may reach 90 % of the radius. width and halfDiagonal are for a font size of 1.
		width := digitWidth * float64(len(strconv.Itoa(n.id)))
		halfDiagonal := math.Hypot(width, digitHeight) / 2
		size = min(size, 0.9*n.radius/halfDiagonal)
	}
	if size < minFontSize {
		return 0
	}
	return size
}

// header returns the lines of the title, the subtitle and the legend, from the top. If all are blank, it returns
// one empty line, because headerBottom needs a last line.
func (s *scene) header() []line {
	title, subtitle := s.headings()
	titleAt := point{margin, margin + 0.75*s.titleSize}
	subtitleAt := titleAt.plus(point{0, title.height(1.6 * s.subtitleSize())})

	lines := slices.Concat(title.placed(titleAt), subtitle.placed(subtitleAt), s.legend())
	if len(lines) == 0 {
		return []line{{class: "title", size: s.titleSize}}
	}
	return lines
}

// headerBottom returns the baseline of the last line of the header.
func (s *scene) headerBottom() float64 {
	header := s.header()
	return header[len(header)-1].at.y
}

func (s *scene) subtitleSize() float64 { return 0.7 * s.titleSize }

// wrappedHeadings caches the result of scene.headings.
type wrappedHeadings struct {
	title, subtitle paragraph
	source          string // the subtitle before wrapping; the cache is stale if scene.subtitle differs
}

// headings returns the title and the subtitle, wrapped to the width of the canvas.
func (s *scene) headings() (title, subtitle paragraph) {
	if s.wrapped != nil && s.wrapped.source == s.subtitle {
		return s.wrapped.title, s.wrapped.subtitle
	}

	m, err := newTextMeasurer()
	if err != nil { // impossible: the fonts are part of the program
		panic(err)
	}

	maxWidth := s.width - 2*margin
	titleLine := line{class: "title", text: s.name, bold: true, size: s.titleSize, color: titleColor()}
	subtitleLine := line{class: "subtitle", text: s.subtitle, size: s.subtitleSize(), color: subtitleColor()}
	title = m.wrap(titleLine, maxWidth)
	subtitle = m.wrapSubtitle(subtitleLine, maxWidth)
	s.wrapped = &wrappedHeadings{title: title, subtitle: subtitle, source: s.subtitle}
	return title, subtitle
}
