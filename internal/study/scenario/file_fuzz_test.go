package scenario

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
)

// FuzzScenarioFile checks that a scenario file, in TOML or as earlier results, is either refused or has a run.
func FuzzScenarioFile(f *testing.F) {
	stored := testenv.ProjectPath("cmd/gossip/cli/testdata/stored/")
	for _, pattern := range []string{stored + "/scenarios/*.toml", stored + "/repeat/r*.json"} {
		paths, err := filepath.Glob(pattern)
		require.NoError(f, err)
		require.NotEmpty(f, paths, pattern)

		for _, path := range paths {
			content, err := os.ReadFile(path)
			require.NoError(f, err)
			f.Add(content)
		}
	}
	for _, setting := range Simulation().All {
		f.Add(fmt.Appendf(nil, "%s = %q\n", setting.Name, setting.Example))
	}

	f.Fuzz(func(t *testing.T, content []byte) {
		s := Simulation()
		if err := s.ReadFile("fuzzed.toml", content); err != nil {
			require.ErrorContains(t, err, "fuzzed.toml")
			return
		}

		const maxNodes = 100 // a larger graph takes too long
		s.SetDefaultNodes(maxNodes / 10)
		sweep, err := s.Sweep()
		if err != nil {
			return
		}
		require.NotEmpty(t, sweep.Points)

		if setup := sweep.Points[0].Setup; setup.Topology.N <= maxNodes {
			_, _ = setup.Config(1) // it may refuse a graph or a fault that it draws, but must not panic
		}
	})
}
