package load

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
)

// Nodes with the same reason are named together.
func TestComplaints(t *testing.T) {
	var notes strings.Builder
	notify := func(n note.Note) { fmt.Fprintln(&notes, n.Line()) }
	refusal := func(n *target) error { return n.refusal }
	warnByReason(notify, "refusing messages", []*target{{id: 1}}, refusal)
	assert.Empty(t, notes.String())
	full := errors.New("full")
	warnByReason(notify, "refusing messages", []*target{
		{id: 1, refusal: full}, {id: 2, refusal: full}, {id: 3, refusal: full},
		{id: 4, refusal: errors.New("node 4 is stopping")}, {id: 5},
		{id: 6, refusal: errors.New("full")}, {id: 8, refusal: errors.New("\x1b[31m")},
	}, refusal)
	assert.Equal(t, `warning: nodes 1..3, 6 are refusing messages: full
warning: node 4 is refusing messages: node 4 is stopping
warning: node 8 is refusing messages: \x1b[31m
`, notes.String())
}

func TestComplaintsOfManyKinds(t *testing.T) {
	var lines []string
	var nodes []*target
	for node := 1; node <= 14; node++ {
		nodes = append(nodes, &target{id: node, refusal: fmt.Errorf("node %d is stopping", node)})
	}
	notify := func(n note.Note) { lines = append(lines, n.Line()) }
	warnByReason(notify, "refusing messages", nodes, func(n *target) error { return n.refusal })
	assert.Len(t, lines, 11)
	assert.Equal(t, "warning: nodes 11..14 are refusing messages, for other reasons", lines[10])
}

func TestNothingWasAccepted(t *testing.T) {
	for name, tt := range map[string]struct {
		refused, unanswered int
		kind                problem.Kind
		want                string
	}{
		"refused": {3, 0, problem.Failed, "no node accepted a message: 3 messages were refused"},
		"unanswered": {0, 2000, problem.TimedOut,
			"no node acknowledged a message: up to 2,000 messages may have been accepted"},
		"both": {1, 1, problem.TimedOut,
			"no node acknowledged a message: up to 1 message may have been accepted"},
		"nothing": {0, 0, problem.Failed, "no node accepted a message"},
	} {
		t.Run(name, func(t *testing.T) {
			r := run{network: ClusterNetwork{new(cluster.Network)},
				origins: []*target{{refused: tt.refused, unanswered: tt.unanswered}}}
			err := r.noneAccepted()
			assert.EqualError(t, err, tt.want)
			assert.ErrorIs(t, err, tt.kind)
			assert.Contains(t, problem.AdviceOf(err).Commands, text.ListNodes())
		})
	}
}
