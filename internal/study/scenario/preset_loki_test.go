package scenario

import (
	"strings"
	"testing"

	"gossip/internal/base/note"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLokiHasANoteIfTheTransportMatters(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		args    []string
		isNoted bool
	}{
		{[]string{"--preset=loki", "--loss=5%"}, true},
		{[]string{"--preset=loki", "--fault=cut 1 -> rest by 50%"}, true},
		{[]string{"--preset=loki", "--fault=cut 1 <-> rest on udp"}, true},
		{[]string{"--preset=loki", "--fault=crash 7"}, false},
		{[]string{"--preset=consul-lan", "--loss=5%"}, false},
	} {
		d, err := Parse(c.args...)
		require.NoError(t, err, c.args)
		notes := strings.Join(d.Notes.Only(note.Model).Strings(), "\n")
		assert.Equal(t, c.isNoted, strings.Contains(notes, "over TCP"), c.args)
	}
}

func TestLokiLacksSerfsLimitsOnEvents(t *testing.T) {
	t.Parallel()
	for preset, isNoted := range map[string]bool{"loki": false, "consul-lan": true} {
		d, err := Parse("--preset", preset, "--size", "2000")
		require.NoError(t, err, preset)
		assert.Equal(t, isNoted, len(d.Notes.Only(note.Model).Strings()) > 0, preset)
	}
}
