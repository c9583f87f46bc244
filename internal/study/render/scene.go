package render

import (
	"cmp"
	"fmt"
	"math"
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
	subtitle  string // the text below the title; the title is page.name
	titleSize float64
	wrapped   *wrappedHeadings // the cached result of headings

	edges       []edge
	edgeWidth   float64
	edgeOpacity float64

	nodes    []node
	fontSize float64 // the font size of the labels; 0 if there are no labels
	lastHop  int     // the largest hop in Options.Deliveries

	named bool // some nodes have names
	names []placedName
}

// A node is one circle.
type node struct {
	id     int
	name   string // may be empty
	at     point
	radius float64
	group  int // the color group, or the hop in the picture of a spread; see node.classes
	color  RGB
	hollow bool
	isDown bool   // the node has crashed or does not reply
	peers  string // the text of the tooltip, such as "3 peers: 1, 4, 9"

	isDashed bool // the outline of this hollow node is dashed; see Delivery.IsInferred
}

// An edge joins two nodes, given by index. It is straight, or a quadratic Bézier curve with a control
// point.
type edge struct {
	a, b    int
	bent    bool
	control point
	color   RGB // the color of an edge that delivered the message; zero for an ordinary edge
}

// hasDelivered reports whether a node first received the message over this edge.
func (e edge) hasDelivered() bool { return e.color != RGB{} }

// isBroken reports whether an end of the edge is down. Such an edge is faint and dashed, unless it has delivered the
// message.
func (s *scene) isBroken(e edge) bool { return s.nodes[e.a].isDown || s.nodes[e.b].isDown }

func newScene(in input) *scene {
	l := choose(in)
	s := &scene{edges: sample(in.graph, in.Seed), lastHop: lastHopOf(in.Deliveries), named: in.Names != nil}
	s.name = cmp.Or(in.Title, "Gossip network")
	s.describe(in, l)

	points := s.fit(l.place(in))
	s.setNodes(in, points)
	s.growHubs(in.graph, points)

	s.styleEdges(points)
	if in.Deliveries != nil {
		s.showSpread(in)
	}
	s.bendEdges(points)
	s.fontSize = s.labelSize()
	return s
}

// setNodes puts a node of the base radius at each point.
func (s *scene) setNodes(in input, points []point) {
	g := in.graph
	radius := s.baseRadius(g, points)
	s.nodes = make([]node, g.Len())
	for i := range s.nodes {
		id := g.ID(i)
		group := NodeGroup(id)
		if in.Groups != nil {
			group = NodeGroup(id, in.Groups[i])
		}

		s.nodes[i] = node{
			id:     id,
			at:     points[i],
			radius: radius,
			group:  group,
			color:  Color(group),
			peers:  peerList(in, i),
		}
		if s.named {
			s.nodes[i].name = in.Names[i]
		}
	}

	for _, id := range in.Hollow {
		if i, ok := g.Index(id); ok {
			s.nodes[i].hollow = true
			s.nodes[i].isDown = true
		}
	}
}

// maxEdges is the largest number of edges in a drawing. More would look uniformly gray, and the complete
// graph of 1,000 nodes would make an SVG of 50 MB.
const maxEdges = 20_000

// sample returns the edges to draw: all, or a uniformly random choice of maxEdges (Knuth, The Art of
// Computer Programming, volume 2, 3.4.2, algorithm S). The same seed gives the same choice.
func sample(g *topology.Graph, seed uint64) []edge {
	remaining := g.EdgeCount()
	needed := min(remaining, maxEdges)
	edges := make([]edge, 0, needed)
	rng := rand.New(rand.NewPCG(seed, uint64(remaining)))

	for i := range g.Len() {
		for j := range g.Neighbors(i).All() {
			if j < i { // each edge is seen from both of its ends
				continue
			}
			if needed == remaining || rng.IntN(remaining) < needed {
				edges = append(edges, edge{a: i, b: j})
				needed--
			}
			remaining--
		}
	}
	return edges
}

// describe sets the subtitle and the summary. If edges were left out, the summary and the default subtitle mention it.
func (s *scene) describe(in input, l layout) {
	g := in.graph
	counts := text.Amount(g.Len(), "node") + ", " + text.Amount(g.EdgeCount(), "edge")
	if drawn := len(s.edges); drawn < g.EdgeCount() {
		counts += fmt.Sprintf(" (%d of them drawn, a random sample)", drawn)
	}
	s.summary = "A network of " + counts + ". Layout: " + l.name + "."
	s.subtitle = cmp.Or(in.Subtitle, counts)
}

