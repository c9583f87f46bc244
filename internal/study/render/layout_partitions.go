package render

import (
	"math"
	"slices"
)

// hasPartitions reports whether the nodes have partitions, and some partition has more than one node.
func hasPartitions(in input) bool {
	return in.Groups != nil && len(partitions(in.Groups)) < len(in.Groups)
}

// partitions returns the node indexes of each partition, ascending.
func partitions(groups []int) [][]int {
	distinct := slices.Compact(slices.Sorted(slices.Values(groups)))
	all := make([][]int, len(distinct))
	for i, group := range groups {
		k, _ := slices.BinarySearch(distinct, group)
		all[k] = append(all[k], i)
	}
	return all
}

// maxArcAspect is the largest ratio of the nodes in a row of an arc to the rows of the arc.
const maxArcAspect = 16

// placePartitions puts each partition on its own arc of a circle, clockwise, with gaps between the arcs. Every
// partition faces all others, so the edges of a Turán graph run inside the circle. Large partitions get several
// concentric rows.
func placePartitions(in input) []point {
	all := partitions(in.Groups)
	largest := 0
	for _, partition := range all {
		largest = max(largest, len(partition))
	}

	// Lengths along the innermost row are counted in slots, which are one unit apart.
	rows := int(math.Ceil(math.Sqrt(float64(largest) / maxArcAspect)))
	arcSlots := (largest + rows - 1) / rows
	gapSlots := max(2, 2*arcSlots/len(all))
	slots := len(all) * (arcSlots + gapSlots)
	innerRadius := ringRadius(slots)
	slotAngle := 2 * math.Pi / float64(slots)

	points := make([]point, in.graph.Len())
	for p, partition := range all {
		// The first gap is at the top, so two partitions are side by side.
		middleAngle := 2*math.Pi*(float64(p)+0.5)/float64(len(all)) - math.Pi/2
		middleSlot := float64((len(partition)-1)/rows) / 2
		for k, i := range partition {
			slot, row := k/rows, k%rows
			angle := middleAngle + slotAngle*(float64(slot)-middleSlot)
			points[i] = polar(innerRadius+float64(row), angle)
		}
	}
	return points
}
