package realrun

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/measure/detection"
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/experiment"
)

func TestMemberLogMeasuresDetection(t *testing.T) {
	l := newMemberLog()
	l.start, l.stop = l.start.Add(-time.Minute), func() error { return nil }
	at := func(second time.Duration) int64 { return l.start.Add(second * time.Second).UnixNano() }
	tell := func(second time.Duration, node, member int, state string, from int) {
		require.NoError(t, l.addEvents([]observe.Event{{Event: wire.Event{Event: wire.MemberEvent,
			TimeNS: at(second), Node: node, Peer: member, Member: state, From: from}}}))
	}
	tell(1, 1, 2, "dead", 0)
	tell(12, 1, 3, "suspect", 0) // it may arrive before the crash is recorded
	crash := record.Fault{Change: fault.Change{Kind: fault.Down, Nodes: []int{3}}, SinceNS: at(10)}
	l.addFault(crash)
	tell(15, 1, 3, "dead", 0)
	assert.False(t, l.allKnow([]int{1, 2}))
	tell(19, 2, 3, "dead", 1)
	assert.True(t, l.allKnow([]int{1, 2}))

	var r measure.Result
	design, err := experiment.ParseDesign("-n", "3", "--membership", "swim")
	require.NoError(t, err)
	cfg, err := design.Points[0].Setup.Config(1)
	require.NoError(t, err)
	require.NoError(t, l.setMetrics(&r, cfg))
	for name, want := range map[string]float64{
		"detect_first": 2, "detect_dead": 5, "detect_last": 9, "false_positives": 1, "false_suspicions": 0,
	} {
		got, _ := r.Value(name)
		assert.Equal(t, want, got, name)
	}

	crash.Over = true
	l.addFault(crash)
	assert.True(t, l.allKnow([]int{1, 2, 4}), "no node is down")
}

func TestARunWaitsAsLongAsTheDetectorMayNeed(t *testing.T) {
	timeout := func(threshold string) time.Duration {
		protocol, err := catalog.NewProtocolOver("phi", "", map[string]string{"phi_threshold": threshold})
		require.NoError(t, err)
		return detectionTimeout(protocol, 16)
	}
	assert.Equal(t, 100*time.Second, timeout("8"))
	assert.Greater(t, timeout("35"), 161*time.Second, "35 × ln 10 × the initial gap of 2 s")
	assert.Equal(t, time.Hour, timeout("1000"))
}

// TestACrashAfterTheLastOpinionEndsAnAccusation has a node that wrongly lists another as dead, and then crashes.
func TestACrashAfterTheLastOpinionEndsAnAccusation(t *testing.T) {
	l := newMemberLog()
	l.start, l.stop = l.start.Add(-time.Minute), func() error { return nil }
	l.opinions = []detection.Opinion{{At: time.Second, Node: 1, Member: 2, State: gossip.Dead}}
	l.outages = fault.Timeline{{At: 5 * time.Second, Kind: fault.Down, Nodes: []int{1}}}

	design, err := experiment.ParseDesign("-n", "3", "--membership", "swim")
	require.NoError(t, err)
	cfg, err := design.Points[0].Setup.Config(1)
	require.NoError(t, err)
	cfg.Request.Listings = true

	var r measure.Result
	require.NoError(t, l.setMetrics(&r, cfg))
	dead := r.Series[measure.DeadHealthy]
	assert.Equal(t, measure.Curve{{}, {Time: 1, Value: 1}, {Time: 5, Value: 0}, {Time: dead.End()}}, dead)
}

// TestMemberLogMeasuresAnIncident pauses two of four nodes, so that the other two are the whole pool.
func TestMemberLogMeasuresAnIncident(t *testing.T) {
	design, err := experiment.ParseDesign("-n", "4", "--membership", "swim", "--fault", "pause 3,4 for 10s")
	require.NoError(t, err)
	cfg, err := design.Points[0].Setup.Config(1)
	require.NoError(t, err)

	l := newMemberLog()
	l.stop = func() error { return nil }
	l.addFault(record.Fault{Change: cfg.Faults[0]})
	l.outages[0].At = 0
	l.start = l.start.Add(-time.Minute)

	l.opinions = []detection.Opinion{{At: 5 * time.Second, Node: 1, Member: 2, State: gossip.Dead}}
	assert.True(t, l.isAnyLiveMemberAccused(cfg))
	l.opinions = append(l.opinions, detection.Opinion{At: 12 * time.Second, Node: 1, Member: 2, State: gossip.Alive})
	assert.False(t, l.isAnyLiveMemberAccused(cfg))

	var r measure.Result
	require.NoError(t, l.setMetrics(&r, cfg))
	assert.Equal(t, measure.Counts{2: 1}, r.Deaths.Pool)
	recovery, _ := r.Value("t_recover")
	assert.Equal(t, 2.0, recovery)
}
