package clitest

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/running"
)

// Streams are streams that a test can read.
type Streams struct {
	running.Streams
	Stdout, Stderr *bytes.Buffer
}

// NewStreams returns streams whose environment has only the given variables.
func NewStreams(env map[string]string) Streams {
	var out, err bytes.Buffer
	getenv := func(name string) string { return env[name] }
	return Streams{
		Streams: running.Streams{Out: bufio.NewWriter(&out), Err: &err, Getenv: getenv},
		Stdout:  &out,
		Stderr:  &err,
	}
}

// NewCommand returns a running command whose output nobody reads.
func NewCommand() *running.Command { return running.New(NewStreams(nil).Streams) }

// WithoutNetworks is like NewCommand, with an empty state directory.
func WithoutNetworks(t *testing.T) *running.Command {
	return running.New(NewStreams(map[string]string{"GOSSIP_STATE_DIR": t.TempDir()}).Streams)
}

// Run runs a command in this process, and returns its error instead of printing it. args begin with the name of the
// command.
func Run(ctx context.Context, s Streams, construct func(*running.Command) *cobra.Command, args ...string) error {
	c := running.New(s.Streams)
	root := &cobra.Command{Use: "gossip", SilenceErrors: true, SilenceUsage: true, PersistentPreRunE: c.Begin}
	root.AddCommand(construct(c))
	c.AddFlags(root.PersistentFlags())

	root.SetArgs(args)
	runErr := root.ExecuteContext(ctx)
	return cmp.Or(runErr, c.Flush())
}

// PrintedBy returns what a function prints with a value of -o.
func PrintedBy(t *testing.T, format running.OutputFormat, write func(*running.Command)) (stdout, stderr string) {
	s := NewStreams(nil)
	c := running.New(s.Streams)
	c.Output = format

	write(c)
	require.NoError(t, c.Flush())
	return s.Stdout.String(), s.Stderr.String()
}
