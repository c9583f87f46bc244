package netspec

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/model/settings"
	"gossip/internal/study/scenario"
)

func TestTheNotesOfCompareFitItsWorkload(t *testing.T) {
	t.Parallel()
	for line, want := range map[string][]string{
		"--protocol plumtree": {
			"with protocol plumtree, messages are flooded as with dedup until the first one has built the tree"},
		"--protocol serf --messages 100":        nil,
		"--membership swim --messages 0":        nil,
		"--membership sampling --fault 'lie 2'": nil,
		"--messages 16 --fault 'drop 50%'":      nil,
	} {
		var network NetworkArgs
		network.AddTo(new(cobra.Command), settings.Compare)
		require.NoError(t, network.FlagSet.Parse(clitest.ShellWords(line+" --seed 1")))
		require.NoError(t, network.Read(t.Context(), nil, NoOtherHosts))
		assert.Equal(t, want, network.Notes().Strings(), line)
	}
}

// briefNotes returns what gossip compare prints for a scenario whose only note is n.
func briefNotes(t *testing.T, format running.OutputFormat, n note.Note) string {
	sweep, err := scenario.Parse("ring", "-n", "4", "--runs", "1", "--seed", "1")
	require.NoError(t, err)
	sweep.Notes = note.List{n}

	network := NetworkArgs{sweep: sweep}
	network.Scenario = sweep.Scenario
	_, stderr := clitest.PrintedBy(t, format, network.PrintBriefNotes)
	return stderr
}

func TestBriefNotesHaveEachKindOnce(t *testing.T) {
	t.Parallel()
	const futureKind = note.Param + 1
	for kind := note.Arguments; kind <= futureKind; kind++ {
		for _, format := range []running.OutputFormat{running.OutputText, running.OutputJSON} {
			printed := briefNotes(t, format, note.Note{Text: "a remark", Kind: kind, Importance: note.Background})
			assert.Equal(t, 1, strings.Count(printed, "a remark"), "kind %d in %s", kind, format)
		}
	}
}

func TestUsersTextInABriefNoteStaysText(t *testing.T) {
	t.Parallel()
	printed := briefNotes(t, running.OutputText, note.Note{Text: "<b>_%s\n\x1b", Kind: note.Latency})
	assert.Contains(t, printed, `<b>_%s\n\x1b`)
}
