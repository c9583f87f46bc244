package study

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/study/advise/tuning"
	"gossip/internal/test/testenv"
)

func TestMembershipAdviceRefusesBadInput(t *testing.T) {
	t.Parallel()
	const swim = "--membership swim "
	for line, want := range testenv.SampleByName(5, map[string]string{
		"--detect 5s":                     "hint: gossip advise --detect 5s --membership swim",
		"--latency 5ms":                   "--latency applies only to advice on failure detection",
		"--membership static --pause 5s":  "membership static detects no failures",
		"--membership hyparview":          "gossip simulate --membership hyparview",
		"--membership phi --detect 5s":    "no formulas for membership phi",
		"--membership swimm":              `there is no membership "swimm"`,
		swim + "--reliability 0.9":        "--reliability is for choosing a protocol",
		swim + "--detect 10":              "it needs a unit",
		swim + "--false-alarms 1/day":     "1/cluster/day",
		swim + "--preset cassandra":       "start from consul-lan, consul-wan, loki or memberlist-local",
		swim + "--param unknown=1":        `has no parameter "unknown"`,
		swim + "--param suspicion=0":      "swim_suspicion",
		swim + "--param suspicion=3,4":    "one value for each setting",
		swim + "--latency 1ms,2ms":        "takes one value",
		swim + "--latency edges":          "needs a graph file",
		swim + "--latency-between 40ms":   "--zone-sizes 100,100,100",
		swim + "--zone-sizes 1":           "needs at least 2",
		swim + "-n 9 --zone-sizes 5,5":    "adds up to 10 nodes",
		swim + "--rtt-matrix missing.csv": "--rtt-matrix: open missing.csv",

		swim + "--param suspicion=3 --param suspicion_mult=4": "sets swim_suspicion twice",
	}) {
		code, stdout, stderr := clitest.Execute(t, strings.Fields("advise "+line)...)
		assert.Equal(t, exit.Usage, code, line)
		assert.Empty(t, stdout, line)
		assert.Contains(t, strings.Join(strings.Fields(stderr), " "), want, line)
	}
}

// TestLongMembershipAdviceIsChecked runs the command lines of a check. They must show the same figures as advise.
func TestLongMembershipAdviceIsChecked(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	var advice struct {
		Recommended struct{ Check tuning.Check }
	}
	require.NoError(t, json.Unmarshal([]byte(clitest.Succeed(t, strings.Fields(
		"advise --membership swim --zone-sizes 1,1 "+
			"--preset consul-wan --latency-between 40ms --loss 1% --pause 40s --seed 7 -o json")...)), &advice))
	check := advice.Recommended.Check
	mean := func(s tuning.Simulation, metric string) float64 {
		_, result := simulated(t, clitest.ShellWords(s.Command)[2:]...)
		return result.Points[0].Metrics[metric].Mean
	}
	assert.InDelta(t, check.Crash.MeanMS/1000, mean(check.Crash.Simulation, "detect_last"), 1e-6)
	assert.InDelta(t, check.Idle.Bandwidth, mean(check.Idle.Simulation, "member_bandwidth"), 1e-6)
	assert.Equal(t, check.Pause.Survived == check.Pause.Runs, mean(check.Pause.Simulation, "false_alarms") == 0)
}
