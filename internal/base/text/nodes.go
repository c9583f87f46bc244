package text

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
)

// NodePrefix is the part of a node's name that precedes its number.
const NodePrefix = "Gossip-Node-"

// MaxNodeID equals gossip.MaxNodeID, which this package cannot import.
const MaxNodeID = 1 << 24

// ErrNotANode is part of every error of ParseNode.
var ErrNotANode = fmt.Errorf("it must be an ID from 1 to %d, or a name such as %s3", MaxNodeID, NodePrefix)

// ListNodes returns the command with which users find the numbers and the states of the nodes.
func ListNodes() problem.Command { return problem.NewCommand("to list the nodes", "list-nodes") }

// ParseNode reads the number or the name of a node.
func ParseNode(s string) (int, error) {
	digits := strings.TrimPrefix(s, NodePrefix)
	n, err := strconv.ParseUint(digits, 10, 32)
	if err != nil || n < 1 || n > MaxNodeID {
		invalid := &problem.Error{Kind: problem.Invalid, Text: fmt.Sprintf("invalid node %q", s), Err: ErrNotANode}
		return 0, invalid.WithCommand(ListNodes())
	}
	return int(n), nil
}

// Painter gives text the color that a node has in drawings. A nil Painter leaves the text unchanged.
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

// NodeLabel returns the name of a node in its graph file, or "".
func (p Page) NodeLabel(node int) string {
	if p.Label == nil {
		return ""
	}
	return p.Label(node)
}

// withLabel appends a node's label, if it has one, to a word that names the node.
func (p Page) withLabel(node int, word string) string {
	if label := p.NodeLabel(node); label != "" {
		return word + " (" + label + ")"
	}
	return word
}

// Node returns the number of a node with its label: 3 (Berlin).
func (p Page) Node(node int) string { return p.withLabel(node, p.Number(node)) }

// FullName returns the name of a node with its label: Gossip-Node-3 (Berlin). The lines that the original Python
// program prints use Name instead.
func (p Page) FullName(node int) string { return p.withLabel(node, p.Name(node)) }

// NodeList lists nodes with their labels. If there are many nodes, or none has a label, it returns Ranges instead.
func (p Page) NodeList(nodes []int) string {
	const maxLabeled = 12
	if len(nodes) > maxLabeled || !p.HasLabels(nodes) {
		return Ranges(nodes)
	}
	words := make([]string, len(nodes))
	for i, node := range nodes {
		words[i] = p.Node(node)
	}
	return strings.Join(words, ", ")
}

// HasLabels reports whether any of the nodes has a label.
func (p Page) HasLabels(nodes []int) bool {
	return slices.ContainsFunc(nodes, func(node int) bool { return p.NodeLabel(node) != "" })
}

// Nodes returns a phrase such as "node 3" or "nodes 3, 4".
func Nodes(ids []int) string {
	if len(ids) == 1 {
		return fmt.Sprintf("node %d", ids[0])
	}
	return "nodes " + Ranges(ids)
}

// NodesAre is like Nodes, but adds a verb: "node 3 is" or "nodes 3, 4 are".
func NodesAre(ids []int) string {
	if len(ids) == 1 {
		return Nodes(ids) + " is"
	}
	return Nodes(ids) + " are"
}
