package graphfile

import (
	"errors"
	"fmt"
	"strconv"

	"gossip/internal/files/table"
)

// readAdjacencyList reads lines of a node and its neighbors.
func (t *textTable) readAdjacencyList() error {
	if t.isMultiline() {
		return t.readMultilineList()
	}
	return t.readNeighbors(1)
}

// readNeighbors reads lines that have a node in field 0, and the neighbors of that node in fields[firstNeighbor:].
func (t *textTable) readNeighbors(firstNeighbor int) error {
	if t.declaredHeaderRows() > 0 {
		t.remark("line %d was read as a header", t.sample[0].line)
	}

	return t.eachRecord(t.declaredHeaderRows(), func(r record) error {
		if r.dictionary != "" {
			return table.Hinted("use --graph-format edgelist", "%s has no dictionaries", t.format.title())
		}
		if t.format == SIF && len(r.fields) == firstNeighbor { // a kind of edge, but no neighbor
			return table.Hinted("if each line has just two nodes, use --graph-format edgelist",
				"a line of SIF needs a node, a kind of edge and further nodes, but this one has two fields")
		}

		from, err := t.node(r.fields[0])
		if err != nil {
			return err
		}
		for i := firstNeighbor; i < len(r.fields); i++ {
			to, err := t.node(r.fields[i])
			if err != nil {
				return err
			}
			if err := t.join(from, to); err != nil {
				return err
			}
		}
		return nil
	})
}

// readMultilineList reads a multiline adjacency list of networkx; see isMultiline.
func (t *textTable) readMultilineList() error {
	node := ""
	remaining := 0 // the number of neighbors of node that are still to come
	err := t.eachRecord(0, func(r record) (err error) {
		if remaining > 0 {
			if len(r.fields) != 1 {
				return fmt.Errorf("expected another neighbor of %s", table.Quote(node))
			}
			remaining--
			if err := t.edge(node, r.fields[0]); err != nil {
				return err
			}
			return t.setDictionary(r.dictionary)
		}

		// This line begins the next node.
		node = r.fields[0]
		remaining, err = strconv.Atoi(r.fields[len(r.fields)-1])
		if err != nil || len(r.fields) != 2 {
			return errors.New("expected a node and its number of neighbors")
		}
		_, err = t.node(node)
		return err
	})

	if err == nil && remaining > 0 {
		return fmt.Errorf("the file ends before the last neighbor of %s", table.Quote(node))
	}
	return err
}
