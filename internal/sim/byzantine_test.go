package sim

import (
	"fmt"
	"strings"
	"testing"

	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// onALine returns a run on a line of 5 with a latency of 10 ms, and a message from node 1.
func onALine(t *testing.T, protocol string, faults ...string) runspec.Config {
	cfg := withFaults(t, newProtocol(t, protocol), topology.Line, 5, 1, faults...)
	cfg.Network.Latency, cfg.ThroughWire = link.Constant(10*ms), true
	return cfg
}

func TestByzantineFaultsByHand(t *testing.T) {
	for faults, want := range map[string]figures{
		"drop 3": {"coverage": 0.5, "t_last": 0.01, "ldh": 1, "rmr": 0, "payload_messages": 2, "traffic": 0.5},
		"drop 1": {"coverage": 1, "t_50": 0.02, "mean_hop": 2.5}, // it sends its own message
		"drop 5": {"coverage": 1, "t_100": 0.03},

		"drop 3 from 1s":                  {"coverage": 1, "mean_hop": 2}, // it is not honest before, either
		"drop 3 to 1s":                    {"coverage": 1},                // its peers then fetch the message
		"drop 3 to 1s; drop 3 to 2s":      {"coverage": 1, "t_last": 2.06},
		"drop 3; crash 3 at 1s for 1s":    {"coverage": 0.5},
		"drop 3 to 1s; pause 3 for 2s":    {"coverage": 1, "t_last": 2.02},
		"drop 3; corrupt 3":               {"coverage": 0.5, "changed_held": 0},
		"drop 3; crash 4..5 at 1s":        {"coverage": 1},
		"corrupt 3":                       {"coverage": 1, "changed_delivered": 0.5, "changed_held": 0.5},
		"corrupt 2,4":                     {"changed_delivered": 2.0 / 3, "payload_messages": 4},
		"corrupt 3; crash 5 at 1s":        {"changed_delivered": 1.0 / 3, "changed_held": 1.0 / 3},
		"corrupt 3 to 1s":                 {"changed_delivered": 0.5, "changed_held": 1}, // the shorter text wins
		"corrupt 1":                       {"changed_delivered": 0, "changed_held": 0},
		"corrupt 3; reset 3 at 1s":        {"changed_delivered": 0.5, "changed_held": 1},
		"corrupt 3 from 1s; drop 4 at 1s": {"coverage": 1, "changed_held": 0},
	} {
		t.Run(faults, func(t *testing.T) {
			requireFigures(t, want, run(t, onALine(t, "dedup", strings.Split(faults, ";")...)))
		})
	}
}

// TestEveryProtocolHasByzantineFaults also requires that the runs end by themselves. The texts are larger than
// what one reply of a reconciliation brings.
func TestEveryProtocolHasByzantineFaults(t *testing.T) {
	for _, info := range catalog.Protocols() {
		if !info.SpreadsMessages() {
			continue
		}
		t.Run(info.Name, func(t *testing.T) {
			for faults, want := range map[string]figures{
				"drop 3":                       {"coverage": 0.5},
				"drop 3; crash 4 at 1s for 1s": {"coverage": 0.5},
				"drop 1":                       nil,
				"corrupt 2":                    {"coverage": 1, "changed_delivered": 0.75},
			} {
				cfg := onALine(t, info.Name, strings.Split(faults, ";")...)
				cfg.ThroughWire, cfg.Messages = false, nil
				for i := range 5 {
					text := strings.Repeat(fmt.Sprint(i), 100<<10)
					cfg.Messages = append(cfg.Messages, runspec.Message{Origin: 1, Text: text})
				}
				r := run(t, cfg)
				assert.NotEqual(t, trace.Expired, r.End, faults)
				if want == nil {
					coverage, _ := r.Value("coverage")
					assert.Positive(t, coverage, "a node that drops still sends its own messages")
				} else {
					requireFigures(t, want, r)
				}
			}
		})
	}
}

func TestOneLiarWinsEverywhere(t *testing.T) {
	for _, text := range []string{"a", "é", "Hello World", "!important"} {
		for _, protocol := range []string{"flood", "antientropy"} {
			cfg := withFaults(t, newProtocol(t, protocol), topology.Full, 8, 1, "corrupt 2,3", "slow 4..8 by 50")
			cfg.Messages[0].Text, cfg.ThroughWire = text, true
			r := run(t, cfg)
			requireFigures(t, figures{"changed_held": 1}, r)
			packets, _ := r.Value("payload_messages")
			assert.Less(t, packets, 4.0*8*7, "the liars and their peers do not answer each other for ever")
		}
	}
}

func TestByzantineNodesInAnAggregation(t *testing.T) {
	// The honest nodes agree on their own mean, 2.5, and the true one is 3.
	cfg := withFaults(t, newProtocol(t, "averaging"), topology.Full, 5, 1, "drop 5")
	cfg.Messages = nil
	r := run(t, cfg)
	assert.Equal(t, trace.Settled, r.End)
	relativeError, _ := r.Value("relative_error")
	assert.InDelta(t, 0.5/3, relativeError, 0.1)

	for _, protocol := range []string{"averaging", "pushsum"} {
		cfg = withFaults(t, newProtocol(t, protocol), topology.Full, 5, 1, "corrupt 5")
		cfg.Messages = nil
		relativeError, _ = new(run(t, cfg)).Value("relative_error")
		assert.InDelta(t, 1, relativeError, 1e-6, "%s: all estimates go to 0", protocol)

		cfg = onALine(t, protocol, "drop 2")
		cfg.Messages = nil
		assert.NotEqual(t, trace.Expired, run(t, cfg).End, "%s: node 1 never hears of a value", protocol)
	}
}

func TestByzantineNodesAndTheSharedState(t *testing.T) {
	for faults, want := range map[string]float64{"drop 2": 0.75, "drop 2 to 5s": 1, "drop 5": 1, "corrupt 2": 1} {
		cfg := onALine(t, "dedup", faults)
		cfg.Writes = []runspec.Write{writeAt(t, 0, 1, "set a b")}
		r := run(t, cfg)
		requireFigures(t, figures{"agreement": want}, r)
		assert.NotEqual(t, trace.Expired, r.End, faults)
	}
}

func TestMetricsCountSubscribers(t *testing.T) {
	for _, protocol := range []string{"dedup", "antientropy", "rumor"} {
		cfg := onALine(t, protocol)
		cfg.Topic, cfg.Subscribers = "news", []int{1, 2, 4, 5}
		r := run(t, cfg)
		requireFigures(t, figures{"coverage": 0.5, "ldh": 1}, r)
		assert.NotEqual(t, trace.Expired, r.End, protocol)
	}
	cfg := onALine(t, "dedup")
	cfg.Topic, cfg.Subscribers = "news", []int{2}
	require.ErrorContains(t, cfg.Validate(), "does not subscribe")
}

func TestTraceOfByzantineNodes(t *testing.T) {
	text := traceOf(t, NewWorker(), onALine(t, "dedup", "corrupt 3 to 1s"))
	for _, part := range []string{
		`"byzantine":[3]`, `{"t":0,"event":"conduct","node":3,"conduct":"corrupt"}`,
		`"event":"delivered","node":4,"peer":3,"message":1,"hop":3,"path":[1,2,3,4],"changed":true}`,
		`"event":"replaced","node":1,"peer":2,"message":1,"changed":true}`, `"conduct":"honest"`,
	} {
		assert.Contains(t, text, part)
	}
	err := readTrace(text)
	require.NoError(t, err)
	err = readTrace(strings.Replace(text, `"byzantine":[3]`, `"byzantine":[6]`, 1))
	require.ErrorContains(t, err, "node IDs from 1 to 5")
}
