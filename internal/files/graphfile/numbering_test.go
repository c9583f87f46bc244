package graphfile

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLabelsKeepTextIDs(t *testing.T) {
	for format, text := range map[Format]string{
		GraphML: `<graphml><key id="d" for="node" attr.name="name"/><graph><node id="SFO"><data key="d">Bay</data>` +
			`</node><node id="DEN"/><edge source="SFO" target="DEN"/></graph></graphml>`,
		GEXF: `<gexf><graph><nodes><node id="SFO" label="Bay"/><node id="DEN"/></nodes>` +
			`<edges><edge source="SFO" target="DEN"/></edges></graph></gexf>`,
		GML:      `graph [ node [ id "SFO" label "Bay" ] node [ id "DEN" ] edge [ source "SFO" target "DEN" ] ]`,
		DOT:      `graph { SFO [label=Bay] SFO -- DEN }`,
		NodeLink: `{"nodes": [{"id": "SFO", "name": "Bay"}, {"id": "DEN"}], "links": [["SFO", "DEN"]]}`,
		EdgeList: "source,target,source_label\nSFO,DEN,Bay\n",
	} {
		g, err := Read(strings.NewReader(text), "", Options{})
		require.NoError(t, err, format)
		assert.Equal(t, []string{"DEN", "Bay"}, g.Names, format)
		assert.Equal(t, []string{"DEN", "SFO"}, g.TextIDs, format)
	}

	for text, want := range map[string][]string{
		`graph { a [label=1] b [label=2] a -- b }`: {"a", "b"},
		`graph { a [label=a] a -- b }`:             nil,
		`graph { 1 [label=a] 1 -- 2 }`:             nil,
	} {
		g, err := Read(strings.NewReader(text), "", Options{})
		require.NoError(t, err, text)
		assert.Equal(t, want, g.TextIDs, text)
	}
}
