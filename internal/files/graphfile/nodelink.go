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

	"gossip/internal/files/table"
)

// nodeLinkFile is the JSON of d3 and of networkx's node_link_data. The lists are decoded one element at a time.
type nodeLinkFile struct {
	Directed *bool           `json:"directed"`
	Nodes    json.RawMessage `json:"nodes"`
	Links    json.RawMessage `json:"links"`
	Edges    json.RawMessage `json:"edges"` // the same: networkx has this key from 3.6 on, and "links" before

	Adjacency, Elements json.RawMessage // these have the edges in other kinds of JSON
}

func (f nodeLinkFile) hasNoLists() bool { return f.Nodes == nil && f.Links == nil && f.Edges == nil }

// A nodeLinkParser reads the nodes and one list of edges.
type nodeLinkParser struct {
	*builder
	idKey  string   // of the nodes, if it is neither "id" nor "key"
	listed int      // nodes in the list; their handles are their indexes
	hasIDs bool     // the first node has one, so all must
	names  []string // of the listed nodes, if all have one

	indexesOnly bool // all ends of the edges are numbers that could be indexes of the list
}

func parseNodeLink(src *source, b *builder) error {
	file, err := decodeNodeLink(src)
	if err != nil {
		return err
	}
	if err := addLists(b, file); err != nil || file.Directed == nil {
		return err
	}
	if b.directed = *file.Directed; !b.directed {
		b.markUndirected(0)
	}
	return nil
}

// addLists adds the nodes, and the edges from "links", "edges" or both.
func addLists(b *builder, file nodeLinkFile) error {
	switch hasLinks, hasEdges := hasElements(file.Links), hasElements(file.Edges); {
	case !hasLinks && !hasEdges && (file.Adjacency != nil || file.Elements != nil || file.hasNoLists()):
		return table.Hinted("write it with networkx's node_link_data, or as GraphML",
			`the JSON has neither "links" nor "edges"`)
	case !hasEdges:
		return addNodeLink(b, file.Nodes, "links", file.Links)
	case hasLinks && !bytes.Equal(file.Links, file.Edges):
		areDisjoint, err := compareLists(b, file)
		if err != nil {
			return err
		}
		if areDisjoint {
			b.remark(`took the edges of both "links" and "edges", which have none in common`)
			file.Edges = slices.Concat(file.Links[:len(file.Links)-1], []byte(","), file.Edges[1:])
		}
	}
	return addNodeLink(b, file.Nodes, "edges", file.Edges)
}

// compareLists fails unless "links" and "edges" give the same graph, or have no edge in common.
func compareLists(b *builder, file nodeLinkFile) (areDisjoint bool, err error) {
	var lists [2][]string
	seen := make(map[[2]int32]bool)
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
			lists[i], seen[e] = append(lists[i], fmt.Sprint(e, weight)), true
		}
	}
	areDisjoint = len(seen) == len(lists[0])+len(lists[1])
	if !areDisjoint && !slices.Equal(lists[0], lists[1]) {
		return false, table.Hinted("delete one of the two lists", `"links" and "edges" differ`)
	}
	return areDisjoint, nil
}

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

// addNode adds an object, or a plain ID. Nodes without IDs get their indexes.
func (p *nodeLinkParser) addNode(element json.RawMessage) error {
	fields, err := jsonFields(element, "id")
	if err != nil {
		return err
	}
	id := jsonText(fields.first(cmp.Or(p.idKey, "id"), "key"))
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
		if value := fields[key]; value[0] != '{' && value[0] != '[' {
			p.nodes.setAttribute(node, key, jsonText(value))
		}
	}
	return nil
}

// addLink adds an object, or an array of two nodes and an optional weight.
func (p *nodeLinkParser) addLink(element json.RawMessage) error {
	fields, err := jsonFields(element, "source", "target", weightName)
	if err != nil {
		return err
	}
	source, target, err := p.ends(fields)
	if err != nil {
		return err
	}
	if err := p.edge(p.end(source), p.end(target)); err != nil {
		return err
	}
	if len(fields) == 2 {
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

// end returns the ID at the end of an edge. A d3 simulation replaces it with the whole node.
func (p *nodeLinkParser) end(value json.RawMessage) string {
	if len(value) > 0 && value[0] == '{' {
		node, _ := jsonFields(value) // the text is valid
		value = node.first("id", "index", "name")
	}
	index, isSmall := smallID(string(value))
	p.indexesOnly = p.indexesOnly && isSmall && index < p.listed
	return jsonText(value)
}

// resolveEnds handles edges whose ends are not the IDs of listed nodes, but their indexes or names.
func (p *nodeLinkParser) resolveEnds() error {
	if p.listed == 0 || p.nodes.len() == p.listed {
		return nil
	}
	listedNode := make([]int32, p.nodes.len()) // by handle
	byName := make(map[string]int32)
	for i, name := range p.names {
		byName[name] = int32(i)
	}
	for _, e := range p.edges {
		for _, node := range e {
			index, found := byName[p.nodes.text(node)]
			if p.indexesOnly {
				i, _ := smallID(p.nodes.text(node))
				index = int32(i)
			} else if !found || len(byName) < p.listed {
				return nil // the builder reports the unknown node
			}
			listedNode[node] = index
		}
	}
	for k, e := range p.edges {
		p.edges[k] = [2]int32{listedNode[e[0]], listedNode[e[1]]}
	}
	if p.removeNodes(func(node int32) bool { return int(node) >= p.listed }); p.indexesOnly {
		p.remark(`read "source" and "target" as positions in "nodes", from 0, because they are not all IDs`)
	}
	return nil
}

// jsonObject holds the values of an object by their keys.
type jsonObject map[string]json.RawMessage

// jsonFields returns the fields of an object. The elements of an array, or a plain value, get the given keys.
func jsonFields(value json.RawMessage, keys ...string) (jsonObject, error) {
	fields := make(jsonObject)
	if value[0] == '{' {
		err := json.Unmarshal(value, &fields)
		data := fields["data"]
		if bytes.HasPrefix(data, []byte("{")) && fields.first("id", "key", "source", "from") == nil {
			err = json.Unmarshal(data, &fields) // Cytoscape has all fields there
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

// liftAttributes adds the fields of the object "attributes", in which graphology and Gephi have the labels and
// weights. They cannot identify a node.
func (o jsonObject) liftAttributes() {
	var inner jsonObject
	if text := o["attributes"]; text == nil || json.Unmarshal(text, &inner) != nil {
		return
	}
	for key, value := range inner {
		if o[key] == nil && !slices.Contains([]string{"id", "key", "source", "target"}, strings.ToLower(key)) {
			o[key] = value
		}
	}
}

// first returns the value of the first of some keys that the object has, in any case, or nil.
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
