package everyday

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/cluster"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/topology"
)

func TestTheSideEffectsOfARemovalAreNamedUnlessTheJSONHasThem(t *testing.T) {
	t.Parallel()
	const notInformed = "warning: node 5 is dead or not responding, and may still list "
	for want, report := range map[string]cluster.Removals{
		"": {Removed: []int{1}},
		notInformed + "Gossip-Node-1 as a peer\n": {Removed: []int{1}, NotInformed: []int{5}},
		notInformed + "removed nodes as peers\n":  {Removed: []int{1, 2}, NotInformed: []int{5}},

		"note: node 5 lost a peer that --rewire could not replace\n":        {Plan: topology.Plan{Unrestored: []int{5}}},
		"note: node 5 gained an extra peer to keep the network connected\n": {Plan: topology.Plan{Raised: []int{5}}},
	} {
		printNotes := func(c *running.Command) { noteRemoval(c, report) }

		_, stderr := clitest.PrintedBy(t, running.OutputText, printNotes)
		assert.Equal(t, want, stderr)
		_, stderr = clitest.PrintedBy(t, running.OutputJSON, printNotes)
		assert.Empty(t, stderr)
	}
}

func TestTheJSONOfARemovalSumsTheUnconfirmedMessages(t *testing.T) {
	t.Parallel()
	report := cluster.Removals{Removed: []int{1, 2}, Losses: map[int]host.Loss{1: {Unconfirmed: 3}, 2: {Unconfirmed: 4}}}
	r := newRemoveNodeResult(report, cluster.RemoveOptions{})
	assert.True(t, r.MessagesLost)
	assert.Equal(t, 7, r.Unconfirmed)
}

func TestDataOnAnotherHostRemainsOnlyIfTheNetworkIsDurable(t *testing.T) {
	t.Parallel()
	report := cluster.Removals{Losses: map[int]host.Loss{1: {}}}
	for isDurable, want := range map[bool]string{true: "remains in its journal on host a\n", false: "is lost\n"} {
		before := record.Network{Durable: isDurable, Hosts: []record.Host{{Name: "a", Nodes: []int{1}}}}
		_, stderr := clitest.PrintedBy(t, running.OutputText, func(c *running.Command) {
			noteRemovedData(c, report, nil, before)
		})
		assert.Contains(t, stderr, "anything that was stored only there "+want)
	}
}
