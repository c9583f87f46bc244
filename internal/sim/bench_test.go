package sim

import (
	"runtime"
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/model/settings"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/topology"

	"github.com/stretchr/testify/require"
)

func newProtocol(t testing.TB, name string, params ...string) *gossip.Protocol {
	t.Helper()
	set := map[string]string{}
	for i := 0; i < len(params); i += 2 {
		set[params[i]] = params[i+1]
	}
	r, err := catalog.NewProtocol(name, set)
	require.NoError(t, err)
	return r
}

func graph(t testing.TB, kind string, n int, seed uint64) *topology.Graph {
	t.Helper()
	g, err := topology.Generate(topology.Spec{Kind: kind, N: n, Seed: seed})
	require.NoError(t, err)
	return g
}

// BenchmarkMessage spreads one message over a random 3-regular graph with latencies of 5 to 20 ms. It also
// measures the generation of the graph.
func BenchmarkMessage(b *testing.B) {
	for _, protocol := range []string{"dedup", "flood"} {
		for _, n := range []int{1e3, 1e4, 1e5, 1e6} {
			b.Run(protocol+"/"+sizeName(n), func(b *testing.B) {
				r := newProtocol(b, protocol)
				steps, alone := 0.0, time.Duration(0)
				for i := 0; b.Loop(); i++ {
					g := graph(b, topology.Random, n, uint64(i))
					began := time.Now()
					result, err := Run(b.Context(), runspec.Config{
						Graph: g, Protocol: r, Seed: uint64(i),
						Network:  link.Settings{Latency: link.Uniform(5*time.Millisecond, 20*time.Millisecond)},
						Messages: []runspec.Message{{Origin: 1}},
					})
					alone += time.Since(began)
					require.NoError(b, err)
					require.Equal(b, trace.Covered, result.End)
					events, _ := result.Value("events")
					steps += events
				}
				b.ReportMetric(float64(alone.Nanoseconds())/steps, "ns/event") // without the graph
				var m runtime.MemStats
				runtime.ReadMemStats(&m)
				b.ReportMetric(float64(m.Sys)/(1<<20), "MiB-sys")
			})
		}
	}
}

// BenchmarkGossipSub spreads one message among 10,000 nodes with 20 peers each. It includes the generation of the
// graph, and the warm-up in which the mesh forms.
func BenchmarkGossipSub(b *testing.B) {
	protocol := newProtocol(b, "gossipsub")
	for seed := uint64(1); b.Loop(); seed++ {
		g, err := topology.Generate(topology.Spec{
			Kind: topology.Random, N: 10_000, Values: map[string]float64{"degree": 20}, Seed: seed,
		})
		require.NoError(b, err)
		result, err := Run(b.Context(), runspec.Config{
			Graph: g, Protocol: protocol, Seed: seed, Messages: []runspec.Message{{Origin: 1}},
			Network: link.Settings{Latency: link.Uniform(20*time.Millisecond, 100*time.Millisecond)},
		})
		require.NoError(b, err)
		require.Equal(b, trace.Covered, result.End)
	}
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	b.ReportMetric(float64(m.Sys)/(1<<20), "MiB-sys")
}

// BenchmarkAveraging runs 20 rounds of push-pull averaging on a complete graph.
func BenchmarkAveraging(b *testing.B) {
	for _, n := range []int{1e4, 1e6} {
		b.Run(sizeName(n), func(b *testing.B) {
			r := newProtocol(b, "averaging", "digits", "15", "jitter", "0")
			g := graph(b, topology.Full, n, 0)
			for b.Loop() {
				_, err := Run(b.Context(), runspec.Config{
					Graph: g, Protocol: r, Rounds: settings.Rounds{Synchronous: true}, Until: 20 * r.RoundLength(),
				})
				require.NoError(b, err)
			}
			b.ReportMetric(b.Elapsed().Seconds()*1e9/float64(b.N)/float64(20*n), "ns/exchange")
		})
	}
}

// BenchmarkRumor spreads one rumor in synchronous rounds, and reports the memory per node.
func BenchmarkRumor(b *testing.B) {
	for _, k := range []string{"1", "5"} {
		b.Run("k="+k+"/"+sizeName(1e6), func(b *testing.B) {
			cfg := synchronous(b, 1e6, "rumor", "k", k)
			for b.Loop() {
				run(b, cfg)
			}
			var m runtime.MemStats
			runtime.ReadMemStats(&m)
			b.ReportMetric(float64(m.Sys)/1e6, "B-sys/node")
		})
	}
}

// BenchmarkDemersTable1 runs table 1 of Demers et al. (1987).
func BenchmarkDemersTable1(b *testing.B) {
	for _, k := range []string{"1", "2", "3", "4", "5"} {
		b.Run("k="+k, func(b *testing.B) {
			cfg := synchronous(b, 1000, "rumor", "k", k)
			w := NewWorker()
			for b.Loop() {
				cfg.Seed++
				_, err := w.Run(b.Context(), cfg)
				require.NoError(b, err)
			}
		})
	}
}
