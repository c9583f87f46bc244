package scenario

import (
	"fmt"
	"slices"
	"sync"

	"gossip/topology"
)

// Graphs keeps the latest graphs, for runs and points that share them. The zero value is ready. Several
// goroutines may use it.
type Graphs struct {
	mu     sync.Mutex
	latest []cachedGraph
}

// cachedGraph is a graph that is generated at its first use.
type cachedGraph struct {
	spec     string
	generate func() (*topology.Graph, error)
}

// Generate returns the graph of a spec that does not depend on its seed.
func (g *Graphs) Generate(spec topology.Spec) (*topology.Graph, error) {
	const maxGraphs = 4
	spec.Seed = 0
	if spec.Kind == topology.File {
		spec.N, spec.ZoneSizes = 0, nil // they are ignored, but two values would read a pipe twice
	}
	text := fmt.Sprint(spec) // maps are printed in order
	g.mu.Lock()
	i := slices.IndexFunc(g.latest, func(k cachedGraph) bool { return k.spec == text })
	if i < 0 {
		generate := sync.OnceValues(func() (*topology.Graph, error) { return topology.Generate(spec) })
		g.latest = append(g.latest[max(len(g.latest)-maxGraphs+1, 0):], cachedGraph{text, generate})
		i = len(g.latest) - 1
	}
	generate := g.latest[i].generate
	g.mu.Unlock()
	return generate()
}
