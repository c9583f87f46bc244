package realrun

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster"
	"gossip/internal/model/link"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// The run expects losses and no latency. The link loses nothing and is late, as on a busy machine.
func TestALatePacketIsNotTakenAsLost(t *testing.T) {
	ctx := testenv.Patience(t)
	spec := topology.Spec{Kind: "line", N: 2}
	graph, err := topology.Generate(spec)
	require.NoError(t, err)
	protocol, err := catalog.NewProtocol("dedup", nil)
	require.NoError(t, err)
	dir := cluster.StateDir{Path: filepath.Join(t.TempDir(), "state"), Executable: testenv.Program(t)}
	network, err := dir.Start(ctx, cluster.StartOptions{Network: "late", Graph: graph, Spec: spec,
		EndWithParent: true, Protocol: "dedup", Links: link.Settings{Latency: link.Constant(200 * time.Millisecond)}})
	require.NoError(t, err)
	defer func() { assert.NoError(t, network.Stop(ctx)) }()

	p := &processes{running: network, nodes: network.Record().Nodes, timeout: time.Minute, Config: sim.Config{
		Graph: graph, Protocol: protocol, Network: link.Settings{Loss: 0.1}, Messages: []sim.Message{{Origin: 1}}}}
	p.audience = p.Audience()
	require.NoError(t, p.connect(ctx))
	defer p.disconnect()
	_, err = p.disseminate(ctx)
	require.NoError(t, err)
	status, err := p.clients[1].Status(ctx)
	require.NoError(t, err)
	assert.Equal(t, 1, status.Messages)
}
