package web

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
)

func TestProbesAreNoPacketsAndLostLinksNoChanges(t *testing.T) {
	reply := post(t, Options{}, "/run", "num-nodes=8&seed=1&membership=swim&fault=crash+3+at+1s&until=60s")
	require.Equal(t, http.StatusOK, reply.Code, reply.Body)
	var r Recording
	require.NoError(t, json.Unmarshal(reply.Body.Bytes(), &r))
	assert.Less(t, len(r.Packets.Kind), 7*60, "7 nodes probe once a second")
	assert.Equal(t, []int{-1}, r.Changes.Peer, "only the crash")
	assert.Subset(t, r.Members.What, []string{newPeers, forgetsAll, "suspect", "dead"})
}

func TestRunningNodesTellOfTheirMembers(t *testing.T) {
	r := restingNetwork(record.Network{Membership: "swim"}, []cluster.NodeInfo{
		{ID: 2, State: cluster.NodeStalled},
		{ID: 3, Peers: []int{2}, Members: &wire.MemberSummary{Suspect: []int{2}, Left: []int{1}}},
	})
	assert.Equal(t, []int{1, 1, 1, 1}, r.Members.Node)
	assert.Equal(t, []string{newPeers, "suspect", "dead", "left"}, r.Members.What)
	assert.Equal(t, [][]int{{2}, {2}, nil, {1}}, r.Members.Others)
}