// maxListed is the largest number of peers that the tooltip of a node names.
const maxListed = 30

// peerList returns a text such as "3 peers: 1, 4, 9". It names at most maxListed peers.
func peerList(in input, i int) string {
	peers := in.graph.Neighbors(i)
	if peers.Len() == 0 {
		return "no peers"
	}

	listed := make([]string, min(peers.Len(), maxListed))
	for k := range listed {
		peer := peers.At(k)
		listed[k] = strconv.Itoa(in.graph.ID(peer))
		if in.Names != nil {
			listed[k] = withName(listed[k], in.Names[peer])
		}
	}

	tooltip := text.Amount(peers.Len(), "peer") + ": " + strings.Join(listed, ", ")
	if more := peers.Len() - maxListed; more > 0 {
		tooltip += fmt.Sprintf(" and %d more", more)
	}
	return tooltip
}

// figure returns the scene as shapes, circles and lines of text, for the formats other than SVG.
func (s *scene) figure() *figure {
	working := shape{bent: true, stroke: paint{edgeColor(), s.edgeOpacity}, width: s.edgeWidth}
	broken := shape{bent: true, stroke: paint{edgeColor(), s.brokenOpacity()}, width: s.edgeWidth}
	broken.dash = []float64{brokenDash, brokenDash}
	var colored []shape

	for _, e := range s.edges {
		path := []point{s.nodes[e.a].at, s.nodes[e.b].at}
		if e.bent {
			path = slices.Insert(path, 1, e.control)
		}

		switch {
		case e.hasDelivered():
			bold := shape{bent: true, stroke: paint{e.color, 1}, width: s.boldWidth(), paths: [][]point{path}}
			colored = append(colored, bold)
		case s.isBroken(e):
			broken.paths = append(broken.paths, path)
		default:
			working.paths = append(working.paths, path)
		}
	}

	backgrounds, names := s.nameShapes()
	lines := slices.Concat(s.header(), s.labels(), names)
	shapes := slices.Concat([]shape{working, broken}, colored, backgrounds)
	shapes = slices.DeleteFunc(shapes, func(each shape) bool { return len(each.paths) == 0 })
	return &figure{page: s.page, shapes: shapes, nodes: s.nodes, lines: lines}
}

// labels returns the IDs of the nodes, to be written into the circles. It returns nil if there is no room.
func (s *scene) labels() []line {
	if s.fontSize == 0 {
		return nil
	}

	all := make([]line, len(s.nodes))
	for i, n := range s.nodes {
		baseline := n.at.y + digitHeight/2*s.fontSize
		all[i] = line{
			class:  "label " + n.classes(),
			text:   strconv.Itoa(n.id),
			at:     point{n.at.x, baseline},
			anchor: middle,
			size:   s.fontSize,
			color:  n.look().labelColor,
		}
	}
	return all
}

// classes returns the SVG classes of a node besides "node": its group, and whether it is hollow and dashed.
func (n node) classes() string {
	switch {
	case n.isDashed:
		return fmt.Sprintf("g%d hollow dashed", n.group)
	case n.hollow:
		return fmt.Sprintf("g%d hollow", n.group)
	}
	return fmt.Sprintf("g%d", n.group)
}

// dash returns the length of each dash and each gap in the outline of a dashed node. They divide it evenly.
func (n node) dash() float64 {
	const dashes = 10
	circumference := 2 * math.Pi * (n.radius - n.look().width/2)
	return circumference / (2 * dashes)
}

// A look holds the colors and the outline with which a node is drawn.
type look struct {
	fill, outline, labelColor RGB
	width                     float64 // the width of the outline, which is inside the radius
}

func (n node) look() look {
	if n.hollow {
		return look{
			fill:       white(),
			outline:    n.color.mix(black(), 0.15), // darkened, because yellow on white is hard to see
			labelColor: RGB{0x60, 0x60, 0x60},
			width:      min(2.6, 0.3*n.radius),
		}
	}
	return look{
		fill:       n.color,
		outline:    n.color.mix(black(), 0.4),
		labelColor: n.color.textColor(),
		width:      min(1.2, 0.16*n.radius),
	}
}
