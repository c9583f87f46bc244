package journal

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func open(t testing.TB, path string) (j *Journal, records [][]byte, damage string) {
	t.Helper()
	j, damage, err := Open(path, func(record []byte) error {
		records = append(records, record)
		return nil
	})
	require.NoError(t, err)
	return j, records, damage
}

// A file is cut after every byte, and has every byte changed.
func TestAllDamageIsNoticedAndCostsOnlyWhatItHits(t *testing.T) {
	path := Path(t.TempDir(), 1)
	all := slices.Collect(bytes.Lines([]byte("one\ntwo\nthree\nfour\nfive\n")))
	j, _, _ := open(t, path)
	for _, record := range all {
		j.Append(record)
	}
	require.NoError(t, j.Close())
	whole, err := os.ReadFile(path)
	require.NoError(t, err)
	read := func(content []byte) ([][]byte, string) {
		require.NoError(t, os.WriteFile(path, content, 0o600))
		j, records, damage := open(t, path)
		j.Append([]byte("six\n"))
		require.NoError(t, errors.Join(j.Flush(), j.file.Close()))
		j, later, _ := open(t, path)
		require.NoError(t, j.file.Close())
		require.Equal(t, append(records, []byte("six\n")), later, "a damaged journal takes more")
		require.Subset(t, all, records)
		return records, damage
	}
	records, damage := read(whole)
	require.Equal(t, all, records)
	require.Empty(t, damage)
	for i := range whole {
		records, damage = read(whole[:i])
		assert.NotEmpty(t, damage, "cut at %d", i)
		assert.Len(t, records, max(bytes.Count(whole[:i], []byte("\n"))-1, 0), "cut at %d", i)

		changed := bytes.Clone(whole)
		changed[i] ^= 0x40
		records, damage = read(changed)
		assert.NotEmpty(t, damage, "changed at %d", i)
		assert.GreaterOrEqual(t, len(records), len(all)-1, "changed at %d", i)
		if whole[i] == '\n' {
			changed[i-1] ^= 0x40
			records, _ = read(changed)
			assert.GreaterOrEqual(t, len(records), len(all)-1, "two bytes changed at %d", i)
		}
	}
}

func TestRewriteReplacesAllAndKeepsTheLock(t *testing.T) {
	path := Path(t.TempDir(), 1)
	j, _, _ := open(t, path)
	j.Append([]byte("old\n"))
	replaced := j.file
	require.NoError(t, j.Rewrite(bytes.Lines([]byte("new\n"))))
	assert.ErrorIs(t, replaced.Close(), os.ErrClosed, "an open file would keep its space on the disk")
	j.Append([]byte("newer\n"))
	_, _, err := Open(path, nil)
	require.ErrorContains(t, err, "is in use by another process")
	require.NoError(t, j.Close())
	j, records, damage := open(t, path)
	defer j.Close()
	assert.Equal(t, "new\nnewer\n", string(bytes.Join(records, nil)))
	assert.Empty(t, damage)
}

func TestADamagedFileIsKeptEachTime(t *testing.T) {
	path := Path(t.TempDir(), 1)
	for i, content := range []string{"first damage", "second damage"} {
		require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
		j, _, damage := open(t, path)
		require.NotEmpty(t, damage)
		kept, err := j.KeepCopy()
		require.NoError(t, errors.Join(err, j.Rewrite(bytes.Lines(nil)), j.Close()))
		assert.Equal(t, fmt.Sprint(path, ".damaged-", i+1), kept)
		got, err := os.ReadFile(kept)
		require.NoError(t, err)
		assert.Equal(t, content, string(got))
	}
}

func TestFormat1IsReadAndALaterFormatIsRefused(t *testing.T) {
	path := Path(t.TempDir(), 1)
	long := strings.Repeat("x", 200_000) + "\n"
	records := string(appendSum(nil, []byte(long))) + long
	old := fmt.Sprintf("gossip journal 1 %020d\n%s", headerSize+len(records), records)
	require.NoError(t, os.WriteFile(path, []byte(old), 0o600))
	j, got, damage := open(t, path)
	assert.Equal(t, [][]byte{[]byte(long)}, got)
	assert.Empty(t, damage)
	assert.True(t, j.IsOutdated())
	require.NoError(t, j.Close())

	require.NoError(t, os.WriteFile(path, header(UrgentFormat+1, headerSize), 0o600))
	_, _, err := Open(path, nil)
	assert.ErrorContains(t, err, "has format 5, which only a later version")
}

func TestOnlyAnExtendedJournalHasFormat3(t *testing.T) {
	path := Path(t.TempDir(), 1)
	firstWords := func() string {
		content, err := os.ReadFile(path)
		require.NoError(t, err)
		return string(content[:len("gossip journal 2")])
	}
	j, _, _ := open(t, path)
	j.Append([]byte("plain\n"))
	require.NoError(t, j.Flush())
	assert.Equal(t, "gossip journal 2", firstWords())
	j.Extend(ExtendedFormat)
	assert.Equal(t, "gossip journal 3", firstWords(), "before the record is written")
	j.Append([]byte("extended\n"))
	require.NoError(t, j.Close())

	j, records, damage := open(t, path)
	defer j.Close()
	assert.Len(t, records, 2)
	assert.Empty(t, damage)
	assert.False(t, j.IsOutdated())
	require.NoError(t, j.Rewrite(slices.Values(records)))
	assert.Equal(t, "gossip journal 3", firstWords())
	j.Extend(UrgentFormat)
	j.Extend(ExtendedFormat)
	require.NoError(t, j.Rewrite(slices.Values(records)))
	assert.Equal(t, "gossip journal 4", firstWords(), "the format never goes back")
}
