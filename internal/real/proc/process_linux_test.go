//go:build !portable

package proc

import (
	"context"
	"fmt"
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/base/wait"
	"gossip/internal/test/testenv"
)

func TestParseStat(t *testing.T) {
	t.Parallel()
	rest := "1 9 9 0 -1 4194560 1 2 3 4 15 8 7 8 20 0 3 0 %d 100 200 18446744073709551615"
	tests := map[string]struct {
		line string
		want stat
		ok   bool
	}{
		"plain":               {"42 (gossip) S " + fmt.Sprintf(rest, 777), stat{'S', 23, 3, 777}, true},
		"space in the name":   {"42 (a b) R " + fmt.Sprintf(rest, 1), stat{'R', 23, 3, 1}, true},
		"parentheses in it":   {"42 (:) S 1 (x)) Z " + fmt.Sprintf(rest, 2), stat{'Z', 23, 3, 2}, true},
		"newline in the name": {"42 (a\n) T " + fmt.Sprintf(rest, 3), stat{'T', 23, 3, 3}, true},
		"cut off":             {"42 (gossip) S 1 9 9", stat{}, false},
		"empty":               {"", stat{}, false},
		"no number":           {"42 (x) S 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 x 1", stat{}, false},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			got, err := parseStat([]byte(test.line))
			assert.Equal(t, test.ok, err == nil)
			assert.Equal(t, test.want, got)
		})
	}
}

func TestProcessIdentity(t *testing.T) {
	t.Parallel()
	node := sleeper(t)
	assert.True(t, node.Inspect().Alive)
	p, err := node.Find(false)
	require.NoError(t, err)
	defer p.Close()

	other := node
	other.StartTime--
	assert.False(t, other.Inspect().Alive, "a process that got the id of another one")
	_, err = other.Find(true)
	assert.ErrorIs(t, err, ErrEnded)

	require.NoError(t, p.Signal(unix.SIGSTOP))
	require.NoError(t, wait.Until(testenv.Patience(t), func() bool { return node.Inspect().Suspended }),
		"it is suspended")
	assert.True(t, node.Inspect().Alive)

	waiting, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	assert.ErrorIs(t, p.Wait(waiting), context.DeadlineExceeded)

	require.NoError(t, p.Signal(unix.SIGKILL))
	require.NoError(t, p.Wait(testenv.Patience(t)), "a wait works again after a deadline")
	assert.False(t, node.Inspect().Alive)
	assert.ErrorIs(t, p.Signal(unix.SIGTERM), ErrEnded)
	_, err = node.Find(false)
	assert.ErrorIs(t, err, ErrEnded)
}

// The first thread of a process may end before the others.
func TestEndingIsNotEnded(t *testing.T) {
	t.Parallel()
	assert.False(t, stat{state: 'Z', threads: 2}.zombie())
	assert.True(t, stat{state: 'Z', threads: 1}.zombie())
	assert.True(t, stat{state: 'Z'}.zombie())
	assert.True(t, stat{state: 'X'}.zombie())
	assert.False(t, stat{state: 'T', threads: 1}.zombie())
}

func TestZombieIsDead(t *testing.T) {
	t.Parallel()
	cmd := exec.Command("true")
	require.NoError(t, cmd.Start())
	start, err := StartTime(cmd.Process.Pid)
	require.NoError(t, err)
	node := Process{Node: 1, PID: cmd.Process.Pid, StartTime: start}
	require.NoError(t, wait.Until(testenv.Patience(t), func() bool { return !node.Inspect().Alive }),
		"it has ended")
	assert.NoDirExists(t, fmt.Sprint("/proc/", node.PID), "a child that is found dead is collected")
	_ = cmd.Wait()
}

func TestMemoryOf(t *testing.T) {
	t.Parallel()
	assert.Greater(t, MemoryOf(unix.Getpid()), int64(1<<20))
	assert.Zero(t, MemoryOf(-1))
}

func TestBootID(t *testing.T) {
	t.Parallel()
	assert.Len(t, BootID(), 36)
	assert.Equal(t, BootID(), BootID())
}

// sleeper starts a process that does nothing.
func sleeper(t *testing.T) Process {
	t.Helper()
	cmd := exec.Command("sleep", "60")
	require.NoError(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	start, err := StartTime(cmd.Process.Pid)
	require.NoError(t, err)
	return Process{Node: 1, PID: cmd.Process.Pid, StartTime: start}
}
