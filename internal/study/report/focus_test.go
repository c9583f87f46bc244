package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

func TestDefaultMetricsFollowTheQuestion(t *testing.T) {
	const detection = "detect_first detect_dead detect_last false_positives false_positive_rate"
	const incident = "pool_deaths private_deaths still_dead t_recover failed_probes"
	for _, c := range []struct{ flags, fault, leading, plotted string }{
		{"--loss 0,1%", "crash 10%", "coverage traffic", "t_last"},
		{"", "crash 0,80%", "coverage traffic", "coverage"},
		{"", "slow 50% by 1,2", "coverage traffic", "t_last"},
		{"--membership swim --loss 0,1%", "", "coverage traffic", "t_last"},
		{"--membership swim --param suspicion=2,4", "crash 7", detection, "detect_dead"},
		{"--membership swim --messages 0", "crash 0,10%", detection, "detect_dead"},
		{"--membership phi -n 10 --param timeout=2s,6s", "crash 7",
			"detect_first detect_dead detect_last false_positives false_positive_rate", "detect_dead"},
		{"--membership swim --param interval=1s,2s", "", "false_positives false_positive_rate", "member_load"},
		{"--membership swim --messages 0 --until 30s", "pause 7 for 0s,20s",
			incident + "$", "pool_deaths"},
		{"--preset consul-lan -n 10", "cut 2 <-> rest for 1s,2s", incident + "$", "failed_probes"},
		{"--preset consul-lan -n 10 --messages 1", "partition 1..3 for 1s,2s", incident + " coverage", "t_last"},
		{"--preset consul-lan -n 10", "crash 2 for 20s,30s", "detect_last " + incident + "$", "detect_dead"},
		{"--preset cassandra -n 10", "lag 2 by 1s,2s", "pool_deaths private_deaths still_dead$", "pool_deaths"},
		{"--membership hyparview", "crash 20%,30%", "detect_last components coverage", "detect_last"},
		{"--membership static,swim", "crash 0,80%", detection, "coverage"},
		{"--protocol pushsum -n 10,20", "", "end_time variance_factor relative_error", "end_time"},
		{"--messages 0 -n 10,20", "", "end_time messages", "messages"},
	} {
		d := designOf(t, c.flags, c.fault)
		figureOf(t, d) // the runs record what it needs
		r := reportOf(t, d)
		assert.Regexp(t, "^"+c.leading, strings.Join(scenario.MetricNames(r.mainMetrics()), " "), c.flags)
		assert.Equal(t, c.plotted, r.plottedMetric(figureOf(t, r.design)).Name, c)
	}
}

func TestASinglePointShowsAHandfulOfMetrics(t *testing.T) {
	const messages = "coverage traffic t_avg t_last"
	const crash = "detect_first detect_dead detect_last false_positives false_positive_rate member_idle_bandwidth"
	for _, c := range []struct{ flags, fault, want string }{
		{"", "", messages + " mean_hop messages"},
		{"--preset consul-lan", "crash 7 at 1s", crash},
		{"--preset consul-lan --messages 2", "crash 7 at 1s", crash + " " + messages},
		{"--membership swim", "pause 7 for 20s", messages + " false_positives member_bandwidth"},
		{"--protocol pushsum", "", "end_time variance_factor relative_error estimate true_value messages"},
	} {
		r := reportOf(t, designOf(t, c.flags, c.fault))
		assert.Equal(t, c.want, strings.Join(r.shownMetrics(), " "), c)
		all := reportOf(t, designOf(t, c.flags+" --metrics all", c.fault))
		assert.Subset(t, all.Result().Points[0].Metrics, r.Result().Points[0].Metrics, "asking changes no metric")
		assert.Len(t, r.Result().Points[0].Metrics, len(r.Points[0].Metrics), "JSON has all that was measured")
	}
}

func TestASinglePointBeginsWithItsQuestion(t *testing.T) {
	for first, words := range map[string][]string{
		"detect_first": {"--membership", "swim", "--fault", "crash 7"},
		"agreement":    {"--write", "set a b", "--messages", "1"},
		"end_time":     {"--protocol", "pushsum"},
		"coverage":     {"--membership", "swim"},
	} {
		d, err := experiment.ParseDesign(append(words, "-n", "10", "--runs", "1", "--metrics", "all")...)
		require.NoError(t, err)
		r := reportOf(t, d)
		assert.Equal(t, first, r.rows()[0].Name)
		assert.ElementsMatch(t, r.metrics(), r.rows())
	}
}

