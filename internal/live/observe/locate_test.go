package observe

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// locatedAt returns the answers of nodes 1 to 100 for a key. Node 3 has crashed, and nodes 7 and 9 know that.
func locatedAt(key string) *Locations {
	var replies []reply[[]wire.Placement]
	for id := 1; id <= 100; id++ {
		p := wire.Placement{Nodes: []gossip.NodeID{5, 3, 8}}
		if id == 7 || id == 9 {
			p.Down, p.StandIns = []gossip.NodeID{3}, []gossip.NodeID{2}
		}
		if id != 3 {
			replies = append(replies, reply[[]wire.Placement]{node: id, value: []wire.Placement{p}})
		}
	}
	return newLocations(wire.LocateRequest{Keys: []string{key}, Replicas: 3}, replies, Agreement{Dead: []int{3}})
}

func TestLocationsGroupNodesByAnswer(t *testing.T) {
	var out strings.Builder
	require.NoError(t, locatedAt("a\x1b").WriteText(text.Page{Writer: &out}))
	assert.Equal(t, `
The 99 nodes that answer disagree:
KEY    PREFERENCE LIST  STAND-INS  NODES  SEEN BY
a\x1b  5, 3, 8          -          97     1, 2, 4..6, 8, 10..100
       5, 3 [down], 8   2 for 3    2      7, 9
No answer from node 3 (crashed)
`[1:], out.String())
}

func TestLocationsWithLongNamesFitATerminal(t *testing.T) {
	var out strings.Builder
	page := text.Page{Writer: &out, Label: func(int) string { return "Frankfurt am Main" }}
	require.NoError(t, locatedAt(strings.Repeat("k", 1000)).WriteText(page))
	assert.Contains(t, out.String(), "\nSTAND-INS        2 (Frankfurt am Main) for 3\n")
	for line := range strings.SplitSeq(out.String(), "\n") {
		assert.LessOrEqual(t, len([]rune(line)), text.Width, line)
	}
}

func TestChangesKeepTheOrderOfAnswers(t *testing.T) {
	var before, now Agreement
	before.setAnswers(map[int]string{1: "old", 2: "old", 3: "old", 4: "new"})
	now.setAnswers(map[int]string{1: "new", 2: "old", 3: "new", 4: "new"})
	order := withNewAnswers(withNewAnswers(nil, &before), &now)
	change, differs := changeBetween(&before, &now, order)
	assert.True(t, differs)
	var out strings.Builder
	change.AfterMS = 1500
	require.NoError(t, change.WriteText(text.Page{Writer: &out}))
	assert.Equal(t, "  1.5 s  split 1:3; new answer from nodes 1, 3\n", out.String())
	_, differs = changeBetween(&now, &now, order)
	assert.False(t, differs)
}
