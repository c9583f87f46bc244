package shortflate

import (
	"math/bits"
	"unicode/utf8"
)

// alphabet counts symbols, and gives them a Huffman code.
type alphabet struct {
	counts  [fixedSymbols]uint16
	lengths [fixedSymbols]uint8  // of the codes; 0 for a symbol that does not occur
	codes   [fixedSymbols]uint16 // with the first bit as the lowest
	used    []uint16             // the symbols that occur, ascending
	space   [fixedSymbols]uint16 // for used
}

const (
	maxCodeLength = 15
	maxUsed       = utf8.RuneSelf + literalSymbols - endOfBlock
)

// reset forgets the counts and the code of the first symbols.
func (a *alphabet) reset(symbols int) {
	clear(a.counts[:symbols])
	clear(a.lengths[:symbols])
	a.used = a.space[:0]
}

// findUsed adds the symbols of a range that occur to the used ones.
func (a *alphabet) findUsed(first, end int) {
	count := len(a.used)
	for i, occurrences := range a.counts[first:end] {
		a.space[count] = uint16(first + i)
		count += int(-uint32(occurrences) >> 31) // a branch could not be predicted
	}
	a.used = a.space[:count]
}

// total returns the sum of the counts of the used symbols.
func (a *alphabet) total() (sum int) {
	for _, s := range a.used {
		sum += int(a.counts[s])
	}
	return sum
}

// setLengths makes a code for the used symbols. It reports false if a code is longer than the limit.
func (a *alphabet) setLengths(limit uint8) bool {
	count := len(a.used)
	if count <= 2 {
		for _, s := range a.used {
			a.lengths[s] = 1
		}
		return true
	}
	var sorted, weights [maxUsed + 1]uint16
	a.sortByCount(sorted[:count])
	for i, s := range sorted[:count] {
		weights[i] = a.counts[s]
	}
	for i, depth := range leafDepths(weights[:count+1]) {
		a.lengths[sorted[i]] = uint8(depth)
	}
	return weights[0] <= uint16(limit)
}

// sortByCount sorts the used symbols by their counts, and equals by their numbers. Most counts are small.
func (a *alphabet) sortByCount(sorted []uint16) {
	const largeCount = 31
	var places [largeCount + 2]uint16
	for _, s := range a.used {
		places[min(a.counts[s], largeCount)+1]++
	}
	for count := range largeCount {
		places[count+1] += places[count]
	}
	firstLarge := int(places[largeCount])
	for _, s := range a.used {
		place := &places[min(a.counts[s], largeCount)]
		i := int(*place)
		for *place++; i > firstLarge && a.counts[sorted[i-1]] > a.counts[s]; i-- {
			sorted[i] = sorted[i-1]
		}
		sorted[i] = s
	}
}

// leafDepths replaces ascending weights by the depths of their leaves in a Huffman tree, and returns these. The slice
// has one more element. Of equal weights, a tree is merged before a leaf.
func leafDepths(leaves []uint16) []uint16 {
	const none = 1<<16 - 1
	count := len(leaves) - 1
	var trees, parents, leafParents [maxUsed + 1]uint16 // trees arise in the order of their weights
	leaves[count] = none
	leaf, tree := 0, 0 // the first ones without a parent
	for next := range count - 1 {
		trees[next] = none
		var sum uint16
		for range 2 { // both become children, and the heavier one does so again later
			leafWeight, treeWeight := leaves[leaf], trees[tree]
			leafParents[leaf], parents[tree] = uint16(next), uint16(next)
			isLeaf := int((uint32(leafWeight) - uint32(treeWeight)) >> 31)
			sum, leaf, tree = sum+min(leafWeight, treeWeight), leaf+isLeaf, tree+1-isLeaf
		}
		trees[next] = sum
	}
	depths := trees[:count-1]
	depths[count-2] = 0
	for i := count - 3; i >= 0; i-- {
		depths[i] = depths[parents[i]] + 1
	}
	for i, parent := range leafParents[:count] {
		leaves[i] = depths[parent] + 1
	}
	return leaves[:count]
}

// setCodes assigns the codes that follow from the lengths (section 3.2.2).
func (a *alphabet) setCodes() {
	var counts, next [maxCodeLength + 1]uint16
	for _, s := range a.used {
		counts[a.lengths[s]]++
	}
	for length := range maxCodeLength {
		next[length+1] = (next[length] + counts[length]) << 1
	}
	for _, s := range a.used {
		length := a.lengths[s]
		a.codes[s] = bits.Reverse16(next[length]) >> (16 - length)
		next[length]++
	}
}

// bitsOf returns the code of a symbol followed by its extra bits, and their number.
func (a *alphabet) bitsOf(s symbol) (uint32, uint8) {
	length := a.lengths[s.number]
	return uint32(a.codes[s.number]) | uint32(s.extra)<<(length%32), length + s.extraBits
}

// size returns the bits that the counted symbols take with the code of some alphabet.
func (a *alphabet) size(code *alphabet) (size int) {
	for _, s := range a.used {
		size += int(a.counts[s]) * int(code.lengths[s])
	}
	return size
}

// end returns the number of the last used symbol, plus 1.
func (a *alphabet) end() int { return int(a.used[len(a.used)-1]) + 1 }

// fixedAlphabet returns an alphabet with a code. Each range is a number of symbols, and the length of their codes.
func fixedAlphabet(ranges ...[2]int) *alphabet {
	a := new(alphabet)
	for _, r := range ranges {
		for range r[0] {
			a.lengths[len(a.used)], a.used = uint8(r[1]), append(a.used, uint16(len(a.used)))
		}
	}
	a.setCodes()
	return a
}
