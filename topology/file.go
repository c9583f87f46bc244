package topology

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/files/graphfile"
	"gossip/internal/files/table"
)

// File is the connected graph that [Load] reads from Spec.Path, with the options in Spec.File. Spec.N is ignored.
const File = "file"

func fileKind() Kind {
	return Kind{
		Name:    File,
		Summary: "a graph read from a file, with optional edge weights",
		Nodes:   "as in the file, renumbered from 1 in the order of their IDs or names",
		Params: []Param{{
			Name: "path",
			Type: Path,
			Doc: "file with an edge list (also CSV), an adjacency list, GraphML, GEXF, GML, DOT, Pajek, " +
				"Matrix Market, SIF or node-link JSON, which may be compressed with gzip",
			Bounds: "a connected graph, unless --largest-component is given",
		}},
		related: []string{"edgelist", "edge-list", "json", "import", "graphml", "gml", "gexf", "csv"},
		generate: func(s Spec, _ *randomSource) (*Graph, error) {
			g, err := Load(s.Path, s.File)
			if err != nil {
				return nil, err
			}
			if !connected(g) {
				return nil, g.disconnectedError(s.Path)
			}
			return g, nil
		},
	}
}

// Load reads a graph as [ReadFile] does, and gives its nodes the IDs 1 to n in the order of their IDs or names
// in the file. Unlike [Generate], it accepts a graph that is not connected.
func Load(path string, opts FileOptions) (*Graph, error) {
	g, err := readFile(path, opts)
	if err != nil {
		if _, hasHint := errors.AsType[hinter](err); hasHint {
			return nil, err
		}
		hint := "use a file with one edge per line, such as \"1 2\"; gossip help topologies lists the other formats"
		return nil, &hintedError{err, hint}
	}

	if opts.LargestComponent {
		g = LargestComponent(g)
	}

	// g.ids is nil if the nodes have the IDs 1 to n. So dropping the list renumbers the nodes.
	if g.ids != nil {
		// Remember the IDs if they are the file's. They are not if the file has names or IDs out of range: then
		// readFile has numbered the nodes itself, and LargestComponent has left gaps in these numbers.
		if g.hasFileIDs {
			g.file.IDs = g.ids
		}
		g.ids = nil
		g.hasFileIDs = false
		g.file.KeptIDs = false
	}
	return g, nil
}

// A hinter is an error that also says what to do about it.
type hinter interface {
	error
	Hint() string
}

// disconnectedError returns the error for a disconnected graph that Load has read from path. The message names one
// node of each component.
func (g *Graph) disconnectedError(path string) error {
	const maxExamples = 10
	parts := Components(g)
	var examples []string
	largest := 0
	for k, part := range parts {
		largest = max(largest, len(part))
		if k < maxExamples {
			firstIndex := part[0] - 1 // Load has made the IDs 1 to n
			examples = append(examples, g.fileLabel(firstIndex))
		}
	}

	var list string
	if len(parts) > maxExamples {
		list = strings.Join(examples, ", ") + ", ..."
	} else {
		last := len(examples) - 1
		list = strings.Join(examples[:last], ", ") + " and " + examples[last]
	}

	remark := ""
	if g.file.Remark != "" { // the remark may show that the file was misunderstood
		remark = " (" + g.file.Remark + ")"
	}

	message := fmt.Sprintf("%s is not connected: it has %d components, which contain the nodes %s%s",
		path, len(parts), list, remark)
	if hint := g.misreadHint(); hint != "" { // --largest-component would hide the only sign of the mistake
		return &hintedError{errors.New(message), hint}
	}

	hint := fmt.Sprintf("add --largest-component to use the largest, which has %d of the %d nodes, "+
		"or add edges between them", largest, g.n)
	return &hintedError{graphfile.DisconnectedError(message), hint}
}

// misreadHint returns the next step for a disconnected graph whose file may have been misread, and otherwise "".
func (g *Graph) misreadHint() string {
	switch {
	case g.EdgeCount() == 0:
		return `the file has no edges; use a file with one edge per line, such as "1 2"`
	case g.hasGuessedColumns:
		return "choose the columns of the nodes with --node-columns, or add edges between the components"
	case g.isDoubtful:
		return "check that the file is complete and was read as you meant it, or add edges between the components"
	}
	return ""
}

