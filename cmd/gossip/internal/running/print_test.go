package running_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/cluster/record"
	"gossip/internal/study/render"
)

func TestNodesAreColoredOnlyOnATerminalThatAllowsColors(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name     string
		terminal bool
		noColor  bool
		env      map[string]string
		want     bool
	}{
		{"terminal", true, false, nil, true},
		{"no terminal", false, false, nil, false},
		{"--no-color", true, true, nil, false},
		{"NO_COLOR", true, false, map[string]string{"NO_COLOR": "1"}, false},
		{"empty NO_COLOR", true, false, map[string]string{"NO_COLOR": ""}, true},
		{"dumb terminal", true, false, map[string]string{"TERM": "dumb"}, false},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			c := running.New(clitest.NewStreams(tt.env).Streams)
			c.OutTerminal = tt.terminal
			fs := new(pflag.FlagSet)
			c.AddFlags(fs)
			require.NoError(t, fs.Set("no-color", strconv.FormatBool(tt.noColor)))

			name := c.Page().Name(3)
			assert.Equal(t, tt.want, strings.Contains(name, "\x1b["))
			assert.Contains(t, name, "Gossip-Node-3")
		})
	}
}

// As in the drawings, the color depends on the partition if there is one, and otherwise on the ID.
func TestTheTerminalHasTheColorsOfTheDrawings(t *testing.T) {
	t.Parallel()
	c := running.New(clitest.NewStreams(nil).Streams)
	c.OutTerminal = true
	p := c.PageFor(record.Network{Nodes: []record.Node{{ID: 3, Group: record.NoGroup}, {ID: 4, Group: 1}}})
	assert.Equal(t, render.ANSI(render.NodeGroup(3), "3"), p.Number(3))
	assert.Equal(t, render.ANSI(1, "4"), p.Number(4))
	assert.Equal(t, render.ANSI(2, "3"), c.Page().Number(3))
}
