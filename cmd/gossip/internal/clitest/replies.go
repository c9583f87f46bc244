package clitest

import (
	"bufio"
	"context"
	"net"
	"testing"

	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/real/client"
)

// PlayedReply returns the reply of a node that answers with the given line.
func PlayedReply(t testing.TB, line []byte,
	fetch func(*client.Client, context.Context, string) (*client.Reply, error)) *client.Reply {
	ours, theirs := net.Pipe()
	defer ours.Close()
	go func() {
		defer theirs.Close()
		_, _ = bufio.NewReader(theirs).ReadString('\n')
		_, _ = theirs.Write(line)
	}()
	reply, err := fetch(client.NewForeign(ours, client.Codec{}), t.Context(), "")
	require.NoError(t, err)
	t.Cleanup(func() { _ = reply.Close() })
	return reply
}

// ListOf returns a list of n elements.
func ListOf[T any](n int, element func(i int) T) []T {
	list := make([]T, n)
	for i := range list {
		list[i] = element(i)
	}
	return list
}

// AwkwardText has characters that JSON and terminals treat specially.
const AwkwardText = "<a> \"]}\\ \x1b\u202e\u2028\u00a0é👍\\"

// Printed returns what a function prints on standard output with a value of -o.
func Printed(t *testing.T, format running.OutputFormat, print func(*running.Command) error) string {
	stdout, _ := PrintedBy(t, format, func(c *running.Command) { require.NoError(t, print(c)) })
	return stdout
}

// WholeJSON returns a value as a command prints it in one piece.
func WholeJSON(t *testing.T, v any) string {
	return Printed(t, running.OutputJSON, func(c *running.Command) error { return c.PrintJSON(v) })
}
