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

// branch is a node in the tree of deliveries. Its children are the nodes that got the message from it.
type branch struct {
	node int
	// delivery is the node's first copy of the message. It is nil if the branch exists only because the node lies on
	// the path of another node's delivery. The node itself then reports a delivery by a different path, or none.
	delivery *Copy
	children []*branch

	first time.Duration // the time of the earliest delivery in this subtree
}

// treeOf puts each node below the node that it got the message from. There is one root, the origin, unless
// no node has the message or the nodes disagree about the origin.
func treeOf(live []Node) (roots []*branch) {
	var top branch           // a dummy whose children are the roots
	var path []gossip.NodeID // a buffer that is reused for each node
	for _, node := range live {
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

// child returns the child of b for a node, and adds it if there is none yet.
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

// writeTree draws a tree with one line for each branch. The function label supplies the text of the line:
//
//	1
//	├─ 2
//	│  └─ 4
//	└─ 3
//
// A subtree that is too deep for a line is replaced by an ellipsis, and drawn afterward as a tree of its own.
func writeTree(p text.Page, roots []*branch, label func(*branch) string) {
	for i := 0; i < len(roots); i++ { // roots grows during the loop
		p.Printf("%s\n", label(roots[i]))
		tooDeep := roots[i].writeBelow(p, "", label)
		roots = append(roots, tooDeep...)
	}
}

// writeBelow draws the branches below b. Each line begins with the bars of the branches above it. It returns
// the branches whose children were too deep to draw.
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

// WriteDOT writes the trace as a graph for Graphviz. The nodes have their names, and the colors that color returns;
// if color is nil, they are black.
//
// Deliveries are solid edges. Duplicates are dashed gray edges, one for each link and direction. An edge is dotted
// if it leads to a node that relayed the message but reports another delivery, or none. Live nodes without the
// message are dashed.
func (t Traced) WriteDOT(w io.Writer, color func(node int) string) error {
	out := bufio.NewWriter(w)
	labels := text.Page{Label: t.names.Label}
	written := make(map[int]bool, t.Nodes)
	// writeNode declares a node, unless it is declared already. attributes is "" or begins with a comma.
	writeNode := func(id int, attributes string) {
		if written[id] {
			return
		}
		written[id] = true
		if color != nil {
			attributes = ", color=" + quote(color(id)) + attributes
		}
		fmt.Fprintf(out, "  %d [label=%s%s];\n", id, quoteLabel(labels.Node(id)), attributes)
	}

	title := text.Printable(text.Excerpt(t.Text, 80))
	fmt.Fprintf(out, "digraph %s {\n  node [shape=ellipse];\n", quote(title))
	for _, d := range t.Deliveries {
		writeNode(d.Node, "")
	}
	for _, id := range t.Missing {
		writeNode(id, ", style=dashed")
	}

	var writeSubtree func(b *branch)
	writeSubtree = func(b *branch) {
		writeNode(b.node, ", style=dotted") // only affects a node that has not been written above
		for _, child := range b.children {
			writeSubtree(child)
			style := "style=dotted"
			if child.delivery != nil {
				style = fmt.Sprintf("label=\"+%s\"", text.ShortTime(child.delivery.At()))
			}
			fmt.Fprintf(out, "  %d -> %d [%s];\n", b.node, child.node, style)
		}
	}
	for _, root := range treeOf(t.Live) {
		writeSubtree(root)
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
		count[l]++
		if count[l] == 1 && c.From != 0 { // 0 is a client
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

// quoteLabel quotes a label for DOT. It also escapes "&", because Graphviz replaces HTML entities in labels.
func quoteLabel(s string) string { return quote(strings.ReplaceAll(s, "&", "&amp;")) }

// quote quotes a string for DOT, in which only the quote and the backslash are special.
func quote(s string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(s) + `"`
}
