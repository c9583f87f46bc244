package experiment

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/model/fault"
	"gossip/internal/study/scenario"
)

func TestRunsAreDealtOutInTurn(t *testing.T) {
	d := &Design{Sweep: &scenario.Sweep{Points: make([]scenario.Point, 2)}, Runs: 4}
	assert.Equal(t, []int{0, 3, 6}, Shard{1, 3}.indexes(d))
	assert.Equal(t, []int{2, 5}, Shard{3, 3}.indexes(d))
	assert.Empty(t, Shard{9, 9}.indexes(d))
}

// A program that was built from changed source may write such parts, with a checksum that is right.
func TestMergeRefusesWrongRuns(t *testing.T) {
	for name, tt := range map[string]struct {
		change func(*Part)
		want   string
	}{
		"index too large": {func(p *Part) { p.Runs[1].Index = 99 }, "does not contain the runs of shard 1"},
		"run twice":       {func(p *Part) { p.Runs[1].Index = 0 }, "does not contain the runs of shard 1"},
		"run missing":     {func(p *Part) { p.Runs = p.Runs[:1] }, "does not contain the runs of shard 1"},
		"unknown metric":  {func(p *Part) { p.Runs[0].Metrics["joy"] = 1 }, `unknown metric "joy"`},
		"unknown flag":    {func(p *Part) { p.Settings[0] = "joy=1" }, "joy"},
	} {
		t.Run(name, func(t *testing.T) {
			d, err := ParseDesign("-n", "10", "--runs", "2", "--seed", "1")
			require.NoError(t, err)
			p, err := d.RunShard(t.Context(), Shard{1, 1}, nil)
			require.NoError(t, err)
			tt.change(p)
			p.Checksum = p.checksum()
			text, err := json.Marshal(p)
			require.NoError(t, err)
			path := filepath.Join(t.TempDir(), "part.json")
			require.NoError(t, os.WriteFile(path, text, 0o600))
			_, _, err = Merge(scenario.Simulation(), []string{path})
			assert.ErrorIs(t, err, problem.Invalid)
			assert.ErrorContains(t, err, tt.want)
		})
	}
}

// The parts of earlier releases do not record idle faults.
func TestMergeFindsTheFaultsThatAreAlwaysIdle(t *testing.T) {
	d, err := ParseDesign("ring", "-n", "20", "--fault", "cut 1 -> 2 on udp", "--runs", "1", "--seed", "1")
	require.NoError(t, err)
	p, err := d.RunShard(t.Context(), Shard{1, 1}, nil)
	require.NoError(t, err)
	p.Runs[0].IdleFaults = nil

	made := make([]*Run, 1)
	require.NoError(t, p.placeRuns(made, d))
	assert.Equal(t, map[int]fault.Idleness{0: fault.NoMembership}, made[0].IdleFaults)
}

// writePart runs one of two shards with some flags, and returns the path of its part. change may be nil.
func writePart(t *testing.T, number int, flags string, change func(*Part)) string {
	t.Helper()
	d, err := ParseDesign(strings.Fields(flags)...)
	require.NoError(t, err)
	p, err := d.RunShard(t.Context(), Shard{number, 2}, nil)
	require.NoError(t, err)
	if change != nil {
		change(p)
		p.Checksum = p.checksum()
	}

	text, err := json.Marshal(p)
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "part.json")
	require.NoError(t, os.WriteFile(path, text, 0o600))
	return path
}

func TestShardsMayHaveDifferentMetrics(t *testing.T) {
	const flags = "-n 8 --protocol antientropy --membership swim --runs 2 --seed 1 --metrics messages"
	short := writePart(t, 1, flags, nil)
	observed := writePart(t, 2, flags+",member_bandwidth", nil)

	whole, err := ParseDesign(strings.Fields(flags)...)
	require.NoError(t, err)
	want, err := whole.MakeRuns(t.Context(), nil)
	require.NoError(t, err)

	_, merged, err := Merge(scenario.Simulation(), []string{short, observed})
	require.NoError(t, err)
	for i, run := range merged {
		assert.Equal(t, want[i].ValueOrNaN("messages"), run.ValueOrNaN("messages"))
	}

	asksForMore := scenario.Simulation()
	require.NoError(t, asksForMore.FlagSet.Set("metrics", "member_bandwidth"))
	_, _, err = Merge(asksForMore, []string{short, observed})
	assert.ErrorContains(t, err, short+" has observed the membership for another time")
}

func TestMergeTakesTheDefaultNumberOfRunsFromTheParts(t *testing.T) {
	dropRuns := func(p *Part) {
		p.Settings = slices.DeleteFunc(p.Settings, func(s string) bool { return s == "runs=6" })
	}
	const flags = "-n 8 --seed 1 --runs 6"
	paths := []string{writePart(t, 1, flags, dropRuns), writePart(t, 2, flags, dropRuns)}

	d, _, err := Merge(scenario.Simulation(), paths)
	require.NoError(t, err)
	assert.Equal(t, 6, d.Runs)
}
