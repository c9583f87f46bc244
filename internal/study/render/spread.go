package render

import (
	"math"

	"gossip/internal/base/text"
)

// Delivery says how a node got a message.
type Delivery struct {
	Path       []int // the IDs of the nodes from the origin to the node; nil if they are unknown
	IsInferred bool  // the node no longer reports the copy, and is drawn dashed
}

func (d Delivery) hop() int { return len(d.Path) - 1 }

// lastHopOf returns the largest hop of any delivery.
func lastHopOf(deliveries map[int]Delivery) (last int) {
	for _, d := range deliveries {
		last = max(last, d.hop())
	}
	return last
}

// showSpread colors each node by its hop, and also the links of its path. Nodes that the message did not reach are
// hollow.
func (s *scene) showSpread(in input) {
	s.edgeOpacity /= 2 // the ordinary edges fade, so that the colored edges stand out

	// colorLink adds a colored edge from path[hop-1] to path[hop], unless that link has one already.
	isColored := make(map[[2]int]bool)
	colorLink := func(path []int, hop int) {
		from, hasFrom := in.graph.Index(path[hop-1])
		to, hasTo := in.graph.Index(path[hop])
		a, b := min(from, to), max(from, to)
		if hasFrom && hasTo && !isColored[[2]int{a, b}] {
			isColored[[2]int{a, b}] = true
			s.edges = append(s.edges, edge{a: a, b: b, color: s.hopColor(hop)})
		}
	}

	for i := range s.nodes {
		n := &s.nodes[i]
		d, isReached := in.Deliveries[n.id]
		n.hollow = !isReached || d.IsInferred
		n.isDashed = d.IsInferred
		if !isReached {
			n.group = 0
			n.color = axisColor()
			continue
		}
		if d.Path == nil {
			n.group = s.lastHop + 1 // in SVG, the dashed nodes of a group share one color
			n.color = axisColor()
			continue
		}

		n.group = d.hop()
		n.color = s.hopColor(d.hop())
		if d.hop() > 0 {
			colorLink(d.Path, d.hop())
		}
	}

	// A path need not continue that of its sender, for example if the sender has forwarded only a part of the message.
	for _, n := range s.nodes {
		d := in.Deliveries[n.id]
		for hop := 1; hop < d.hop(); hop++ {
			colorLink(d.Path, hop)
		}
	}
}

// hopColor returns the color for a hop. The scale is viridis, which people with color blindness can read too. It
// goes from light at the origin to dark, as in the web UI. Its yellow end is left out, because it is too pale on white.
func (s *scene) hopColor(hop int) RGB {
	stops := [...]RGB{{0x7A, 0xD1, 0x51}, {0x24, 0x86, 0x8E}, {0x3E, 0x4A, 0x89}, {0x44, 0x01, 0x54}}
	const lastStop = len(stops) - 1

	// The hops from 0 to lastHop are spread evenly over the stops. Between two stops, their colors are mixed.
	position := float64(lastStop) * float64(hop) / float64(max(s.lastHop, 1))
	whole, fraction := math.Modf(position)
	from := int(whole)
	to := min(from+1, lastStop)
	return stops[from].mix(stops[to], fraction)
}

// legend returns the legend of the hop colors: for some evenly spaced hops, a square in the hop's color and a label.
func (s *scene) legend() (lines []line) {
	const maxSteps = 7 // more do not fit into the row
	steps := min(s.lastHop, maxSteps)
	if steps <= 0 {
		return nil
	}

	size := s.subtitleSize()
	title, subtitle := s.headings()
	baseline := margin + title.height(1.5*s.titleSize) + subtitle.height(s.titleSize) + s.titleSize
	at := point{margin + size, baseline}
	for k := range steps + 1 {
		hop := k * s.lastHop / steps
		label := "origin"
		if hop > 0 {
			label = text.Amount(hop, "hop")
		}

		lines = append(lines,
			line{text: "■", at: at, anchor: end, size: 1.4 * size, color: s.hopColor(hop)},
			line{text: label, at: at.plus(point{0.3 * size, 0}), size: size, color: titleColor()})
		at.x += 6 * size
	}
	return lines
}
