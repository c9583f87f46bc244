package text

import (
	"fmt"
	"strconv"
	"strings"

	"gossip/internal/gossip"
	"gossip/internal/problem"
)

// NodePrefix and a number make the name of a node.
const NodePrefix = "Gossip-Node-"

// NodesHint says where users find the numbers of nodes.
const NodesHint = "gossip list-nodes lists the nodes"

// ParseNode reads the number or the name of a node.
func ParseNode(s string) (int, error) {
	digits := strings.TrimPrefix(s, NodePrefix)
	n, err := strconv.ParseUint(digits, 10, 32)
	if err != nil || n < 1 || n > gossip.MaxNodeID {
		return 0, problem.Usagef("invalid node %q: it must be an ID from 1 to %d, or a name such as %s3", s,
			gossip.MaxNodeID, NodePrefix).
			WithHint(NodesHint)
	}
	return int(n), nil
}

// Painter colors text about a node as drawings color the node. A nil Painter leaves it as it is.
type Painter func(node int, text string) string

// Paint returns text in the color of a node.
func (p Painter) Paint(node int, text string) string {
	if p == nil {
		return text
	}
	return p(node, text)
}

// Name returns the name of a node.
func (p Painter) Name(node int) string { return p.Paint(node, NodePrefix+strconv.Itoa(node)) }

// Number returns the number of a node.
func (p Painter) Number(node int) string { return p.Paint(node, strconv.Itoa(node)) }

// Numbers returns the numbers of nodes with a separator between them.
func (p Painter) Numbers(nodes []int, separator string) string {
	words := make([]string, len(nodes))
	for i, node := range nodes {
		words[i] = p.Number(node)
	}
	return strings.Join(words, separator)
}

// Nodes names nodes: node 3, nodes 3, 4.
func Nodes(ids []int) string {
	if len(ids) == 1 {
		return fmt.Sprintf("node %d", ids[0])
	}
	return "nodes " + Ranges(ids)
}

// NodesAre is Nodes with a verb: node 3 is, nodes 3, 4 are.
func NodesAre(ids []int) string {
	if len(ids) == 1 {
		return Nodes(ids) + " is"
	}
	return Nodes(ids) + " are"
}
