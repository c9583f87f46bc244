// Package graphfile reads the graph files that other programs write, and returns plain nodes and edges.
// doc/reference/topologies.md lists the formats and the flags for users.
//
// [Read] works in three steps, on a stream that it reads only once:
//
//   - source.go decompresses the file and converts it to UTF-8, and detect.go recognizes the format.
//   - The parser of the format passes nodes, edges and their attributes to a builder, as the file has them.
//     Edge lists, adjacency lists and matrices are tables, whose layout is chosen from their first lines.
//   - The builder numbers the nodes, drops self-loops, merges repeated edges, and chooses the attributes
//     that are the weights and the values of the edges. Only a value can differ between the two directions.
//
// Whatever a step drops or assumes becomes one of the Graph's remarks. If a file is ambiguous, the error has a
// Hint method that names the flag that resolves the ambiguity. plausible.go lists the signs that a table was misread,
// and law_test.go has the law of tables. Time and memory are linear in the size of the file, except for sorting.
//
// XML and JSON are parsed by the standard library. DOT is parsed here, because gonum's parser holds the whole
// syntax tree in memory and has no limit on recursion.
package graphfile
