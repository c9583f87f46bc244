package statedir

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/real/journal"
)

// unrecordedJournal returns a stopped durable network that is not recorded yet, and the journal of its node
// 4.
func unrecordedJournal(t *testing.T) (_ NetworkDir, _ *record.Network, path string) {
	dir, s := NetworkDir{Root: t.TempDir(), Network: "net"}, sampleRecord()
	s.Durable, s.EndedNS = true, 6
	require.NoError(t, dir.MakeJournalDir(s))
	path = journal.Path(dir.JournalDir(s), 4)
	require.NoError(t, os.WriteFile(path, nil, 0o600))
	return dir, s, path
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
		dir, want, path := unrecordedJournal(t)
		require.NoError(t, dir.Write(want))
		data, err := os.ReadFile(dir.RecordPath())
		require.NoError(t, err)
		require.NoError(t, os.Remove(dir.RecordPath()))
		data = damage(data)
		if data != nil {
			require.NoError(t, os.WriteFile(dir.RecordPath(), data, 0o600))
		}
		got, err := dir.Read()
		require.NoError(t, err, name)
		assert.Equal(t, *want, got.Record, name)
		assert.True(t, got.FromBackup, name)

		require.NoError(t, os.Remove(filepath.Join(dir.Path(), BackupFile)))
		_, err = dir.Read()
		if name != "other time" { // which is valid, with a missing journal
			assert.Contains(t, problem.HintOf(err), "start-network line -n 4 --durable", name)
			assert.NotContains(t, problem.HintOf(err), "remove", name)
		}
		dir.RemoveIfUnused()
		NetworkDir{Root: dir.Root}.removeOldest()
		dir.removeIfEnded()
		assert.FileExists(t, path, name)
	}
}

func TestTheJournalsOfAKilledStartAreRemoved(t *testing.T) {
	t.Parallel()
	dir, _, path := unrecordedJournal(t)
	_, err := dir.Read()
	assert.ErrorIs(t, err, fs.ErrNotExist)
	NetworkDir{Root: dir.Root}.removeOldest()
	assert.NoFileExists(t, path)
}
