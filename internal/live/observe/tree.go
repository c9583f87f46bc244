package observe

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
)

// branch is a node in the tree of deliveries, with those that got the message from it.
type branch struct {
	node     int
	delivery *Copy // nil: the node relayed the message, but reports another delivery now, or none
	children []*branch

	first time.Duration // the earliest delivery here and below
}

// treeOf puts each node below the one that it got the message from. There is one root, the origin, unless
// no node has the message or the nodes disagree about the origin.
func treeOf(living []Node) (roots []*branch) {
	var top branch
	var path []gossip.NodeID
	for _, node := range living {
		if len(node.Arrivals) == 0 {
			continue
		}
		delivery := newCopy(node.ID, node.Arrivals[0])
		at := &top
		path = node.Arrivals[0].Path.AppendIDs(path[:0])
		for _, id := range path {
			at = at.child(int(id))
			at.first = min(at.first, delivery.At())
		}
		at.delivery = &delivery
	}
	top.sort()
	return top.children
}

func (b *branch) child(node int) *branch {
	i := slices.IndexFunc(b.children, func(c *branch) bool { return c.node == node })
	if i < 0 {
		i = len(b.children)
		b.children = append(b.children, &branch{node: node, first: math.MaxInt64})
	}
	return b.children[i]
}

// sort puts the branches with the earliest deliveries first.
func (b *branch) sort() {
	slices.SortFunc(b.children, func(x, y *branch) int {
		return cmp.Or(cmp.Compare(x.first, y.first), cmp.Compare(x.node, y.node))
	})
	for _, child := range b.children {
		child.sort()
	}
}

// writeTree draws a tree, one branch a line, as label describes it:
//
//	1
//	├─ 2
//	│  └─ 4
//	└─ 3
//
// Where it is too deep for a line, there is an ellipsis, and the branch follows as a tree of its own.
func writeTree(p text.Page, roots []*branch, label func(*branch) string) {
	for i := 0; i < len(roots); i++ {
		p.Printf("%s\n", label(roots[i]))
		roots = append(roots, roots[i].writeBelow(p, "", label)...)
	}
}

// writeBelow draws the branches below b. Each line begins with the bars of the branches above it. It returns
// those that are too deep.
func (b *branch) writeBelow(p text.Page, bars string, label func(*branch) string) (deep []*branch) {
	const maxBars = 45 // leaves room for a label
	if len(b.children) > 0 && utf8.RuneCountInString(bars) > maxBars {
		p.Printf("%s…\n", bars)
		return []*branch{b}
	}
	for i, child := range b.children {
		corner, bar := "├─ ", "│  "
		if i == len(b.children)-1 {
			corner, bar = "└─ ", "   "
		}
		p.Printf("%s%s%s\n", bars, corner, label(child))
		deep = append(deep, child.writeBelow(p, bars+bar, label)...)
	}
	return deep
}

// WriteDOT writes the trace as a graph for graphviz, with the colors of the nodes (nil: black) and their
// names. Deliveries are solid edges, duplicates dashed gray ones, one for each link and direction. An edge to a
// node that relayed the message but reports another delivery now, or none, is dotted. Living nodes without the
// message are dashed.
func (t Traced) WriteDOT(w io.Writer, color func(node int) string) error {
	out := bufio.NewWriter(w)
	written := make(map[int]bool, t.Nodes)
	writeNode := func(id int, style string) {
		if written[id] {
			return
		}
		written[id] = true
		if color != nil {
			style = ", color=" + quote(color(id)) + style
		}
		fmt.Fprintf(out, "  %d [label=%s%s];\n", id, quoteLabel(text.Page{Label: t.names.Label}.Node(id)), style)
	}
	fmt.Fprintf(out, "digraph %s {\n  node [shape=ellipse];\n", quote(text.Printable(text.Excerpt(t.Text, 80))))
	for _, d := range t.Deliveries {
		writeNode(d.Node, "")
	}
	for _, id := range t.Missing {
		writeNode(id, ", style=dashed")
	}
	var below func(b *branch)
	below = func(b *branch) {
		writeNode(b.node, ", style=dotted")
		for _, child := range b.children {
			below(child)
			style := "style=dotted"
			if child.delivery != nil {
				style = fmt.Sprintf("label=\"+%s\"", text.ShortTime(child.delivery.At()))
			}
			fmt.Fprintf(out, "  %d -> %d [%s];\n", b.node, child.node, style)
		}
	}
	for _, root := range treeOf(t.Living) {
		below(root)
	}
	writeRedundantEdges(out, t.Redundant)
	fmt.Fprintln(out, "}")
	return out.Flush()
}

// writeRedundantEdges writes an edge for each link with redundant copies, in the order of the first copy.
func writeRedundantEdges(out io.Writer, copies []Copy) {
	type link struct{ from, to int }
	count := make(map[link]int)
	var links []link
	for _, c := range copies {
		l := link{c.From, c.Node}
		if count[l]++; count[l] == 1 && c.From != 0 { // 0 is a client
			links = append(links, l)
		}
	}
	for _, l := range links {
		label := ""
		if count[l] > 1 {
			label = fmt.Sprintf(`, label="×%d"`, count[l])
		}
		fmt.Fprintf(out, "  %d -> %d [style=dashed, color=gray, constraint=false%s];\n", l.from, l.to, label)
	}
}

// quoteLabel is quote for a label, in which Graphviz also replaces HTML entities.
func quoteLabel(s string) string { return quote(strings.ReplaceAll(s, "&", "&amp;")) }

// quote quotes a string for DOT, in which only the quote and the backslash are special.
func quote(s string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(s) + `"`
}
