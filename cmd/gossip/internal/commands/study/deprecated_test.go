package study

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
)

func TestAdviseTakesNodes(t *testing.T) {
	t.Parallel()
	for _, flags := range []string{"--nodes 1e2", "--nodes 100 -n 1e2", "--num-nodes 100 --nodes 100"} {
		result := clitest.Succeed(t, strings.Fields("advise --theory -o json "+flags)...)
		assert.Equal(t, "100", clitest.Field(t, result, "nodes"), flags)
	}
	for flags, want := range map[string]string{
		"--nodes 100 -n 1000": "--nodes 100 contradicts --num-nodes 1000",
		"--nodes 1":           "for --nodes: it must be an integer from 8",
	} {
		code, _, stderr := clitest.Execute(t, strings.Fields("advise --theory "+flags)...)
		assert.Equal(t, exit.Usage, code, flags)
		assert.Contains(t, stderr, want)
	}
}

func TestTheAliasNodesIsHidden(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"advise --help", "help advise -o json", "__complete advise --n"} {
		text := clitest.Succeed(t, strings.Fields(line)...)
		assert.Contains(t, text, "num-nodes", line)
		assert.NotRegexp(t, `--nodes|"name": ?"nodes"`, text, line)
	}
	_, _, stderr := clitest.Execute(t, "advise", "--nodez")
	assert.NotContains(t, stderr, "--nodes")

	dir := t.TempDir()
	clitest.Succeed(t, "gen-man", dir)
	page, err := os.ReadFile(filepath.Join(dir, "gossip-advise.1"))
	require.NoError(t, err)
	text := strings.ReplaceAll(string(page), `\-`, "-")
	assert.Contains(t, text, "--num-nodes")
	assert.NotContains(t, text, "--nodes")
}

func TestCompareHasALatencyInMilliseconds(t *testing.T) {
	t.Parallel()
	for flag, want := range map[string]string{"--seed=1": `^[0-9.e-]+$`, "--latency=1ms..2ms": "^null$"} {
		result := clitest.Succeed(t, "compare", "line", "-n", "1", "--messages", "1", "-o", "json", flag)
		assert.Regexp(t, want, clitest.Field(t, result, "latency_ms"), flag)
	}
}

func TestCompareReportsNodesThatDidNotConverge(t *testing.T) {
	t.Parallel()
	code, stdout, stderr := clitest.Execute(t, strings.Fields("compare line -n 2 --protocol pushsum --timeout 1ms "+
		"--param interval=30m --param max_interval=30m --seed 1 -o json")...)
	assert.Equal(t, exit.GoalMissed, code)
	assert.Contains(t, stderr, "did not converge")
	for path, want := range map[string]string{
		"agree": "false", "metrics": "[]", "equal": "false", "messages": "[]", "may.*.real": "null",
		"must.*.name": "estimates within 1e-06 of the mean 1.5", "must.*.real": "0", "must.*.of": "2",
	} {
		assert.Equal(t, want, clitest.Field(t, stdout, path), path)
	}
	assert.Contains(t, clitest.Field(t, stdout, "must.0.differences.1"), "real: node 2 estimates ")
}

func TestScenariosTakeTablesInAllForms(t *testing.T) {
	t.Parallel()
	const head = "topology = \"line\"\nnum-nodes = 4\nruns = 1\nprotocol = \"antientropy\"\nsynchronous = true\n"
	for text, want := range map[string]string{
		"[fault]\nkind = 'crash'\nnodes = 3\nat = 2\nfor = 3.0":         "crash 3 at 2 for 3",
		"fault.kind = 'crash'\nfault.nodes = 3":                         "crash 3 at 0",
		"fault = [{kind = 'crash', nodes = 3}, 'crash 2']":              "crash 2 at 0,crash 3 at 0",
		"fault = {\n  kind = 'crash', # TOML 1.1\n  nodes = [3, 4],\n}": "crash 3,4 at 0",
	} {
		path := filepath.Join(t.TempDir(), "s.toml")
		require.NoError(t, os.WriteFile(path, []byte(head+text), 0o600))
		result := clitest.Succeed(t, "simulate", "--scenario", path, "-o", "json")
		assert.Equal(t, want, clitest.Field(t, result, "faults.*"))

		result = clitest.Succeed(t, "simulate", "--scenario", path, "--fault", "reset 1", "-o", "json")
		assert.Equal(t, "reset 1 at 0", clitest.Field(t, result, "faults.*"))
	}
}

func TestRunTakesInlineTablesOverSeveralLines(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "s.toml")
	require.NoError(t, os.WriteFile(path, []byte(`topology = "line"
num-nodes = 3
protocol = "plumtree"
params = {
  graft_retry = "50ms",
}
fault = [{
  kind = "crash",
  nodes = 2,
}]
until = "100ms"
`), 0o600))
	result := clitest.Succeed(t, "run", path, "--seed", "1", "-o", "json")
	assert.Equal(t, "crash 2 at 0s", clitest.Field(t, result, "faults.*"))
	assert.Equal(t, "50ms", clitest.Field(t, result, "points.*.params.graft_retry"))
	assert.Equal(t, "0.5", clitest.Field(t, result, "points.*.metrics.coverage.mean"))
}
