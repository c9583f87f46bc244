package render

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
	"gossip/topology"
)

// A scene is the drawing of a network, with all positions and sizes.
type scene struct {
	page
	subtitle  string // below the title, which is page.name
	titleSize float64
	wrapped   *wrappedHeadings

	edges       []edge
	edgeWidth   float64
	edgeOpacity float64

	nodes    []node
	fontSize float64 // of the labels; 0 if there are none
	lastHop  int     // see Options

	named bool // some nodes have names
	names []placedName
}

// A node is one circle.
type node struct {
	id     int
	name   string // may be empty
	at     point
	radius float64
	group  int
	color  RGB
	hollow bool
	peers  string // "3 peers: 1, 4, 9"
}

// An edge joins two nodes, given by index. It is straight, or a quadratic Bézier curve with a control
// point.
type edge struct {
	a, b    int
	bent    bool
	control point
	color   RGB // of an edge that brought a node its message; zero: edgeColor
}

func newScene(in input) *scene {
	g, l := in.graph, choose(in)
	s := &scene{edges: sample(g, in.Seed), lastHop: in.LastHop, named: in.Names != nil}
	s.name = cmp.Or(in.Title, "Gossip network")
	s.describe(in, l)

	points := s.fit(l.place(in))
	base := s.baseRadius(points)
	s.nodes = make([]node, g.Len())
	for i := range s.nodes {
		id := g.ID(i)
		group := NodeGroup(id)
		if in.Groups != nil {
			group = NodeGroup(id, in.Groups[i])
		}
		s.nodes[i] = node{id: id, at: points[i], radius: base, group: group, color: Color(group),
			peers: peerList(in, i)}
		if s.named {
			s.nodes[i].name = in.Names[i]
		}
	}
	for _, id := range in.Hollow {
		if i, ok := g.Index(id); ok {
			s.nodes[i].hollow = true
		}
	}
	if l.sized {
		s.growHubs(in.graph, points)
	}
	s.styleEdges(points)
	if in.Deliveries != nil {
		s.showSpread(in)
	}
	s.bendEdges(points)
	s.fontSize = s.labelSize()
	return s
}

// maxEdges is the largest number of edges in a drawing. More would look uniformly gray, and the complete
// graph of 1,000 nodes would make an SVG of 50 MB.
const maxEdges = 20_000

// sample returns the edges to draw: all, or a uniformly random choice of maxEdges (Knuth, The Art of
// Computer Programming, volume 2, 3.4.2, algorithm S). The same seed gives the same choice.
func sample(g *topology.Graph, seed uint64) []edge {
	left := g.EdgeCount()
	need := min(left, maxEdges)
	edges := make([]edge, 0, need)
	rng := rand.New(rand.NewPCG(seed, uint64(left)))
	for i := range g.Len() {
		for j := range g.Neighbors(i).All() {
			if j < i {
				continue
			}
			if need == left || rng.IntN(left) < need {
				edges = append(edges, edge{a: i, b: j})
				need--
			}
			left--
		}
	}
	return edges
}

// describe writes the subtitle and the summary. They say if edges were left out.
func (s *scene) describe(in input, l layout) {
	g := in.graph
	s.subtitle = text.Amount(g.Len(), "node") + ", " + text.Amount(g.EdgeCount(), "edge")
	if drawn := len(s.edges); drawn < g.EdgeCount() {
		s.subtitle += fmt.Sprintf(" (%d of them drawn, a random sample)", drawn)
	}
	s.summary = "A network of " + s.subtitle + ". Layout: " + l.name + "."
	s.subtitle = cmp.Or(in.Subtitle, s.subtitle)
}

const maxListed = 30 // peers in the title of a node

// peerList returns a text such as "3 peers: 1, 4, 9". It names at most maxListed.
func peerList(in input, i int) string {
	ns := in.graph.Neighbors(i)
	if ns.Len() == 0 {
		return "no peers"
	}
	listed := make([]string, min(ns.Len(), maxListed))
	for k := range listed {
		listed[k] = strconv.Itoa(in.graph.ID(ns.At(k)))
		if in.Names != nil {
			listed[k] = withName(listed[k], in.Names[ns.At(k)])
		}
	}
	tooltip := text.Amount(ns.Len(), "peer") + ": " + strings.Join(listed, ", ")
	if more := ns.Len() - maxListed; more > 0 {
		tooltip += fmt.Sprintf(" and %d more", more)
	}
	return tooltip
}

// figure returns the scene as shapes, circles and lines of text, for formats that know no edges.
func (s *scene) figure() *figure {
	shapes := []shape{{bent: true, stroke: paint{edgeColor(), s.edgeOpacity}, width: s.edgeWidth}}
	for _, e := range s.edges {
		path := []point{s.nodes[e.a].at, s.nodes[e.b].at}
		if e.bent {
			path = slices.Insert(path, 1, e.control)
		}
		if e.color != (RGB{}) { // as have all after it
			shapes = append(shapes, shape{bent: true, stroke: paint{e.color, 1}, width: s.boldWidth()})
		}
		last := &shapes[len(shapes)-1]
		last.paths = append(last.paths, path)
	}
	backgrounds, names := s.nameShapes()
	text := slices.Concat(s.header(), s.labels(), names)
	return &figure{page: s.page, shapes: append(shapes, backgrounds...), nodes: s.nodes, lines: text}
}

// labels returns the ids of the nodes, to be written into the circles; none if there is no room.
func (s *scene) labels() []line {
	if s.fontSize == 0 {
		return nil
	}
	all := make([]line, len(s.nodes))
	for i, n := range s.nodes {
		baseline := n.at.y + digitHeight/2*s.fontSize
		all[i] = line{class: "label " + n.classes(), text: strconv.Itoa(n.id), at: point{n.at.x, baseline},
			anchor: middle, size: s.fontSize, color: n.look().labelColor}
	}
	return all
}

// classes returns the SVG classes of a node besides "node": its group, and whether it is hollow.
func (n node) classes() string {
	if n.hollow {
		return fmt.Sprintf("g%d hollow", n.group)
	}
	return fmt.Sprintf("g%d", n.group)
}

type look struct {
	fill, outline, labelColor RGB
	width                     float64 // of the outline, which is inside the radius
}

func (n node) look() look {
	c, white, black := n.color, RGB{0xFF, 0xFF, 0xFF}, RGB{0, 0, 0}
	if n.hollow { // darkened, because yellow on white is hard to see
		return look{white, c.mix(black, 0.15), RGB{0x60, 0x60, 0x60}, min(2.6, 0.3*n.radius)}
	}
	return look{c, c.mix(black, 0.4), c.textColor(), min(1.2, 0.16*n.radius)}
}
