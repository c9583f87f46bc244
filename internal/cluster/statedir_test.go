package cluster

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

// The error says how to choose another state directory.
func TestNoPlaceForState(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "file")
	require.NoError(t, os.WriteFile(file, nil, 0o600))
	home := StateDir{Path: file}
	_, locking := home.dirOf("net").Lock(t.Context(), 0)
	_, opening := home.Open("net")
	_, listing := home.Networks(t.Context())
	for name, err := range map[string]error{"lock": locking, "open": opening, "list": listing} {
		e, ok := errors.AsType[*problem.Error](err)
		if assert.True(t, ok, "%s: %v", name, err) {
			assert.Contains(t, e.Hint, "--state-dir", name)
		}
	}
}

// The list of networks has those that are being started, too.
func TestStartingNetworkIsListed(t *testing.T) {
	t.Parallel()
	home := StateDir{Path: t.TempDir()}
	l, err := home.dirOf("net").Lock(t.Context(), 0)
	require.NoError(t, err)
	list, err := home.Networks(t.Context())
	require.NoError(t, err)
	assert.Equal(t, []Summary{{Network: "net", Condition: Starting}}, list)
	l.Close()
	list, err = home.Networks(t.Context())
	require.NoError(t, err)
	assert.Empty(t, list, "its starter has died")
}

func TestANetworkThatIsBeingStartedIsBusy(t *testing.T) {
	t.Parallel()
	home := StateDir{Path: t.TempDir()}
	l, err := home.dirOf("net").Lock(t.Context(), 0)
	require.NoError(t, err)
	_, err = home.Open("net")
	require.ErrorIs(t, err, problem.Busy)
	l.Close()
	_, err = home.Open("net")
	require.ErrorIs(t, err, problem.NotRunning)
}
