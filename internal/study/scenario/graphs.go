package scenario

import (
	"fmt"
	"slices"
	"sync"

	"gossip/topology"
)

// Graphs caches the latest graphs, for runs and points that share them. The zero value is ready to use, and several
// goroutines may use it at once.
type Graphs struct {
	mu     sync.Mutex
	latest []cachedGraph
}

// cachedGraph is a graph that is generated at its first use.
type cachedGraph struct {
	spec     string // the topology.Spec as text, which is the key of the cache
	generate func() (*topology.Graph, error)
}

// Generate returns the graph of a spec. The kind of topology must not be random, because the seed is ignored.
func (g *Graphs) Generate(spec topology.Spec) (*topology.Graph, error) {
	const maxGraphs = 4
	spec.Seed = 0
	if spec.Kind == topology.File {
		// The graph of a file does not depend on these fields. Clear them, or else two specs that differ only in
		// them would read the file twice, which is impossible for a pipe.
		spec.N = 0
		spec.ZoneSizes = nil
	}
	key := fmt.Sprint(spec) // fmt prints maps in sorted order

	g.mu.Lock()
	i := slices.IndexFunc(g.latest, func(cached cachedGraph) bool { return cached.spec == key })
	if i < 0 {
		generate := sync.OnceValues(func() (*topology.Graph, error) { return topology.Generate(spec) })
		if len(g.latest) == maxGraphs {
			g.latest = g.latest[1:] // drop the oldest graph
		}
		g.latest = append(g.latest, cachedGraph{spec: key, generate: generate})
		i = len(g.latest) - 1
	}
	generate := g.latest[i].generate
	g.mu.Unlock()

	return generate() // outside the lock, so that different graphs are generated concurrently
}
