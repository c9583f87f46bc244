// Package nodename translates between node IDs and the names that a graph file gives to its nodes.
//
// A number always means a node ID. Any other word is a name, and so is everything after "name:". This prefix
// lets users refer to a name that is a number or a keyword, and to the ID that a node has in the file.
//
//	names := nodename.FromFile(graph.FileInfo())
//	id, err := names.Find("Berlin")                      // 1
//	ids, err := names.ReplaceNames(`"New York",name:0,7`) // "2,1,7"
//	label := names.Label(2)                              // New York
//
// Names are text from the user's file. Label and Spell return them in a form that is safe for a terminal.
package nodename
