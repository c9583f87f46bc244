package cli

import (
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/tidwall/gjson"

	"gossip/internal/base/note"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
	"gossip/internal/study/scenario"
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

// printedBy returns what a function prints with a value of -o.
func printedBy(t *testing.T, format outputFormat, write func(*cli)) (stdout, stderr string) {
	s := newTestStreams(nil)
	c := newCLI(s.streams)
	c.output = format
	write(c)
	require.NoError(t, c.flush())
	return s.stdout.String(), s.stderr.String()
}

// outputsWith returns each output, by its name, for a scenario whose only note is n.
func outputsWith(t *testing.T, n note.Note) map[string]string {
	outputs := make(map[string]string)
	d := designWith(t, n)
	results, err := report.Run(t.Context(), d, nil)
	require.NoError(t, err)

	var simulate simulateOptions
	simulate.Scenario = d.Scenario
	for _, format := range []outputFormat{outputText, outputJSON, outputCSV, outputMarkdown, outputLaTeX} {
		stdout, stderr := printedBy(t, format, func(c *cli) {
			simulate.printNotes(c, d)
			require.NoError(t, simulate.print(c, results))
		})
		outputs[string(format)] = stdout
		outputs[string(format)+" stderr"] = stderr
	}

	var compare compareOptions
	compare.network.Scenario = d.Scenario
	compare.network.sweep = d.Sweep
	_, outputs["compare"] = printedBy(t, outputText, compare.network.printBriefNotes)
	_, outputs["compare json"] = printedBy(t, outputJSON, compare.network.printBriefNotes)

	page, err := recording.Simulate(t.Context(), d)
	require.NoError(t, err)
	outputs["web"] = page.Note
	return outputs
}

func TestEveryOutputHasEachKindOfNoteOnce(t *testing.T) {
	t.Parallel()
	leftOut := map[string][]note.Kind{
		"text":         {note.Data}, // the head takes the summary from the data
		"json":         {note.Arguments, note.Default},
		"json stderr":  {note.General, note.Model, note.Graph, note.Data},
		"csv stderr":   nil,
		"markdown":     nil,
		"latex":        nil,
		"latex stderr": nil,
		"compare":      nil,
		"compare json": nil,
		"web":          {note.Graph}, // the recording takes this note from its graph
	}

	const futureKind = note.Param + 1
	for kind := note.General; kind <= futureKind; kind++ {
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
	for _, name := range []string{"text", "csv stderr", "compare", "web"} {
		assert.Contains(t, outputs[name], `<b>_%s\n\x1b`, name)
	}
	assert.Contains(t, outputs["markdown"], `Note: \<b\>\_%s\\n\\x1b.`)
	assert.Contains(t, outputs["latex"], `% Note: \textless{}b\textgreater{}\_\%s\textbackslash{}n\textbackslash{}x1b.`)
}

func TestEveryFormatSaysHowTheInputWasRead(t *testing.T) {
	sparse := readProjectFile(t, "cmd/gossip/cli/testdata/sparse-column.csv")
	t.Chdir(t.TempDir())
	writeFiles(t, map[string]string{"data.csv": sparse, "rtt.csv": roundTrips})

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
	writeFiles(t, map[string]string{"rtt.csv": roundTrips, "s.toml": `
topology = "file rtt.csv"
preset = "consul-lan"
latency = "world"
relays = 2
size = "1KB"
params = {probe_interval = "400ms"}`})

	_, stdout, stderr := execute(t, "advise", "--scenario", "s.toml", "--theory")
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

	_, _, stderr = execute(t, "advise", "--membership", "swim", "-n", "30", "--theory")
	assert.Empty(t, stderr, "advise sets the length of its runs")
}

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
		var network networkArgs
		network.addTo(new(cobra.Command), settings.Compare)
		require.NoError(t, network.FlagSet.Parse(shellWords(line+" --seed 1")))
		require.NoError(t, network.read(t.Context(), nil, noOtherHosts))
		assert.Equal(t, want, network.notes().Strings(), line)
	}
}

func TestQuietKeepsWarningsAndIgnoredSettings(t *testing.T) {
	t.Parallel()
	_, stderr := printedBy(t, outputText, func(c *cli) {
		c.quiet = true
		c.note("a")
		c.warn("b")
		c.noteUnused("c")
	})
	assert.Equal(t, "warning: b\nnote: c\n", stderr)
}

func TestScoringWithOneMessageHasANote(t *testing.T) {
	t.Parallel()
	for line, wantsNote := range map[string]bool{
		"--param scoring=true":                        true,
		"--param scoring=true --settle 60s":           true,
		"--param scoring=true --messages 20 --rate 2": false,
		"--param scoring=false":                       false,
	} {
		s := newTestStreams(nil)
		args := strings.Fields("simulate -n 30 --protocol gossipsub --runs 1 --seed 1 " + line)
		require.Zero(t, runProgram(args, s.streams), line)

		hasNote := strings.Contains(s.stdout.String(), "gossipsub, scoring needs a stream of messages")
		assert.Equal(t, wantsNote, hasNote, line)
	}
}
