package dataset

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
)

// Share is what one node has of a Set. The zero value has no rows and no features.
type Share struct {
	Number int   // from 1
	Count  int   // of all shares; a node that joins later has a Number above it, and no training rows
	Train  Table // only this node has these rows
	Test   Table // the same for all nodes, and used only to measure
}

// Deal is a division of the training rows among nodes.
type Deal struct {
	set  *Set
	rows [][]int // by share, from 0
}

// dealStream keeps the draws of a Deal apart from others with the same seed.
const dealStream = 0x6465616c

// Deal shuffles the training rows and divides them into shares whose sizes differ by one at most.
//
// skew is the fraction of each share that is drawn from rows sorted by class. With 0 every share is a random
// sample. With 1 each has only one class, except one that has both. Which shares get which class is random.
func (s *Set) Deal(shares int, skew float64, seed uint64) Deal {
	draws := rand.New(rand.NewPCG(seed, dealStream))
	order := draws.Perm(s.Train.Len())
	const billion = 1_000_000_000
	sortedBefore := func(rows int) int { return partOf(rows, int(math.Round(skew*billion)), billion) }
	sorted, mixed := order[:sortedBefore(len(order))], order[sortedBefore(len(order)):]
	slices.SortStableFunc(sorted, func(a, b int) int { return cmp.Compare(s.Train.Classes[a], s.Train.Classes[b]) })
	d := Deal{set: s, rows: make([][]int, shares)}
	for k, share := range draws.Perm(shares) {
		begin, end := partOf(len(order), k, shares), partOf(len(order), k+1, shares)
		low, high := sortedBefore(begin), sortedBefore(end)
		rows := slices.Concat(sorted[low:high], mixed[begin-low:end-high])
		draws.Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
		d.rows[share] = rows
	}
	return d
}

// partOf returns total × k / parts, rounded down.
func partOf(total, k, parts int) int { return int(int64(total) * int64(k) / int64(parts)) }

// Share returns a share by its number. It keeps no other training rows in memory.
func (d Deal) Share(number int) *Share {
	var rows []int
	if number <= len(d.rows) {
		rows = d.rows[number-1]
	}
	return &Share{Number: number, Count: len(d.rows), Train: d.set.Train.pick(rows), Test: d.set.Test}
}
