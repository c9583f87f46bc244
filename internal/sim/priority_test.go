package sim

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/filler"
	"gossip/internal/model/link"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// busyRun has links that send 1 KB in 10 ms. Node 1 publishes texts of that size at once, of which u marks the
// urgent ones.
func busyRun(t *testing.T, spec topology.Spec, protocol string, params map[string]string,
	classes string) runspec.Config {
	graph, err := topology.Generate(spec)
	require.NoError(t, err)
	cfg := runspec.Config{Graph: graph, Seed: 1, Network: link.Settings{Bandwidth: 100_000}, ThroughWire: true}
	cfg.Protocol, err = catalog.NewProtocol(protocol, params)
	require.NoError(t, err)
	for i, class := range classes {
		text := strconv.Itoa(i) + strings.Repeat("x", 1000)
		cfg.Messages = append(cfg.Messages, runspec.Message{Origin: 1, Text: text, IsUrgent: class == 'u'})
	}
	return cfg
}

func metricsOf(t *testing.T, cfg runspec.Config) map[string]float64 {
	r, err := Run(t.Context(), cfg)
	require.NoError(t, err)
	values := make(map[string]float64)
	for m, value := range r.Values {
		values[m.Name] = value
	}
	return values
}

func TestUrgentMessagesOvertakeInEveryProtocol(t *testing.T) {
	t.Parallel()
	for _, info := range catalog.Protocols() {
		if !info.SpreadsMessages() {
			continue
		}
		cfg := busyRun(t, topology.Spec{Kind: topology.Circular, N: 5}, info.Name, nil, strings.Repeat("o", 20)+"uu")
		cfg.Network.Latency = link.Exponential(time.Millisecond)
		with := metricsOf(t, cfg)
		cfg.NoPriority = true
		without := metricsOf(t, cfg)
		assert.Less(t, with["t_urgent"], without["t_urgent"], info.Name)
		assert.Less(t, with["t_urgent"], with["t_ordinary"], info.Name)
		assert.InEpsilon(t, with["t_avg"], (2*with["t_urgent"]+20*with["t_ordinary"])/22, 0.2, info.Name)
		if info.Reliable {
			assert.Equal(t, 1.0, with["coverage"], info.Name)
		}
	}
}

func TestUrgentFramesOvertakeWholeFrames(t *testing.T) {
	for _, network := range []link.Settings{{Bandwidth: 1000}, {Uploads: &link.Uploads{Rest: 1000}}} {
		cfg := busyRun(t, topology.Spec{Kind: topology.Star, N: 2}, "dedup", map[string]string{"linger": "1ms"},
			"oooooouu")
		cfg.Network, cfg.Compress = network, true
		for i, at := range []time.Duration{0, 0, 0, 5 * ms, 5 * ms, 5 * ms, 10 * ms, 10 * ms} {
			cfg.Messages[i].At, cfg.Messages[i].Text = at, strconv.Itoa(i)+filler.Text(1, i, 500, 4)
		}
		order := ""
		cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
			if r.Kind == trace.Delivered && r.Node == 2 {
				order += r.Packet.Message.Text[:1]
			}
		})
		run(t, cfg)
		assert.Equal(t, "01267345", order)
	}
}

func TestPrioritiesDoNotShareAFrame(t *testing.T) {
	ordinary := gossip.Packet{Kind: gossip.Relay, Message: &gossip.Message{}}
	urgent := gossip.Packet{Kind: gossip.Relay, Message: &gossip.Message{IsUrgent: true}}
	assert.True(t, mayShareFrame(&urgent, &urgent))
	assert.False(t, mayShareFrame(&ordinary, &urgent))
}

func metricNamed(name string) measure.Metric {
	m, _ := measure.LookupMetric(name)
	return m
}

func TestAnUrgentMessageDoesNotLinger(t *testing.T) {
	cfg := busyRun(t, topology.Spec{Kind: topology.Star, N: 2}, "dedup", map[string]string{"linger": "1s"}, "oou")
	cfg.Messages[1].At, cfg.Messages[2].At = 100*ms, 200*ms
	got := metricsOf(t, cfg)
	assert.InDelta(t, 0.01, got["t_urgent"], 0.001)
	assert.InDelta(t, 0.51, got["t_ordinary"], 0.001)
}

// With inv, a node requests from an inbound peer only after a delay, so it has to remember the urgency.
func TestOnlyTheNoticesOfUrgentMessagesAreUrgent(t *testing.T) {
	for _, protocol := range []string{"inv", "bimodal"} {
		cfg := busyRun(t, topology.Spec{Kind: topology.Circular, N: 4}, protocol, nil, "oouo")
		var urgent gossip.Key
		kinds := make(map[*gossip.PacketKind]bool)
		cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
			switch p := r.Packet; {
			case r.Kind == trace.Delivered && p.Message.IsUrgent:
				urgent = p.Message.Key
			case r.Kind == trace.Sent && p.Kind.Content == gossip.NoticesContent:
				for _, notice := range p.Control.Notices {
					assert.Equal(t, notice.Key == urgent, p.Priority() == gossip.Urgent, p.Kind.Name)
				}
				kinds[p.Kind] = kinds[p.Kind] || p.Priority() == gossip.Urgent
			}
		})
		assert.Equal(t, 1.0, metricsOf(t, cfg)["coverage"])
		assert.Len(t, kinds, 2, "an announcement and a request")
		for kind, wasUrgent := range kinds {
			assert.True(t, wasUrgent, kind.Name)
		}
	}
}

func TestAReconciliationDoesNotPassItsUrgentRepairs(t *testing.T) {
	cfg := busyRun(t, topology.Spec{Kind: topology.Star, N: 2}, "antientropy", nil, strings.Repeat("u", 100))
	var sent, received []*gossip.PacketKind
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if r.Kind == trace.Sent && r.Node == 1 {
			sent = append(sent, r.Packet.Kind)
		} else if r.Kind == trace.Received && r.Node == 2 {
			received = append(received, r.Packet.Kind)
		}
	})
	assert.Equal(t, 1.0, metricsOf(t, cfg)["coverage"])
	first := slices.Index(received, gossip.Repair)
	assert.NotContains(t, received[first:first+100], gossip.Sync)
	assert.Contains(t, sent[slices.Index(sent, gossip.Repair):], gossip.Sync)
}

func TestAFilterDoesNotPassItsUrgentRepairs(t *testing.T) {
	params := map[string]string{"digest": "bloom", "mode": "pull"}
	cfg := busyRun(t, topology.Spec{Kind: topology.Star, N: 2}, "antientropy", params, strings.Repeat("u", 100))
	repairs := 0
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if r.Kind == trace.Sent && r.Packet.Kind == gossip.Repair {
			repairs++
		}
	})
	assert.Equal(t, 1.0, metricsOf(t, cfg)["coverage"])
	assert.Equal(t, 100, repairs)
}
