package study

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
)

// simulateSeed1 returns the output of one run per point.
func simulateSeed1(t *testing.T, words string) string {
	t.Helper()
	return clitest.Succeed(t, strings.Fields("simulate --runs 1 --seed 1 "+words)...)
}

func TestAnOddSizeChangesNoOtherPoint(t *testing.T) {
	t.Parallel()
	sweep := simulateSeed1(t, "--protocol dedup -o json -n 3,25,100")
	assert.Equal(t, "random,random,random", clitest.Field(t, sweep, "points.*.params.topology"))
	// With m edges, dedup sends 2m-n+1 packets. The graphs have 3, 37 and 150 edges.
	assert.Equal(t, "4,50,201", clitest.Field(t, sweep, "points.*.metrics.payload_messages.mean"))

	alone := simulateSeed1(t, "random 3 --protocol dedup -o json -n 100")
	assert.Equal(t, clitest.Field(t, alone, "points.0.metrics.t_last.mean"),
		clitest.Field(t, sweep, "points.2.metrics.t_last.mean"))
}

func TestResultsWithTheDefaultTopologyRepeat(t *testing.T) {
	t.Parallel()
	for sizes, want := range map[string]string{
		"1": "random 0", "3": "random 2", "4,16": "random 3",
		"15": "random", "10,15": "random", "15,10": "random", "3,10": "random",
	} {
		results := simulateSeed1(t, "-o json -n "+sizes)
		assert.Equal(t, want, clitest.Field(t, results, "scenario.topology"), sizes)

		path := filepath.Join(t.TempDir(), "results.json")
		require.NoError(t, os.WriteFile(path, []byte(results), 0o600))
		assert.Equal(t, results, clitest.Succeed(t, "simulate", "--scenario", path, "-o", "json"), sizes)
	}
}