// FileInfo says how a graph differs from the text of the file that it was read from.
type FileInfo struct {
	// IDs holds the ID that each node has in the file, by node index. It is nil if the nodes were not renumbered, or
	// if the file identifies some node by a name or by a number that is too large for an int.
	IDs []int

	// Names holds the name of each node, by node index, or is nil if no node has a name. The name is the node's label
	// in the file. A node without a label has the name "" if all identifiers in the file are integers that fit an int.
	// Otherwise its name is its identifier. Several nodes may have the same name.
	Names []string

	// TextIDs holds the identifier that each node has in the file, by node index, if these are not all integers and
	// some node also has a label. Otherwise it is nil, because IDs or Names have the identifiers.
	TextIDs []string

	// KeptIDs says that the nodes have Names, but were not renumbered: each node has the same ID as in the file.
	// It is false if Names is nil.
	KeptIDs bool

	// Remark says what was read, dropped and assumed. It is empty if there is nothing to point out.
	Remark string

	nodeIDs []int // the present ID of each node, by node index; nil if the IDs are 1 to n
}

// FileInfo returns how the graph differs from the file that it was read from, or the zero value if the graph is not
// from a file. The caller must not change the slices.
func (g *Graph) FileInfo() FileInfo {
	info := g.file
	if info.Names != nil || info.IDs != nil {
		info.nodeIDs = g.ids
	}
	return info
}

// FileIDs returns FileInfo().IDs. The caller must not change the slice.
func (g *Graph) FileIDs() []int { return g.file.IDs }

// NamesAndIDs returns the fields Names and IDs. The caller must not change the slices.
func (f FileInfo) NamesAndIDs() (names []string, ids []int) { return f.Names, f.IDs }

// AllTextIDs returns the field TextIDs. The caller must not change the slice.
func (f FileInfo) AllTextIDs() []string { return f.TextIDs }

// Name returns what the file calls the node with the given ID: its name, or else its ID in the file if the
// nodes were renumbered. It returns "" if there is neither. Several nodes may have the same name.
func (f FileInfo) Name(id int) string {
	i := id - 1
	if f.nodeIDs != nil {
		at, found := slices.BinarySearch(f.nodeIDs, id)
		if !found {
			return ""
		}
		i = at
	}

	switch {
	case i >= 0 && i < len(f.Names) && f.Names[i] != "":
		return f.Names[i]
	case i >= 0 && i < len(f.IDs):
		return strconv.Itoa(f.IDs[i])
	}
	return ""
}

// Note describes in one line how the graph differs from its file, or returns "" if it does not differ.
func (f FileInfo) Note() string {
	if f.KeptIDs {
		return f.Remark
	}
	cause, jsonKey := f.whyRenumbered()

	// Collect one change more than is shown, to learn whether the list is cut short.
	const shown = 4
	var changes []string
	nodes := max(len(f.IDs), len(f.Names)) // either list may be nil
	for i := 0; i < nodes && len(changes) <= shown; i++ {
		id := i + 1
		if f.nodeIDs != nil {
			id = f.nodeIDs[i]
		}
		keptID := len(f.IDs) > 0 && f.IDs[i] == id
		if !keptID {
			changes = append(changes, fmt.Sprintf("%s is now %d", f.label(i, id), id))
		}
	}
	if len(changes) == 0 {
		return f.Remark
	}
	if len(changes) > shown {
		changes[shown] = "and so on (see " + jsonKey + " in describe-topology -o json)"
	}

	note := cause + ", so the nodes were renumbered: " + strings.Join(changes, ", ")
	if f.Remark != "" {
		return f.Remark + "; " + note
	}
	return note
}

// whyRenumbered returns the reason for renumbering the nodes, and the key under which describe-topology lists what
// the file calls them.
func (f FileInfo) whyRenumbered() (cause, jsonKey string) {
	if len(f.IDs) == 0 {
		return "the nodes in the file have names", "file_names"
	}

	first, last := f.IDs[0], f.IDs[len(f.IDs)-1]
	areConsecutive := last-first == len(f.IDs)-1
	if first <= 0 || areConsecutive {
		return fmt.Sprint("the node IDs in the file start at ", first), "file_ids"
	}
	return "the node IDs in the file have gaps", "file_ids"
}

// label returns what the file calls the node with index i, for a message. If f has neither a name nor an ID for the
// node, it returns id, the node's present ID.
func (f FileInfo) label(i, id int) string {
	hasName := i < len(f.Names) && f.Names[i] != ""
	switch {
	case hasName && f.IDs != nil:
		return fmt.Sprintf("%d (%s)", f.IDs[i], table.Quote(f.Names[i]))
	case hasName:
		return table.Quote(f.Names[i])
	case f.IDs != nil:
		return strconv.Itoa(f.IDs[i])
	}
	return strconv.Itoa(id)
}

// fileLabel is FileInfo.label for the node with index i.
func (g *Graph) fileLabel(i int) string { return g.file.label(i, g.ID(i)) }
