// Package distance measures the distances in an undirected graph, in hops, by breadth-first searches. It searches from
// every node if that does not take too long, and otherwise from a sample of the nodes. The same graph gives the same
// result on every run.
//
//	first, neighbors := g.Adjacency()
//	mean := distance.Mean(distance.Graph{First: first, Neighbors: neighbors})
package distance
