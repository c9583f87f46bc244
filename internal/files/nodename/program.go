package nodename

import "strconv"

// InProgram returns what a judged program calls a node: node 1 is n0.
func InProgram(id int) string { return "n" + strconv.Itoa(id-1) }
