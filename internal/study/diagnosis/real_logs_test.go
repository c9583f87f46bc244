package diagnosis

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/files/agentlog"
	"gossip/internal/study/experiment"
	"gossip/internal/test/testenv"
)

// The tests in this file read the logs of real agents. Each directory of testdata has one set, and its cause in
// truth.txt. The sets in testdata/setup are for setup_test.go.

// logsOf returns the files of a set, and the culprits that its truth.txt names.
func logsOf(t *testing.T, set string) (files, culprits []string) {
	files, err := filepath.Glob(filepath.Join("testdata", set, "*.log"))
	require.NoError(t, err)
	require.NotEmpty(t, files)

	return files, truthOf(t, set, "culprits")
}

// truthOf returns the words of a line of truth.txt.
func truthOf(t *testing.T, set, key string) []string {
	truth, err := os.ReadFile(filepath.Join("testdata", set, "truth.txt"))
	require.NoError(t, err)

	_, rest, _ := strings.Cut(string(truth), key+":")
	line, _, _ := strings.Cut(rest, "\n")
	return strings.Fields(line)
}

func diagnoseFiles(t *testing.T, files []string) *Report {
	logs, err := agentlog.Read(t.Context(), files, nil)
	require.NoError(t, err)
	return Diagnose(logs, Options{})
}

func TestAllLogsOfASet(t *testing.T) {
	t.Parallel()
	for set, want := range map[string]struct {
		verdict Verdict
		kind    Kind
	}{
		"crash":            {HasCulprits, Restarted},
		"loss-both":        {HasCulprits, LosesPackets},
		"loss-in":          {HasCulprits, LosesPackets},
		"loss-out":         {HasCulprits, LosesPackets},
		"no-udp":           {HasCulprits, NoUDP},
		"one-peer":         {HasCulprits, LosesPackets},
		"rack":             {HasCulprits, LosesPackets},
		"stall":            {HasCulprits, Stalls},
		"serf-loss":        {HasCulprits, LosesPackets},
		"memberlist-crash": {HasCulprits, Crashed},
		"dskit-loss":       {HasCulprits, LosesPackets},
		"dskit-crash":      {HasCulprits, Restarted},
		"partition":        {verdict: Partition},
		"serf-partition":   {verdict: Partition},
		"dskit-partition":  {verdict: Partition},
		"uniform":          {verdict: SpreadEvenly},
		"uniform-heavy":    {verdict: SpreadEvenly},
		"quiet":            {verdict: Healthy},
		"rolling-restart":  {verdict: Healthy},
		"dskit-rollout":    {verdict: Healthy},

		"consul-json-stall": {HasCulprits, Stalls},
		"alertmanager-loss": {HasCulprits, LosesPackets},
		"mimir-json-loss":   {HasCulprits, LosesPackets},
		"nomad-restarts":    {verdict: Healthy},
	} {
		files, culprits := logsOf(t, set)
		r := diagnoseFiles(t, files)

		assert.Equal(t, want.verdict, r.Verdict, set)
		assert.LessOrEqual(t, len(r.Incidents), 1, set)
		assert.ElementsMatch(t, culprits, namesOf(r.Culprits), set)
		for _, c := range r.Culprits {
			assert.Equal(t, want.kind, c.Kind, set)
		}
	}
}

// The sets share some host names. So a file has several days, and its agent was in the pool on only some of them.
func TestSetsOfSeveralDaysInTheSameFiles(t *testing.T) {
	t.Parallel()
	days := make(map[string]string)
	for day, set := range []string{"loss-in", "stall", "uniform", "rack", "partition", "no-udp"} {
		files, _ := logsOf(t, set)
		for _, file := range files {
			content, err := os.ReadFile(file)
			require.NoError(t, err)
			days[filepath.Base(file)] += strings.ReplaceAll(string(content), "2026-12-29", fmt.Sprint("2026-12-", 10+day))
		}
	}

	dir := t.TempDir()
	for name, content := range days {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o644))
	}
	r := diagnoseFiles(t, []string{dir})

	var got []string
	for _, i := range r.Incidents {
		got = append(got, fmt.Sprint(i.Members, " ", i.Verdict))
	}
	want := []string{"12 culprits", "12 culprits", "12 spread evenly", "14 culprits", "12 partition", "10 culprits"}
	assert.Equal(t, want, got)
	assert.ElementsMatch(t, []string{"db-01", "consul-1", "cache-13", "db-04", "db-09", "alder"}, namesOf(r.Culprits))
}

func TestTwoDatacenters(t *testing.T) {
	t.Parallel()
	files, _ := logsOf(t, "consul-two-dcs")

	assert.Equal(t, "east-srv-2 (stalls)", found(diagnoseFiles(t, files)))
}

