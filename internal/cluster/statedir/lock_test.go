package statedir

import (
	"context"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"testing"
	"time"

	"gossip/internal/base/problem"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLock(t *testing.T) {
	t.Parallel()
	dir := NetworkDir{Root: t.TempDir(), Network: "net"}
	assert.False(t, dir.IsLocked())
	first, err := dir.Lock(t.Context(), time.Second)
	require.NoError(t, err)
	assert.True(t, dir.IsLocked())

	_, err = dir.Lock(t.Context(), 50*time.Millisecond)
	require.ErrorIs(t, err, problem.Busy)
	assert.ErrorContains(t, err, "another command (process "+strconv.Itoa(os.Getpid())+")")

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err = dir.Lock(ctx, time.Minute)
	assert.ErrorIs(t, err, context.Canceled)

	other, err := NetworkDir{Root: dir.Root, Network: "other"}.Lock(t.Context(), 0)
	require.NoError(t, err, "another network is another lock")
	other.Close()

	first.Close()
	assert.False(t, dir.IsLocked())
	second, err := dir.Lock(t.Context(), 0)
	require.NoError(t, err)
	second.Close()
}

func TestLockWaitsForItsHolder(t *testing.T) {
	t.Parallel()
	dir := NetworkDir{Root: t.TempDir(), Network: "net"}
	inside, most := 0, 0
	var mu sync.Mutex // guards inside and most
	count := func(by int) {
		mu.Lock()
		defer mu.Unlock()
		inside += by
		most = max(most, inside)
	}
	var holders sync.WaitGroup
	for range 8 {
		holders.Go(func() {
			l, err := dir.Lock(t.Context(), 3*time.Minute)
			if !assert.NoError(t, err) {
				return
			}
			count(1)
			count(-1)
			l.Close()
		})
	}
	holders.Wait()
	assert.Equal(t, 1, most)
}

// A command that waits for the lock of a directory that is being removed must not get the lock of a
// deleted file.
func TestLockOfRemovedDirectory(t *testing.T) {
	t.Parallel()
	dir := NetworkDir{Root: t.TempDir(), Network: "net"}
	var holders sync.WaitGroup
	for range 8 {
		holders.Go(func() {
			for range 20 {
				l, err := dir.Lock(t.Context(), 3*time.Minute)
				if !assert.NoError(t, err) {
					return
				}
				assert.True(t, sameFile(l.File, filepath.Join(dir.Path(), lockFile)))
				assert.NoError(t, dir.remove())
				l.Close()
			}
		})
	}
	holders.Wait()
}

func TestStateDirectoryIsPrivate(t *testing.T) {
	t.Parallel()
	dir := NetworkDir{Root: filepath.Join(t.TempDir(), "a", "b"), Network: "net"}
	require.NoError(t, os.MkdirAll(dir.Path(), 0o755))
	l, err := dir.Lock(t.Context(), 0)
	require.NoError(t, err)
	defer l.Close()
	info, err := os.Stat(dir.Path())
	require.NoError(t, err)
	assert.Equal(t, os.FileMode(0o700), info.Mode().Perm())
}
