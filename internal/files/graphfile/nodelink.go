package graphfile

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"gossip/internal/files/table"
)

// nodeLinkFile is the JSON of d3 and of networkx's node_link_data. The lists are decoded one element at a time.
type nodeLinkFile struct {
	Directed *bool           `json:"directed"`
	Nodes    json.RawMessage `json:"nodes"`
	Links    json.RawMessage `json:"links"`
	Edges    json.RawMessage `json:"edges"` // networkx writes "edges" from version 3.6 on, and "links" before

	Adjacency, Elements json.RawMessage // other kinds of JSON have the edges under these keys
}

func (f nodeLinkFile) hasNoLists() bool { return f.Nodes == nil && f.Links == nil && f.Edges == nil }

// A nodeLinkParser reads the nodes and one list of edges.
type nodeLinkParser struct {
	*builder
	idKey  string   // the key that identifies a node, if it is neither "id" nor "key"
	listed int      // the number of nodes in the list; the handle of a listed node is its index
	hasIDs bool     // the first node has an ID, so all nodes must have one
	names  []string // the names of the listed nodes; indexed by handle only if every node has a name

	indexesOnly bool // all ends of the edges are numbers that could be indexes into the list of nodes
}

func parseNodeLink(src *source, b *builder) error {
	file, err := decodeNodeLink(src)
	if err != nil {
		return err
	}
	if err := addLists(b, file); err != nil {
		return err
	}

	// A file without a list of edges may have them elsewhere, such as within its nodes. Exports have an empty list.
	lacksEdgeList := file.Links == nil && file.Edges == nil
	if lacksEdgeList && b.opts.Format == "" {
		return b.errNoEdges()
	}

	if file.Directed == nil {
		return nil
	}
	b.directed = *file.Directed
	if !b.directed {
		b.markUndirected(0)
	}
	return nil
}

// addLists adds the nodes, and the edges from "links", "edges" or both.
func addLists(b *builder, file nodeLinkFile) error {
	hasLinks := hasElements(file.Links)
	hasEdges := hasElements(file.Edges)
	isOtherKind := file.Adjacency != nil || file.Elements != nil || file.hasNoLists()

	switch {
	case !hasLinks && !hasEdges && isOtherKind:
		return table.Hinted("write it with networkx's node_link_data, or as GraphML",
			`the JSON has neither "links" nor "edges"`)
	case !hasEdges:
		return addNodeLink(b, file.Nodes, "links", file.Links)
	case !hasLinks || bytes.Equal(file.Links, file.Edges):
		return addNodeLink(b, file.Nodes, "edges", file.Edges)
	}

	// Both lists have elements. Join them if they are disjoint. Otherwise they describe the same graph, and "edges"
	// alone is enough.
	areDisjoint, err := compareLists(b, file)
	if err != nil {
		return err
	}
	if areDisjoint {
		b.remark(`took the edges of both "links" and "edges", which have none in common`)
		openLinks := file.Links[:len(file.Links)-1] // without the closing bracket
		restOfEdges := file.Edges[1:]               // without the opening bracket
		file.Edges = slices.Concat(openLinks, []byte(","), restOfEdges)
	}
	return addNodeLink(b, file.Nodes, "edges", file.Edges)
}

// compareLists builds one graph from "links" and one from "edges". It accepts two cases: the graphs are the same, or
// they are disjoint, that is, they have no edge in common. Anything else is an error.
func compareLists(b *builder, file nodeLinkFile) (areDisjoint bool, err error) {
	var lists [2][]string           // the edges of each list with their weights, as text
	seen := make(map[[2]int32]bool) // the union of the edges of both lists
	edges := []json.RawMessage{file.Links, file.Edges}
	for i, name := range []string{"links", "edges"} {
		trial := newBuilder(b.src, b.opts)
		if err := addNodeLink(trial, file.Nodes, name, edges[i]); err != nil {
			return false, err
		}
		g, err := trial.graph()
		if err != nil {
			return false, err
		}

		for k, e := range g.Edges {
			weight := 1.0
			if g.Weights != nil && !math.IsNaN(g.Weights[k]) {
				weight = g.Weights[k]
			}
			lists[i] = append(lists[i], fmt.Sprint(e, weight))
			seen[e] = true
		}
	}

	areDisjoint = len(seen) == len(lists[0])+len(lists[1])
	if !areDisjoint && !slices.Equal(lists[0], lists[1]) {
		return false, table.Hinted("delete one of the two lists", `"links" and "edges" differ`)
	}
	return areDisjoint, nil
}

// addNodeLink adds the nodes and one list of edges. name is the key of that list, for error messages.
func addNodeLink(b *builder, nodes json.RawMessage, name string, edges json.RawMessage) error {
	p := nodeLinkParser{builder: b, indexesOnly: true}
	p.idKey = p.findIDKey(nodes, edges)
	if err := eachElement("nodes", nodes, p.addNode); err != nil {
		return err
	}
	if err := eachElement(name, edges, p.addLink); err != nil {
		return err
	}
	return p.resolveEnds()
}

