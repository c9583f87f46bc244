package sim

import (
	"encoding/json"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/link"
	"gossip/protocol"
	"gossip/topology"
)

func asking(t *testing.T, per Per, names ...string) Request {
	q := Request{Per: per}
	for _, name := range names {
		m, found := LookupMetric(name)
		require.True(t, found, name)
		q.Metrics = append(q.Metrics, m)
	}
	return q
}

func TestNamesOfStatistics(t *testing.T) {
	for name, base := range map[string]string{
		"t_95": "t", "t_1": "t", "estimate_min": "estimate", "sent_bytes_max": "sent_bytes", "hop_sd": "hop",
		"gossipsub_mesh_50": "gossipsub_mesh", "t_90": "t_90", "test_error_10": "test_error_10", "t": "t",
	} {
		m, found := LookupMetric(name)
		assert.True(t, found, name)
		assert.Equal(t, base, m.Base())
	}

	for name := range strings.FieldsSeq("t_0 t_101 t_05 t_+5 t_5x t_ _max max rmr_max t_max_max t_90_sd") {
		_, found := LookupMetric(name)
		assert.False(t, found, name)
	}
}

func TestValuesOfNodesByHand(t *testing.T) {
	cfg := onALine(t, "dedup")
	cfg.Request = asking(t, PerNode, "t", "hop", "traffic", "load",
		"t_max", "t_sd", "t_40", "t_41", "hop_95", "load_min")
	r := run(t, cfg)

	assert.Equal(t, Rows{
		"t":       {{1, 0}, {2, 0.01}, {3, 0.02}, {4, 0.03}, {5, 0.04}},
		"hop":     {{1, 0}, {2, 1}, {3, 2}, {4, 3}, {5, 4}},
		"traffic": {{1, 1}, {2, 1}, {3, 1}, {4, 1}, {5, 0}},
		"load":    {{1, 1}, {2, 2}, {3, 2}, {4, 2}, {5, 1}},
	}, r.Rows)
	requireFigures(t, figures{
		"t": 0.02, "hop": 2, "t_max": 0.04, "t_sd": 0.01 * math.Sqrt2, "t_40": 0.01, "t_41": 0.02, "hop_95": 4,
		"load": 1.6, "load_min": 1, "sent_bytes": noValue,
	}, r)
}

func TestAPercentileOfDeliveriesCountsTheNodesThatWait(t *testing.T) {
	cfg := onALine(t, "dedup", "crash 3")
	cfg.Request = asking(t, PerNode, "t", "coverage", "t_49", "t_51", "t_max", "coverage_min")
	r := run(t, cfg)

	assert.Equal(t, Rows{"t": {{1, 0}, {2, 0.01}}, "coverage": {{1, 1}, {2, 1}, {4, 0}, {5, 0}}}, r.Rows)
	requireFigures(t, figures{"t_49": 0.01, "t_50": 0.01, "t_51": noValue, "t_max": 0.01, "coverage_min": 0}, r)
}

func TestTheBytesOfNodesAddUp(t *testing.T) {
	for _, compress := range []bool{false, true} {
		cfg := onALine(t, "gossipsub")
		cfg.Compress = compress
		cfg.Messages[0].Text = strings.Repeat("a", 1000)
		cfg.Request = asking(t, "", "sent_bytes")
		r := run(t, cfg)

		total := r.valueOrNaN("payload_bytes") + r.valueOrNaN("control_bytes")
		requireFigures(t, figures{"sent_bytes": total / 5}, r)
	}
}

func TestRowsOfMessagesByHand(t *testing.T) {
	cfg := onALine(t, "dedup", "partition 1..2 from 1s")
	cfg.Messages = []Message{{Origin: 1}, {At: 100 * ms, Origin: 3}, {At: 2 * time.Second, Origin: 1}}
	cfg.Warmup = 1
	cfg.Request = asking(t, PerMessage, "coverage", "t_100", "payload_messages", "hop_max")

	assert.Equal(t, Rows{
		"coverage":         {{2, 1}, {3, 0.4}},
		"t_100":            {{2, 0.02}},
		"payload_messages": {{2, 4}, {3, 1}},
		"hop_max":          {{2, 2}, {3, 1}},
	}, run(t, cfg).Rows)
}

func TestCurvesByHand(t *testing.T) {
	cfg := onALine(t, "dedup", "crash 1 at 25ms")
	cfg.Request = asking(t, PerTime, "coverage", "messages", "t_last")
	series := run(t, cfg).Series

	coverage := Curve{{0, 0.2}, {0.01, 0.4}, {0.02, 0.6}, {0.025, 0.5}, {0.03, 0.75}, {0.04, 1}}
	assert.Equal(t, coverage, series["coverage"])
	assert.InDelta(t, 100, series["messages"].Mean(0, 0.04), 1e-9, "4 packets in 40 ms")
	assert.InDelta(t, 100, series["messages"].Mean(0.01, 0.02), 1e-9)
	assert.Zero(t, series["messages"].At(1), "the nodes are at rest")
	assert.NotContains(t, series, "t_last")
}

func TestEachRoundHasItsOwnTraffic(t *testing.T) {
	cfg := withFaults(t, newProtocol(t, "dedup"), topology.Full, 4, 1)
	cfg.Network, cfg.Rounds.Synchronous = link.Settings{}, true
	cfg.Request = asking(t, PerTime, "messages", "traffic")
	series := run(t, cfg).Series

	for round, want := range []float64{3, 6, 0} {
		assert.Equal(t, want, series["messages"].Mean(float64(round-1), float64(round)))
		assert.Equal(t, want/4, series["traffic"].Mean(float64(round-1), float64(round)))
	}
}

