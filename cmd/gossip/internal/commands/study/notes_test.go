package study

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/tidwall/gjson"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
	"gossip/internal/study/scenario"
	"gossip/internal/test/testenv"
	"gossip/internal/web/recording"
)

const roundTrips = "from,to,rtt\na,b,10\nb,c,20\nc,d,6\n"

// designWith returns a small design whose only note is n.
func designWith(t *testing.T, n note.Note) *experiment.Design {
	sweep, err := scenario.Parse("ring", "-n", "4", "--runs", "1", "--seed", "1")
	require.NoError(t, err)
	sweep.Notes = note.List{n}
	d, err := experiment.NewDesign(sweep)
	require.NoError(t, err)
	return d
}

// outputsWith returns each output, by its name, for a scenario whose only note is n.
func outputsWith(t *testing.T, n note.Note) map[string]string {
	outputs := make(map[string]string)
	d := designWith(t, n)
	results, err := report.Run(t.Context(), d, nil)
	require.NoError(t, err)

	var simulate simulateOptions
	simulate.Scenario = d.Scenario
	for _, format := range []running.OutputFormat{
		running.OutputText, running.OutputJSON, running.OutputCSV, running.OutputMarkdown, running.OutputLaTeX,
	} {
		stdout, stderr := clitest.PrintedBy(t, format, func(c *running.Command) {
			simulate.printNotes(c, d)
			require.NoError(t, simulate.print(c, results))
		})
		outputs[string(format)] = stdout
		outputs[string(format)+" stderr"] = stderr
	}

	page, err := recording.Simulate(t.Context(), d)
	require.NoError(t, err)
	outputs["web"] = page.Note
	return outputs
}

func TestLongEveryOutputHasEachKindOfNoteOnce(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	leftOut := map[string][]note.Kind{
		"text":         {note.Data}, // the head takes the summary from the data
		"json":         {note.Arguments, note.Default},
		"json stderr":  {note.General, note.Model, note.Graph, note.Data},
		"csv stderr":   nil,
		"markdown":     nil,
		"latex":        nil,
		"latex stderr": nil,
		"web":          {note.Graph}, // the recording takes this note from its graph
	}

	const futureKind = note.Param + 1
	for kind := note.Arguments; kind <= futureKind; kind++ {
		outputs := outputsWith(t, note.Note{Text: "a remark", Kind: kind, Importance: note.Background})
		for name, kinds := range leftOut {
			want := 1
			if slices.Contains(kinds, kind) {
				want = 0
			}
			assert.Equal(t, want, strings.Count(outputs[name], "a remark"), "kind %d in %s", kind, name)
		}
	}
}

func TestUsersTextInANoteStaysText(t *testing.T) {
	t.Parallel()
	outputs := outputsWith(t, note.Note{Text: "<b>_%s\n\x1b", Kind: note.Latency})
	for _, name := range []string{"text", "csv stderr", "web"} {
		assert.Contains(t, outputs[name], `<b>_%s\n\x1b`, name)
	}
	assert.Contains(t, outputs["markdown"], `Note: \<b\>\_%s\\n\\x1b.`)
	assert.Contains(t, outputs["latex"], `% Note: \textless{}b\textgreater{}\_\%s\textbackslash{}n\textbackslash{}x1b.`)
}

func TestLongEveryFormatSaysHowTheInputWasRead(t *testing.T) {
	testenv.Long(t)
	sparse := clitest.ReadProjectFile(t, "cmd/gossip/internal/commands/study/testdata/sparse-column.csv")
	t.Chdir(t.TempDir())
	clitest.WriteFiles(t, map[string]string{"data.csv": sparse, "rtt.csv": roundTrips})

	for line, phrases := range map[string][]string{
		"full -n 4 --protocol learning --data data.csv": {"left out 92 of 100 rows", "is measured on 2 rows"},
		"file rtt.csv --latency edges":                  {"line 1 was read as a header"},
		"full -n 4 --rtt-matrix rtt.csv":                {"3 pairs without a time"},
	} {
		for _, format := range []string{"text", "json", "csv", "markdown", "latex"} {
			shown, stderr := simulateOutput(t, line+" --runs 1 --seed 1 -o "+format)
			switch format {
			case "csv":
				shown = stderr
			case "json":
				shown = gjson.Get(shown, "[readings,warnings]").Raw
			}

			unwrapped := strings.Join(strings.Fields(shown), " ")
			for _, phrase := range phrases {
				assert.Equal(t, 1, strings.Count(unwrapped, phrase), "%s in %s:\n%s", phrase, format, shown)
			}
		}
	}
}

func TestOnlyTextLimitsItsNotes(t *testing.T) {
	t.Parallel()
	const line = "-n 8 --protocol plumtree,gossipsub --compress --runs 1 --seed 1 random 3 -o "
	stdout, _ := simulateOutput(t, line+"text")
	assert.Equal(t, 2, strings.Count(stdout, "note: "))

	for _, format := range []string{"csv", "latex"} {
		_, stderr := simulateOutput(t, line+format)
		assert.Equal(t, 3, strings.Count(stderr, "note: "), format)
	}
}

func TestAdviseHasTheNotesOfItsScenario(t *testing.T) {
	t.Chdir(t.TempDir())
	clitest.WriteFiles(t, map[string]string{"rtt.csv": roundTrips, "s.toml": `
topology = "file rtt.csv"
preset = "consul-lan"
latency = "world"
relays = 2
size = "1KB"
params = {probe_interval = "400ms"}`})

	_, stdout, stderr := clitest.Execute(t, "advise", "--scenario", "s.toml", "--theory")
	for kind, phrase := range map[note.Kind]string{
		note.General: "the numbers on the edges of the graph file are ignored",
		note.Unused:  "--size has no effect",
		note.Graph:   "line 1 was read as a header",
		note.Latency: "--latency world: ",
		note.Param:   "swim_timeout is 200ms",
	} {
		assert.Equal(t, 1, strings.Count(stderr, phrase), "kind %d in %s", kind, stderr)
	}

	const modelNote = "Serf refuses an event"
	unwrapped := strings.Join(strings.Fields(stdout), " ")
	assert.Equal(t, 1, strings.Count(unwrapped, modelNote), "a note on the model is a warning in %s", stdout)
	assert.NotContains(t, stderr, modelNote)

	_, _, stderr = clitest.Execute(t, "advise", "--membership", "swim", "-n", "30", "--theory")
	assert.Empty(t, stderr, "advise sets the length of its runs")
}

func TestScoringWithOneMessageHasANote(t *testing.T) {
	t.Parallel()
	for line, wantsNote := range map[string]bool{
		"--param scoring=true":                        true,
		"--param scoring=true --settle 60s":           true,
		"--param scoring=true --messages 20 --rate 2": false,
		"--param scoring=false":                       false,
	} {
		args := strings.Fields("simulate -n 30 --protocol gossipsub --runs 1 --seed 1 " + line)
		code, stdout, _ := clitest.Execute(t, args...)
		require.Zero(t, code, line)

		hasNote := strings.Contains(stdout, "gossipsub, scoring needs a stream of messages")
		assert.Equal(t, wantsNote, hasNote, line)
	}
}
