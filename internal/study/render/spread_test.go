package render

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// along returns the deliveries of a message that went from node 1 to 2, and so on.
func along(nodes int) map[int]Delivery {
	deliveries := make(map[int]Delivery)
	var path []int
	for id := 1; id <= nodes; id++ {
		path = append(path, id)
		deliveries[id] = Delivery{Path: path}
	}
	return deliveries
}

func TestSVGShowsASpread(t *testing.T) {
	opts := Options{Title: "x", Subtitle: "Reached 3 of 5", Deliveries: along(3)}
	all := parse(t, bytesOf(t, cycle(t, 5), SVG, opts))
	assert.Equal(t, "Reached 3 of 5", pick(all, "subtitle")[0].text)
	for id, class := range map[string]string{"1": "g0", "2": "g1", "3": "g2"} {
		assert.Equal(t, id, pick(all, "node", class)[0].attributes["data-id"])
	}
	assert.Len(t, pick(all, "node", "hollow"), 2, "nodes without the message")
	assert.Len(t, pick(all, "edge"), 5)
	first := pick(all, "first")
	require.Len(t, first, 2, "links that brought the message")
	assert.Equal(t, "2", first[1].attributes["data-a"])
	assert.Equal(t, "3", first[1].attributes["data-b"])
	color := (&scene{lastHop: 2}).hopColor(2).String()
	assert.Equal(t, color, first[1].attributes["stroke"], "that of the node that it reached")
	var legend []string
	for _, e := range all {
		if e.name == "text" && e.attributes["class"] == "" {
			legend = append(legend, e.text)
		}
	}
	assert.Equal(t, []string{"■", "origin", "■", "1 hop", "■", "2 hops"}, legend)
}

// The peer that sent the first copy may have left since, and the link to it, too.
func TestSpreadOverNodesThatHaveLeft(t *testing.T) {
	for _, format := range []Format{SVG, PNG, PDF} {
		bytesOf(t, without(t, path(t, 5), 3), format, Options{Deliveries: along(5)})
	}
	s := drawing{graph: without(t, path(t, 5), 3), opts: Options{Deliveries: along(5)}}.scene()
	require.Len(t, s.edges, 4, "two, and what they brought")
	assert.Equal(t, edge{a: 2, b: 3, color: s.hopColor(4)}, s.edges[3])
}

// Nodes 2 and 3 have each got their last part from the other, so only the rest of their paths leads to the origin.
func TestASpreadHasTheWholePaths(t *testing.T) {
	deliveries := map[int]Delivery{1: {Path: []int{1}}, 2: {Path: []int{1, 4, 3, 2}}, 3: {Path: []int{1, 2, 3}}}
	var links []string
	for _, link := range pick(parse(t, bytesOf(t, cycle(t, 4), SVG, Options{Deliveries: deliveries})), "first") {
		links = append(links, link.attributes["data-a"]+"-"+link.attributes["data-b"])
	}
	assert.ElementsMatch(t, []string{"1-2", "2-3", "3-4", "1-4"}, links)
}

func TestAnInferredDeliveryIsDashedInEachFormat(t *testing.T) {
	deliveries := along(3)
	deliveries[2] = Delivery{Path: []int{1, 2}, IsInferred: true}
	dashed := Options{Deliveries: deliveries}

	nodes := pick(parse(t, bytesOf(t, path(t, 3), SVG, dashed)), "node", "hollow", "dashed")
	require.Len(t, nodes, 1)
	assert.Equal(t, "2", nodes[0].attributes["data-id"])
	assert.NotEmpty(t, nodes[0].attributes["stroke-dasharray"])

	for _, format := range []Format{PNG, PDF} {
		s := drawing{graph: path(t, 3), opts: dashed}.scene()
		var withDashes, solid bytes.Buffer
		require.NoError(t, s.figure().write(&withDashes, format))
		s.nodes[1].isDashed = false
		require.NoError(t, s.figure().write(&solid, format))
		assert.False(t, bytes.Equal(withDashes.Bytes(), solid.Bytes()), format)
	}
}

func TestANodeWithoutAKnownPathHasNoLinkAndNotTheColorOfAHop(t *testing.T) {
	deliveries := map[int]Delivery{1: {Path: []int{1}, IsInferred: true}, 2: {IsInferred: true}}
	svg := parse(t, bytesOf(t, path(t, 2), SVG, Options{Deliveries: deliveries}))

	assert.Len(t, pick(svg, "node", "dashed"), 2)
	assert.Len(t, pick(svg, "node", "dashed", "g0"), 1)
	assert.Empty(t, pick(svg, "first"))
}

func TestLegendFits(t *testing.T) {
	measurer, err := newTextMeasurer()
	require.NoError(t, err)
	for _, nodes := range []int{2, 8, 9, 100, 3000} {
		opts := Options{Deliveries: along(nodes)}
		s := drawing{graph: path(t, nodes), opts: opts}.scene()
		words := s.legend()
		last := words[len(words)-1]
		assert.Equal(t, fmt.Sprintf("%d hop", nodes-1), last.text[:len(fmt.Sprint(nodes-1))+4])
		assert.LessOrEqual(t, last.at.x+measurer.width(last), s.width-margin/2, "%d nodes", nodes)
		for _, n := range s.nodes {
			require.Greater(t, n.at.y-n.radius, last.at.y, "the picture is below the legend")
		}
	}
}

// Whoever sees colors in another way, or prints in gray, can still tell the hops apart.
func TestHopsGetDarker(t *testing.T) {
	s, white := scene{lastHop: 7}, RGB{0xFF, 0xFF, 0xFF}
	assert.Greater(t, contrast(s.hopColor(0), white), 1.8, "the origin is not lost on white paper")

	for hop := 1; hop <= s.lastHop; hop++ {
		before, now := contrast(s.hopColor(hop-1), white), contrast(s.hopColor(hop), white)
		assert.Greater(t, now, 1.14*before, "hop %d", hop)
	}
}
