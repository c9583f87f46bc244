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

// Partition is a time during which the network is divided in one way. Where partition faults overlap, two nodes
// are on the same side only if none of the faults separates them.
type Partition struct {
	From  int64  `json:"from"`
	To    *int64 `json:"to,omitempty"` // nil if it does not end
	Sides []int  `json:"sides"`        // by node; they are numbered from 0, in the order of their first nodes
}

// addPartitions adds those of a timeline. timeOf converts its times to those of the recording.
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

// AddRealPartitions adds those of a run in real processes, whose recording begins at start.
func (r *Recording) AddRealPartitions(line fault.Timeline, start time.Duration) {
	r.addPartitions(line, func(at time.Duration) int64 { return max(at-start, 0).Microseconds() })
}

// addJudgedPartitions adds those among the faults in the header of a judged run.
func (r *Recording) addJudgedPartitions(j *trace.Judged) {
	var line fault.Timeline
	names := j.Names.Table(len(r.IDs))
	for i, span := range j.Faults {
		if groups := groupsIn(span.Text, names); groups != nil && span.From < span.Until {
			line = append(line, fault.Change{At: span.From, Kind: fault.Split, Number: i, Groups: groups},
				fault.Change{At: span.Until, Kind: fault.SplitEnd, Number: i})
		}
	}
	slices.SortStableFunc(line, func(a, b fault.Change) int { return cmp.Compare(a.At, b.At) })
	r.addPartitions(line, time.Duration.Microseconds)
}

// groupsIn reads a text such as "partition n0..n2 | n6,n8"; traces of e8844d3 have numbers. It returns nil for other
// faults, and for a text that was shortened.
func groupsIn(text string, names nodename.Table) (groups [][]int) {
	lists, isPartition := strings.CutPrefix(text, fault.Split.Fault()+" ")
	if !isPartition {
		return nil
	}
	for list := range strings.SplitSeq(lists, " | ") {
		list, err := names.ReplaceNames(list)
		if err != nil {
			return nil
		}
		ids, err := fault.ParseIDs(list, names.Len())
		if err != nil {
			return nil
		}
		groups = append(groups, ids)
	}
	return groups
}

// Divide ends the current partition, and begins the one that the active splits cause.
func (r *Recording) Divide(at int64, active []fault.Change) {
	sides := sidesOf(r.IDs, active)
	if last := len(r.Partitions) - 1; last >= 0 && r.Partitions[last].To == nil {
		switch current := &r.Partitions[last]; {
		case slices.Equal(current.Sides, sides):
			return
		case current.From == at:
			r.Partitions = r.Partitions[:last]
		default:
			current.To = &at
		}
	}
	if slices.Contains(sides, 1) {
		r.Partitions = append(r.Partitions, Partition{From: at, Sides: sides})
	}
}

// sidesOf returns partition.Sides for the nodes with these IDs.
func sidesOf(ids []int, splits []fault.Change) []int {
	sides := make([]int, len(ids))
	for _, split := range splits {
		groupOf := make(map[int]int) // 0 for the nodes in no group
		for i, group := range split.Groups {
			for _, id := range group {
				groupOf[id] = i + 1
			}
		}
		numbers := make(map[[2]int]int) // of the new sides, by the old side and the group
		for i, id := range ids {
			both := [2]int{sides[i], groupOf[id]}
			if _, isKnown := numbers[both]; !isKnown {
				numbers[both] = len(numbers)
			}
			sides[i] = numbers[both]
		}
	}
	return sides
}
