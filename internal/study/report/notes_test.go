package report

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

func printed(t *testing.T, r *Report) string {
	var b strings.Builder
	require.NoError(t, r.WriteText(text.Page{Writer: &b}))
	return b.String()
}

// unwrapped joins the lines of a text, and the columns of its tables, with single spaces.
func unwrapped(lines string) string { return strings.Join(strings.Fields(lines), " ") }

func TestASweepIsOneTableThatFits(t *testing.T) {
	for _, c := range []struct{ flags, fault, heading string }{
		{"circular,random-regular,power-law -n 500 --runs 5", "crash 0..90%:30%",
			"TOPOLOGY CRASH_FRACTION COVERAGE TRAFFIC T_LAST [%] [ms]"},
		{"-n 20,30", "", "NUM_NODES COVERAGE TRAFFIC T_AVG T_LAST 20 100%"},
		{"full --loss 3%,30% -n 2,6 --membership swim --messages 0 --until 10s", "",
			"LOSS NUM_NODES FALSE_POSITIVE_RATE FALSE_SUSPICIONS MEMBER_BANDWIDTH [1/node/h] [B/node/s]"},
	} {
		out := printed(t, reportOf(t, designOf(t, c.flags, c.fault)))
		assert.Contains(t, unwrapped(out), c.heading)
		firstKey, _, _ := strings.Cut(c.heading, " ")
		assert.Equal(t, 1, strings.Count(out, "\n"+firstKey), out)
		for line := range strings.SplitSeq(out, "\n") {
			assert.LessOrEqual(t, utf8.RuneCountInString(line), text.Width, line)
		}
	}
}

func TestACaveatAboutSomeRowsIsAMark(t *testing.T) {
	const sentence = "imes count only the nodes reached, and some runs had a coverage below 95%"
	r := reportOf(t, designOf(t, "line -n 11,21 --latency 10ms --metrics coverage,t_last", "crash 11"))

	out := printed(t, r)
	assert.Contains(t, unwrapped(out), "11 100% 90 ms 21 50% 90 ms a a t"+sentence)
	assert.NotContains(t, out, "note:")

	var markdown, latex strings.Builder
	require.NoError(t, r.WriteMarkdown(&markdown))
	assert.Contains(t, markdown.String(), "| 21 | 50 | 90<sup>a</sup> |\n\n<sup>a</sup> T"+sentence+".\n")
	require.NoError(t, r.WriteLaTeX(&latex))
	assert.Contains(t, latex.String(), `21 & $50$ & $90$\rlap{$^{a}$} \\`)
	assert.Contains(t, latex.String(), "\n$^{a}$Times count only")

	points := r.Result().Points
	assert.Empty(t, points[0].Notes)
	assert.Equal(t, []string{"t" + sentence}, points[1].Notes)
}

func TestTheTextShowsTheTwoMostImportantNotes(t *testing.T) {
	const flags = "line --protocol plumtree --compress --rate 5 --metrics t_last,t_100"
	r := reportOf(t, designOf(t, flags, "crash 11"))

	out := printed(t, r)
	assert.Equal(t, 2, strings.Count(out, "note: "), out)
	assert.Contains(t, unwrapped(out), "note: no value for t_100: the coverage stayed too low "+
		"note: times count only the nodes reached, and some runs had a coverage below 95% -o json has 2 more notes.")
	assert.Contains(t, out, "warning: --rate has no effect")

	result := r.Result()
	assert.Len(t, append(result.Notes, result.Warnings...), 5)

	var markdown strings.Builder
	require.NoError(t, r.WriteMarkdown(&markdown))
	assert.Equal(t, 4, strings.Count(markdown.String(), "Note: "))
	assert.Contains(t, markdown.String(), "Warning: ")
}

func TestAMissingValueHasItsReason(t *testing.T) {
	for _, c := range []struct{ flags, fault, want string }{
		{"power-law", "crash 1..5", "no value for coverage and 3 other metrics: the origin, node 1, was down"},
		{"", "leave 1", "the origin, node 1, was down"},
		{"--protocol pushsum --values 5", "lie 2", "no value for liar_pull: the liars claim the true result"},
		{"--from 3", "pause 3", "the origin, node 3, was paused"},
		{"--from all --messages 2", "crash 1,2", "the origin of each message was down"},
		{"--among affected", "drop 3", "--among selects only nodes that are down, Byzantine or not subscribed"},
		{"line", "crash 2", "no value for t_avg and t_last: no node got a message from a peer"},
		{"--membership swim --until 100ms", "crash 7", "no crashed node was declared dead"},
		{"--protocol flood,pushsum", "", "no value for coverage, traffic and t_last: the protocol spreads no messages"},
		{"--membership swim --metrics detect_last", "", "this needs a node that crashes"},
	} {
		assert.Contains(t, unwrapped(printed(t, reportOf(t, designOf(t, c.flags, c.fault)))), c.want)
	}

	d, err := experiment.ParseDesign("-n", "10", "--runs", "2", "--write", "set a b", "--fault", "partition 1..5")
	require.NoError(t, err)
	assert.Contains(t, printed(t, reportOf(t, d)), "note: no value for t_agree: the nodes never reached the same state")
}

