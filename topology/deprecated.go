package topology

import (
	"encoding/json"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Connected reports whether a path joins every two nodes. A graph with one node or none is connected.
//
// Deprecated: Use len(Components(g)) <= 1.
func Connected(g *Graph) bool { return connected(g) }

// Renumbered returns the IDs that the nodes had in the graph file, by node index, or nil if the nodes were not
// renumbered.
//
// Deprecated: Use [Graph.FileIDs].
func (g *Graph) Renumbered() []int { return g.FileIDs() }

// WeightBetween returns the weight of the edge between the nodes with the given IDs, and whether there is
// such an edge.
//
// Deprecated: Use [Graph.Neighbors] and [Graph.Weight].
func (g *Graph) WeightBetween(a, b int) (w float64, ok bool) {
	if !g.HasEdgeBetween(int64(a), int64(b)) {
		return 0, false
	}
	if !g.Weighted() {
		return 1, true
	}

	i, _ := g.Index(a)
	j, _ := g.Index(b)
	k, _ := slices.BinarySearch(g.row(i), int32(j))
	return g.Weight(i, k), true
}

// String returns the type as help shows it.
//
// Deprecated: Use string(t).
func (t ParamType) String() string { return string(t) }

// MarshalJSON writes the plan under two sets of keys, so that programs written for either of two earlier releases can
// read it. Release 7dd5df4 wrote lowercase keys, and an empty list as []. Release 8fedcfe wrote the capitalized field
// names, and an empty list as null.
func (p Plan) MarshalJSON() ([]byte, error) {
	return json.Marshal(map[string]any{
		"add":        append([][2]int{}, p.Add...),
		"remove":     append([][2]int{}, p.Remove...),
		"unrestored": append([]int{}, p.Unrestored...),
		"raised":     append([]int{}, p.Raised...),

		"Add":        p.Add,
		"Unrestored": p.Unrestored,
		"Raised":     p.Raised,
	})
}

// DescribeOptions says how much effort DescribeWith spends.
//
// Deprecated: Pass Exact to [Describe].
type DescribeOptions struct {
	Exact   bool // measure every figure exactly, however long it takes
	Samples int  // the number of nodes to measure distances from, if all would take too long; zero means 96
	Workers int  // the number of goroutines, which affects only the running time; zero means one per core
}

// DescribeWith is Describe with options.
//
// Deprecated: Use [Describe], unless you need Samples or Workers.
func DescribeWith(g *Graph, opts DescribeOptions) Description {
	e := usualEffort()
	if opts.Samples > 0 {
		e.samples = opts.Samples
	}
	if opts.Workers > 0 {
		e.workers = opts.Workers
	}
	if opts.Exact {
		e.stepFactor = math.Inf(1)
	}
	return describe(g, e)
}

// An Attribute is a fact about a graph.
//
// Deprecated: Use an entry of WriteOptions.Facts.
type Attribute struct {
	Key   string // letters, digits and underscores
	Value any    // a string, a bool, or a number
}

// addDeprecated applies the deprecated fields of the options to c. If any of these fields is set, it also checks the
// name, the attributes, the labels and the colors. It rejects a value if even one format cannot hold it, so that the
// same options work for all formats.
func (c *contents) addDeprecated(g *Graph, o WriteOptions) error {
	usesDeprecated := len(o.Attributes) > 0 || o.Label != nil || o.Group != nil || o.Color != nil
	if !usesDeprecated {
		return nil
	}

	if err := checkText(o.Name); err != nil {
		return fmt.Errorf("the name of the graph: %w", err)
	}
	if err := c.addAttributes(o.Attributes); err != nil {
		return err
	}

	c.labeled = o.Node != nil || o.Label != nil
	baseInfo := c.node
	c.node = func(id int) NodeInfo {
		info := baseInfo(id)
		if o.Label != nil {
			info.Label = o.Label(id)
		}
		if o.Group != nil {
			info.Group = o.Group(id)
		}
		if o.Color != nil {
			info.Color = o.Color(id)
		}
		return info
	}
	return c.checkNodes(g)
}

// addAttributes checks the attributes and appends them to c.facts.
func (c *contents) addAttributes(attributes []Attribute) error {
	identifier := regexp.MustCompile(`^[A-Za-z_]\w*$`)
	for _, a := range attributes {
		if !identifier.MatchString(a.Key) {
			return fmt.Errorf("attribute %q: a key is letters, digits and underscores, and does not begin "+
				"with a digit", a.Key)
		}
		isRepeated := slices.ContainsFunc(c.facts, func(f fact) bool { return f.key == a.Key })
		if isRepeated || a.Key == "name" { // the name of the graph is written under the key "name"
			return fmt.Errorf("attribute %q appears twice", a.Key)
		}

		value, err := plainValue(a.Value)
		if text, ok := value.(string); ok {
			err = checkText(text)
		}
		if err != nil {
			return fmt.Errorf("attribute %q: %w", a.Key, err)
		}

		c.facts = append(c.facts, fact{a.Key, value})
	}
	return nil
}

// checkNodes checks the label and the color of every node.
func (c *contents) checkNodes(g *Graph) error {
	for id := range g.IDs() {
		info := c.node(id)
		if err := checkText(info.Label); err != nil {
			return fmt.Errorf("the label of node %d: %w", id, err)
		}
		if info.Color == "" {
			continue
		}
		if _, err := parseColor(info.Color); err != nil {
			return fmt.Errorf("the color of node %d: %w", id, err)
		}
	}
	return nil
}

// checkText refuses text that XML cannot hold.
func checkText(s string) error {
	if !utf8.ValidString(s) {
		return fmt.Errorf("%q is not UTF-8", s)
	}

	isForbidden := func(r rune) bool {
		isControl := unicode.IsControl(r) && r != '\n' && r != '\t'
		isNoncharacter := r == 0xfffe || r == 0xffff
		return isControl || isNoncharacter
	}
	if strings.ContainsFunc(s, isForbidden) {
		return fmt.Errorf("%q has a control character", s)
	}
	return nil
}
