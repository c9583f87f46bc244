package graphfile

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"maps"
	"slices"
	"strings"

	"gossip/internal/files/table"
)

// This file finds the edges, their ends and the IDs of the nodes in JSON whose keys are not those of networkx.

// findLists looks for the lists in the object "elements", as Cytoscape has them. If there is still no list of edges,
// it takes the only other array of objects, such as "channels".
func (f *nodeLinkFile) findLists(text []byte) error {
	if f.Links != nil || f.Edges != nil {
		return nil
	}
	if bytes.HasPrefix(f.Elements, []byte("{")) {
		return json.Unmarshal(slices.Clone(f.Elements), f)
	}
	var all map[string]json.RawMessage
	if err := json.Unmarshal(text, &all); err != nil {
		return err
	}
	maps.DeleteFunc(all, func(key string, value json.RawMessage) bool {
		return strings.EqualFold(key, "nodes") || key == "elements" ||
			!bytes.HasPrefix(firstElement(value), []byte("{"))
	})
	if len(all) == 1 {
		f.Edges = slices.Collect(maps.Values(all))[0]
	}
	return nil
}

// firstElement returns nil unless a value is an array with elements.
func firstElement(list json.RawMessage) (first json.RawMessage) {
	_ = eachElement("", list, func(element json.RawMessage) error {
		first = element
		return io.EOF // ends the loop
	})
	return first
}

// ends returns the values of the two ends of an edge. Their keys are those of --node-columns, or else known titles.
func (p *nodeLinkParser) ends(edge jsonObject) (source, target json.RawMessage, err error) {
	sourceKey, targetKey, isChosen := strings.Cut(p.opts.NodeColumns, ",")
	if isChosen {
		source, target = edge.first(strings.TrimSpace(sourceKey)), edge.first(strings.TrimSpace(targetKey))
	} else {
		source, target = edge.first("source", "from"), edge.first("target", "to")
	}
	if source != nil && target != nil {
		return source, target, nil
	}
	keys := slices.Sorted(maps.Keys(edge))
	if i, j, found := findNodeTitles(keys); found && !isChosen {
		return edge[keys[i]], edge[keys[j]], nil
	}
	return nil, nil, table.Hinted("give every edge its two nodes, or name their keys with --node-columns KEY,KEY",
		"a node ID is missing: the edge has the keys %s", quoteAll(keys))
}

// findIDKey returns the key, such as "pub_key", under which some node has the source of the first edge. It returns ""
// if the nodes have the usual keys. A number that can be a position in the list needs a key such as "node_id".
func (p *nodeLinkParser) findIDKey(nodes, edges json.RawMessage) (idKey string) {
	node, edge := firstElement(nodes), firstElement(edges)
	if node == nil || edge == nil {
		return ""
	}
	nodeFields, _ := jsonFields(node, "id") // errors are reported when the lists are read
	edgeFields, _ := jsonFields(edge, "source", "target", weightName)
	source, _, _ := p.ends(edgeFields)
	if nodeFields.first("id", "key") != nil || source == nil {
		return ""
	}
	position, isNumeric := smallID(string(source))
	count, hasName, anyKey := 0, false, ""
	_ = eachElement("", nodes, func(element json.RawMessage) error {
		fields, _ := jsonFields(element, "id")
		count++
		hasName = hasName || bytes.Equal(fields.first("name", "label"), source)
		for key, value := range fields {
			if !bytes.Equal(value, source) {
				continue
			}
			if anyKey = max(anyKey, key); plainNodeTitle(key) == "" {
				idKey = max(idKey, key)
			}
		}
		return nil
	})
	switch {
	case hasName: // resolveEnds finds the nodes by their names
		return ""
	case isNumeric && position < count:
		return idKey
	}
	return cmp.Or(idKey, anyKey)
}
