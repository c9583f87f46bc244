package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAdviseTakesNodes(t *testing.T) {
	t.Parallel()
	for _, flags := range []string{"--nodes 1e2", "--nodes 100 -n 1e2", "--num-nodes 100 --nodes 100"} {
		result := succeed(t, strings.Fields("advise --theory -o json "+flags)...)
		assert.Equal(t, "100", field(t, result, "nodes"), flags)
	}
	for flags, want := range map[string]string{
		"--nodes 100 -n 1000": "--nodes 100 contradicts --num-nodes 1000",
		"--nodes 1":           "for --nodes: it must be an integer from 8",
	} {
		code, _, stderr := execute(t, strings.Fields("advise --theory "+flags)...)
		assert.Equal(t, exitUsage, code, flags)
		assert.Contains(t, stderr, want)
	}
}

func TestTheAliasNodesIsHidden(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"advise --help", "help advise -o json", "__complete advise --n"} {
		text := succeed(t, strings.Fields(line)...)
		assert.Contains(t, text, "num-nodes", line)
		assert.NotRegexp(t, `--nodes|"name": ?"nodes"`, text, line)
	}
	_, _, stderr := execute(t, "advise", "--nodez")
	assert.NotContains(t, stderr, "--nodes")

	dir := t.TempDir()
	succeed(t, "gen-man", dir)
	page, err := os.ReadFile(filepath.Join(dir, "gossip-advise.1"))
	require.NoError(t, err)
	text := strings.ReplaceAll(string(page), `\-`, "-")
	assert.Contains(t, text, "--num-nodes")
	assert.NotContains(t, text, "--nodes")
}

func TestHelpOfTheProgramHasExamples(t *testing.T) {
	t.Parallel()
	assert.Regexp(t, `^(  gossip .*\n?)+$`, field(t, succeed(t, "help", "-o", "json"), "examples"))
}

func TestMetricsPointsToTheMetricsOfSimulations(t *testing.T) {
	t.Parallel()
	assert.Contains(t, strings.Join(strings.Fields(succeed(t, "help", "metrics")), " "), "help simulate-metrics")
	code, _, stderr := execute(t, "metrics")
	assert.Equal(t, exitNotRunning, code)
	assert.Contains(t, stderr, "gossip help simulate-metrics")
}

func TestStoredAdviceKeepsItsPredictions(t *testing.T) {
	t.Parallel()
	var old, now struct {
		Candidates []struct {
			Protocol, Variant string
			Predicted         map[string]float64
		}
	}
	require.NoError(t, json.Unmarshal([]byte(readStored(t, "results/advise.json")), &old))
	require.NoError(t, json.Unmarshal([]byte(succeed(t,
		strings.Fields("advise --nodes 1000 --loss 0.05 --crash 0.1 --theory -o json")...)), &now))
	require.Len(t, now.Candidates, len(old.Candidates))
	predicted := make(map[string]map[string]float64)
	for _, c := range now.Candidates {
		predicted[c.Protocol+" "+c.Variant] = c.Predicted
	}
	for _, c := range old.Candidates {
		name := c.Protocol + " " + c.Variant
		for key, want := range c.Predicted {
			require.Contains(t, predicted[name], key, name)
			assert.InDelta(t, want, predicted[name][key], 1e-4*want, "%s of %s", key, name)
		}
	}
}

func TestStoredComparisonKeepsItsFields(t *testing.T) {
	t.Parallel()
	old := readStored(t, "results/compare.json")
	now := succeed(t, strings.Fields("compare random 3 -n 8 --messages 2 --seed 3 --latency 2ms -o json")...)
	for _, path := range []string{"equal", "latency_ms", "must", "may.*.name", "may.*.unit", "may.*.simulated",
		"may.5.real", "may.6.real", "may.7.real", "messages.*.text", "messages.*.origin", "messages.*.simulated",
		"messages.*.real.reached", "messages.*.real.arrivals"} {
		assert.Equal(t, field(t, old, path), field(t, now, path), path)
	}
	for _, path := range []string{"may.*.real", "messages.*.real.ldh", "messages.*.real.last_ns"} {
		assert.Regexp(t, `^[1-9][0-9.,]*$`, field(t, now, path), path)
	}
}

func TestCompareHasALatencyInMilliseconds(t *testing.T) {
	t.Parallel()
	for flag, want := range map[string]string{"--seed=1": `^[0-9.e-]+$`, "--latency=1ms..2ms": "^null$"} {
		result := succeed(t, "compare", "line", "-n", "1", "--messages", "1", "-o", "json", flag)
		assert.Regexp(t, want, field(t, result, "latency_ms"), flag)
	}
}

func TestCompareReportsNodesThatDidNotConverge(t *testing.T) {
	t.Parallel()
	code, stdout, stderr := execute(t, strings.Fields("compare line -n 2 --protocol pushsum --timeout 1ms "+
		"--param interval=30m --param max_interval=30m --seed 1 -o json")...)
	assert.Equal(t, exitGoal, code)
	assert.Contains(t, stderr, "did not converge")
	for path, want := range map[string]string{
		"agree": "false", "metrics": "[]", "equal": "false", "messages": "[]", "may.*.real": "null",
		"must.*.name": "estimates within 1e-06 of the mean 1.5", "must.*.real": "0", "must.*.of": "2",
	} {
		assert.Equal(t, want, field(t, stdout, path), path)
	}
	assert.Contains(t, field(t, stdout, "must.0.differences.1"), "real: node 2 estimates ")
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
		assert.Equal(t, want, field(t, succeed(t, "simulate", "--scenario", path, "-o", "json"), "faults.*"))
		assert.Equal(t, "reset 1 at 0",
			field(t, succeed(t, "simulate", "--scenario", path, "--fault", "reset 1", "-o", "json"), "faults.*"))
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
	result := succeed(t, "run", path, "--seed", "1", "-o", "json")
	assert.Equal(t, "crash 2 at 0s", field(t, result, "faults.*"))
	assert.Equal(t, "50ms", field(t, result, "points.*.params.graft_retry"))
	assert.Equal(t, "0.5", field(t, result, "points.*.metrics.coverage.mean"))
}
