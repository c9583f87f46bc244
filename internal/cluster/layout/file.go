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

// AssignNodes returns which of the given nodes becomes each node of a new graph. A node whose name is in the
// graph keeps that name. The others are assigned in order.
func AssignNodes(r *record.Network, g *topology.Graph, ids []int) []int {
	byName := make(map[string][]int)
	for _, id := range ids {
		if name := (nodename.Table{Names: r.File.Names}).Name(id); name != "" {
			byName[name] = append(byName[name], id)
		}
	}
	assigned, isTaken := make([]int, len(ids)), make(map[int]bool)
	for i, name := range g.FileInfo().Names {
		if same := byName[name]; len(same) > 0 {
			assigned[i], isTaken[same[0]], byName[name] = same[0], true, same[1:]
		}
	}
	others := slices.DeleteFunc(slices.Clone(ids), func(id int) bool { return isTaken[id] })
	for i := range assigned {
		if assigned[i] == 0 {
			assigned[i], others = others[0], others[1:]
		}
	}
	return assigned
}

// setFile records what the file of a graph says about its nodes, which get the given IDs. Names and positions
// belong to the nodes, so they stay unless the file has its own.
func setFile(r *record.Network, spec topology.Spec, g *topology.Graph, ids []int) {
	r.File.Note, r.File.EdgeValues = "", nil
	if spec.Kind != topology.File {
		return
	}
	info := g.FileInfo()
	r.File.Note, r.File.EdgeValues = noteOf(info, ids), edgeValuesOf(g, ids)
	r.File.IDs = byNodeID(info.IDs, ids, nil, nodename.NoID)
	positions := positionsOf(g, ids)
	if (nodename.Table{Names: info.Names}).ByID() != nil {
		kept := slices.Clone(r.File.Names) // of the nodes that are dead or removed
		for i, name := range kept {
			if slices.Contains(info.Names, name) {
				kept[i] = ""
			}
		}
		maps.Copy(positions, positionsThatStay(r, info.Names, ids, positions))
		r.File.Names, r.File.Positions = byNodeID(info.Names, ids, kept, ""), nil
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
		position, had := r.File.Positions[id]
		if _, isGiven := given[id]; had && !isGiven && r.File.Name(id) == names[i] {
			staying[id] = position
		}
	}
	return staying
}

// byNodeID puts values[i] at the index ids[i]-1 of a list, which grows by elements with the value none. It
// returns nil if there are no values.
func byNodeID[T any](values []T, ids []int, list []T, none T) []T {
	if len(values) == 0 {
		return nil
	}
	for i, value := range values {
		for len(list) < ids[i] {
			list = append(list, none)
		}
		list[ids[i]-1] = value
	}
	return list
}

// noteOf returns the note about a file. The file's own says how the nodes were numbered from 1, which is wrong
// if they get other IDs.
func noteOf(info topology.FileInfo, ids []int) string {
	isFromOne := slices.IsSorted(ids) && ids[len(ids)-1] == len(ids)
	if isFromOne || info.Names == nil && info.IDs == nil {
		return info.Note()
	}
	info.Names, info.IDs = nil, nil
	const note = "gossip list-nodes shows which node of the file each node is"
	return strings.TrimPrefix(info.Note()+"; "+note, "; ")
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

func edgeValuesOf(g *topology.Graph, ids []int) map[int]string {
	if !g.HasEdgeValues() {
		return nil
	}
	values, isDirected := make(map[int]string), g.HasDirectedEdgeValues()
	for i, id := range ids {
		var words []string
		for k := range g.Degree(i) {
			peer := ids[g.Neighbors(i).At(k)]
			if x, ok := g.EdgeValue(i, k); ok && (peer > id || isDirected) {
				words = append(words, fmt.Sprintf("%d=%g", peer, x))
			}
		}
		if words != nil {
			values[id] = strings.Join(words, " ")
		}
	}
	return values
}

// WithFile returns a graph of the nodes of a network with the positions and edge values of its file. The graph
// must store its edges.
func WithFile(g *topology.Graph, f record.GraphFile) *topology.Graph {
	if len(f.Positions) > 0 {
		positions := make([]topology.Position, g.Len())
		for i := range positions {
			positions[i].Latitude = math.NaN()
			if p, ok := f.Positions[g.ID(i)]; ok {
				positions[i] = topology.Position{Latitude: p[0], Longitude: p[1]}
			}
		}
		g = g.WithPositions(positions)
	}
	if len(f.EdgeValues) == 0 {
		return g
	}
	values := make(map[[2]int]float64)
	for id, text := range f.EdgeValues {
		for word := range strings.FieldsSeq(text) {
			digits, number, _ := strings.Cut(word, "=")
			peer, _ := strconv.Atoi(digits)
			if x, err := strconv.ParseFloat(number, 64); err == nil {
				values[[2]int{id, peer}] = x
			}
		}
	}
	return g.WithDirectedEdgeValues(func(from, to int) float64 {
		for _, pair := range [][2]int{{from, to}, {to, from}} {
			if x, ok := values[pair]; ok {
				return x
			}
		}
		return math.NaN()
	})
}
