package observe

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/settings"
)

// ringRecord returns a ring whose links have a latency.
func ringRecord(nodes int, latency string) record.Network {
	rec := record.Network{NextID: nodes + 1}
	for id := 1; id <= nodes; id++ {
		rec.Nodes = append(rec.Nodes, record.Node{ID: id})
	}
	for id := 1; id <= nodes; id++ {
		rec.Connect(id, id%nodes+1)
	}

	links := settings.ParseLinks(param.Setting{Name: "latency", Value: latency})
	rec.ReplaceFaults(nil, record.LinkFaults(links), time.Now())
	return rec
}

func TestLatencyAllowance(t *testing.T) {
	assert.Zero(t, LatencyAllowance(ringRecord(12, "0s"), 1))
	assert.Zero(t, LatencyAllowance(ringRecord(12, "5ms"), 1))
	assert.Equal(t, 36*time.Second, LatencyAllowance(ringRecord(12, "2s"), 1), "6 hops of 3 packets")
	assert.Equal(t, 12*time.Second, LatencyAllowance(ringRecord(3, "1s..2s"), 1), "2 hops, although 1 would do")
}

func TestTheSchedulerChoosesPathsOnlyWithoutDelaysAndTimers(t *testing.T) {
	assert.True(t, schedulerChoosesPaths(ringRecord(4, "0s")))
	assert.False(t, schedulerChoosesPaths(ringRecord(4, "1ms")))

	periodic := ringRecord(4, "0s")
	periodic.Protocol = "rumor"
	assert.False(t, schedulerChoosesPaths(periodic))
}

func TestDetoursGetANote(t *testing.T) {
	// traced has a delivery along the line from node 1 to node 5, and then a duplicate at node 5.
	traced := func(duplicate ...gossip.NodeID) *Traced {
		line := []gossip.NodeID{1, 2, 3, 4, 5}
		var live []Node
		for i, id := range line {
			live = append(live, Node{ID: int(id), Arrivals: []Arrival{{Path: gossip.NewPath(line[:i+1])}}})
		}
		live[4].Arrivals = append(live[4].Arrivals, Arrival{Path: gossip.NewPath(duplicate)})
		return &Traced{Live: live, Summary: Summarize(1, live), isScheduled: true}
	}

	notes := traced(1, 5).Notes()
	require.Len(t, notes, 1)
	assert.Regexp(t, `up to 4 hops where 2 would do.*--latency`, notes[0].Text)

	assert.Empty(t, traced(1, 2, 3, 5).Notes(), "one hop too many is no clear excess")

	restarted := traced(1, 5)
	restarted.Live[1].Arrivals[0].Path = gossip.NewPath([]gossip.NodeID{1, 2, 3, 2})
	restarted.Summary = Summarize(1, restarted.Live)
	assert.Empty(t, restarted.Notes(), "a restart has changed the hops")

	delayed := traced(1, 5)
	delayed.isScheduled = false
	assert.Empty(t, delayed.Notes())
}
