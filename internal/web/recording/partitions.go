package recording

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/internal/model/trace"
)

// Partition is a period during which the network is divided into sides, and these sides do not change. If partition
// faults overlap, two nodes are on the same side only if none of the faults separates them.
type Partition struct {
	From int64  `json:"from"`
	To   *int64 `json:"to,omitempty"` // nil if it does not end

	// Sides has the side of each node. Sides are numbered from 0, in the order of their first nodes.
	Sides []int `json:"sides"`
}

// addPartitions adds the partitions of a timeline. timeOf converts a time of the timeline to a time of the recording.
func (r *Recording) addPartitions(line fault.Timeline, timeOf func(time.Duration) int64) {
	var active []fault.Change
	for _, c := range line {
		switch c.Kind {
		case fault.Split:
			active = append(active, c)
		case fault.SplitEnd:
			active = slices.DeleteFunc(active, func(split fault.Change) bool { return split.Number == c.Number })
		default:
			continue
		}
		r.Divide(timeOf(c.At), active)
	}
}

// AddRealPartitions adds the partitions of a run in real processes. start is the time in the timeline at which the
// recording begins.
func (r *Recording) AddRealPartitions(line fault.Timeline, start time.Duration) {
	r.addPartitions(line, func(at time.Duration) int64 { return max(at-start, 0).Microseconds() })
}

// addJudgedPartitions adds the partitions among the faults in the header of a judged run.
func (r *Recording) addJudgedPartitions(j *trace.Judged) {
	var line fault.Timeline
	names := j.Names.Table(len(r.IDs))
	for i, span := range j.Faults {
		groups := groupsIn(span.Text, names)
		if groups == nil || span.From >= span.Until {
			continue
		}
		begin := fault.Change{At: span.From, Kind: fault.Split, Number: i, Groups: groups}
		end := fault.Change{At: span.Until, Kind: fault.SplitEnd, Number: i}
		line = append(line, begin, end)
	}

	slices.SortStableFunc(line, func(a, b fault.Change) int { return cmp.Compare(a.At, b.At) })
	r.addPartitions(line, time.Duration.Microseconds)
}

// groupsIn returns the node IDs of each group in the text of a fault, such as "partition n0..n2 | n6,n8". It returns
// nil if the fault is not a partition, or if its text was shortened. It also accepts numbers in place of the names, as
// in traces from the old version e8844d3 of gossip.
func groupsIn(text string, names nodename.Table) (groups [][]int) {
	lists, isPartition := strings.CutPrefix(text, fault.Split.Fault()+" ")
	if !isPartition {
		return nil
	}

	for list := range strings.SplitSeq(lists, " | ") {
		numbered, err := names.ReplaceNames(list)
		if err != nil {
			return nil
		}
		ids, err := fault.ParseIDs(numbered, names.Len())
		if err != nil {
			return nil
		}
		groups = append(groups, ids)
	}
	return groups
}

// Divide ends the current partition, and begins the partition that the active faults cause, if any. All these faults
// have the kind fault.Split.
func (r *Recording) Divide(at int64, active []fault.Change) {
	sides := sidesOf(r.IDs, active)

	last := len(r.Partitions) - 1
	if last >= 0 && r.Partitions[last].To == nil {
		current := &r.Partitions[last]
		switch {
		case slices.Equal(current.Sides, sides): // the current partition continues
			return
		case current.From == at: // the current partition would have no duration
			r.Partitions = r.Partitions[:last]
		default:
			current.To = &at
		}
	}

	isDivided := slices.Contains(sides, 1) // sides are numbered from 0, so side 1 is the second
	if isDivided {
		r.Partitions = append(r.Partitions, Partition{From: at, Sides: sides})
	}
}

// sidesOf returns Partition.Sides for the nodes with these IDs. Each split subdivides the sides of the earlier splits.
func sidesOf(ids []int, splits []fault.Change) []int {
	sides := make([]int, len(ids))
	for _, split := range splits {
		groupOf := make(map[int]int) // the group of each node ID, counted from 1; 0 for a node in no group
		for i, group := range split.Groups {
			for _, id := range group {
				groupOf[id] = i + 1
			}
		}

		// Nodes stay together only if they have both the same side so far and the same group. Each such combination
		// gets the next free number.
		type sideAndGroup struct{ side, group int }
		newSides := make(map[sideAndGroup]int)
		for i, id := range ids {
			key := sideAndGroup{side: sides[i], group: groupOf[id]}
			side, isKnown := newSides[key]
			if !isKnown {
				side = len(newSides)
				newSides[key] = side
			}
			sides[i] = side
		}
	}
	return sides
}