// addNode adds a node that is given as an object or as a plain ID. If the nodes have no IDs, their indexes are used.
func (p *nodeLinkParser) addNode(element json.RawMessage) error {
	fields, err := jsonFields(element, "id")
	if err != nil {
		return err
	}

	idValue := fields.first(cmp.Or(p.idKey, "id"), "key")
	id := jsonText(idValue)
	if p.listed == 0 {
		p.hasIDs = id != ""
	}
	if !p.hasIDs && id != "" {
		return errors.New("this node has an ID, but the first one has none")
	}
	if !p.hasIDs {
		id = strconv.Itoa(p.listed)
	}

	node, err := p.declare(id)
	if err != nil {
		return err
	}
	p.listed++

	if name := jsonText(fields.first("name", "label")); name != "" {
		p.names = append(p.names, name)
	}
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		value := fields[key]
		isPlain := value[0] != '{' && value[0] != '['
		if isPlain {
			p.nodes.setAttribute(node, key, jsonText(value))
		}
	}
	return nil
}

// addLink adds an edge that is given as an object, or as an array of two nodes and an optional weight.
func (p *nodeLinkParser) addLink(element json.RawMessage) error {
	fields, err := jsonFields(element, "source", "target", weightName)
	if err != nil {
		return err
	}
	source, target, err := p.ends(fields)
	if err != nil {
		return err
	}

	from := p.idOfEnd(source)
	to := p.idOfEnd(target)
	if err := p.edge(from, to); err != nil {
		return err
	}

	if len(fields) == 2 { // the edge has no attributes
		return nil
	}
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		if key != "source" && key != "target" {
			if err := p.setEdgeAttribute(key, jsonText(fields[key])); err != nil {
				return err
			}
		}
	}
	return nil
}

// idOfEnd returns the ID at one end of an edge, and updates p.indexesOnly. value is either the ID or a whole node
// object, because a d3 simulation replaces the IDs in its edges with the nodes.
func (p *nodeLinkParser) idOfEnd(value json.RawMessage) string {
	if len(value) > 0 && value[0] == '{' {
		node, _ := jsonFields(value) // the text is valid
		value = node.first("id", "index", "name")
	}

	index, isSmall := smallID(string(value))
	if !isSmall || index >= p.listed {
		p.indexesOnly = false
	}
	return jsonText(value)
}

// resolveEnds corrects the edges if their ends are the indexes or the names of the listed nodes, instead of their IDs.
// addLink has mistaken such ends for IDs, and has created unlisted nodes for them. resolveEnds removes these nodes.
func (p *nodeLinkParser) resolveEnds() error {
	hasUnlistedNodes := p.nodes.len() > p.listed
	if p.listed == 0 || !hasUnlistedNodes {
		return nil
	}

	byName := make(map[string]int32)
	for i, name := range p.names {
		byName[norm.NFC.String(name)] = int32(i) // the node table has the ends in this form
	}
	namesAreUnique := len(byName) == p.listed

	listedNode := make([]int32, p.nodes.len()) // maps the handle of an end to the handle of its listed node
	for _, e := range p.edges {
		for _, node := range e {
			text := p.nodes.text(node)
			if p.indexesOnly {
				index, _ := smallID(text)
				listedNode[node] = int32(index)
				continue
			}

			index, found := byName[text]
			if !found || !namesAreUnique {
				return nil // the builder reports the unknown node
			}
			listedNode[node] = index
		}
	}

	for k, e := range p.edges {
		p.edges[k] = [2]int32{listedNode[e[0]], listedNode[e[1]]}
	}
	p.removeNodes(func(node int32) bool { return int(node) >= p.listed })
	if p.indexesOnly {
		p.remark(`read "source" and "target" as positions in "nodes", from 0, because they are not all IDs`)
	}
	return nil
}

// jsonObject holds the values of an object by their keys.
type jsonObject map[string]json.RawMessage

// jsonFields returns the fields of a node or an edge. If the value is not an object, the keys name its parts:
//
//   - With several keys, the elements of an array get these keys in order, as for the edge [1, 2].
//   - Otherwise the whole value gets the first key, as for the node "a".
func jsonFields(value json.RawMessage, keys ...string) (jsonObject, error) {
	fields := make(jsonObject)
	if value[0] == '{' {
		err := json.Unmarshal(value, &fields)
		data := fields["data"]
		hasNestedData := bytes.HasPrefix(data, []byte("{"))
		if hasNestedData && fields.first("id", "key", "source", "from") == nil {
			err = json.Unmarshal(data, &fields) // Cytoscape nests all fields in "data"
		}
		fields.liftAttributes()
		return fields, err
	}

	list := []json.RawMessage{value}
	if value[0] == '[' && len(keys) > 1 {
		if err := json.Unmarshal(value, &list); err != nil {
			return nil, err
		}
	}
	if len(list) > len(keys) || string(value) == "null" {
		return nil, errors.New("expected an object")
	}

	for i, element := range list {
		fields[keys[i]] = element
	}
	return fields, nil
}

// liftAttributes copies the fields of the nested object "attributes" into o. graphology and Gephi keep the labels and
// weights there. Fields that would identify a node are not copied.
func (o jsonObject) liftAttributes() {
	text := o["attributes"]
	if text == nil {
		return
	}
	var inner jsonObject
	if err := json.Unmarshal(text, &inner); err != nil {
		return
	}

	for key, value := range inner {
		identifiesNode := slices.Contains([]string{"id", "key", "source", "target"}, strings.ToLower(key))
		if o[key] == nil && !identifiesNode {
			o[key] = value
		}
	}
}

// first tries the keys in order, ignoring case, and returns the first value that it finds in o, or nil.
func (o jsonObject) first(keys ...string) json.RawMessage {
	for _, key := range keys {
		if value, found := o[key]; found {
			return value
		}
		for _, other := range slices.Sorted(maps.Keys(o)) {
			if strings.EqualFold(other, key) {
				return o[other]
			}
		}
	}
	return nil
}
