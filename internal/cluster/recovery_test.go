package cluster

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/journal"
	"gossip/internal/problem"
)

// unrecordedJournal returns a stopped durable network that is not recorded yet, and the journal of its node
// 4.
func unrecordedJournal(t *testing.T) (_ StateDir, _ *State, path string) {
	home, s := StateDir{Path: t.TempDir()}, sampleState()
	s.Durable, s.EndedNS = true, 6
	require.NoError(t, home.makeJournalDir(s))
	path = journal.Path(home.journalDir(s), 4)
	require.NoError(t, os.WriteFile(path, nil, 0o600))
	return home, s, path
}

func TestNoDamageOfTheStateFileCostsTheJournals(t *testing.T) {
	t.Parallel()
	replace := func(old, with string) func([]byte) []byte {
		return func(data []byte) []byte { return bytes.Replace(data, []byte(old), []byte(with), 1) }
	}
	for name, damage := range map[string]func([]byte) []byte{
		"missing":     func([]byte) []byte { return nil },
		"empty":       func([]byte) []byte { return []byte{} },
		"cut":         func(data []byte) []byte { return data[:len(data)/2] },
		"not durable": replace(`"durable"`, `"durabld"`),
		"other time":  replace(`"created_ns": 5`, `"created_ns": 7`),
	} {
		home, want, path := unrecordedJournal(t)
		require.NoError(t, home.writeState(want))
		data, err := os.ReadFile(home.statePath("net"))
		require.NoError(t, err)
		require.NoError(t, os.Remove(home.statePath("net")))
		if data = damage(data); data != nil {
			require.NoError(t, os.WriteFile(home.statePath("net"), data, 0o600))
		}
		got, err := home.readState("net")
		require.NoError(t, err, name)
		want.fromBackup = true
		assert.Equal(t, want, got, name)
		assert.ErrorIs(t, home.checkNameFree(t.Context(), "net"), problem.Busy, name)

		require.NoError(t, os.Remove(filepath.Join(home.networkDir("net"), backupFile)))
		if _, err = home.readState("net"); name != "other time" { // which is valid, with a missing journal
			assert.Contains(t, problem.HintOf(err), "start-network line -n 4 --durable", name)
			assert.NotContains(t, problem.HintOf(err), "remove", name)
			assert.Error(t, home.checkNameFree(t.Context(), "net"), name)
		}
		home.removeUnused("net")
		home.removeOldest("")
		home.removeIfEnded("net")
		assert.FileExists(t, path, name)
	}
}

func TestTheJournalsOfAKilledStartAreRemoved(t *testing.T) {
	t.Parallel()
	home, _, path := unrecordedJournal(t)
	_, err := home.readState("net")
	assert.ErrorIs(t, err, fs.ErrNotExist)
	home.removeOldest("")
	assert.NoFileExists(t, path)
}
