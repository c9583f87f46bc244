package state

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
	"gossip/internal/live/load"
	"gossip/internal/test/testenv"
)

func TestWritesContinueAfterARestart(t *testing.T) {
	t.Parallel()
	_, network := clitest.StartSilent(t)
	ctx := testenv.Patience(t)
	opened, err := network.Reload()
	require.NoError(t, err)
	origin := load.Origin{Network: opened, Node: 1}

	_, err = origin.Set(ctx, []crdt.Write{{Op: crdt.Set, Key: "a", Value: "1"}})
	require.NoError(t, err)
	_, err = network.RestartNode(ctx, 1)
	require.NoError(t, err)

	reply, err := origin.Set(ctx, []crdt.Write{{Op: crdt.Set, Key: "b", Value: "2"}})
	require.NoError(t, err)
	assert.Equal(t, wire.WriteReply{Node: 1, Writes: 1, Holders: 2}, reply)
}
