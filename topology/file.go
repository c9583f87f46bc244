package topology

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// File is the connected graph in a file, an EdgeList or NodeLink, with its weights. Its nodes get the ids 1
// to n in the order of their ids in the file, see Graph.FileIDs. Spec.N is ignored.
const File = "file"

func fileKind() Kind {
	return Kind{
		Name:    File,
		Summary: "a graph read from a file, with optional edge weights",
		Nodes:   "as in the file, renumbered from 1 without gaps",
		Params: []Param{{
			Name: "path", Type: Path,
			Doc:    "file with an edge list or node-link JSON, as exported by gossip plot",
			Bounds: "a connected graph, with weights (if any) from 0.000001 to 1000000",
		}},
		aliases: []string{"edgelist", "edge-list", "json", "import"},
		generate: func(s Spec, _ *randomSource) (*Graph, error) {
			g, err := readFile(s.Path)
			if err == nil {
				g, err = renumber(g, s.Path)
			}
			if err != nil {
				return nil, &hintedError{err, "use a file with one edge per line, such as \"1 2\", or " +
					"node-link JSON as exported by gossip plot network.json"}
			}
			return g, nil
		},
	}
}

// renumber checks the graph that was read from path, and gives its nodes the ids 1 to n.
func renumber(g *Graph, path string) (*Graph, error) {
	if g.n < 1 || g.n > MaxNodes {
		return nil, fmt.Errorf(
			"%s has %s: the number of nodes must be from 1 to %d", path, nodesText(g.n), MaxNodes)
	}
	if parts := Components(g); len(parts) > 1 {
		return nil, fmt.Errorf("%s is not connected: it has %d components, which contain the nodes %s; "+
			"add edges between them", path, len(parts), exampleNodes(parts))
	}
	renumbered := *g
	renumbered.ids, renumbered.fileIDs = nil, g.ids
	return &renumbered, nil
}

// FileIDs returns the ids, by index, that the nodes had in the file of the graph, or nil if they kept
// them. The caller must not change the slice.
func (g *Graph) FileIDs() []int { return g.fileIDs }

// exampleNodes names one node of each component, for at most ten components.
func exampleNodes(parts [][]int) string {
	const most = 10
	var ids []string
	for _, part := range parts[:min(len(parts), most)] {
		ids = append(ids, fmt.Sprint(part[0]))
	}
	if len(parts) > most {
		return strings.Join(ids, ", ") + ", ..."
	}
	return strings.Join(ids[:len(ids)-1], ", ") + " and " + ids[len(ids)-1]
}

const maxID = 1_000_000_000

func readFile(path string) (*Graph, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("read graph: %w", err)
	}
	defer file.Close()
	g, err := readGraph(bufio.NewReader(file), strings.ToLower(filepath.Ext(path)))
	if err != nil {
		return nil, fmt.Errorf("read graph: %s: %w", path, err)
	}
	return g, nil
}

// readGraph reads JSON if the text begins with a brace, else an edge list. The ending of the file's name
// only serves to refuse formats that are not read.
func readGraph(r *bufio.Reader, ending string) (*Graph, error) {
	if slices.Contains([]string{".dot", ".gv", ".gexf", ".graphml"}, ending) {
		return nil, fmt.Errorf("reading %s files is not supported", ending)
	}
	const byteOrderMark = "\ufeff"
	start, err := r.Peek(512) // other errors come back when the graph is read
	if errors.Is(err, io.EOF) && len(start) == 0 {
		return nil, errors.New("the file is empty")
	}
	if strings.HasPrefix(string(start), byteOrderMark) {
		if _, err := r.Discard(len(byteOrderMark)); err != nil {
			return nil, err
		}
	}
	if strings.HasPrefix(strings.TrimSpace(strings.TrimPrefix(string(start), byteOrderMark)), "{") {
		return readNodeLink(r)
	}
	return readEdgeList(r)
}

// assemble returns the graph with these nodes and edges, given in any order. It fails if one is repeated.
func assemble(ids []int, edges []edge) (*Graph, error) {
	if len(ids) == 0 {
		return nil, errors.New("the file has no nodes")
	}
	slices.Sort(ids)
	for i := 1; i < len(ids); i++ {
		if ids[i] == ids[i-1] {
			return nil, fmt.Errorf("node %d appears twice", ids[i])
		}
	}
	slices.SortFunc(edges, compareEdges)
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

func parseEdge(from, to, weight string) (edge, error) {
	a, err := parseID(from)
	if err != nil {
		return edge{}, err
	}
	b, err := parseID(to)
	if err != nil {
		return edge{}, err
	}
	if a == b {
		return edge{}, fmt.Errorf("edge %d-%d is a self-loop, which is not allowed", a, b)
	}
	w, err := parseWeight(weight)
	return edge{min(a, b), max(a, b), w}, err
}

func parseID(text string) (int32, error) {
	id, err := strconv.Atoi(text)
	switch {
	case err == nil && id >= 1 && id <= maxID:
		return int32(id), nil
	case text == "":
		return 0, errors.New("a node ID is missing")
	case err == nil && id == 0:
		return 0, errors.New("0 is not a node ID: IDs start at 1, so add 1 to every ID")
	case err == nil && id < 0:
		return 0, fmt.Errorf("%d is not a node ID: IDs are positive integers", id)
	case err == nil, errors.Is(err, strconv.ErrRange):
		return 0, fmt.Errorf("%s is too large for a node ID: the maximum is %d", truncated(text), maxID)
	}
	return 0, fmt.Errorf("%q is not a node ID: IDs are positive integers, such as 3 or \"3\"; "+
		"number the nodes first", truncated(text))
}

// truncated shortens a text that an error quotes.
func truncated(text string) string {
	const most = 40
	if len(text) <= most {
		return text
	}
	return text[:most] + "..."
}
