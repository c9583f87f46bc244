package observe

import (
	"fmt"
	"strings"
	"testing"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// draw draws a tree, with the time of each delivery.
func draw(live []Node) string {
	var b strings.Builder
	writeTree(text.Page{Writer: &b}, treeOf(live), func(b *branch) string {
		if b.delivery == nil {
			return fmt.Sprintf("(%d)", b.node)
		}
		return fmt.Sprintf("%d +%v", b.node, b.delivery.At())
	})
	return b.String()
}

func TestTree(t *testing.T) {
	tree := perfectTree()
	tests := map[string]struct {
		live []Node
		want string
	}{
		"nobody":             {nil, ""},
		"nobody holds it":    {[]Node{{ID: 1}}, ""},
		"a perfect tree":     {tree, "1 +0s\n├─ 2 +1ms\n│  └─ 4 +3ms\n└─ 3 +2ms\n"},
		"a line":             {line(), "3 +0s\n├─ 2 +1ms\n│  └─ 1 +1ms\n└─ 4 +2ms\n   └─ 5 +4ms\n"},
		"a triangle":         {triangle(), "1 +0s\n├─ 2 +1ms\n└─ 3 +1ms\n"},
		"the origin is gone": {tree[1:], "(1)\n├─ 2 +1ms\n│  └─ 4 +3ms\n└─ 3 +2ms\n"},
		"a carrier is gone":  {[]Node{tree[0], tree[2], tree[3]}, "1 +0s\n├─ 3 +2ms\n└─ (2)\n   └─ 4 +3ms\n"},
		"a carrier was restarted and got it back from below": {
			[]Node{tree[0], {ID: 2, Arrivals: []Arrival{copyBy(9, 1, 2, 4, 2)}}, tree[2], tree[3]},
			"1 +0s\n├─ 3 +2ms\n└─ (2)\n   └─ 4 +3ms\n      └─ 2 +9ms\n",
		},
		"the origin was restarted": {
			[]Node{{ID: 1, Arrivals: []Arrival{copyBy(9, 1, 2, 1)}}, tree[1]},
			"(1)\n└─ 2 +1ms\n   └─ 1 +9ms\n",
		},
		"two who disagree": {
			[]Node{{ID: 2, Arrivals: []Arrival{copyBy(1, 1, 2)}},
				{ID: 3, Arrivals: []Arrival{copyBy(2, 4, 3)}}},
			"(1)\n└─ 2 +1ms\n(4)\n└─ 3 +2ms\n",
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) { assert.Equal(t, test.want, draw(test.live)) })
	}
}

func TestDOT(t *testing.T) {
	dot := func(live []Node, color func(int) string) string {
		var b strings.Builder
		traced := Traced{Text: `say "a\b"`, Summary: Summarize(1, live), Live: live}
		require.NoError(t, traced.WriteDOT(&b, color))
		return b.String()
	}
	live := triangle()[:2]
	live[1].Arrivals = append(live[1].Arrivals, live[1].Arrivals[1])
	live = append(live, Node{ID: 4})
	assert.Equal(t, `digraph "say \"a\\b\"" {
  node [shape=ellipse];
  1 [label="1", color="red"];
  2 [label="2", color="red"];
  4 [label="4", color="red", style=dashed];
  1 -> 2 [label="+1.0ms"];
  3 -> 1 [style=dashed, color=gray, constraint=false];
  2 -> 1 [style=dashed, color=gray, constraint=false];
  3 -> 2 [style=dashed, color=gray, constraint=false, label="×2"];
}
`, dot(live, func(int) string { return "red" }))

	gone := dot([]Node{perfectTree()[0], perfectTree()[3]}, nil)
	assert.Contains(t, gone, "  2 [label=\"2\", style=dotted];\n")
	assert.Contains(t, gone, "  2 -> 4 [label=\"+3.0ms\"];\n")
	assert.Contains(t, gone, "  1 -> 2 [style=dotted];\n")
}

// A message that went along a line of 40 nodes fits a terminal, and no node is missing.
func TestDeepTree(t *testing.T) {
	var path []gossip.NodeID
	var live []Node
	for id := 1; id <= 40; id++ {
		path = append(path, gossip.NodeID(id))
		live = append(live, Node{ID: id, Arrivals: []Arrival{copyBy(id, path...)}})
	}
	tree := draw(live)
	assert.NotRegexp(t, `.{81}`, tree)
	assert.Contains(t, tree, "└─ 17 +17ms\n"+strings.Repeat(" ", 48)+"…\n17 +17ms\n└─ 18 +18ms\n")
	for id := range live {
		assert.Regexp(t, fmt.Sprintf(`(?m)(^|─ )%d \+`, id+1), tree)
	}
}
