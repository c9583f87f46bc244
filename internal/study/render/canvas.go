package render

import (
	"math"
	"slices"
	"strconv"

	"gossip/topology"
)

const (
	margin = 28.0 // around the picture

	// maxRadius is the radius of a node if there is room. Otherwise it is at most nodeShare of the smallest
	// distance, which keeps circles apart, and spacingShare of the mean distance, which keeps edges
	// visible.
	maxRadius    = 19.0
	nodeShare    = 0.36
	spacingShare = 0.17

	// maxAspect and minAspect bound the ratio of the picture's height to its width.
	maxAspect, minAspect = 1.05, 0.16

	// maxScale is the largest distance between two neighbors: two nodes need not stand at opposite ends of
	// the canvas.
	maxScale = 240.0
)

// fit sets the size of the canvas and scales the points to it, with the same factor for both axes. The
// width grows with the number of nodes; the height depends on the picture.
func (s *scene) fit(points []point) []point {
	s.width = math.Round(min(1600, 560+20*math.Sqrt(float64(len(points)))))
	if s.named {
		s.width = math.Round(min(1600, namedCanvas*s.width))
	}
	s.titleSize = 17 * min(1.8, max(0.7, s.width/640))
	border := margin + maxRadius
	header := s.header()
	top := border + header[len(header)-1].at.y
	low, high := bounds(points)
	extent := high.minus(low)
	across := s.width - 2*border
	if s.named {
		across -= 2 * nameMargin
	}
	down, scale := across*0.3, 1.0 // for a single node
	if extent.x > 0 || extent.y > 0 {
		down = across * min(maxAspect, max(minAspect, extent.y/max(extent.x, 1e-9)))
		scale = min(maxScale, across/max(extent.x, 1e-9), down/max(extent.y, 1e-9))
	}
	s.height = math.Round(top + down + border)

	middle, center := low.between(high), point{s.width / 2, (top + s.height - border) / 2}
	placed := make([]point, len(points))
	for i, p := range points {
		placed[i] = center.plus(p.minus(middle).times(scale))
	}
	return placed
}

// baseRadius returns the radius of a node before growHubs.
func (s *scene) baseRadius(points []point) float64 {
	area := s.width * s.height
	spacing := math.Sqrt(area / float64(len(points)))
	if s.named {
		return min(namedRadius, nodeShare*minDistance(points), spacingShare*spacing)
	}
	return min(maxRadius, nodeShare*minDistance(points), spacingShare*spacing)
}

// growHubs gives each node an area that grows with its degree, within bounds and as far as nearby nodes
// leave room.
func (s *scene) growHubs(g *topology.Graph, points []point) {
	mean := 2 * float64(g.EdgeCount()) / float64(g.Len())
	base := s.nodes[0].radius
	grid := newPointGrid(points, 5*base)
	for i := range s.nodes {
		n := &s.nodes[i]
		n.radius = base * min(1.9, max(0.85, math.Sqrt(float64(g.Degree(i))/max(mean, 1))))
		grid.near(n.at, func(j int) {
			if j != i {
				n.radius = min(n.radius, 0.46*n.at.distance(points[j]))
			}
		})
	}
}

// styleEdges makes edges thinner and paler if there are many. The width separates lines where there is
// room; the opacity keeps a dense picture from turning black.
func (s *scene) styleEdges(points []point) {
	length := 0.0
	for _, e := range s.edges {
		length += points[e.a].distance(points[e.b])
	}
	density := length / (s.width * s.height) // 1/density is the mean distance between two lines
	thinnest := max(0.6, 1.1-0.1*math.Log2(float64(len(points))/8))
	s.edgeWidth = min(1.8, max(thinnest, 0.035/max(density, 1e-9)))
	coverage := max(density*s.edgeWidth, 1e-9)
	s.edgeOpacity = min(0.75, max(0.05, 0.24*math.Pow(coverage, -0.6)))
}

// boldWidth is the width of the edges that brought nodes a message.
func (s *scene) boldWidth() float64 { return 2.5 * s.edgeWidth }

// digitWidth and digitHeight measure a digit of Helvetica, Arial and Liberation Sans alike, in the
// font size.
const (
	digitWidth  = 0.556
	digitHeight = 0.72
	minFontSize = 7.0
	maxFontSize = 15.0
)

// labelSize returns the font size with which every label fits into its circle, or 0 if that is too small to
// read.
func (s *scene) labelSize() float64 {
	size := maxFontSize
	for _, n := range s.nodes {
		half := math.Hypot(digitWidth*float64(len(strconv.Itoa(n.id))), digitHeight) / 2
		size = min(size, 0.9*n.radius/half)
	}
	if size < minFontSize {
		return 0
	}
	return size
}

// header returns the lines of the title, the subtitle and the legend, from the top. There is at least one.
func (s *scene) header() []line {
	title, subtitle := s.headings()
	at := point{margin, margin + 0.75*s.titleSize}
	below := at.plus(point{0, title.height(1.6 * s.subtitleSize())})
	lines := slices.Concat(title.placed(at), subtitle.placed(below), s.legend())
	if len(lines) == 0 {
		return []line{{class: "title", size: s.titleSize}}
	}
	return lines
}

func (s *scene) subtitleSize() float64 { return 0.7 * s.titleSize }

// wrappedHeadings keeps the result of scene.headings, and the subtitle that it is for.
type wrappedHeadings struct {
	title, subtitle paragraph
	source          string
}

// headings returns the title and the subtitle, wrapped to the width of the canvas.
func (s *scene) headings() (title, subtitle paragraph) {
	if s.wrapped == nil || s.wrapped.source != s.subtitle {
		m, err := newTextMeasurer()
		if err != nil { // impossible: the fonts are part of the program
			panic(err)
		}
		maxWidth := s.width - 2*margin
		s.wrapped = &wrappedHeadings{source: s.subtitle,
			title: m.wrap(line{class: "title", text: s.name, bold: true, size: s.titleSize,
				color: titleColor()}, maxWidth),
			subtitle: m.wrapSubtitle(line{class: "subtitle", text: s.subtitle, size: s.subtitleSize(),
				color: subtitleColor()}, maxWidth),
		}
	}
	return s.wrapped.title, s.wrapped.subtitle
}
