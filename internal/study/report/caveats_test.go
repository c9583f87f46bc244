package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/internal/test/testenv"
)

func notesOf(r *Report) string {
	return strings.Join(strings.Fields(strings.Join(r.CSVNotes(), " ")), " ")
}

func TestTimesOfRunsThatMissedNodesHaveANote(t *testing.T) {
	const note = "missed more than 5% of the nodes at 1 of 2 points; the lowest mean coverage is 0.5, with num_nodes 21"
	for metric, hasNote := range map[string]bool{"t_last": true, "t_avg": true, "t_50": false, "traffic": false} {
		d := designOf(t, "line -n 11,21 --metrics "+metric, "crash 11")
		figureOf(t, d) // the runs record what it needs
		r := reportOf(t, d)
		chart, err := r.Chart(figureOf(t, r.design))
		require.NoError(t, err)
		assert.Equal(t, hasNote, strings.Contains(strings.Join(r.Result().Warnings, " "), note), metric)
		for _, shown := range []string{chart.Caption, notesOf(r)} {
			assert.Equal(t, hasNote, strings.Contains(shown, "at 1 of 2 points, times count only"), shown)
		}
	}
}

func TestEveryKindOfFigureHasTheCaveatsOfTheTableOnce(t *testing.T) {
	const capped = "-n 10 --protocol rumor --param fanout=3,5 "
	const caveat = "Note: at 1 of 2 points, fanout is capped, because the mean number of peers is 3."
	for _, flags := range []string{
		"", "--metrics t_last,traffic", "--against traffic", "--chart cdf", "--per run", "--per node",
		"--per run --against traffic", "--per run --metrics t_last,traffic", "--per time",
		"--per time --metric coverage --against traffic", "--per message --messages 2",
	} {
		var captions string
		chart := mustChart(t, capped+flags)
		for _, c := range chart.All() {
			captions += c.Caption
		}
		assert.Equal(t, 1, strings.Count(captions, "fanout is capped"), "%s: %s", flags, captions)
		if !strings.Contains(flags, "--per") { // a caveat about rows names its point
			assert.Contains(t, captions, caveat, flags)
		}
	}

	timeline := mustChart(t, "-n 4 --membership swim --param swim_fanout=5 --messages 0", "crash 2")
	assert.Contains(t, timeline.Caption, "swim_fanout is capped")
}

func TestAPresetWithoutAProtocolShowsNoUnaskedMessages(t *testing.T) {
	const caveat = "the preset has no protocol for messages"
	for _, preset := range testenv.Sample(5, scenario.Presets()) {
		if preset.Flag("protocol") != "" {
			continue
		}
		flags := "-n 6 --preset " + preset.Name
		assert.Contains(t, preset.Text, "gossip simulate full -n 12 --protocol antientropy")

		for _, further := range []string{"", " --loss 0,1%"} {
			r := reportOf(t, designOf(t, flags+further))
			assert.NotRegexp(t, `(?i)t_last|t_avg|traffic|coverage|`+caveat, printed(t, r), flags+further)
			assert.Contains(t, scenario.MetricNames(r.metrics()), "t_last", "JSON and CSV keep their metrics")
		}

		assert.Contains(t, notesOf(reportOf(t, designOf(t, flags+" --metrics t_last"))), caveat)
		assert.Contains(t, mustChart(t, flags).Caption, caveat)

		chosen := printed(t, reportOf(t, designOf(t, flags+" --protocol hybrid")))
		assert.Contains(t, chosen, "t_last")
		assert.NotContains(t, chosen, caveat)
	}
}

func TestTheDefaultRateOfMistakesRisesForAWorseDetector(t *testing.T) {
	d := designOf(t, "-n 6 --membership phi --param phi_threshold=0.2,1 --loss 10% --messages 0 --runs 1")
	figure := figureOf(t, d)
	r := reportOf(t, d)

	metric := r.plottedMetric(figure).Name
	assert.Contains(t, r.shownMetrics(), metric)
	rates := meansOf(r, metric)
	assert.Greater(t, rates[0], 2*rates[1], metric)
}

func TestTheUploadOfTheOriginMakesTwoGroups(t *testing.T) {
	const flags = "line -n 2 --size 1MB --latency 0s --runs 10 --upload "
	assert.Contains(t, notesOf(reportOf(t, designOf(t, flags+"50%=10MB,50%=1MB"))),
		"the times mix runs with a fast origin and runs with a slow one")
	assert.Empty(t, notesOf(reportOf(t, designOf(t, flags+"1=10MB,rest=1MB"))))
}

