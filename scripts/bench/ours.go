package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"strings"

	"gossip/internal/cluster"
	"gossip/internal/load"
	"gossip/topology"
)

// All contenders of a size get the same graph, which these values define.
const (
	graphSeed   = 7
	graphDegree = 3
)

// startOurs starts a network of gossip. Its nodes end with this process. A protocol like dedup/5ms
// has that linger.
func startOurs(ctx context.Context, home cluster.StateDir, g *topology.Graph,
	protocol string) (network, error) {
	protocol, linger, _ := strings.Cut(protocol, "/")
	started, err := home.Start(ctx, cluster.StartOptions{
		Network: "bench", Graph: g, EndWithParent: true,
		Protocol: protocol, Params: map[string]string{"linger": cmp.Or(linger, "0")}})
	if err != nil {
		return nil, err
	}
	return load.ClusterNetwork{Network: started}, nil
}

// random returns the graph for all measurements.
func random(nodes int, seed uint64) (*topology.Graph, error) {
	return topology.Generate(topology.Spec{Kind: topology.Random, N: nodes, Seed: seed,
		Values: map[string]float64{"degree": graphDegree}})
}

// note reports on stderr what does not fit into a table.
func note(format string, args ...any) { fmt.Fprintf(os.Stderr, format+"\n", args...) }

// spread writes the median, the smallest and the largest value.
func spread(values []float64, unit string, digits int) string {
	return fmt.Sprintf("%.*f %s (%.*f to %.*f)", digits, quantile(values, 0.5), unit,
		digits, quantile(values, 0), digits, quantile(values, 1))
}

func quantile(values []float64, q float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	return sorted[int(q*float64(len(sorted)-1))]
}
