package e2e

import (
	"bufio"
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/cluster"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// startReal starts real processes on reserved ports, and stops them when the test ends. nodeArgs are for each node.
func startReal(t *testing.T, spec topology.Spec, nodeArgs ...string) *cluster.Network {
	t.Helper()
	return startRealWith(t, spec, cluster.StartOptions{NodeArgs: nodeArgs})
}

func startRealWith(t *testing.T, spec topology.Spec, o cluster.StartOptions) *cluster.Network {
	t.Helper()
	spec, err := spec.Resolved()
	require.NoError(t, err)
	g, err := topology.Generate(spec)
	require.NoError(t, err)
	home := cluster.StateDir{Path: filepath.Join(t.TempDir(), "state"), Executable: testenv.Program(t)}
	o.Network, o.Graph, o.Spec, o.ReadyTimeout = "test", g, spec, 2*time.Minute
	o.Seed = new(spec.Seed)
	o.PortsOrigin = testenv.ReservePorts(t)
	o.Open = !testenv.IsLinux // see TestMain
	network, err := home.Start(testenv.Patience(t), o)
	require.NoError(t, err)
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		require.NoError(t, network.Stop(ctx))
	})
	return network
}

func dialNode(t *testing.T, network *cluster.Network, id int) *client.Client {
	t.Helper()
	c, err := network.Dial(testenv.Patience(t), id)
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	return c
}

// holdsPaths fails unless the node has exactly one message, with the given number of paths.
func holdsPaths(t *testing.T, c *client.Client, want int) error {
	t.Helper()
	messages, err := c.Messages(testenv.Patience(t), wire.All)
	switch {
	case err != nil:
		return err
	case len(messages) != 1:
		return fmt.Errorf("node %d holds %d messages", c.Identity().Node, len(messages))
	case len(messages[0].Paths) != want:
		return fmt.Errorf("node %d recorded %d paths, not %d", c.Identity().Node, len(messages[0].Paths),
			want)
	}
	return nil
}

// startServer starts a command that serves HTTP, and returns the URL in its first line of output.
func startServer(t *testing.T, cmd *exec.Cmd) (url string) {
	t.Helper()
	stdout, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	line, err := bufio.NewReader(stdout).ReadString('\n')
	require.NoError(t, err)
	url = regexp.MustCompile(`http://\S+`).FindString(line)
	require.NotEmpty(t, url, line)
	return url
}

// dialAside connects from an address of its own. Thousands of closed connections from 127.0.0.1 would keep
// their ports for a minute, and tests that run at the same time could not listen on them.
func dialAside(addr string) (net.Conn, error) {
	var dialer net.Dialer
	if runtime.GOOS == "linux" { // elsewhere only 127.0.0.1 exists
		dialer.LocalAddr = &net.TCPAddr{IP: net.IPv4(127, 0, 1, byte(1+rand.IntN(250)))}
	}
	return dialer.Dial("tcp", addr)
}
