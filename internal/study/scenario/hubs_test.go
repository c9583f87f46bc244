package scenario

import (
	"os"
	"path/filepath"
	"testing"

	"gossip/internal/model/runspec"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// runOf returns the run with a seed of the first point of some arguments.
func runOf(t *testing.T, seed uint64, args ...string) runspec.Config {
	t.Helper()
	w, err := Parse(args...)
	require.NoError(t, err)
	cfg, err := w.Points[0].Setup.Config(seed)
	require.NoError(t, err)
	return cfg
}

func TestOriginsAvoidAnAttack(t *testing.T) {
	for _, f := range []string{"crash 2 hubs", "pause 2 hubs at 1s", "drop 2 hubs", "cut 2 hubs -> rest"} {
		for _, from := range []string{"--seed=1", "--from=random", "--from=all"} {
			cfg := runOf(t, 1, "hubs", "2", "-n", "5", "--fault", f, "--messages=60", from)
			assert.Equal(t, []int{1, 2}, cfg.Faults[0].Nodes, f)
			assert.Equal(t, []int{3, 4, 5}, origins(cfg.Messages, nil), f)
		}
	}
}

func TestTheHubOfFromAvoidsAnAttackAfterARandomFault(t *testing.T) {
	for _, first := range []string{"join 50% at 1s", "crash 50%"} {
		for seed := range uint64(10) {
			cfg := runOf(t, seed, "powerlaw", "2", "-n", "40", "--from=hubs", "--fault", first, "--fault=crash 3 hubs")
			for _, change := range cfg.Faults {
				assert.NotContains(t, change.Nodes, cfg.Messages[0].Origin, first)
			}
		}
	}
}

func TestAnAttackChangesTheDefaultOriginOfAllPoints(t *testing.T) {
	w := sweepOf(t, "star", "crash 0,1 random,hubs")
	require.Len(t, w.Points, 4)
	for _, p := range w.Points {
		assert.Equal(t, "random", p.Setup.Load.From)
	}

	assert.Equal(t, "random", sweepOf(t, "star", "crash 1 random,hubs").PageSettings().Get("from"))
	assert.False(t, sweepOf(t, "star", "crash 1 random").Points[0].Setup.Load.DrawsOrigins())
	assert.False(t, sweepOf(t, "star --from 1", "crash 1 hub").Points[0].Setup.Load.DrawsOrigins())
}

func TestHubsAreTheSameNodesInAllFlags(t *testing.T) {
	for seed := range uint64(5) {
		cfg := runOf(t, seed, "circular", "-n", "30", "--fault", "slow 10% hubs by 2", "--among", "3 hubs",
			"--upload", "3 hubs=7,50% random=5,rest=1")
		assert.Equal(t, cfg.Faults[0].Nodes, cfg.Among)

		rates := make(map[int64][]int)
		for id := 1; id <= 30; id++ {
			rate := cfg.Network.Uploads.Of(id - 1)
			rates[rate] = append(rates[rate], id)
		}
		assert.Equal(t, cfg.Among, rates[7])
		assert.Len(t, rates[5], 15)
	}
}

func TestFromHubs(t *testing.T) {
	for leaf, want := range map[string]string{"a": "center", "hubs": "hubs"} {
		path := filepath.Join(t.TempDir(), "edges.csv")
		edges := "source,target\n" + leaf + ",center\nb,center\nc,center\n"
		require.NoError(t, os.WriteFile(path, []byte(edges), 0o600))

		cfg := runOf(t, 1, "file", path, "--from", "hubs")
		assert.Equal(t, want, cfg.Graph.FileInfo().Names[cfg.Messages[0].Origin-1], "a name comes first")
	}
}

func TestANameThatLooksLikeHubsMeansItsNode(t *testing.T) {
	path := filepath.Join(t.TempDir(), "edges.csv")
	require.NoError(t, os.WriteFile(path, []byte("source,target\ncenter,a\ncenter,b\ncenter,2 Hub\n"), 0o600))
	const namesake = 1 // the nodes are numbered in the order of their names

	w, err := Parse("file", path, "--fault", "crash 3,2 Hub at 1s", "--among", "2 Hub", "--upload", "2 Hub=7")
	require.NoError(t, err)
	require.Len(t, w.Points, 1)
	setup := w.Points[0].Setup
	assert.False(t, setup.usesHubs())
	assert.False(t, setup.Load.DrawsOrigins())

	cfg, err := setup.Config(1)
	require.NoError(t, err)
	assert.Equal(t, []int{namesake, 3}, cfg.Faults[0].Nodes)
	assert.Equal(t, []int{namesake}, cfg.Among)
	assert.Equal(t, []int64{7, 0, 0, 0}, cfg.Network.Uploads.Rates)
}
