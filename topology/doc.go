// Package topology generates, reads, writes and describes the graphs that a gossip network can have: rings,
// grids, trees, random graphs of several kinds.
//
// A [Spec] names a kind of graph and its parameters, and [Generate] makes the [Graph]. Each kind has a constant
// ([Circular], [Random], [PowerLaw], ...) whose documentation defines the graph and cites the literature. The help
// text and the shell completions are made from the table that [Kinds] returns.
//
// Generate makes three promises:
//
//   - The graph is simple and connected, and its nodes have the IDs 1 to N. If that is impossible, a
//     [ParamError] says which bound the spec violates and which nearby values work.
//   - The same spec gives the same graph on every machine, because all random decisions compare integers. The only
//     exception is power-law graphs of up to 5,000 nodes. Gonum draws them in floating point, so a machine that
//     rounds differently could give another graph, though that is very unlikely.
//   - Time and memory are proportional to the number of nodes and edges, up to [MaxNodes] and [MaxEdges]. The
//     complete graph stores no edges.
//
// [Load], [ReadFile] and [Read] read a graph from an edge list, an adjacency list, GraphML, GEXF, GML, DOT,
// Pajek, Matrix Market, SIF or node-link JSON. [Write] writes each [Format] so that it can be read again.
//
// A Graph implements gonum's graph.Undirected, so gonum's algorithms run on it.
//
// # Adding a kind
//
// Write a file like line.go, with a constant that defines the kind and a function that returns the Kind, and add the
// function to [Kinds]. A random kind must draw only from the randomSource that its generate function receives. If an
// attempt may give a disconnected graph, set whyDisconnected. If gonum can generate the graph, use byGonum.
//
// The tests cover every kind in the table. For a new kind, add its exact shape to shapes_test.go and a golden hash to
// golden_test.go.
package topology
