package render

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/topology"
)

func namedScene(t *testing.T, spec topology.Spec) *scene {
	t.Helper()
	g, err := topology.Generate(spec)
	require.NoError(t, err)
	opts := Options{Kind: spec.Kind}
	for id := range g.IDs() {
		opts.Names = append(opts.Names, fmt.Sprint("Kansas City ", id))
	}
	s := newScene(input{g, opts})
	require.NoError(t, s.placeNames())
	return s
}

func TestFortyNamesCoverNothing(t *testing.T) {
	s := namedScene(t, topology.Spec{Kind: topology.Random, N: 40, Seed: 1})
	require.Len(t, s.names, 40)
	assert.NotContains(t, s.subtitle, "omitted")
	for i, name := range s.names {
		for _, other := range s.names[:i] {
			require.False(t, other.area.overlaps(name.area), "%s covers %s", name.text, other.text)
		}
		for _, n := range s.nodes {
			require.GreaterOrEqual(t, name.area.distance(n.at), n.radius, "%s covers node %d", name.text, n.id)
		}
	}
}

func TestTheSubtitleCountsOmittedNames(t *testing.T) {
	s := namedScene(t, topology.Spec{Kind: topology.Circular, N: 120})
	assert.Contains(t, s.subtitle, fmt.Sprintf("%d names omitted for lack of space", 120-len(s.names)))
}

func TestNamesStayTextInSVG(t *testing.T) {
	g, err := topology.Generate(topology.Spec{Kind: topology.Line, N: 2})
	require.NoError(t, err)
	svg := bytesOf(t, g, SVG, Options{Names: []string{"<b>&", ""}})
	parse(t, svg)
	assert.Contains(t, string(svg), ">&lt;b&gt;&amp;</text>")
	assert.Contains(t, string(svg), "<title>Gossip-Node-2: 1 peer: 1 (&lt;b&gt;&amp;)</title>")
}