func TestTheSidesOfARealPartition(t *testing.T) {
	t.Parallel()
	files, _ := logsOf(t, "partition")

	assert.Equal(t, [][]string{
		{"alder", "cedar", "dogwood", "hazel"},
		{"fir", "ginkgo", "ivy", "kapok", "pine", "quince", "willow", "yew"},
	}, diagnoseFiles(t, files).Incidents[0].Sides)
}

// In the sets starved-*, all agents also lacked CPU, so that healthy members accused each other.
func TestACulpritAmongStarvedAgentsIsOnlyALead(t *testing.T) {
	t.Parallel()
	for _, set := range []string{"starved-loss-in", "starved-rack", "starved-stall"} {
		files, culprits := logsOf(t, set)
		r := diagnoseFiles(t, files)

		assert.Empty(t, r.Culprits, set)
		assert.Subset(t, r.shown.Leads, culprits, set)
	}
}

func TestNoChoiceOfLogsBlamesAHealthyMember(t *testing.T) {
	t.Parallel()
	truths, err := filepath.Glob(filepath.Join("testdata", "*", "truth.txt"))
	require.NoError(t, err)
	require.NotEmpty(t, truths)

	for _, truth := range truths {
		set := filepath.Base(filepath.Dir(truth))
		files, culprits := logsOf(t, set)
		culprits = append(culprits, truthOf(t, set, "other names")...) // as without the own log
		choices := [][]string{files}
		random := rand.New(rand.NewPCG(1, 1))
		for i := range files {
			choices = append(choices, files[i:i+1])

			var some []string
			for _, k := range random.Perm(len(files))[:2+i%3] {
				some = append(some, files[k])
			}
			choices = append(choices, some)
		}

		for _, chosen := range choices {
			r := diagnoseFiles(t, chosen)
			assert.Subset(t, culprits, namesOf(r.Culprits), "%v", chosen)
			assert.True(t, set == "no-udp" || !r.has(ShowsWrongSetup), "the setup is blamed in %v", chosen)
		}
	}
}

// At the level WARN, logs lack the failed probes, but have those that TCP has answered.
func TestLogsWithOnlyWarningsDoNotTurnLossIntoAClosedPort(t *testing.T) {
	t.Parallel()
	for _, set := range []string{
		"loss-both", "loss-in", "loss-out", "one-peer", "rack", "stall", "serf-loss", "uniform", "uniform-heavy",
	} {
		files, culprits := logsOf(t, set)
		r := diagnoseFiles(t, withoutInfo(t, files))

		assert.False(t, r.has(ShowsWrongSetup), set)
		assert.Subset(t, culprits, namesOf(r.Culprits), set)
		assert.Contains(t, strings.Join(r.Notes, " "), "has the level INFO or below", set)
	}

	for _, set := range []string{"no-udp", "setup/serf-udp-all"} {
		files, err := filepath.Glob(filepath.Join("testdata", set, "*.log"))
		require.NoError(t, err)
		assert.Regexp(t, "has no UDP|Likely cause: probes are answered over TCP",
			answerOf(t, diagnoseFiles(t, withoutInfo(t, files))), set)
	}
}

func TestOneLogWithOnlyWarningsDoesNotBlameItsWriter(t *testing.T) {
	t.Parallel()
	files, _ := logsOf(t, "uniform-heavy")
	for _, file := range withoutInfo(t, files) {
		assert.Empty(t, diagnoseFiles(t, []string{file}).Culprits, file)
	}
}

// A loss is fitted only to the culprit's counts in a small pool. This test compares the counts of the whole pool.
func TestDraftsGiveAboutTheCountsOfTheLogs(t *testing.T) {
	t.Parallel()
	checkDrafts(t, "crash", "loss-in", "stall", "partition")
}

func TestLongDraftsOfOtherLosses(t *testing.T) {
	testenv.Long(t)
	checkDrafts(t, "loss-both", "loss-out", "one-peer", "rack", "uniform", "uniform-heavy", "serf-loss", "dskit-loss")
}

func checkDrafts(t *testing.T, sets ...string) {
	for _, set := range testenv.Sample(4, sets) {
		files, _ := logsOf(t, set)
		r := diagnoseFiles(t, files)
		require.NoError(t, r.AddDraft(t.Context()))
		require.NotNil(t, r.Draft, set)

		design, err := experiment.ParseDesign(append(r.Draft.Arguments, "--runs", "5", "--seed", "2", "--metrics", "all")...)
		require.NoError(t, err, r.Draft.Command)
		runs, err := design.MakeRuns(t.Context(), nil)
		require.NoError(t, err)

		assertAbout := func(logged int, metric string) {
			const share, slack = 0.4, 5
			assert.InDelta(t, logged, meanOf(runs, metric), share*float64(logged)+slack, "%s of %s", metric, set)
		}
		assertAbout(r.Draft.FailedProbes, "failed_probes")
		if r.Verdict != Partition { // most suspicions in a partition end in a death, and not in a refutation
			assertAbout(r.shown.Refutations, "false_suspicions")
		}
	}
}
