package clitest

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/cluster"
	"gossip/internal/real/client"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// StartSilent starts two real nodes that relay nothing during the test. A message of node 1 reaches node 2
// only if the test relays it. It returns a command for that network.
func StartSilent(t *testing.T) (*running.Command, *cluster.Network) {
	t.Helper()
	g, err := topology.Generate(topology.Spec{Kind: "line", N: 2})
	require.NoError(t, err)
	stateDir := cluster.StateDir{Path: filepath.Join(t.TempDir(), "state")}
	network, err := stateDir.Start(testenv.Patience(t), cluster.StartOptions{
		Network: "test", Graph: g,
		Protocol: "rumor", Params: map[string]string{"interval": "1h", "max_interval": "0"},
	})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, network.Stop(testenv.Patience(t))) })
	c := NewCommand()
	c.Network = "test"
	c.StateDir = stateDir.Path
	return c, network
}

// DialNode connects to a node until the test ends.
func DialNode(t *testing.T, network *cluster.Network, id int) *client.Client {
	t.Helper()
	c, err := network.Dial(testenv.Patience(t), id)
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	return c
}
