package main

import (
	"context"
	"errors"

	"gossip/internal/cluster"
	"gossip/internal/live/load"
	"gossip/topology"
)

// These values define the random regular graph that all contenders get in networks of the same size.
const (
	graphSeed   = 7
	graphDegree = 3
)

// networkName is the name of every network that startOurs starts.
const networkName = "bench"

// startOurs starts a network of our own program, gossip, with the graph g. Its nodes end with this process.
func startOurs(ctx context.Context, home cluster.StateDir, g *topology.Graph,
	o cluster.StartOptions) (load.ClusterNetwork, error) {
	o.Network = networkName
	o.Graph = g
	o.EndWithParent = true
	started, err := home.Start(ctx, o)
	if err == nil {
		started.AwaitMeshes(ctx)
	}
	return load.ClusterNetwork{Network: started}, err
}

// withNetwork starts a network of our program on the common random graph, calls use, and stops the network.
func withNetwork(ctx context.Context, home cluster.StateDir, nodes int, o cluster.StartOptions,
	use func(load.ClusterNetwork) error) error {
	g, err := randomGraph(nodes, graphSeed)
	if err != nil {
		return err
	}
	return withGraph(ctx, home, g, o, use)
}

// withGraph is like withNetwork for a given graph.
func withGraph(ctx context.Context, home cluster.StateDir, g *topology.Graph, o cluster.StartOptions,
	use func(load.ClusterNetwork) error) error {
	started, err := startOurs(ctx, home, g, o)
	if err != nil {
		return err
	}

	useErr := use(started)
	stopErr := started.Stop(context.WithoutCancel(ctx))
	return errors.Join(useErr, stopErr)
}

// randomGraph returns a random regular graph of degree graphDegree.
func randomGraph(nodes int, seed uint64) (*topology.Graph, error) {
	return topology.Generate(topology.Spec{
		Kind:   topology.Random,
		N:      nodes,
		Seed:   seed,
		Values: map[string]float64{"degree": graphDegree},
	})
}
