package render

import (
	"math"

	"gossip/internal/base/text"
)

// Delivery says how a node got a message.
type Delivery struct {
	From int // the peer that sent it; 0 for the origin
	Hop  int
}

// showSpread colors each node, and the link that brought it the message, by hop. Nodes without it are hollow.
func (s *scene) showSpread(in input) {
	s.edgeOpacity /= 2
	for i := range s.nodes {
		n := &s.nodes[i]
		d, reached := in.Deliveries[n.id]
		n.group, n.color, n.hollow = d.Hop, s.hopColor(d.Hop), !reached
		if !reached {
			n.color = axisColor()
		}
		if from, ok := in.graph.Index(d.From); ok {
			s.edges = append(s.edges, edge{a: min(from, i), b: max(from, i), color: n.color})
		}
	}
}

// hopColor returns the color for a hop. The scale is viridis, which all eyes can read, without its yellow,
// which is too pale on white.
func (s *scene) hopColor(hop int) RGB {
	scale := [4]RGB{{0x44, 0x01, 0x54}, {0x3E, 0x4A, 0x89}, {0x24, 0x86, 0x8E}, {0x7A, 0xD1, 0x51}}
	at, part := math.Modf(3 * float64(hop) / float64(max(s.lastHop, 1)))
	return scale[int(at)].mix(scale[min(int(at)+1, 3)], part)
}

// legend returns the words for the colors of hops, each after a square in that color.
func (s *scene) legend() (lines []line) {
	size, steps := s.subtitleSize(), min(s.lastHop, 7) // more do not fit
	title, subtitle := s.headings()
	at := point{margin + size, margin + title.height(1.5*s.titleSize) + subtitle.height(s.titleSize) + s.titleSize}
	for k := 0; k <= steps && steps > 0; k++ {
		hop, label := k*s.lastHop/steps, "origin"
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
