package scenario

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestBaselineTakesTheSpellingsOfItsFlag(t *testing.T) {
	graph := filepath.Join(t.TempDir(), "g.csv")
	const edges = "source,target\nNew York,Paris\nParis,St. Louis\nSt. Louis,New York\n"
	require.NoError(t, os.WriteFile(graph, []byte(edges), 0o600))

	// Each baseline means the second value of its list.
	for baseline, words := range map[string][]string{
		"from=St. Louis":       {"file", graph, "--from", "New York,St. Louis"},
		`from="New York"`:      {"file", graph, "--from", "St. Louis,New York"},
		"from=2":               {"file", graph, "--from", "New York,Paris"},
		"from=Paris":           {"file", graph, "--from", "1,2"},
		"from=Gossip-Node-3":   {"--from", "1,3"},
		"topology=Power-Law":   {"line,powerlaw"},
		"protocol=rumour":      {"--protocol", "flood,rumor"},
		"protocol=pull":        {"--protocol", "rumor", "--param", "mode=push,pull"},
		"mode=PushPull":        {"--protocol", "rumor", "--param", "mode=push,pushpull"},
		"membership=HyParView": {"--membership", "swim,hyparview"},
		"latency=exp:1s":       {"--latency", "1s,exp:1000ms"},
		"latency=1s":           {"--latency", "exp:1s,1000ms"},
		"bandwidth=16Mbit":     {"--bandwidth", "1MB,2MB"},
		"upload=8Mbit":         {"--upload", "unlimited,1MB"},
		"crash_fraction=0.6":   {"--fault", "crash 0,60%"},
	} {
		w, err := Parse(append(words, "--baseline", baseline)...)
		if assert.NoError(t, err, baseline) {
			axis := w.Swept[0]
			assert.Equal(t, axis.Values[1], w.Baseline[axis.Name], baseline)
		}
	}
}
