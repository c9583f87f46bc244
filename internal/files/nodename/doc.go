// Package nodename translates between node IDs and the names that a graph file gives to its nodes.
//
// A plain number always means a node ID, and any other word is a name. The prefix "name:" marks a name that would
// otherwise be read as a number or a keyword. If no node has the name 0, then name:0 means the node that has the ID 0
// in the file. Likewise, if no node has the name SFO, then SFO means the node that has this ID in the file.
//
//	names := nodename.FromFile(graph.FileInfo())
//	id, err := names.Find("Berlin")                      // 1
//	ids, err := names.ReplaceNames(`"New York",name:0,7`) // "2,1,7"
//	label := names.Label(2)                              // New York
//
// Names are text from the user's file. Label and Spell return them in a form that is safe for a terminal.
package nodename
