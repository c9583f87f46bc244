// Package peergraph measures the graph that the live nodes and their peers form at one moment of a simulated or a real
// run.
//
//	graph := peergraph.New(live, peersOf, appliedFaults)
//	err := graph.SetMetrics(ctx, &result, cfg) // degree, components, path_length, ...
package peergraph
