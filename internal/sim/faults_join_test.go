package sim

import (
	"slices"
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// runWithJoins makes a run, and returns its worker, so that a test can look at the nodes.
func runWithJoins(t *testing.T, cfg runspec.Config) (*Worker, func(metric string) float64) {
	w := NewWorker()
	r, err := w.Run(t.Context(), cfg)
	require.NoError(t, err)
	return w, func(metric string) float64 {
		value, ok := r.Value(metric)
		require.True(t, ok, metric)
		return value
	}
}

func liveMembers(node *gossip.Node) (ids []int) {
	for m := range node.Members() {
		if !m.State.Gone() {
			ids = append(ids, int(m.ID))
		}
	}
	slices.Sort(ids)
	return ids
}

func TestNewcomersGetTheMessageOverEveryMembership(t *testing.T) {
	for _, m := range catalog.Memberships() {
		for _, isSynchronous := range []bool{false, true} {
			cfg := withFaults(t, over(t, m.Name, "hybrid", ""), "circular", 20, 1, "join 17 nodes at 2s")
			if isSynchronous {
				cfg.Rounds.Synchronous, cfg.Network = true, link.Settings{}
			}

			absent := make(map[gossip.NodeID]bool)
			for _, id := range cfg.Faults.Newcomers() {
				absent[gossip.NodeID(id)] = true
			}
			cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
				if r.At < 2*time.Second && r.Kind != trace.Absent {
					require.False(t, absent[r.Node] || absent[r.Peer], "%s: %+v", m.Name, r)
				}
			})

			w, value := runWithJoins(t, cfg)
			assert.Equal(t, 1.0, value("coverage"), m.Name)
			if !m.FullView {
				continue
			}
			assert.Zero(t, value("false_alarms"), m.Name)
			for id := range gossip.NodeID(20) {
				assert.Len(t, liveMembers(w.Node(id+1)), 19, m.Name)
			}
		}
	}
}

func TestFoundersKnowEachOtherAndNoAbsentNode(t *testing.T) {
	for _, m := range catalog.Memberships()[1:] {
		// On the line, only absent nodes lie between the founders.
		cfg := withFaults(t, over(t, m.Name, "", ""), "line", 7, 1, "join 2,3,5,6 at 1h")
		cfg.Until = 10 * time.Second

		w, value := runWithJoins(t, cfg)
		assert.Equal(t, []int{1, 7}, liveMembers(w.Node(4)), m.Name)
		assert.Equal(t, 1.0, value("coverage"), m.Name)
		assert.InDelta(t, 3*10.0/3600, value("node_hours"), 1e-12, m.Name)
	}
}

func TestANewcomerKnowsOnlyLiveSeeds(t *testing.T) {
	cfg := withFaults(t, over(t, "sampling", "", ""), "line", 9, 1, "crash 2", "join 3,9 at 1s")
	cfg.Until = time.Second // no packet has reached the newcomers by then

	w, _ := runWithJoins(t, cfg)
	assert.Equal(t, []int{1, 4, 5}, liveMembers(w.Node(9)))
}

func TestANewcomerDoesNotDetectEarlierCrashes(t *testing.T) {
	for _, membership := range []string{"swim", "phi"} {
		detectLast := func(joinAt string) float64 {
			cfg := withFaults(t, over(t, membership, "", ""), "circular", 8, 1, "crash 5", "join 8 at "+joinAt)
			cfg.Until = 2 * time.Minute
			_, value := runWithJoins(t, cfg)
			return value("detect_last")
		}
		assert.Equal(t, detectLast("1h"), detectLast("1m"), membership)
	}
}

func TestTheTrueResultIncludesTheNodesThatHaveJoined(t *testing.T) {
	for _, protocol := range []string{"pushsum", "averaging", "median"} {
		cfg := withFaults(t, over(t, "static", protocol, ""), "full", 9, 1, "join 4,5 at 1s", "join 6..9 at 1h")
		cfg.Messages, cfg.Until = nil, 2*time.Minute

		w, value := runWithJoins(t, cfg)
		assert.Equal(t, 3.0, w.sim.estimates.truth, protocol) // the inputs are the IDs
		if protocol != "median" {
			assert.InDelta(t, 0, value("relative_error"), 1e-6, protocol)
			assert.InDelta(t, 0, value("mass_error"), 1e-9, protocol)
		}
	}
}

func TestTheVarianceFactorBeginsAtTheLastJoin(t *testing.T) {
	factorWith := func(faults ...string) float64 {
		cfg := withFaults(t, over(t, "static", "averaging", ""), "full", 500, 1, faults...)
		cfg.Messages, cfg.Network, cfg.Error = nil, link.Settings{}, 1e-6
		cfg.Rounds.Synchronous = true
		_, value := runWithJoins(t, cfg)
		return value("variance_factor")
	}

	usual := factorWith()
	assert.InDelta(t, usual, factorWith("join 2..500 at 10s"), 0.02)
	assert.InDelta(t, usual, factorWith("join 251..500 at 10s"), 0.02)
}

func TestTheCycleThatEndsAtAJoinHasNoVarianceFactor(t *testing.T) {
	cfg := withFaults(t, over(t, "static", "pushsum", ""), "full", 10, 1, "join 6..10 at 3s")
	cfg.Messages, cfg.Until = nil, 3*time.Second+ms
	requireFigures(t, figures{"variance_factor": noValue}, run(t, cfg))
}
