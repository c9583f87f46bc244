package scenario

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

// sweepOfCities has the nodes 1 (Berlin), 2 (New York), 3 (Washington, DC) and 4 (all).
func sweepOfCities(t *testing.T, flags ...string) (*Sweep, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "cities.csv")
	const edges = "source;target\nBerlin;New York\nNew York;Washington, DC\nBerlin;all\n"
	require.NoError(t, os.WriteFile(path, []byte(edges), 0o600))
	return Parse(append([]string{"file", path}, flags...)...)
}

func TestOriginsByName(t *testing.T) {
	d, err := sweepOfCities(t, "--from", "Washington, DC,Berlin..New York", "--from", "name:all,all")
	require.NoError(t, err)
	var texts []string
	var origins []int
	for _, p := range d.Points {
		cfg, err := p.Setup.Config(1)
		require.NoError(t, err)
		texts, origins = append(texts, p.Values["from"].Text), append(origins, cfg.Messages[0].Origin)
	}
	assert.Equal(t, []string{`"Washington, DC"`, "Berlin", "New York", "name:all", "all"}, texts)
	assert.Equal(t, []int{3, 1, 2, 4, 1}, origins)
}

func TestNamesInWritesAndSweptFaults(t *testing.T) {
	d, err := sweepOfCities(t, "--write", "set on on at 1ms on New York", "--write",
		`delete k on "Washington, DC" at 2ms`, "--fault", "crash New York at 1s,2s")
	require.NoError(t, err)
	require.Len(t, d.Points, 2)
	cfg, err := d.Points[1].Setup.Config(1)
	require.NoError(t, err)
	assert.Equal(t, []int{2, 3}, []int{cfg.Writes[0].Node, cfg.Writes[1].Node})
	assert.Equal(t, []int{2}, cfg.Faults[0].Nodes)
}

func TestUnknownNamesAreUsageErrors(t *testing.T) {
	for flag, value := range map[string]string{
		"--from": "Berln", "--write": "set a b on Berln", "--fault": "crash Berln",
	} {
		_, err := sweepOfCities(t, flag, value)
		assert.ErrorIs(t, err, problem.Invalid)
		assert.Equal(t, `did you mean "Berlin"?`, problem.HintOf(err), flag)
	}
}
