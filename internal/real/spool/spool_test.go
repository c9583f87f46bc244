package spool

import (
	"bytes"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestASpoolReturnsWhatWasWritten(t *testing.T) {
	dir := t.TempDir()
	data := make([]byte, 3*memoryLimit+17)
	_, _ = rand.NewChaCha8([32]byte{}).Read(data)
	for name, test := range map[string]struct {
		dir       string
		size      int
		maxMemory int
	}{
		"empty":        {dir, 0, 0},
		"in memory":    {dir, memoryLimit, memoryLimit},
		"in a file":    {dir, len(data), memoryLimit},
		"no directory": {filepath.Join(dir, "missing"), len(data), len(data)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("TMPDIR", test.dir)
			var s Spool
			defer s.Close()
			for chunk := range slices.Chunk(data[:test.size], 10_007) {
				_, _ = s.Write(chunk)
			}
			assert.LessOrEqual(t, len(s.tail), test.maxMemory)
			for range 2 {
				got, err := io.ReadAll(s.Reader())
				require.NoError(t, err)
				assert.True(t, bytes.Equal(data[:test.size], got))
			}
			left, err := os.ReadDir(dir)
			require.NoError(t, err)
			assert.Empty(t, left, "a killed command must leave no file")
		})
	}
}

func TestASpoolGoesOnInMemoryWhenItsFileTakesNoMore(t *testing.T) {
	var s Spool
	defer s.Close()
	chunk := func(c byte) []byte { return bytes.Repeat([]byte{c}, memoryLimit) }
	_, _ = s.Write(chunk('a'))
	_, _ = s.Write(chunk('b'))
	path := filepath.Join(t.TempDir(), "read-only")
	require.NoError(t, os.WriteFile(path, chunk('a'), 0o600))
	require.NoError(t, s.file.Close())
	var err error
	s.file, err = os.Open(path)
	require.NoError(t, err)
	_, _ = s.Write(chunk('c'))
	got, err := io.ReadAll(s.Reader())
	require.NoError(t, err)
	assert.True(t, bytes.Equal(slices.Concat(chunk('a'), chunk('b'), chunk('c')), got))
}
