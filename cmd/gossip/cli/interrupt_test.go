package cli

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
)

// One Ctrl-C ends a command that waits for a pipe.
func TestInterruptedAtAPipe(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "pipe")
	require.NoError(t, syscall.Mkfifo(path, 0o600))
	wait := func(t *testing.T) {
		for name, args := range map[string][]string{
			"scenario":          {"simulate", "--scenario", path},
			"values":            {"simulate", "--protocol", "averaging", "--values", path},
			"graph":             {"simulate", "file", path},
			"graph to describe": {"describe-topology", "file", path},
			"trace":             {"replay", path},
			"data to reproduce": {"reproduce", "learning", "--data", path},
		} {
			t.Run(name, func(t *testing.T) {
				ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
				defer cancel()
				root := newRootCommand(clitest.NewCommand(), commandGroups(args))
				root.SetArgs(args)
				assert.ErrorIs(t, root.ExecuteContext(ctx), context.DeadlineExceeded)
			})
		}
	}
	t.Run("nobody opens it", wait)
	writer, err := os.OpenFile(path, os.O_RDWR, 0)
	require.NoError(t, err)
	defer writer.Close()
	t.Run("nobody writes", wait)
}

func TestInterruptedAtStandardInput(t *testing.T) {
	t.Parallel()
	for _, args := range [][]string{{"set", "-"}, {"diagnose", "-"}, {"maelstrom"}} {
		t.Run(args[0], func(t *testing.T) {
			in, writer := io.Pipe()
			defer writer.Close()
			s := clitest.NewStreams(map[string]string{"GOSSIP_STATE_DIR": t.TempDir()})
			s.In = in

			ctx, cancel := context.WithCancel(t.Context())
			go func() {
				_, _ = writer.Write([]byte("a")) // returns when the command reads, which then waits for the rest
				cancel()
			}()
			root := newRootCommand(running.New(s.Streams), commandGroups(args))
			root.SetArgs(args)
			assert.ErrorIs(t, root.ExecuteContext(ctx), context.Canceled)
		})
	}
}