func TestWhatNeedsMessagesIsRefusedWithout(t *testing.T) {
	_, err := ChooseFigure(designOf(t, "--messages 0"))
	assert.ErrorContains(t, err, "the runs have no messages")
	assert.ErrorContains(t, designOf(t, "--messages 0 --metrics t_90").CheckMetrics(), "t_90 needs messages")
	_, err = experiment.ParseDesign("--messages", "0", "--warmup", "1")
	assert.ErrorContains(t, err, "--warmup 1 leaves none")
}

func TestLingerAddsTheBatchesToTheTable(t *testing.T) {
	const flags = "grid -n 25 --protocol dedup --messages 50 --rate 100 "
	sweep := reportOf(t, designOf(t, flags+"--param linger=0,500ms"))
	assert.Subset(t, sweep.shownMetrics(), []string{"batches", "t_last"})
	assert.Less(t, sweep.Points[1].Metrics["batches"].Mean, sweep.Points[0].Metrics["batches"].Mean/4)

	single := reportOf(t, designOf(t, flags+"--param linger=500ms"))
	assert.Subset(t, single.shownMetrics(), []string{"batches", "messages"})
	assert.NotContains(t, reportOf(t, designOf(t, flags)).shownMetrics(), "batches")
}

func TestNotesBeforeTheRuns(t *testing.T) {
	for _, c := range []struct{ flags, fault, want string }{
		{"--protocol dedup,plumtree", "", "flooded as with dedup"},
		{"--protocol plumtree --messages 5", "", "flooded as with dedup"},
		{"--protocol plumtree --messages 5 --rate 1", "", ""},
		{"--messages 0", "", "nothing to do"},
		{"--messages 0 --membership swim", "", ""},
		{"--messages 0 --membership swim --metrics degree", "", ""},
		{"--messages 0 --membership swim --until 1s", "", ""},
		{"--from all --messages 11", "cut 50% -> all", "cannot spare every origin"},
		{"--from all --messages 10", "cut 50% -> all", ""},
	} {
		if notes := designOf(t, c.flags, c.fault).Notes.Strings(); c.want == "" {
			assert.Empty(t, notes, c.flags)
		} else {
			assert.Contains(t, strings.Join(notes, "\n"), c.want, c.flags)
		}
	}
}

func TestNotesAboutRunsThatStoppedEarly(t *testing.T) {
	caveats := func(coverage ...float64) string {
		d := designOf(t, "--metrics coverage,t_90,t_last")
		d.Runs = len(coverage)
		var runs []*experiment.Run
		for _, value := range coverage {
			var r measure.Result
			r.Set("coverage", value)
			r.Set("t_last", value)
			if value >= 0.9 {
				r.Set("t_90", 0.9)
			}
			runs = append(runs, &experiment.Run{Result: r})
		}
		return strings.Join(New(d, runs).Result().Notes, "\n")
	}
	assert.Empty(t, caveats(1, 0.9, 0.95))
	assert.NotContains(t, caveats(0.01, 0.05, 0.1), "the means mix", "all runs stopped early")
	notes := caveats(1, 0.05, 0.95, 0.001, 1)
	assert.Contains(t, notes, "the means mix runs that spread with runs that stopped early")
	assert.Contains(t, notes, "no value for t_90 in some runs: the coverage stayed too low")
}

func TestRatesAndTotalsOfAMembership(t *testing.T) {
	const flags = "zones 2 --membership swim --metrics all --runs 1 --until "
	long := reportOf(t, designOf(t, flags+"60s", "pause 7 for 30s"))
	short := reportOf(t, designOf(t, flags+"10s", "crash 7"))
	mean := func(r *Report, metric string) float64 { return r.Points[0].Metrics[metric].Mean }

	require.Positive(t, mean(long, "false_positives"))
	assert.InEpsilon(t, mean(long, "false_positives")/20*60, mean(long, "false_positive_rate"), 1e-9)
	assert.InEpsilon(t, mean(long, "member_load")*20*60, mean(long, "member_messages"), 1e-9)
	assert.InDelta(t, 2, mean(long, "member_idle_load"), 0.2, "a ping and an ack")
	assert.Equal(t, mean(long, "member_idle_bytes"), mean(short, "member_idle_bytes"))

	ofMessages := mean(long, "between_messages") - mean(long, "between_membership")
	assert.Positive(t, ofMessages)
	assert.Less(t, ofMessages, mean(long, "messages"))
	assert.Contains(t, strings.Join(long.Result().Notes, "\n"),
		"between_messages includes the packets of the membership")
}
