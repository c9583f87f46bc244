// Package topology generates, reads, writes and describes the graphs that a gossip network can have: rings,
// grids, trees, random graphs of several kinds.
//
// A [Spec] names a kind and its parameters; [Generate] makes the [Graph]. Each kind is defined, with its
// source, at its constant ([Circular], [Random], [PowerLaw], ...). Help and completions are made from the
// table [Kinds].
//
// Generate makes three promises:
//
//   - The graph is simple and connected, and its nodes have the ids 1 to N. If that is impossible, a
//     [ParamError] says which bound is broken and which nearest values work.
//   - The same spec gives the same graph on every machine, because all decisions compare integers. The only
//     exception are power-law graphs of up to 5,000 nodes: gonum draws them in floating point, so a machine
//     that rounds differently could give another graph, though that is very unlikely.
//   - Time and memory are in proportion to nodes and edges, up to [MaxNodes] and [MaxEdges]. The complete
//     graph stores no edges.
//
// [Load], [ReadFile] and [Read] read a graph from an edge list, an adjacency list, GraphML, GEXF, GML, DOT,
// Pajek, Matrix Market, SIF or node-link JSON. [Write] writes each [Format] so that it can be read again.
//
// A Graph implements gonum's graph.Undirected, so gonum's algorithms run on it.
//
// # Adding a kind
//
// Write a file like line.go, with a constant that defines the kind and a function that returns the Kind,
// and add the function to [Kinds]. A random kind uses only the randomSource that generate gets. If an
// attempt may come out disconnected, set whyDisconnected. If gonum can generate the graph, use byGonum. The
// tests cover every kind in the table, but need its exact shape (shapes_test.go) and a golden hash
// (golden_test.go).
package topology
