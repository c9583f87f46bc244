package cluster

import (
	"context"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"testing"
	"time"

	"gossip/internal/problem"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLock(t *testing.T) {
	t.Parallel()
	home := StateDir{Path: t.TempDir()}
	assert.False(t, home.locked("net"))
	first, err := home.lock(t.Context(), "net", time.Second)
	require.NoError(t, err)
	assert.True(t, home.locked("net"))
	_, err = home.Open("net")
	require.ErrorIs(t, err, problem.Busy, "a network that is being started")

	_, err = home.lock(t.Context(), "net", 50*time.Millisecond)
	require.ErrorIs(t, err, problem.Busy)
	assert.ErrorContains(t, err, "another command (process "+strconv.Itoa(os.Getpid())+")")

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err = home.lock(ctx, "net", time.Minute)
	assert.ErrorIs(t, err, context.Canceled)

	other, err := home.lock(t.Context(), "other", 0)
	require.NoError(t, err, "another network is another lock")
	other.Close()

	first.Close()
	assert.False(t, home.locked("net"))
	_, err = home.Open("net")
	require.ErrorIs(t, err, problem.NotRunning)
	second, err := home.lock(t.Context(), "net", 0)
	require.NoError(t, err)
	second.Close()
}

func TestLockWaitsForItsHolder(t *testing.T) {
	t.Parallel()
	home := StateDir{Path: t.TempDir()}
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
			l, err := home.lock(t.Context(), "net", patience)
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
	home := StateDir{Path: t.TempDir()}
	var holders sync.WaitGroup
	for range 8 {
		holders.Go(func() {
			for range 20 {
				l, err := home.lock(t.Context(), "net", patience)
				if !assert.NoError(t, err) {
					return
				}
				assert.True(t, sameFile(l.File, filepath.Join(home.networkDir("net"), lockFile)))
				assert.NoError(t, home.removeDir("net"))
				l.Close()
			}
		})
	}
	holders.Wait()
}

func TestStateDirectoryIsPrivate(t *testing.T) {
	t.Parallel()
	home := StateDir{Path: filepath.Join(t.TempDir(), "a", "b")}
	require.NoError(t, os.MkdirAll(home.networkDir("net"), 0o755))
	l, err := home.lock(t.Context(), "net", 0)
	require.NoError(t, err)
	defer l.Close()
	info, err := os.Stat(home.networkDir("net"))
	require.NoError(t, err)
	assert.Equal(t, os.FileMode(0o700), info.Mode().Perm())
}
