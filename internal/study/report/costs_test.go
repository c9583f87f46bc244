package report

import (
	"encoding/csv"
	"slices"
	"strings"
	"testing"

	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const lateChurn = "churn 5% every 2s from 5s to 20s"

func TestCostsAndDeliveries(t *testing.T) {
	t.Parallel()
	const (
		small   = "full -n 12 --latency 50ms "
		lan     = "--preset consul-lan -n 100 --runs 2 --param retransmit_mult="
		tree    = "tree 3 -n 121 --protocol dedup --synchronous "
		star    = "star -n 10 --protocol dedup --latency 1s "
		forever = "full -n 1000 --runs 20 --latency 0s --param stop=never --param interval=1s "
	)
	for _, c := range testenv.Sample(4, []struct {
		flags, fault, metric string
		want, margin         float64
	}{
		{small + "--protocol serf", "", "traffic", 8, 0.2},
		{small + "--protocol serf", "cut 2 -> rest", "traffic", 8, 0.2},
		{small + "--protocol serf", "drop 2..3", "traffic", 8, 0.5},
		{small + "--protocol hybrid --param feedback=false --param k=20", "", "traffic", 20, 0.2},
		{small + "--protocol hybrid", "cut rest -> 1", "end_time", 10, 10}, // node 1 never gets feedback
		{small + "--protocol rumor", "cut rest -> 1", "end_time", 4, 1},
		{small + "--protocol rumor --param mode=pull", "cut rest -> 1", "end_time", 4, 1},
		{"line -n 6 --protocol hybrid --loss 100% --synchronous", "", "end_time", 64, 1},
		{small + "--protocol bimodal --param window=2s --metrics all", "", "load", 2 * 21, 3},
		{"full -n 4 --protocol pushsum --values 1000", "cut rest -> 3 to 1000s", "estimate", 1000, 0}, // no underflow
		{"full -n 12 --protocol serf --synchronous", "", "traffic", 8, 0.2},
		{"full -n 3 --membership swim --latency 600ms --protocol dedup", "", "duplicates", 2.0 / 3, 0},
		{lan + "4", "", "traffic", 12, 0.1},
		{lan + "16", "", "traffic", 48, 0.1},
		{"full -n 20 --protocol dedup", "crash 50%", "traffic", 8.1, 0},

		{tree + "--until 3", "", "messages", 39, 0},
		{tree + "--until 3 --per time", "", "messages", 39, 0},
		{tree + "--until 1", "cut 2..4 -> rest", "lost", 0, 0},
		{tree + "--until 2", "cut 2..4 -> rest", "lost", 9, 0},

		{star + "--from all --runs 10", "", "t_last", 1.9, 0},
		{star + "--from all --runs 5 --messages 2", "", "t_last", 1.9, 0},
		{star + "--from all --messages 10", "cut 2 -> 1", "reliability", 0.9, 0},
		{star + "--from all --messages 10", "cut 2 -> 1", "t_50", 17.0 / 9, 0},
		{star + "--from all --messages 10 --metrics t_60", "cut 2 -> 1", "t_60", 17.0 / 9, 0},
		{forever + "--protocol rumor", "", "t_50", 7, 0.4},

		{"-n 60 --protocol gossipsub", "join 50% at 10s", "coverage", 0.5, 0},
		{"-n 60 --protocol gossipsub", "join 50% at 10s", "delivery_ratio", 1, 0},
		{star, "crash 2..3 at 500ms", "delivery_ratio", 0.8, 0},
		{star + "--among 2..3", "crash 2..3 at 5s", "t_last", 1, 0},
	}) {
		r := reportOf(t, designOf(t, c.flags, c.fault))
		assert.InDelta(t, c.want, meansOf(r, c.metric)[0], c.margin+1e-9, "%s of %s %s", c.metric, c.flags, c.fault)
	}
}

// The wait between copies must stay short if packets are lost or peers are dead, and grow long behind a slow upload.
// Each bound lies far from the result of the opposite mistake.
func TestTheBackOffOfRumorFitsItsCause(t *testing.T) {
	t.Parallel()
	for _, c := range testenv.Sample(3, []struct {
		flags, fault, metric string
		atMost               float64
	}{
		{"full -n 200 --runs 10", "crash 75%", "t_last", 5},
		{"-n 60 --runs 5 --param mode=pull --loss 30%", "", "end_time", 8},
		{"-n 30 --runs 2 --messages 100 --loss 50%", "", "end_time", 30},
		{"-n 30 --runs 2 --size 200KB --upload 1MB", "", "traffic", 35},
		{"-n 30 --runs 2 --size 1MB --upload 100KB", "", "traffic", 80},
		{"-n 10 --runs 1 --size 10KB --upload 100KB --messages 100", "", "traffic", 60},
	}) {
		r := reportOf(t, designOf(t, c.flags+" --protocol rumor --param backoff=4", c.fault))
		assert.Less(t, meansOf(r, c.metric)[0], c.atMost, "%s of %s %s", c.metric, c.flags, c.fault)
	}
}

func TestLostRepairsDoNotProlongARun(t *testing.T) {
	const flags = "random 4 -n 60 --protocol hybrid --param stop=coin --subscribers 50% --synchronous --runs 1"
	r := reportOf(t, designOf(t, flags, "cut rest -> 30% at 3"))
	assert.Less(t, meansOf(r, "end_time")[0], 1000.0)
}

func TestLateFaultsChangeNoDelivery(t *testing.T) {
	t.Parallel()
	const metrics = "delivery_ratio,reliability,t_avg,t_last,t_50,t_95,t_100,t,t_urgent,hop_max,mean_hop,ldh"
	const flags = "random 20 -n 60 --runs 2 --messages 2 --urgent 50% --protocol gossipsub,dedup --metrics " + metrics
	undisturbed := reportOf(t, designOf(t, flags))

	for _, fault := range []string{lateChurn, "crash 50% at 5s", "crash 1..59 at 5s", "leave 50% at 5s for 1s"} {
		r := reportOf(t, designOf(t, flags, fault))
		for metric := range strings.SplitSeq(metrics, ",") {
			assert.Equal(t, meansOf(undisturbed, metric), meansOf(r, metric), "%s with %s", metric, fault)
		}
	}
}

func TestTextsOnCostsAndDeliveries(t *testing.T) {
	t.Parallel()
	const (
		tooSoon = "runs ended too soon to measure false_suspicions"
		lan     = "--preset consul-lan -n 30 --metrics false_suspicions "
	)
	for _, c := range testenv.Sample(4, []struct {
		flags, fault, text string
		isShown            bool
	}{
		{"-n 60 --protocol gossipsub,dedup", lateChurn, "PROTOCOL DELIVERY_RATIO", true},
		{"-n 60 --metrics delivery_ratio", lateChurn, "reconciliation", false},
		{"-n 60 --protocol gossipsub", lateChurn, "restarted or joined lack earlier messages", true},
		{"-n 60 --protocol gossipsub", lateChurn, "times count only", false},
		{"-n 60 --protocol gossipsub,dedup", "join 50% at 10s", "times count only", true},
		{"-n 60 --messages 2 --per message", lateChurn, "DELIVERY_RATIO", true},
		{"-n 60", "crash 10%", "delivery_ratio", false},
		{"full -n 6", "join 50% at 10s", "count nodes that started after", true},
		{"full -n 6 --protocol rumor --metrics t_100", "join 50% at 10s", "no value for t_100", true},
		{"star -n 4 --from all --messages 4 --metrics t_50", "cut 2 -> 1", "no value for t_50 in some messages", true},
		{"line -n 4 --messages 200 --rate 1 --per message", "partition 1 for 500ms", "includes late repair", true},
		{"star -n 4 --from all --runs 1", "", "origin: only the first node", true},
		{"--preset consul-lan -n 30 --param retransmit_mult=4,8", "", "TRAFFIC", true},
		{"--preset ethereum -n 30 --processing-delay 0,50ms", "", "(Prysm)", true},

		{lan + "--loss 0,30%", "", tooSoon, false},
		{lan, "slow 3 by 10", tooSoon, false},
		{"--membership swim", "", "too soon to measure false_positives and member_bandwidth", true},
		{lan + "--loss 30% --until 5s", "", tooSoon, false},
		{lan, "pause 3 for 2s", tooSoon, false},
	}) {
		out := unwrapped(printed(t, reportOf(t, designOf(t, c.flags, c.fault))))
		assert.Equal(t, c.isShown, strings.Contains(out, c.text), "%q in %s", c.text, out)
	}
}

func TestNewMetricsFollowTheReleasedColumns(t *testing.T) {
	for _, flags := range []string{"", "--per run", "--per message", "--loss 0,1% --baseline loss=0", "--metrics all"} {
		var out strings.Builder
		require.NoError(t, reportOf(t, designOf(t, "-n 20 "+flags, lateChurn)).WriteCSV(&out))
		lines, err := csv.NewReader(strings.NewReader(out.String())).ReadAll()
		require.NoError(t, err)

		first := slices.IndexFunc(lines[0], func(name string) bool { return strings.HasPrefix(name, "delivery_ratio") })
		assert.Equal(t, "1", lines[1][first], flags)
		for _, name := range lines[0][first:] {
			assert.Regexp(t, "^(delivery_ratio|reliability)", name, flags)
		}
	}
}

func TestALargeAggregationHasItsBandwidth(t *testing.T) {
	r := reportOf(t, designOf(t, "-n 10002 --runs 1 --protocol pushsum --bandwidth 10 --until 300ms"))
	assert.InDelta(t, 1, meansOf(r, "variance_factor")[0], 1e-9, "no packet arrives so soon")
}

func TestTheBackOffIsShownWhereItIsOn(t *testing.T) {
	const flags = "-n 6 --runs 1 --size 100KB --metrics traffic "
	for further, want := range map[string]string{
		"--protocol rumor --upload 1MB":       "backoff 4, from",
		"--protocol rumor --upload 10GB,1MB":  "backoff 4 at 1 of 2 points",
		"--protocol flood,rumor --upload 1MB": "backoff 4 at 1 of 2 points",
	} {
		r := reportOf(t, designOf(t, flags+further))
		assert.Contains(t, unwrapped(printed(t, r)), want, further)
		assert.Contains(t, r.subtitle(), "backoff", further)

		var csv strings.Builder
		require.NoError(t, r.WriteCSV(&csv))
		assert.Regexp(t, `(?s)^[^\n]*,backoff\n.*,4\n$`, csv.String(), "the new column is the last")
	}

	off := reportOf(t, designOf(t, flags+"--protocol rumor --upload 10GB"))
	assert.NotContains(t, printed(t, off), "backoff")
}

// These protocols can stop sending a message before the last contact of a cycle.
func TestAFanoutOfAllPeersServesHighAndLowIDsAlike(t *testing.T) {
	t.Parallel()
	for _, protocol := range []string{
		"serf --param event_fanout=11 --param event_sync=0",
		"rumor --param fanout=11 --param feedback=false --param stop=coin --param k=2",
	} {
		flags := "full -n 12 --from 6 --runs 100 --metrics coverage --protocol " + protocol
		low := reportOf(t, designOf(t, flags+" --among 1,2"))
		high := reportOf(t, designOf(t, flags+" --among 11,12"))
		assert.InDelta(t, meansOf(low, "coverage")[0], meansOf(high, "coverage")[0], 0.15, protocol)
	}
}

func TestWithoutSuspicionsTheFirstFailedProbeIsADeath(t *testing.T) {
	t.Parallel()
	for _, rules := range []string{"lifeguard", "memberlist", "dskit"} {
		flags := "--membership swim --messages 0 --param suspicion=0,4 --param rules=" + rules
		r := reportOf(t, designOf(t, flags, "crash 3"))

		firstSuspicion := meansOf(r, "detect_first")[1]
		assert.Equal(t, firstSuspicion, meansOf(r, "detect_dead")[0], rules)
		assert.Zero(t, meansOf(r, "false_positives")[0], rules)
	}
}

func TestPlumtreesThresholdShortensARepairedTree(t *testing.T) {
	t.Parallel()
	const flags = "random 5 -n 100 --latency 10ms --messages 30 --warmup 20 --rate 0.5 --metrics mean_hop "
	const crash = "crash 40% at 1s"
	shortest := reportOf(t, designOf(t, flags+"--protocol dedup", crash))
	trees := reportOf(t, designOf(t, flags+"--protocol plumtree --param announce_delay=0 --param threshold=0,1", crash))

	want, hops := meansOf(shortest, "mean_hop")[0], meansOf(trees, "mean_hop")
	assert.Greater(t, hops[0], 1.02*want)
	assert.InEpsilon(t, want, hops[1], 0.01)
}
