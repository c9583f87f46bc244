package cluster

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
)

// A state file that is cut off or was edited by hand must never lead to a signal to a foreign process.
func TestStateDamaged(t *testing.T) {
	t.Parallel()
	whole, err := json.Marshal(sampleRecord())
	require.NoError(t, err)
	edit := func(change func(*record.Network)) []byte {
		s := sampleRecord()
		change(s)
		data, err := json.Marshal(s)
		require.NoError(t, err)
		return data
	}
	tests := map[string]struct {
		data []byte
		text string
	}{
		"empty":            {nil, "unexpected end"},
		"cut off":          {whole[:len(whole)/2], "unexpected end"},
		"no JSON":          {[]byte("\x00\x00\x00"), "invalid character"},
		"future format":    {edit(func(s *record.Network) { s.Format = 99 }), "format version 99"},
		"other network":    {edit(func(s *record.Network) { s.Network = "x" }), `belongs to network "x"`},
		"init":             {edit(func(s *record.Network) { s.Nodes[0].PID = 1 }), "process ID 1"},
		"process group":    {edit(func(s *record.Network) { s.Nodes[0].PID = -7 }), "process ID -7"},
		"IDs out of order": {edit(func(s *record.Network) { s.Nodes[0].ID = 4 }), "not ascending"},
		"next ID in use":   {edit(func(s *record.Network) { s.NextID = 4 }), "not ascending"},
		"huge next ID":     {edit(func(s *record.Network) { s.NextID = 1 << 30 }), "cannot have the ID"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			home := StateDir{Path: t.TempDir()}
			require.NoError(t, os.Mkdir(home.dirOf("net").Path(), 0o700))
			path := filepath.Join(home.dirOf("net").Path(), statedir.RecordFile)
			require.NoError(t, os.WriteFile(path, test.data, 0o600))
			_, err := home.Open("net")
			require.Error(t, err)
			assert.ErrorContains(t, err, path)
			assert.ErrorContains(t, err, test.text)
			e, ok := errors.AsType[*problem.Error](err)
			require.True(t, ok)
			assert.Contains(t, e.Hint, "'--network net '", "the hint finds the nodes by their command line")
			assert.Error(t, home.checkNameFree(t.Context(), "net"), "a start does not go over it")
			all, err := home.Networks(t.Context())
			require.NoError(t, err)
			require.Len(t, all, 1)
			assert.Equal(t, Damaged, all[0].Condition)
		})
	}
}

func TestAStartDoesNotReplaceADurableNetworkWithADamagedStateFile(t *testing.T) {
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
		home, rec := StateDir{Path: t.TempDir()}, sampleRecord()
		dir := home.dirOf("net")
		rec.Durable, rec.EndedNS = true, 6
		require.NoError(t, dir.MakeJournalDir(rec))
		require.NoError(t, os.WriteFile(dir.JournalPath(rec, 4), nil, 0o600))
		require.NoError(t, dir.Write(rec))
		data, err := os.ReadFile(dir.RecordPath())
		require.NoError(t, err)
		require.NoError(t, os.Remove(dir.RecordPath()))
		data = damage(data)
		if data != nil {
			require.NoError(t, os.WriteFile(dir.RecordPath(), data, 0o600))
		}
		assert.ErrorIs(t, home.checkNameFree(t.Context(), "net"), problem.Busy, name)

		require.NoError(t, os.Remove(filepath.Join(dir.Path(), statedir.BackupFile)))
		if name != "other time" { // which is valid, with a missing journal
			assert.Error(t, home.checkNameFree(t.Context(), "net"), name)
		}
	}
}
