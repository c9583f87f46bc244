package tuning

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
)

// fasterDetection returns advice with changes for a preset, whose starting point differs from it in params.
func fasterDetection(t *testing.T, name, params string) Advice {
	t.Helper()
	q := Question{Nodes: 50, Preset: preset(t, name), Params: paramsOf(params)}
	q.Goals.Detect = 4 * time.Second

	a, err := ask(t.Context(), q, Options{Theory: true})
	require.NoError(t, err)
	require.NotEmpty(t, a.Changes)
	return a
}

func TestTheLibraryGetsNoBlockOfConsul(t *testing.T) {
	t.Parallel()
	a := fasterDetection(t, "memberlist-local", "")
	assert.Contains(t, a.changesText(), "ProbeInterval from 1s")
	assert.Empty(t, a.ConsulConfig)
	assert.NotContains(t, strings.Join(a.Warnings, " "), "Consul")
}

func TestLongTheBlockForTheWANIsNotForNomad(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	const caveat = "The block is only for Consul; Nomad has none of these settings."
	assert.Contains(t, fasterDetection(t, "consul-wan", "gossip_nodes=4").Warnings, caveat)
	assert.NotContains(t, fasterDetection(t, "consul-lan", "").Warnings, caveat)
}

func TestLongConsulAcceptsTheBlocks(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	if _, err := exec.LookPath("consul"); err != nil {
		t.Skip("there is no consul on the PATH")
	}

	// These parameters differ from both presets. Consul has a key for all but the last.
	const params = "interval=90s timeout=1500ms suspicion=7 retransmit=5 fanout=5 gossip_interval=150ms sync=20s"
	for _, name := range []string{"consul-lan", "consul-wan"} {
		a := fasterDetection(t, name, params)
		everyKey := a.net.system.config(a.Start.Settings.changesFrom(a.net.preset))
		require.Equal(t, 6, strings.Count(everyKey, " = "), everyKey)

		for _, block := range []string{a.ConsulConfig, everyKey} {
			out, err := validateWithConsul(t, block)
			assert.NoError(t, err, "%s\n%s", block, out)
		}
	}

	out, err := validateWithConsul(t, "gossip_lan {\n  push_pull_interval = \"20s\"\n}\n")
	assert.Error(t, err, "Consul must refuse an unknown key, or the checks above prove nothing")
	assert.Contains(t, out, "push_pull_interval")
}

// validateWithConsul runs consul validate on a block, together with the settings that every agent needs.
func validateWithConsul(t *testing.T, block string) (output string, err error) {
	t.Helper()
	const required = "data_dir = \"data\"\nbind_addr = \"127.0.0.1\"\n"
	path := filepath.Join(t.TempDir(), "consul.hcl")
	require.NoError(t, os.WriteFile(path, []byte(required+block), 0o600))

	out, err := exec.CommandContext(t.Context(), "consul", "validate", path).CombinedOutput()
	return string(out), err
}
