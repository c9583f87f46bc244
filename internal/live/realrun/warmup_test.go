package realrun

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/model/runspec"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/declare"
	"gossip/internal/plugin/protocol/gossipsub"
	"gossip/internal/test/gossiptest"
	"gossip/internal/test/overlays"
)

func TestAUsersMembershipWarmsUpAsInASimulation(t *testing.T) {
	warmup := func(membership gossip.MembershipInfo, params string, settle *time.Duration) time.Duration {
		protocol := gossiptest.NewProtocolOver(t, membership, gossiptest.Row(gossipsub.Protocol), params)
		p := processes{Config: runspec.Config{Protocol: protocol, Settle: settle}}
		return p.warmup()
	}
	added, err := declare.AddedMembership(overlays.Mutual)
	require.NoError(t, err)
	builtIn, err := catalog.LookupMembership("hyparview")
	require.NoError(t, err)

	assert.Equal(t, 5*time.Second, warmup(added, "mutual_interval=200ms", nil), "ten periods and three heartbeats")
	assert.Equal(t, time.Second, warmup(added, "", new(time.Second)))
	assert.Equal(t, 3*time.Second, warmup(builtIn, "", nil))
}