func TestTheTrafficOfAMembershipIsUnknownAfterTheEnd(t *testing.T) {
	cfg := withFaults(t, over(t, "swim", "hybrid", ""), topology.Full, 10, 1)
	cfg.Network.Latency = link.Constant(ms)
	cfg.Until = 10 * time.Second
	cfg.Request = asking(t, PerTime, "member_load", "view_accuracy")
	r := run(t, cfg)

	assert.InDelta(t, r.valueOrNaN("member_load"), r.Series["member_load"].Mean(0, 10), 1e-9)
	assert.True(t, math.IsNaN(r.Series["member_load"].Mean(10, 11)))
	assert.Equal(t, Curve{{0, 1}, {10, 1}}, r.Series["view_accuracy"])
}

func TestARatePerNodeCountsTheNodesThatWereLiveInItsInterval(t *testing.T) {
	for fault, nodeSeconds := range map[string]float64{
		"crash 3..10 at 2s": 10, "crash 3..10 at 1250ms": 4, "join 3..10 at 2s": 10, "join 3..10 at 1250ms": 10,
	} {
		cfg := withFaults(t, over(t, "swim", "hybrid", ""), topology.Full, 10, 1, fault)
		cfg.Until = 3 * time.Second
		cfg.Request = asking(t, PerTime, "member_load", "member_messages")
		series := run(t, cfg).Series

		packets := series["member_messages"].Mean(1, 2)
		assert.InDelta(t, packets/nodeSeconds, series["member_load"].Mean(1, 2), 1e-9, fault)
	}
}

func TestRatesBeginAtTheEndOfTheWarmup(t *testing.T) {
	for _, published := range []time.Duration{2 * time.Second, 2500 * ms} {
		cfg := withFaults(t, over(t, "swim", "hybrid", ""), topology.Full, 10, 1)
		cfg.Messages = []Message{{Origin: 1}, {At: published, Origin: 1}}
		cfg.Warmup, cfg.Until = 1, 5*time.Second
		cfg.Request = asking(t, PerTime, "member_load", "messages")
		r := run(t, cfg)

		begin := published.Seconds()
		assert.True(t, math.IsNaN(r.Series["member_load"].At(begin-0.001)), published)
		assert.InDelta(t, r.valueOrNaN("messages"), r.Series["messages"].Mean(begin, 5)*(5-begin), 1e-9, published)
	}
}

func TestMeasuringDoesNotUseUpRandomNumbers(t *testing.T) {
	var drawn []uint64
	user := scripted{
		measure: func(e protocol.Env) float64 { return e.Rand().Float64() },
		delivered: func(e protocol.Env, from protocol.NodeID, i int) {
			drawn = append(drawn, e.Rand().Uint64())
			e.Flood(from, i)
		},
	}
	lastDraws := func(q Request) []uint64 {
		r, err := user.runWith(t, Config{Messages: []Message{{Origin: 1}}, Request: q})
		require.NoError(t, err)
		assert.Len(t, r.Series, len(q.Metrics))
		return drawn[len(drawn)-5:]
	}

	sampled := Request{Per: PerTime, Metrics: []Metric{{Name: "mine_value"}}}
	assert.Equal(t, lastDraws(Request{}), lastDraws(sampled))
}

func TestEveryMultipleOfTheLastStepWasSampled(t *testing.T) {
	const tick = Tick(ms)
	for length, want := range map[time.Duration]time.Duration{
		0: ms, time.Second: ms, time.Second + 1: 5 * ms, 7 * time.Second: 10 * ms, time.Hour: 5 * time.Second,
	} {
		require.Equal(t, want, tick.Step(length))

		multiples := time.Duration(0)
		for at := time.Duration(0); at <= length; at = tick.After(at) {
			if at%want == 0 {
				multiples++
			}
		}
		assert.Equal(t, length/want+1, multiples, length)
	}
}

func TestAnOverlayThatRepairsItselfAtOnceHasShortSteps(t *testing.T) {
	q := asking(t, PerTime, "components")
	assert.Equal(t, Tick(100*ms), q.Tick(over(t, "hyparview", "dedup", ""), link.Settings{}, false))
	assert.Equal(t, Tick(time.Second), q.Tick(over(t, "sampling", "hybrid", ""), link.Settings{}, false))
}

func TestReadingACurve(t *testing.T) {
	c := Curve{{0, 2}, {1, 6}, {1.5, 0}, {4, math.NaN()}}
	assert.Equal(t, []float64{2, 6, 0}, []float64{c.At(0.9), c.At(1), c.At(3)})
	assert.Equal(t, []float64{2.5, 0}, []float64{c.Mean(0, 2), c.Mean(2, 4)})
	assert.Equal(t, []float64{6, 2}, []float64{c.Peak(0, 2), c.Peak(0, 0)})
	for _, missing := range []float64{c.At(-1), c.At(4), c.Mean(3, 5)} {
		assert.True(t, math.IsNaN(missing))
	}

	text, err := json.Marshal(c[2:])
	require.NoError(t, err)
	assert.JSONEq(t, `[{"Time":1.5,"Value":0},{"Time":4,"Value":null}]`, string(text))
	var read Curve
	require.NoError(t, json.Unmarshal(text, &read))
	assert.True(t, math.IsNaN(read.At(4)))
}

func TestViewAccuracy(t *testing.T) {
	view := View{live: 3, down: 1}
	assert.Equal(t, 0.5, view.FullAccuracy(6), "of 5 other live nodes and 1 that is down, 3 are right")
	assert.Equal(t, 1.0, View{}.FullAccuracy(1))

	partial, _ := view.PartialAccuracy()
	assert.Equal(t, 0.75, partial)
}
