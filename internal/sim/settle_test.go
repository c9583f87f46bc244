package sim

import (
	"strings"
	"testing"
	"time"

	"gossip/internal/model/link"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func meshConfig(t *testing.T) runspec.Config {
	return runspec.Config{
		Graph: graph(t, topology.Full, 30, 1), Protocol: newProtocol(t, "gossipsub"), Seed: 1,
		Network:  link.Settings{Latency: link.Uniform(10*time.Millisecond, 11*time.Millisecond)},
		Messages: []runspec.Message{{Origin: 1}},
	}
}

// firstSent runs a configuration, and returns when a packet of each kind was first sent.
func firstSent(t *testing.T, cfg runspec.Config) (map[string]time.Duration, measure.Result) {
	times := make(map[string]time.Duration)
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if r.Kind != trace.Sent {
			return
		}
		if _, seen := times[r.Packet.Kind.Name]; !seen {
			times[r.Packet.Kind.Name] = r.At
		}
	})
	result, err := Run(t.Context(), cfg)
	require.NoError(t, err)
	return times, result
}

func TestAProtocolWarmsUpBeforeTheRun(t *testing.T) {
	cfg := meshConfig(t)
	times, result := firstSent(t, cfg)
	assert.NotContains(t, times, "mesh_graft")
	last, _ := result.Value("t_last")
	assert.Less(t, last, 0.05, "no packet of the warm-up holds a link up")

	cfg.Settle = new(time.Duration(0))
	times, _ = firstSent(t, cfg)
	assert.Contains(t, times, "mesh_graft")
}

func TestAProtocolSeesAMessageBeforeItsProcessingDelay(t *testing.T) {
	cfg := meshConfig(t)
	cfg.Messages[0].Text = strings.Repeat("x", 2000)
	cfg.Network.Processing = link.Uniform(time.Second, time.Second)
	times, _ := firstSent(t, cfg)
	require.Contains(t, times, "idontwant")
	assert.LessOrEqual(t, times["idontwant"], 11*time.Millisecond)
}
