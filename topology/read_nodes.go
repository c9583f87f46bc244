package topology

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// MaxID is the largest node ID that a file may have.
const MaxID = 1_000_000_000

// A nodeTable gives a key to each node that a reader finds, and makes the graph at the end. The key of a node
// with an ID is that ID, so files without names need no lookups. The key of names[i] is -1-i.
type nodeTable struct {
	names []string
	keys  map[string]int32 // by name
}

// nameKey returns the key of the node with a name.
func (t *nodeTable) nameKey(name string) (int32, error) {
	if key, known := t.keys[name]; known {
		return key, nil
	}
	if len(t.names) == MaxNodes {
		return 0, fmt.Errorf("the file exceeds the limit of %d nodes", MaxNodes)
	}
	if t.keys == nil {
		t.keys = make(map[string]int32)
	}
	name = strings.Clone(name) // it may be part of a long line
	t.names = append(t.names, name)
	t.keys[name] = int32(-len(t.names))
	return int32(-len(t.names)), nil
}

// text returns the ID or name of a node.
func (t *nodeTable) text(key int) string {
	if key < 0 {
		return t.names[-1-key]
	}
	return strconv.Itoa(key)
}

// label is text for messages.
func (t *nodeTable) label(key int) string {
	if key < 0 {
		return quoted(t.text(key))
	}
	return t.text(key)
}

func (t *nodeTable) edgeLabel(e edge) string { return t.label(int(e.a)) + "-" + t.label(int(e.b)) }

func quoted(text string) string { return strconv.Quote(truncated(text)) }

// edge returns the edge between the nodes with the keys a and b.
func (t *nodeTable) edge(a, b int32, weight string) (edge, error) {
	if a == b {
		return edge{}, fmt.Errorf("edge %s is a self-loop, which is not allowed", t.edgeLabel(edge{a: a, b: b}))
	}
	w, err := parseWeight(weight)
	return edge{min(a, b), max(a, b), w}, err
}

// graph returns the graph with these keys and edges, given in any order. It fails if one is repeated.
func (t *nodeTable) graph(keys []int, edges []edge) (*Graph, error) {
	if len(keys) == 0 {
		return nil, errors.New("the file has no nodes")
	}
	slices.Sort(keys)
	for i := 1; i < len(keys); i++ {
		if keys[i] == keys[i-1] {
			return nil, fmt.Errorf("node %s appears twice", t.label(keys[i]))
		}
	}
	slices.SortFunc(edges, compareEdges)
	for i := 1; i < len(edges); i++ {
		if edges[i].a == edges[i-1].a && edges[i].b == edges[i-1].b {
			return nil, fmt.Errorf("edge %s appears twice", t.edgeLabel(edges[i]))
		}
	}
	if keys[0] > 0 && len(t.names) == 0 {
		return weightedGraph(keys, edges)
	}
	return t.renumberedGraph(keys, edges)
}

// renumberedGraph numbers the nodes from 1, by the rule in Read. The keys are ascending.
func (t *nodeTable) renumberedGraph(keys []int, edges []edge) (*Graph, error) {
	named, _ := slices.BinarySearch(keys, 0)
	byName := slices.SortedFunc(slices.Values(keys[:named]), func(a, b int) int {
		return compareNames(t.text(a), t.text(b))
	})
	order := slices.Concat(keys[named:], byName)
	ids, idAt := make([]int, len(keys)), make([]int32, len(keys)) // idAt is by position in keys
	for i, key := range order {
		at, _ := position(keys, key)
		ids[i], idAt[at] = i+1, int32(i+1)
	}
	for k, e := range edges {
		i, okA := position(keys, int(e.a))
		j, okB := position(keys, int(e.b))
		if !okA || !okB {
			return nil, fmt.Errorf("edge %s names a node that does not exist", t.edgeLabel(e))
		}
		edges[k] = edge{min(idAt[i], idAt[j]), max(idAt[i], idAt[j]), e.weight}
	}
	slices.SortFunc(edges, compareEdges)
	g, err := weightedGraph(ids, edges)
	if err != nil {
		return nil, err
	}
	if named == 0 {
		g.file.IDs = order
		return g, nil
	}
	for _, key := range order {
		g.file.Names = append(g.file.Names, t.text(key))
	}
	return g, nil
}

// position finds a key among ascending ones, without a search if they have no gaps.
func position(keys []int, key int) (int, bool) {
	if at := key - keys[0]; at >= 0 && at < len(keys) && keys[at] == key {
		return at, true
	}
	return slices.BinarySearch(keys, key)
}

// weightedGraph returns the graph with these IDs and edges, both ascending.
func weightedGraph(ids []int, edges []edge) (*Graph, error) {
	pairs := make([][2]int32, len(edges))
	for i, e := range edges {
		pairs[i] = [2]int32{e.a, e.b}
	}
	g, err := NewGraphWithIDs(ids, pairs)
	if err != nil {
		return nil, err
	}
	next := 0 // WithWeights visits the edges in ascending order
	return g.WithWeights(func(int, int) float64 {
		next++
		return edges[next-1].weight
	})
}

func compareEdges(x, y edge) int {
	return cmp.Or(cmp.Compare(x.a, y.a), cmp.Compare(x.b, y.b), cmp.Compare(x.weight, y.weight))
}

// compareNames orders names by their bytes, and runs of digits by their values.
func compareNames(a, b string) int {
	x, y := a, b
	for x != "" && y != "" {
		i, j := leadingDigits(x), leadingDigits(y)
		order := cmp.Compare(x[0], y[0])
		if i > 0 && j > 0 {
			m, n := strings.TrimLeft(x[:i], "0"), strings.TrimLeft(y[:j], "0")
			order = cmp.Or(cmp.Compare(len(m), len(n)), strings.Compare(m, n))
		}
		if order != 0 {
			return order
		}
		x, y = x[max(i, 1):], y[max(j, 1):]
	}
	return cmp.Or(cmp.Compare(len(x), len(y)), strings.Compare(a, b))
}

func leadingDigits(text string) int {
	n := 0
	for n < len(text) && '0' <= text[n] && text[n] <= '9' {
		n++
	}
	return n
}

// parseID returns the ID that a text is, and whether it is one.
func parseID(text string) (int32, bool) {
	id, err := strconv.Atoi(text)
	return int32(id), err == nil && id >= 0 && id <= MaxID
}

// badID says why a text that is empty or a number is not an ID.
func badID(text string) error {
	switch {
	case text == "":
		return errors.New("a node ID is missing")
	case !isInteger(text):
		return fmt.Errorf("%s is not a node ID: IDs are integers, such as 3, or names", quoted(text))
	case text[0] == '-':
		return fmt.Errorf("%s is not a node ID: IDs are not negative", truncated(text))
	}
	return fmt.Errorf("%s is too large for a node ID: the maximum is %d", truncated(text), MaxID)
}

func isInteger(text string) bool {
	if text != "" && (text[0] == '+' || text[0] == '-') {
		text = text[1:]
	}
	return text != "" && leadingDigits(text) == len(text)
}

// isNumber reports whether a text is a number. Words such as Infinity and Nan are not.
func isNumber(text string) bool {
	if leadingDigits(strings.TrimLeft(text, "+-.")) == 0 {
		return false
	}
	_, err := strconv.ParseFloat(text, 64)
	return !errors.Is(err, strconv.ErrSyntax)
}
