package journal

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// failWrites gives a journal a file that cannot be written, until repair is called.
func failWrites(t *testing.T, j *Journal) (repair func()) {
	readOnly, err := os.Open(j.path)
	require.NoError(t, err)
	t.Cleanup(func() { _ = readOnly.Close() })

	writable := j.file
	j.file = readOnly
	return func() { j.file = writable }
}

// closeAndRead closes a journal, and returns the records of its file, which must have no damage.
func closeAndRead(t *testing.T, j *Journal) string {
	require.NoError(t, j.Close())
	j, records, damage := open(t, j.path)
	require.NoError(t, j.Close())
	assert.Empty(t, damage)
	return string(bytes.Join(records, nil))
}

// largeRecord returns a record that fills the buffer of a journal.
func largeRecord() []byte { return []byte(strings.Repeat("x", maxBuffered) + "\n") }

func TestAFailedWriteIsReportedAndRepeated(t *testing.T) {
	j, _, _ := open(t, Path(t.TempDir(), 1))
	repair := failWrites(t, j)
	j.Append([]byte("one\n"))
	assert.Error(t, j.Flush())
	assert.Error(t, j.Sync())

	repair()
	j.Append([]byte("two\n"))
	assert.Equal(t, "one\ntwo\n", closeAndRead(t, j))
}

func TestAJournalThatHasDroppedRecordsFailsUntilARewrite(t *testing.T) {
	j, _, _ := open(t, Path(t.TempDir(), 1))
	repair := failWrites(t, j)
	record := largeRecord()
	for range maxPending/maxBuffered + 2 {
		j.Append(record)
	}
	assert.Zero(t, len(j.pending), "the records must not fill the memory")

	repair()
	assert.Error(t, j.Flush())
	require.NoError(t, j.Rewrite(bytes.Lines([]byte("all\n"))))
	assert.Equal(t, "all\n", closeAndRead(t, j))
}

func TestAJournalWhoseSyncHasFailedFailsUntilARewrite(t *testing.T) {
	j, _, _ := open(t, Path(t.TempDir(), 1))
	j.Append([]byte("one\n"))
	require.NoError(t, j.Flush())

	require.NoError(t, j.file.Close()) // so the fsync fails
	assert.ErrorIs(t, j.Sync(), os.ErrClosed)
	assert.ErrorIs(t, j.Sync(), os.ErrClosed, "a second fsync would not save the data")

	require.NoError(t, j.Rewrite(bytes.Lines([]byte("all\n"))))
	assert.Equal(t, "all\n", closeAndRead(t, j))
}

func TestARewriteLargerThanTheBufferHasEachRecordOnce(t *testing.T) {
	j, _, _ := open(t, Path(t.TempDir(), 1))
	records := slices.Concat([]byte("first\n"), largeRecord(), []byte("last\n"))
	require.NoError(t, j.Rewrite(bytes.Lines(records)))
	assert.True(t, string(records) == closeAndRead(t, j))
}

func TestAFailedRewriteKeepsTheRecords(t *testing.T) {
	dir := t.TempDir()
	j, _, _ := open(t, Path(dir, 1))
	j.Append([]byte("old\n"))

	require.NoError(t, os.Mkdir(j.path+".new", 0o700))
	assert.ErrorContains(t, j.Rewrite(bytes.Lines(nil)), "is a directory")
	assert.DirExists(t, j.path+".new")

	path := j.path
	j.path = filepath.Join(dir, "directory") // a file cannot replace it
	require.NoError(t, os.Mkdir(j.path, 0o700))
	assert.Error(t, j.Rewrite(bytes.Lines(nil)))
	assert.NoFileExists(t, j.path+".new")

	j.path = path
	assert.Equal(t, "old\n", closeAndRead(t, j))
}

func TestARewriteOnAFullDiskKeepsTheRecords(t *testing.T) {
	const fullDisk = "/dev/full"
	if _, err := os.Stat(fullDisk); err != nil {
		t.Skip("this system has no " + fullDisk)
	}
	j, _, _ := open(t, Path(t.TempDir(), 1))
	j.Append([]byte("old\n"))

	require.NoError(t, os.Symlink(fullDisk, j.path+".new"))
	require.ErrorIs(t, j.Rewrite(bytes.Lines([]byte("new\n"))), syscall.ENOSPC)
	assert.Equal(t, "old\n", closeAndRead(t, j))
}
