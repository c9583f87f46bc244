package nodename

import (
	"strconv"
	"strings"

	"gossip/internal/base/text"
)

// InProgram holds the names that a judged program uses for its nodes, indexed by node ID - 1. If it is empty, node 1
// is n0, node 2 is n1, and so on.
type InProgram []string

// Name returns the name of a node.
func (p InProgram) Name(id int) string {
	if id < 1 || id > len(p) {
		return "n" + strconv.Itoa(id-1)
	}
	return p[id-1]
}

// List returns the names of the nodes, as in "n0..n2, n6". The IDs must be in ascending order.
func (p InProgram) List(ids ...int) string {
	// Format the IDs first, as in "1..3, 7", and then replace each ID by its name.
	items := strings.Split(text.Ranges(ids), ", ")
	for i, item := range items {
		ends := strings.Split(item, "..")
		for k, end := range ends {
			if id, err := strconv.Atoi(end); err == nil {
				ends[k] = p.Name(id)
			}
		}
		items[i] = strings.Join(ends, "..")
	}
	return strings.Join(items, ", ")
}

// Table returns the names of the nodes 1 to n.
func (p InProgram) Table(n int) (t Table) {
	for id := 1; id <= n; id++ {
		t.Names = append(t.Names, p.Name(id))
	}
	return t
}
