package node

import (
	"bytes"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/real/journal"
	"gossip/internal/test/testenv"
)

// FuzzRestore starts a node from a journal with any records, whose checksums are right. The node must start, and must
// have the same data after it has rewritten the journal.
func FuzzRestore(f *testing.F) {
	paths, err := filepath.Glob(testenv.ProjectPath("cmd/gossip/cli/testdata/stored/*/journals-*/node-1.journal"))
	require.NoError(f, err)
	require.NotEmpty(f, paths)
	for _, path := range paths {
		f.Add(recordsOf(f, path))
	}

	f.Fuzz(func(t *testing.T, records []byte) {
		cfg := testConfig()
		cfg.ID = 1
		cfg.DurableDir = t.TempDir()
		cfg.Log = slog.New(slog.DiscardHandler)
		writeJournal(t, journal.Path(cfg.DurableDir, cfg.ID), append(records, '\n'))

		first, err := newDriver(cfg)
		require.NoError(t, err)
		first.rewriteJournal()
		require.NoError(t, first.journal.Close())

		second, err := newDriver(cfg)
		require.NoError(t, err)
		require.NoError(t, second.journal.Close())

		assert.Empty(t, second.damage)
		assert.Equal(t, restoredData(first), restoredData(second))
	})
}

// recordsOf returns the records of a journal without their checksums, and without the last newline.
func recordsOf(t testing.TB, path string) (records []byte) {
	content, err := os.ReadFile(path)
	require.NoError(t, err)

	_, body, _ := bytes.Cut(content, []byte("\n"))
	for line := range bytes.Lines(body) {
		_, record, _ := bytes.Cut(line, []byte(" "))
		records = append(records, record...)
	}
	return bytes.TrimSuffix(records, []byte("\n"))
}

func writeJournal(t *testing.T, path string, records []byte) {
	j, _, err := journal.Open(path, nil)
	require.NoError(t, err)
	for record := range bytes.Lines(records) {
		j.Append(record)
	}
	require.NoError(t, j.Close())
}

// restoredData returns the messages and the values of a node.
func restoredData(d *driver) (data []any) {
	for _, r := range d.core.Store().From(0) {
		data = append(data, string(journalRecord(r.Message, r.Relays, r.Arrivals[0])))
	}
	if replica := d.core.State(); replica != nil {
		for _, value := range replica.ReadAll() {
			data = append(data, value)
		}
	}
	return data
}
