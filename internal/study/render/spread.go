package render

import (
	"math"

	"gossip/internal/base/text"
)

// Delivery says how a node got a message.
type Delivery struct {
	From int // the ID of the peer that sent the message; 0 for the origin
	Hop  int
}

// showSpread colors each node by its hop, and also the link that delivered the message to the node. Nodes that the
// message did not reach are hollow.
func (s *scene) showSpread(in input) {
	s.edgeOpacity /= 2 // the ordinary edges fade, so that the colored edges stand out
	for i := range s.nodes {
		n := &s.nodes[i]
		d, reached := in.Deliveries[n.id]
		n.group = d.Hop
		n.color = s.hopColor(d.Hop)
		n.hollow = !reached
		if !reached {
			n.color = axisColor()
		}

		// The colored edge is drawn over the ordinary one. From is 0, which is no ID, if nobody sent the message.
		if from, ok := in.graph.Index(d.From); ok {
			s.edges = append(s.edges, edge{a: min(from, i), b: max(from, i), color: n.color})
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