func TestLateRepairHasANote(t *testing.T) {
	const note = "the coverage includes late repair by reconciliation"
	for _, c := range []struct {
		flags, fault string
		hasNote      bool
	}{
		{"random 5 -n 100 --membership hyparview --protocol dedup", "crash 90%", true},
		{"line --protocol dedup", "partition 1..10 for 5s", true},
		{"line --protocol dedup", "partition 1..10", false},
		{"random 5 -n 100 --membership hyparview --protocol dedup", "", false},
		{"line --protocol antientropy", "partition 1..10 for 5s", false}, // the protocol itself is reconciliation
	} {
		notes := reportOf(t, designOf(t, c.flags, c.fault)).Result().Notes
		assert.Equal(t, c.hasNote, strings.Contains(strings.Join(notes, "\n"), note), c)
	}
}

func TestASettingWithoutEffectHasANote(t *testing.T) {
	const flags = "full --protocol rumor --param k=8,9 --param max_interval=1s,2s"
	assert.Equal(t, "note: max_interval has no effect here: these values give the same results",
		notesOf(reportOf(t, designOf(t, flags))))
	assert.NotContains(t, notesOf(reportOf(t, designOf(t, "--protocol flood,dedup --relays 1,2"))), "no effect")
}

func TestNotesWhereTheModelLeavesTheRealSystem(t *testing.T) {
	const queue = "--preset libp2p -n 30 --size 100KB --upload 1MB --messages 100 --rate "
	const events = "--preset consul-lan -n 100 --messages 200 --size 400 --rate "
	const threshold = "--preset cassandra --param phi_convict_threshold="
	for _, c := range []struct{ note, with, without, fault string }{
		{"more than 32 messages", queue + "50", queue + "1", ""},
		{"1 MiB", "--preset libp2p --size 1MiB", "--preset libp2p --size 1MB", ""},
		{"Ethereum validates", "--preset ethereum", "--preset libp2p", "corrupt 2"},
		{"refuses a d_out", "--preset libp2p --param d_out=3", "--preset ethereum --param d_out=3", ""},
		{"d_out is 1 instead of 2", "--preset libp2p --param d=4,5", "--preset libp2p", ""},
		{"d_out is 0 instead of 2", "--preset libp2p --param d=2,3", "--preset libp2p --param d=4", ""},
		{"about 4.2 such events per second", events + "50", events + "4", ""},
		{"512 bytes", "--preset consul-lan --size 100KB", "--preset consul-lan --size 400", ""},
		{"compact blocks", "--preset bitcoin --size 1MB", "--preset bitcoin --size 20KB --param relay=blocks", ""},
		{"request_timeout=10m", "--protocol inv --size 1MB", "--protocol inv", "pause 2"},
		{"10 to 15 minutes", "--protocol inv", "--protocol dedup", "reset 1 at 100ms"},
		{"outside 5 to 16", threshold + "3", threshold + "5,16", ""},
		{"outside 5 to 16", threshold + "20", "--preset chitchat --param phi_threshold=20", ""},
		{"a hub can skip peers", "star --protocol gossipsub", "--protocol gossipsub", ""},
	} {
		notes := func(flags string) string {
			d := designOf(t, flags, c.fault)
			return strings.Join(d.Notes.Strings(), "\n")
		}
		assert.Contains(t, notes(c.with), c.note)
		assert.NotContains(t, notes(c.without), c.note)
	}
}

func TestARunWithoutFalsePositivesGivesABoundOnTheirRate(t *testing.T) {
	t.Parallel()
	d, err := experiment.ParseDesign(strings.Fields("--preset consul-lan -n 20 --messages 0 --until 90s --runs 2")...)
	require.NoError(t, err)
	r := reportOf(t, d)
	assert.Contains(t, notesOf(r),
		"no false positive in 1 node-hour, so the rate is below 3 per node and hour")
	assert.Subset(t, scenario.MetricNames(r.columns()), []string{"false_positive_rate", "member_bandwidth"})
	assert.InEpsilon(t, 151+(2*528+328+4*52)/30, r.Points[0].Metrics["member_bandwidth"].Mean, 0.02)
}
