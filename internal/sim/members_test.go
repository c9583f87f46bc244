package sim

import (
	"cmp"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/measure"
	"gossip/internal/model/measure/detection"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/test/testenv"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// over returns a protocol over a membership, with parameters like "a=1 b=2".
func over(t testing.TB, membership, protocol, params string) *gossip.Protocol {
	set := map[string]string{}
	for word := range strings.FieldsSeq(params) {
		name, value, _ := strings.Cut(word, "=")
		set[name] = value
	}
	p, err := catalog.NewProtocolOver(membership, protocol, set)
	require.NoError(t, err)
	return p
}

// withFaults returns a run with a message at the start.
func withFaults(t testing.TB, protocol *gossip.Protocol, kind string, n int, seed uint64,
	faults ...string) runspec.Config {
	var plan fault.Plan
	for _, text := range faults {
		f, err := fault.Parse(text, fault.Clock{})
		require.NoError(t, err)
		plan = append(plan, f)
	}
	line, err := plan.Timeline(n, seed, 1)
	require.NoError(t, err)
	return runspec.Config{Graph: graph(t, kind, n, seed), Protocol: protocol, Seed: seed, Faults: line,
		Network: link.Settings{Latency: link.Uniform(ms, 40*ms)}, Messages: []runspec.Message{{Origin: 1}}}
}

// Every protocol that guarantees delivery does so over every membership, after short storms and after long
// ones.
func TestStormsOverMemberships(t *testing.T) {
	for _, m := range testenv.Sample(4, catalog.Memberships()[1:]) {
		for k, info := range catalog.Protocols() {
			_, err := catalog.NewProtocolOver(m.Name, info.Name, nil)
			if err != nil || !info.Reliable {
				continue
			}
			t.Run(m.Name+"/"+info.Name, func(t *testing.T) {
				t.Parallel()
				w := NewWorker()
				for _, i := range testenv.Cases(t, quickSeeds, *seeds) {
					seed := uint64(i)
					rng := rand.New(rand.NewPCG(seed, uint64(k)))
					n, stretch := 4+rng.IntN(30), time.Duration(1+seed%3*15)
					params := map[string]string{"linger": lingerFor(seed)}
					protocol, err := catalog.NewProtocolOver(m.Name, info.Name, params)
					require.NoError(t, err)
					cfg := withFaults(t, protocol, "line", n, seed)
					cfg.Faults, cfg.ThroughWire = randomFaults(rng, n), seed%4 == 0
					for i := range cfg.Faults {
						cfg.Faults[i].At *= stretch
					}
					for i := range time.Duration(6) {
						cfg.Messages = append(cfg.Messages,
							runspec.Message{At: i * 400 * ms * stretch, Origin: 1 + rng.IntN(n)})
					}
					r, err := w.Run(t.Context(), cfg)
					require.NoError(t, err)
					lost, want := w.sim.tally.sourceless, trace.Covered // with all the nodes that had them
					if lost > 0 {
						want = trace.Quiet
					}
					require.Equal(t, want, r.End, "seed %d", seed)
					require.Equal(t, lost, w.sim.tally.incomplete, "seed %d: all others reach every node", seed)
					require.Less(t, lost, w.sim.tally.accepted, "seed %d", seed)
					require.True(t, w.sim.hasRecovered(), "seed %d", seed)
				}
			})
		}
	}
}

func TestNetworksMendThemselves(t *testing.T) {
	for _, setting := range []string{"sampling:", "sampling:mode=push heal=3",
		"sampling:select=tail fanout=2",
		"sampling:heal=15 peers=roundrobin", "hyparview:", "swim:", "swim:rings=0", "phi:"} {
		for _, faults := range testenv.Sample(5, []string{"crash 50%", "partition 50% for 3m", "partition 1 for 3m",
			"churn 5% every 3s", "pause 30% for 1m"}) {
			t.Run(setting+"/"+faults, func(t *testing.T) {
				t.Parallel()
				name, params, _ := strings.Cut(setting, ":")
				for seed := range uint64(max(*seeds/15, 1)) {
					r := run(t, withFaults(t, over(t, name, "", params), "circular", 48, seed, faults))
					coverage, _ := r.Value("coverage")
					parts, _ := r.Value("components")
					require.Equal(t, []float64{1, 1}, []float64{coverage, cmp.Or(parts, 1)}, "seed %d", seed)
				}
			})
		}
	}
}

func TestMembershipsInBothModelsOfTime(t *testing.T) {
	for _, m := range testenv.Sample(4, catalog.Memberships()[1:]) {
		params := map[string]string{"phi": "threshold=0.5"}[m.Name] // to detect a crash of 3 s
		cfg := withFaults(t, over(t, m.Name, "", params), "random", 20, 1, "crash 3 at 1s for 3s")
		cfg.Network.Loss, cfg.Until = 0.05, 6*time.Second
		w := NewWorker()
		text := traceOf(t, w, cfg)
		cfg.ThroughWire = true
		assert.True(t, text == traceOf(t, w, cfg), "%s: a seed replays everything", m.Name)
		assert.Equal(t, cfg.Protocol.HasOverlay(), strings.Contains(text, `"event":"view"`))
		assert.Contains(t, text, `"event":"member"`)
		err := readTrace(text)
		assert.NoError(t, err)

		cfg.Network, cfg.Rounds.Synchronous, cfg.Until = link.Settings{}, true, 0
		want := figures{"coverage": 1}
		if cfg.Protocol.HasOverlay() {
			want["components"] = 1
		}
		requireFigures(t, want, run(t, cfg))

		for _, protocol := range []string{"pushsum", "averaging"} {
			cfg = withFaults(t, over(t, m.Name, protocol, ""), "line", 20, 1)
			cfg.Messages, cfg.Error = nil, 1e-6
			assert.Equal(t, trace.Converged, run(t, cfg).End, "%s over %s", protocol, m.Name)
		}
	}
}

// The leaves of a star know only its center, and would push each other out of its view for ever, in no time.
func TestHyParViewComesToRestOnAStar(t *testing.T) {
	for seed := range uint64(20) {
		cfg := withFaults(t, over(t, "hyparview", "", "quick_start=0 shuffle_passive=0"), "star", 30, seed)
		cfg.Network = link.Settings{}
		requireFigures(t, figures{"coverage": 1}, run(t, cfg))
	}
}

// With pull alone nobody ever learns of a new node.
func TestSamplingWithPullAloneNeverLearnsOfANewNode(t *testing.T) {
	for mode, wantKnown := range map[string]bool{"push": true, "pushpull": true, "pull": false} {
		x := newStage(t, over(t, "sampling", "", "mode="+mode), 8, 9)
		x.begin(9, &gossip.PeerList{2})
		x.wait(time.Minute)
		assert.Equal(t, wantKnown, x.nodes[0].IsPeer(9), mode)
		assert.Equal(t, 8, x.nodes[8].Peers().Len(), mode)
	}
}

func TestMetricsOfMembershipsByHand(t *testing.T) {
	r := MeasurePeers(t, map[int][]int{1: {2, 3}, 2: {1, 3}, 3: {9}, 4: {}}, nil)
	var d detection.Meter
	d.Noticed(detection.Opinion{At: 1, Node: 1, Member: 9, State: gossip.Suspect})
	d.Noticed(detection.Opinion{At: 2, Node: 1, Member: 9, State: gossip.Dead, IsTold: true})
	d.Crashed(10, 9)
	d.Noticed(detection.Opinion{At: 12, Node: 1, Member: 9, State: gossip.Suspect})
	d.Noticed(detection.Opinion{At: 15, Node: 1, Member: 9, State: gossip.Dead})
	d.Noticed(detection.Opinion{At: 19, Node: 1, Member: 9, State: gossip.Dead, IsTold: true})
	d.SetMetrics(&r, func(ns float64) float64 { return ns })
	requireFigures(t, figures{
		"in_degree": 1, "in_degree_sd": math.Sqrt(0.5), "dead_links": 1, "one_sided": 2, "clustering": 0.75,
		"components": 2, "detect_first": 2, "detect_dead": 5, "detect_mean": 7, "detect_last": 9,
		"false_suspicions": 1, "false_positives": 0,
	}, r)
}

func TestFalsePositivesCountAsOneAlarmWhileAnyNodeHoldsOne(t *testing.T) {
	var d detection.Meter
	list := func(seconds time.Duration, node int, state gossip.MemberState, isTold bool) {
		d.Noticed(detection.Opinion{At: seconds * time.Second, Node: node, Member: 9, State: state, IsTold: isTold})
	}
	list(0, 1, gossip.Dead, false) // the first alarm
	list(1, 2, gossip.Dead, true)
	list(2, 1, gossip.Alive, true)
	list(30, 3, gossip.Dead, false) // node 2 still lists it
	list(31, 2, gossip.Alive, true)
	d.Crashed(40*time.Second, 3)
	list(49, 4, gossip.Dead, false) // soon after the end
	list(50, 4, gossip.Alive, true)
	list(60, 1, gossip.Dead, false) // the second alarm
	var r measure.Result
	d.SetRate(&r, float64(4*time.Hour))
	d.SetAlarms(&r, float64(4*time.Hour))
	requireFigures(t, figures{"false_positive_rate": 1, "false_alarms": 2, "false_alarm_rate": 0.5}, r)
}

func TestAlarmsFromTheWarmupCountIfTheyGoOn(t *testing.T) {
	cfg := withFaults(t, over(t, "phi", "", ""), "full", 5, 1)
	cfg.Network.Loss, cfg.Until = 1, time.Second
	requireFigures(t, figures{"false_positives": 0, "false_alarms": 5}, run(t, cfg))
}

func TestComponentsCountOnlyWorkingLinks(t *testing.T) {
	for faults, want := range map[string]float64{
		"cut 1 -> 2": 1, "cut 1,3 -> 2": 2, "cut 2 -> rest": 2, "cut 2 -> rest for 1s": 1,
		"partition 1 | 2": 3, "partition 1,2": 2, "partition 1,2 for 1s": 1,
	} {
		ring := map[int][]int{1: {2, 4}, 2: {1, 3}, 3: {2, 4}, 4: {1, 3}}
		r := MeasurePeers(t, ring, withFaults(t, nil, "circular", 4, 1, faults).Faults)
		got, _ := r.Value("components")
		assert.Equal(t, want, got, faults)
	}
}

// BenchmarkMembers simulates 10,000 members for 100 periods, of which 10 crash. It has 1,000 and one crash if the
// packets of each period list all members.
func BenchmarkMembers(b *testing.B) {
	for _, m := range catalog.Memberships()[1:] {
		b.Run(m.Name, func(b *testing.B) {
			protocol, nodes := over(b, m.Name, "", ""), 10_000
			if protocol.ListExchanges() > 0 {
				nodes = 1000
			}
			cfg := withFaults(b, protocol, "random", nodes, 1, "crash 0.1%")
			cfg.Until = 100 * cfg.Protocol.Period()
			for b.Loop() {
				run(b, cfg)
			}
		})
	}
}

// The timers take far longer than the time after which a run gives up nodes that make no progress.
func TestARunWaitsForTheLongTimersOfAProtocol(t *testing.T) {
	const timers = "outbound_interval=5m inbound_interval=5m"
	for membership, faults := range map[string][]string{"swim": nil, "static": {"drop 1"}} {
		for seed := range uint64(4) {
			r := run(t, withFaults(t, over(t, membership, "inv", timers), topology.Star, 4, seed, faults...))
			requireFigures(t, figures{"coverage": 1}, r)
		}
	}
}

func TestARunWaitsForASlowDetector(t *testing.T) {
	for membership, params := range map[string]string{"phi": "threshold=60", "swim": "suspicion=120"} {
		r := run(t, withFaults(t, over(t, membership, "", params), "full", 5, 1, "crash 3"))
		last, _ := r.Value("detect_last")
		assert.Greater(t, last, 120.0, membership)
		assert.InDelta(t, last, r.Time, 1, membership)
	}
}

func TestARunWaitsForASlowRepairThatIsPossible(t *testing.T) {
	protocol := over(t, "swim", "serf", likeMemberlist+"event_sync=10m")
	requireFigures(t, figures{"coverage": 1}, run(t, withFaults(t, protocol, "full", 4, 1, "partition 4 for 3s")))
	r := run(t, withFaults(t, protocol, "full", 4, 1, "partition 4"))
	assert.Less(t, r.Time, 110.0)
}

func TestLateDeclarationsOfACrashAreNoFalseAlarm(t *testing.T) {
	var d detection.Meter
	d.Crashed(0, 9)
	d.Noticed(detection.Opinion{At: 19 * time.Second, Node: 1, Member: 9, State: gossip.Dead})
	d.Restarted(20*time.Second, 9)
	d.Noticed(detection.Opinion{At: 21 * time.Second, Node: 2, Member: 9, State: gossip.Dead})
	d.Noticed(detection.Opinion{At: 22 * time.Second, Node: 2, Member: 9, State: gossip.Alive, IsTold: true})
	d.Noticed(detection.Opinion{At: 60 * time.Second, Node: 2, Member: 9, State: gossip.Dead}) // the only alarm
	var r measure.Result
	d.SetAlarms(&r, float64(time.Hour))
	requireFigures(t, figures{"false_alarms": 1}, r)
}
