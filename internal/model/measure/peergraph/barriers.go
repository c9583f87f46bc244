package peergraph

import (
	"math"
	"slices"

	"gossip/internal/model/fault"
	"gossip/internal/model/link"
)

// barriers are the cuts and partitions that are active at one moment.
type barriers []barrier

type barrier struct {
	change fault.Change
	links  link.Set
}

// activeBarriers returns the cuts and partitions that are active after some changes.
func activeBarriers(applied fault.Timeline) (all barriers) {
	blocksLinks := func(c fault.Change) bool { return c.Kind.HasEffect(fault.BlocksLinks) }
	for _, c := range applied.Active(blocksLinks) {
		all = append(all, barrier{change: c, links: c.Links()})
	}
	return all
}

// separates reports whether packets between the nodes with two IDs are dropped in either direction.
func (all barriers) separates(a, b int) bool {
	for i := range all {
		if links := &all[i].links; links.Has(a-1, b-1) || links.Has(b-1, a-1) {
			return true
		}
	}
	return false
}

// A nodeClass is a set of nodes that all barriers treat alike. A complete graph has too many links to visit them, but
// it has few classes, and the nodes of a class have the same distances to all others.
type nodeClass struct {
	id   int // the lowest ID in the class
	size int
}

// classes divides the nodes with some IDs, which must be ascending, into classes. These are ascending by ID too.
func (all barriers) classes(ids []int) (classes []nodeClass) {
	// Two nodes keep the same label as long as each list of a barrier has both of them or neither.
	labels := make([]int, ids[len(ids)-1]+1) // by ID
	lastLabel := 0
	relabel := func(list []int) {
		newLabels := make(map[int]int)
		for _, id := range list {
			if id >= len(labels) {
				continue
			}
			if newLabels[labels[id]] == 0 {
				lastLabel++
				newLabels[labels[id]] = lastLabel
			}
			labels[id] = newLabels[labels[id]]
		}
	}
	for _, b := range all {
		relabel(b.change.Nodes)
		relabel(b.change.Others)
		for _, group := range b.change.Groups {
			relabel(group)
		}
	}

	positions := make(map[int]int) // the position in classes, by label
	for _, id := range ids {
		at, isKnown := positions[labels[id]]
		if !isKnown {
			at = len(classes)
			positions[labels[id]] = at
			classes = append(classes, nodeClass{id: id})
		}
		classes[at].size++
	}
	return classes
}

// reach describes the paths from one node to the other nodes of its component.
type reach struct {
	others      int     // the number of these nodes
	distanceSum float64 // the sum of the distances to them
	lowestID    int     // the lowest ID of the classes in the component
}

// reachOf searches breadth first from one node of a class, in a complete graph without the blocked links.
func (all barriers) reachOf(source nodeClass, classes []nodeClass) reach {
	r := reach{lowestID: source.id}
	unreached := slices.Clone(classes) // includes the class of the source, for its other nodes
	front := []nodeClass{source}

	for depth := 1; len(front) > 0; depth++ {
		var next, rest []nodeClass
		for _, c := range unreached {
			isLinked := func(from nodeClass) bool { return !all.separates(from.id, c.id) }
			if !slices.ContainsFunc(front, isLinked) {
				rest = append(rest, c)
				continue
			}

			found := c.size
			if c == source {
				found--
			}
			r.others += found
			r.distanceSum += float64(float64(found) * float64(depth)) // the conversion prevents a fused multiply-add
			r.lowestID = min(r.lowestID, c.id)
			next = append(next, c)
		}
		front, unreached = next, rest
	}
	return r
}

// componentsOfComplete measures the complete graph of the nodes with some IDs, without the blocked links. It returns
// the number of components, the size of the largest, and the mean distance within that, which is NaN for a single node.
// Of several largest components it takes the one with the lowest ID, like topology.LargestComponent.
func (all barriers) componentsOfComplete(ids []int) (count, size int, meanDistance float64) {
	classes := all.classes(ids)
	var largest reach
	var components, distanceSum float64
	for _, class := range classes {
		r := all.reachOf(class, classes)
		components += float64(class.size) / float64(r.others+1) // the nodes of a component add up to 1

		if r.others > largest.others {
			largest = r
			distanceSum = 0
		}
		if r.lowestID == largest.lowestID {
			distanceSum += float64(float64(class.size) * r.distanceSum)
		}
	}

	size = largest.others + 1
	pairs := float64(size) * float64(size-1)
	return int(math.Round(components)), size, distanceSum / pairs
}
