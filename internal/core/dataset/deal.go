package dataset

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
)

// Share is the part of a Set that one node has. The zero value has no rows and no features.
type Share struct {
	// Number identifies the share, and starts at 1. A node that joins later has a Number above Count, and no training
	// rows.
	Number int

	Count int   // the total number of shares
	Train Table // the training rows, which only this node has
	Test  Table // the test rows, which all nodes have and use only to measure their error
}

// Deal is a division of the training rows among nodes.
type Deal struct {
	set  *Set
	rows [][]int // rows[i] lists the training rows of the share with the number i+1
}

// dealStream separates the random numbers of a Deal from those of other generators with the same seed.
const dealStream = 0x6465616c

// Deal shuffles the training rows and divides them into shares whose sizes differ by one at most.
//
// skew is the fraction of each share that is drawn from rows sorted by class. With 0 every share is a random
// sample. With 1 each share has only one class, except for one share that has both. Which shares get which class is
// random.
func (s *Set) Deal(shares int, skew float64, seed uint64) Deal {
	draws := rand.New(rand.NewPCG(seed, dealStream))
	order := draws.Perm(s.Train.Len())

	// sortedAmong returns how many of n rows come from the sorted rows: n × skew, rounded down.
	const billion = 1_000_000_000
	skewInBillionths := int(math.Round(skew * billion))
	sortedAmong := func(n int) int { return partOf(n, skewInBillionths, billion) }

	// The shuffled rows form two piles, of which one is sorted by class.
	split := sortedAmong(len(order))
	sorted, mixed := order[:split], order[split:]
	slices.SortStableFunc(sorted, func(a, b int) int { return cmp.Compare(s.Train.Classes[a], s.Train.Classes[b]) })

	// In random order, each share takes the next rows of both piles.
	d := Deal{set: s, rows: make([][]int, shares)}
	for k, share := range draws.Perm(shares) {
		dealtBefore, dealtAfter := partOf(len(order), k, shares), partOf(len(order), k+1, shares)
		sortedBegin, sortedEnd := sortedAmong(dealtBefore), sortedAmong(dealtAfter)
		mixedBegin, mixedEnd := dealtBefore-sortedBegin, dealtAfter-sortedEnd

		rows := slices.Concat(sorted[sortedBegin:sortedEnd], mixed[mixedBegin:mixedEnd])
		draws.Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
		d.rows[share] = rows
	}
	return d
}

// partOf returns total × k / parts, rounded down.
func partOf(total, k, parts int) int { return int(int64(total) * int64(k) / int64(parts)) }

// Share returns a share by its number. The share has a copy of its training rows, so it does not keep the other
// training rows in memory.
func (d Deal) Share(number int) *Share {
	var rows []int
	if number <= len(d.rows) {
		rows = d.rows[number-1]
	}
	return &Share{Number: number, Count: len(d.rows), Train: d.set.Train.pick(rows), Test: d.set.Test}
}
