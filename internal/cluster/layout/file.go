package layout

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/cluster/record"
	"gossip/internal/files/nodename"
	"gossip/topology"
)

// AssignNodes maps the nodes of a new graph to the given node IDs: element i of the result is the ID for node i of the
// graph. A node of the graph gets the ID of the existing node with the same name, if ids has such a node. The other
// nodes of the graph get the remaining IDs in order.
func AssignNodes(r *record.Network, g *topology.Graph, ids []int) []int {
	oldNames := nodename.Table{Names: r.File.Names}
	byName := make(map[string][]int)
	for _, id := range ids {
		if name := oldNames.Name(id); name != "" {
			byName[name] = append(byName[name], id)
		}
	}

	assigned := make([]int, len(ids)) // 0 for a node that has no ID yet
	isTaken := make(map[int]bool)
	for i, name := range g.FileInfo().Names {
		if candidates := byName[name]; len(candidates) > 0 {
			id := candidates[0]
			assigned[i] = id
			isTaken[id] = true
			byName[name] = candidates[1:]
		}
	}

	others := slices.DeleteFunc(slices.Clone(ids), func(id int) bool { return isTaken[id] })
	for i := range assigned {
		if assigned[i] == 0 {
			assigned[i] = others[0]
			others = others[1:]
		}
	}
	return assigned
}

// setFile records what a graph file says about the nodes. ids[i] is the ID for node i of the graph. The nodes keep
// their old names and positions unless the file has new ones.
func setFile(r *record.Network, spec topology.Spec, g *topology.Graph, ids []int) {
	r.File.Note = ""
	r.File.EdgeValues = nil
	if spec.Kind != topology.File {
		return
	}

	info := g.FileInfo()
	r.File.Note = noteOf(info, ids)
	r.File.EdgeValues = edgeValuesOf(g, ids)
	r.File.IDs = byNodeID(info.IDs, ids, nil, nodename.NoID)
	r.File.TextIDs = byNodeID(info.TextIDs, ids, nil, "")

	positions := positionsOf(g, ids)
	hasNames := nodename.Table{Names: info.Names}.ByID() != nil
	if hasNames {
		// An old position belongs to an old name. So drop the old positions, except where a node keeps its name.
		maps.Copy(positions, positionsThatStay(r, info.Names, ids, positions))
		r.File.Positions = nil

		// Dead and removed nodes keep their old names, unless the new file uses these names.
		kept := slices.Clone(r.File.Names)
		for i, name := range kept {
			if slices.Contains(info.Names, name) {
				kept[i] = ""
			}
		}
		r.File.Names = byNodeID(info.Names, ids, kept, "")
	}
	if len(positions) > 0 {
		r.File.Positions = positions
	}
}

// positionsThatStay returns the positions of the nodes that keep their names and get no new position.
func positionsThatStay(r *record.Network, names []string, ids []int,
	given map[int][2]float64) map[int][2]float64 {
	staying := make(map[int][2]float64)
	for i, id := range ids {
		position, hadPosition := r.File.Positions[id]
		_, isGiven := given[id]
		if hadPosition && !isGiven && r.File.Name(id) == names[i] {
			staying[id] = position
		}
	}
	return staying
}

// byNodeID stores each values[i] in list at the index ids[i]-1, and returns the list. If the list has to grow, the gaps
// are filled with padding. It returns nil if there are no values.
func byNodeID[T any](values []T, ids []int, list []T, padding T) []T {
	if len(values) == 0 {
		return nil
	}
	for i, value := range values {
		for len(list) < ids[i] {
			list = append(list, padding)
		}
		list[ids[i]-1] = value
	}
	return list
}

// noteOf returns the note about how a file was read. The file's own note says that its nodes were numbered from 1.
// That is wrong if the nodes get other IDs, so noteOf then replaces that part of the note.
func noteOf(info topology.FileInfo, ids []int) string {
	isNumberedFromOne := slices.IsSorted(ids) && ids[len(ids)-1] == len(ids)
	hasOwnLabels := info.Names != nil || info.IDs != nil
	if isNumberedFromOne || !hasOwnLabels {
		return info.Note()
	}

	info.Names, info.IDs = nil, nil // Note then says nothing about the numbering
	const hint = "list-nodes shows which node of the file each node is"
	if rest := info.Note(); rest != "" {
		return rest + "; " + hint
	}
	return hint
}

func positionsOf(g *topology.Graph, ids []int) map[int][2]float64 {
	positions := make(map[int][2]float64)
	for i, id := range ids {
		if p, ok := g.Position(i); ok {
			positions[id] = [2]float64{p.Latitude, p.Longitude}
		}
	}
	return positions
}

// edgeValuesOf returns the edge values of a graph in the format of record.GraphFile.EdgeValues.
func edgeValuesOf(g *topology.Graph, ids []int) map[int]string {
	if !g.HasEdgeValues() {
		return nil
	}

	values := make(map[int]string)
	isDirected := g.HasDirectedEdgeValues()
	for i, id := range ids {
		var words []string
		for k := range g.Degree(i) {
			peer := ids[g.Neighbors(i).At(k)]
			value, hasValue := g.EdgeValue(i, k)
			isListedHere := id < peer || isDirected // an undirected value is listed only under the lower ID
			if hasValue && isListedHere {
				words = append(words, fmt.Sprintf("%d=%g", peer, value))
			}
		}
		if words != nil {
			values[id] = strings.Join(words, " ")
		}
	}
	return values
}

// WithFile returns g, a graph of the nodes of a network, with the positions and edge values from the network's file.
// g must be a graph that stores its edges, rather than one that computes them on demand.
func WithFile(g *topology.Graph, f record.GraphFile) *topology.Graph {
	if len(f.Positions) > 0 {
		positions := make([]topology.Position, g.Len())
		for i := range positions {
			positions[i].Latitude = math.NaN() // the position is unknown unless the file has it
			if p, ok := f.Positions[g.ID(i)]; ok {
				positions[i] = topology.Position{Latitude: p[0], Longitude: p[1]}
			}
		}
		g = g.WithPositions(positions)
	}
	if len(f.EdgeValues) == 0 {
		return g
	}

	values := parseEdgeValues(f.EdgeValues)
	return g.WithDirectedEdgeValues(func(from, to int) float64 {
		if value, ok := values[[2]int{from, to}]; ok {
			return value
		}
		if value, ok := values[[2]int{to, from}]; ok {
			return value
		}
		return math.NaN()
	})
}

// parseEdgeValues parses record.GraphFile.EdgeValues. The keys of the result are pairs of a node and its peer.
func parseEdgeValues(texts map[int]string) map[[2]int]float64 {
	values := make(map[[2]int]float64)
	for id, text := range texts {
		for word := range strings.FieldsSeq(text) {
			peerText, valueText, _ := strings.Cut(word, "=")
			peer, _ := strconv.Atoi(peerText)
			if value, err := strconv.ParseFloat(valueText, 64); err == nil {
				values[[2]int{id, peer}] = value
			}
		}
	}
	return values
}