func TestLostMassIsNamedAsTheCause(t *testing.T) {
	const note = "note: the estimates are biased, because mass was lost or added; see mass_error"
	const flags = "full -n 100 --protocol pushsum --param weight=one --values 1 --synchronous"
	lossy := printed(t, reportOf(t, designOf(t, flags+" --loss 10%")))
	assert.Contains(t, lossy, note)
	assert.Regexp(t, `(?m)^mass_error +0\.9`, lossy)

	assert.NotContains(t, printed(t, reportOf(t, designOf(t, flags))), "mass")
}

func TestTheOriginIsNamed(t *testing.T) {
	for flags, want := range map[string]string{
		"circular":           "from node 1 more:",
		"grid -n 16":         "origin: node 1, with 2 peers (mean 3) more:",
		"star":               "origin: node 1, which is not typical: it has 19 peers (mean 1.9); --from random",
		"circular,star":      "origin: node 1, which is not typical: it has 19 peers in star (mean 1.9); --from random",
		"star -n 11,21":      "it has 10 to 20 peers (mean 1.8 to 1.9)",
		"star --from 2":      "origin: node 2, with 1 peer (mean 1.9) more:",
		"star --from random": "",
		"circular --from 2":  "",
		"star --messages 0":  "",

		"star --membership hyparview": "from node 1 more:", // the graph has only the first contacts
		"--preset bitcoin -n 200":     "origin: node 1, which is not typical",
	} {
		r := reportOf(t, designOf(t, flags))
		out := unwrapped(printed(t, r))
		if want == "" {
			assert.NotRegexp(t, "(origin:|from) node", out, flags)
			continue
		}
		assert.Contains(t, out, want, flags)

		notes := strings.Join(r.Result().Notes, "\n")
		assert.Equal(t, strings.Contains(out, "not typical"), strings.Contains(notes, "not typical"), flags)
	}
}

func TestRandomOriginsAreLive(t *testing.T) {
	faults := []string{"crash 1..15", "crash 1..15 from 500ms to 1s", "crash 80%", "churn 50% every 100ms for 2s"}
	for _, fault := range faults {
		r := reportOf(t, designOf(t, "full --from random --messages 40 --rate 20 --runs 5", fault))
		assert.Equal(t, 40.0, r.Points[0].Metrics["accepted"].Min, fault)
	}
}

func TestOtherFormatsKeepTheirColumns(t *testing.T) {
	var csv strings.Builder
	require.NoError(t, reportOf(t, designOf(t, "line", "crash 2")).WriteCSV(&csv))
	assert.Regexp(t, "t_last_mean,.*,ldh_mean,.*,mean_hop_mean,", csv.String())

	r := reportOf(t, designOf(t, "circular,random-regular,power-law -n 500 --runs 5", "crash 0..90%:30%"))
	require.NotContains(t, r.shownMetrics(), "t_avg")
	var markdown strings.Builder
	require.NoError(t, r.WriteMarkdown(&markdown))
	assert.Contains(t, markdown.String(), "Mean delivery time")
	assert.NotContains(t, r.subtitle(), "degree", "only one of the topologies has that parameter")
}

func TestADeadlineDoesNotCutTheCoverageShort(t *testing.T) {
	for _, c := range []struct{ flags, fault string }{
		{"line --until 50ms --metrics coverage", ""},
		{"line --until 1s --metrics traffic,messages", "crash 5 at 5s"}, // the message has spread by then
	} {
		assert.NotContains(t, printed(t, reportOf(t, designOf(t, c.flags, c.fault))), "cut short", c.flags)
	}
}

func TestLargeValuesAreScaled(t *testing.T) {
	const flags = "full --size 1MB --protocol dedup --runs 2 --metrics payload_bytes,traffic -n "
	assert.Contains(t, unwrapped(printed(t, reportOf(t, designOf(t, flags+"11")))), "payload_bytes 100 MB")
	assert.Contains(t, unwrapped(printed(t, reportOf(t, designOf(t, flags+"11,41")))),
		"NUM_NODES PAYLOAD_BYTES [MB] TRAFFIC 11 100 9.091 41 1,600 39.02")

	r := Report{Points: []Summary{{Metrics: map[string]*Stat{"messages": {Mean: 5.8e6}}}}}
	messages := scenario.MetricNamed("messages")
	assert.Equal(t, "million packets", r.scaledUnit(messages))
	r.Points = append(r.Points, Summary{Metrics: map[string]*Stat{"messages": {Mean: 300}}})
	assert.Equal(t, "packets", r.scaledUnit(messages), "300 would be 0.0003 million")
}
