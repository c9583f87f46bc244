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

// This file finds the edges, their ends and the IDs of the nodes in JSON that uses other keys than networkx does.

// findLists looks for the edges of a file that has neither "links" nor "edges". Cytoscape keeps the nodes and the edges
// in the object "elements". In other files, findLists looks for arrays of objects besides the nodes. If there is
// exactly one, such as "channels", that array holds the edges.
func (f *nodeLinkFile) findLists(text []byte) error {
	if f.Links != nil || f.Edges != nil {
		return nil
	}
	if bytes.HasPrefix(f.Elements, []byte("{")) {
		// Decode a copy, because a nested key "elements" would overwrite f.Elements while it is being read.
		return json.Unmarshal(slices.Clone(f.Elements), f)
	}

	var all map[string]json.RawMessage
	if err := json.Unmarshal(text, &all); err != nil {
		return err
	}

	// Keep only the arrays of objects that could be the edges.
	maps.DeleteFunc(all, func(key string, value json.RawMessage) bool {
		if strings.EqualFold(key, "nodes") || key == "elements" {
			return true
		}
		isArrayOfObjects := bytes.HasPrefix(firstElement(value), []byte("{"))
		return !isArrayOfObjects
	})
	if len(all) == 1 {
		f.Edges = slices.Collect(maps.Values(all))[0]
	}
	return nil
}

// firstElement returns the first element of an array. It returns nil for an empty array and for any other value.
func firstElement(list json.RawMessage) (first json.RawMessage) {
	_ = eachElement("", list, func(element json.RawMessage) error {
		first = element
		return io.EOF // ends the loop
	})
	return first
}

// ends returns the values of the two ends of an edge. It uses the keys that --node-columns names. Without that flag, it
// tries "source" or "from" and "target" or "to", and then the pairs of keys that findNodeTitles knows.
func (p *nodeLinkParser) ends(edge jsonObject) (source, target json.RawMessage, err error) {
	sourceKey, targetKey, isChosen := strings.Cut(p.opts.NodeColumns, ",")
	if isChosen {
		source = edge.first(strings.TrimSpace(sourceKey))
		target = edge.first(strings.TrimSpace(targetKey))
	} else {
		source = edge.first("source", "from")
		target = edge.first("target", "to")
	}
	if source != nil && target != nil {
		return source, target, nil
	}

	keys := slices.Sorted(maps.Keys(edge))
	if i, j, found := findNodeTitles(keys); found && !isChosen {
		return edge[keys[i]], edge[keys[j]], nil
	}

	hint := "give every edge its two nodes, or name their keys with --node-columns KEY,KEY"
	if isChosen {
		hint = "give every edge its two nodes, or change --node-columns to two of these keys"
	}
	return nil, nil, table.Hinted(hint, "a node ID is missing: the edge has the keys %s", quoteAll(keys))
}

// findIDKey finds the key that holds the IDs of the nodes, such as "pub_key". It takes the source of the first edge,
// searches the nodes for a field with that value, and returns the key of that field. It returns "" if the nodes have
// "id" or "key", or if the edges refer to the nodes by name or by position in the list.
func (p *nodeLinkParser) findIDKey(nodes, edges json.RawMessage) string {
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

	// Search the nodes for the source. If several keys have it as their value, the alphabetically last key wins.
	anyKey := ""    // a key whose value is the source
	idLikeKey := "" // like anyKey, but only a key such as "node_id"
	sourceIsName := false
	nodeCount := 0
	_ = eachElement("", nodes, func(element json.RawMessage) error {
		nodeCount++
		fields, _ := jsonFields(element, "id")
		if !sourceIsName {
			sourceIsName = bytes.Equal(fields.first("name", "label"), source)
		}

		for key, value := range fields {
			if !bytes.Equal(value, source) {
				continue
			}
			anyKey = max(anyKey, key)
			if plainNodeTitle(key) == "" { // the key consists only of words such as "node" and "id"
				idLikeKey = max(idLikeKey, key)
			}
		}
		return nil
	})

	position, isNumeric := smallID(string(source))
	switch {
	case sourceIsName: // resolveEnds finds the nodes by their names
		return ""
	case isNumeric && position < nodeCount: // the source may be a position in the list, so only an ID-like key counts
		return idLikeKey
	}
	return cmp.Or(idLikeKey, anyKey)
}
