package realrun

import (
	"context"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/plugin/catalog"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// startPair starts two nodes with a latency of 200 ms, for a run that expects losses and no latency.
func startPair(t *testing.T) *processes {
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
	t.Cleanup(func() { assert.NoError(t, network.Stop(context.Background())) })

	p := &processes{running: network, nodes: network.Record().Nodes, timeout: time.Minute, Config: runspec.Config{
		Graph: graph, Protocol: protocol, Network: link.Settings{Loss: 0.1}, Messages: []runspec.Message{{Origin: 1}}}}
	p.key = network.Key()
	p.audience = p.Audience()
	require.NoError(t, p.connect(ctx))
	t.Cleanup(p.disconnect)
	return p
}

// The link loses nothing and is late, as on a busy machine.
func TestALatePacketIsNotTakenAsLost(t *testing.T) {
	ctx := testenv.Patience(t)
	p := startPair(t)
	_, err := p.disseminate(ctx)
	require.NoError(t, err)
	status, err := p.clients[1].Status(ctx)
	require.NoError(t, err)
	assert.Equal(t, 1, status.Messages)
}

func TestARunWaitsOnlyForTheDelaysOfCurrentFaults(t *testing.T) {
	p := startPair(t)
	var plan fault.Plan
	for _, text := range []string{"lag 2 by 10m from 0s to 10ms", "lag 1 by 3s"} {
		f, err := fault.Parse(text, fault.Clock{})
		require.NoError(t, err)
		plan = append(plan, f)
	}
	var err error
	p.Faults, err = plan.Timeline(2, 1)
	require.NoError(t, err)
	assert.Equal(t, 60*time.Millisecond, p.quietTime(), "no fault has begun")

	_, err = p.publishAll(testenv.Patience(t))
	require.NoError(t, err)
	assert.Equal(t, 3060*time.Millisecond, p.quietTime())
}
