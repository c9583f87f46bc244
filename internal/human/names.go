package human

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/gossip"
	"gossip/internal/problem"
)

// LookupProtocol returns the protocol with a name. If there is none, the hint suggests similar names.
func LookupProtocol(name string) (gossip.ProtocolInfo, error) {
	if name == "" {
		return gossip.ProtocolInfo{}, problem.Usagef("the protocol name cannot be empty").
			WithHint("the protocols are " + strings.Join(protocolNames(), ", "))
	}
	info, err := gossip.LookupProtocol(name)
	if err == nil {
		return info, nil
	}
	if near := Nearest(name, protocolNames()); len(near) > 0 {
		return info, problem.Usagef("%v", err).WithHint("did you mean " + Or(near) + "?")
	}
	return info, problem.AsUsage(err)
}

func protocolNames() []string {
	var names []string
	for _, info := range gossip.Protocols() {
		names = append(names, info.Name)
	}
	return names
}

// Or joins words: a, b or c.
func Or[T ~string](words []T) string { return join(words, " or ") }

// And joins words: a, b and c.
func And[T ~string](words []T) string { return join(words, " and ") }

// join puts commas between words, and another separator before the last.
func join[T ~string](words []T, last string) string {
	text := ""
	for i, word := range words {
		switch {
		case i > 0 && i == len(words)-1:
			text += last
		case i > 0:
			text += ", "
		}
		text += string(word)
	}
	return text
}

// Ranges writes ascending numbers in short, as faults and sweeps take them: 1..11, 13, 14.
func Ranges(ids []int) string {
	var parts []string
	for len(ids) > 0 {
		n := 1
		for n < len(ids) && ids[n] == ids[0]+n {
			n++
		}
		if n > 2 {
			parts = append(parts, fmt.Sprintf("%d..%d", ids[0], ids[n-1]))
		} else {
			n = 1
			parts = append(parts, strconv.Itoa(ids[0]))
		}
		ids = ids[n:]
	}
	return strings.Join(parts, ", ")
}

// Nearest returns the names that a mistyped word may stand for.
func Nearest(word string, names []string) []string {
	const maxTypos = 2
	root := &cobra.Command{SuggestionsMinimumDistance: maxTypos}
	for _, name := range names {
		_, end, _ := strings.Cut(name, "-") // nodes may stand for num-nodes
		root.AddCommand(&cobra.Command{Use: name, SuggestFor: []string{end},
			Run: func(*cobra.Command, []string) {}})
	}
	return root.SuggestionsFor(word)
}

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
