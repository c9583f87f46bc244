package shortflate

import (
	"math"
	"math/bits"
	"unicode/utf8"
)

// alphabet counts symbols, and gives them a Huffman code.
type alphabet struct {
	// These arrays are indexed by symbol.
	counts  [fixedSymbols]uint16 // how often the symbol occurs
	lengths [fixedSymbols]uint8  // the length of the symbol's code in bits; 0 if the symbol does not occur
	codes   [fixedSymbols]uint16 // the symbol's code, with its first bit as the lowest

	used  []uint16             // the symbols that occur, ascending
	space [fixedSymbols]uint16 // the backing array of used
}

const (
	// maxCodeLength is the length in bits of the longest code that DEFLATE allows.
	maxCodeLength = 15
	// maxUsed is the most symbols that can occur in an alphabet: the ASCII bytes, endOfBlock, and the match lengths.
	maxUsed = utf8.RuneSelf + literalSymbols - endOfBlock
)

// reset clears the counts and the code lengths of an alphabet that has the given number of symbols.
func (a *alphabet) reset(symbols int) {
	clear(a.counts[:symbols])
	clear(a.lengths[:symbols])
	a.used = a.space[:0]
}

// findUsed appends to a.used each symbol from first to end-1 that occurs.
func (a *alphabet) findUsed(first, end int) {
	count := len(a.used)
	for i, occurrences := range a.counts[first:end] {
		// This loop avoids a branch, which the processor could not predict. It writes every symbol after the end of the
		// list, and then adds 1 to count only if the symbol occurs. The 1 is the sign bit of -occurrences.
		a.space[count] = uint16(first + i)
		count += int(-uint32(occurrences) >> 31)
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

// setLengths computes the lengths of a Huffman code for the used symbols. It reports false if a length exceeds limit.
func (a *alphabet) setLengths(limit uint8) bool {
	count := len(a.used)
	if count <= 2 {
		for _, s := range a.used {
			a.lengths[s] = 1
		}
		return true
	}

	var sorted, weights [maxUsed + 1]uint16 // leafDepths needs one spare element
	a.sortByCount(sorted[:count])
	for i, s := range sorted[:count] {
		weights[i] = a.counts[s]
	}

	depths := leafDepths(weights[:count+1])
	for i, depth := range depths {
		a.lengths[sorted[i]] = uint8(depth)
	}
	return depths[0] <= uint16(limit) // the rarest symbol has the longest code
}

// sortByCount fills sorted with the used symbols, ordered by their counts and then by their numbers. Most counts are
// small, so it uses a counting sort. All large counts share the last bucket, which an insertion sort keeps in order.
func (a *alphabet) sortByCount(sorted []uint16) {
	const largeCount = 31

	// places[b] is to hold the next free index of sorted for bucket b. The first loop stores the size of bucket b in
	// places[b+1]. The second loop forms running sums, after which places[b] is the index at which bucket b begins.
	var places [largeCount + 2]uint16
	for _, s := range a.used {
		places[min(a.counts[s], largeCount)+1]++
	}
	for bucket := range largeCount {
		places[bucket+1] += places[bucket]
	}

	firstLarge := int(places[largeCount])
	for _, s := range a.used {
		bucket := min(a.counts[s], largeCount)
		i := int(places[bucket])
		places[bucket]++

		// The insertion sort of the last bucket. For the other buckets, i is below firstLarge.
		for i > firstLarge && a.counts[sorted[i-1]] > a.counts[s] {
			sorted[i] = sorted[i-1]
			i--
		}
		sorted[i] = s
	}
}

// leafDepths builds a Huffman tree, and returns the depth of each leaf. The argument holds the weights of the leaves in
// ascending order, followed by one spare element. The result overwrites the weights. If a subtree and a leaf have equal
// weights, the subtree is merged first.
func leafDepths(leaves []uint16) []uint16 {
	const none = math.MaxUint16 // a weight that marks the end of a queue
	count := len(leaves) - 1
	leaves[count] = none

	// Each new subtree merges the two lightest nodes that have no parent yet. The subtrees are thus created in
	// ascending order of weight. So the leaves and the subtrees form two sorted queues, and the lightest node is at the
	// head of one of them.
	var trees [maxUsed + 1]uint16                    // the weight of each subtree
	var treeParents, leafParents [maxUsed + 1]uint16 // indexes into trees
	leaf, tree := 0, 0                               // the first leaf and the first subtree without a parent
	for next := range count - 1 {
		trees[next] = none
		var sum uint16
		for range 2 {
			// To avoid a branch, both candidates get the parent, but only the lighter one leaves its queue. The parent
			// of the heavier one is overwritten later.
			leafWeight, treeWeight := leaves[leaf], trees[tree]
			leafParents[leaf] = uint16(next)
			treeParents[tree] = uint16(next)

			isLeaf := int((uint32(leafWeight) - uint32(treeWeight)) >> 31) // 1 if the leaf is lighter, or else 0
			sum += min(leafWeight, treeWeight)
			leaf += isLeaf
			tree += 1 - isLeaf
		}
		trees[next] = sum
	}

	// The last subtree is the root, and each other subtree precedes its parent. The depths of the subtrees reuse the
	// memory of their weights.
	root := count - 2
	depths := trees[:root+1]
	depths[root] = 0
	for i := root - 1; i >= 0; i-- {
		depths[i] = depths[treeParents[i]] + 1
	}
	for i, parent := range leafParents[:count] {
		leaves[i] = depths[parent] + 1
	}
	return leaves[:count]
}

// setCodes assigns the codes that follow from the lengths (section 3.2.2).
func (a *alphabet) setCodes() {
	// Both arrays are indexed by code length: how many codes have that length, and the next such code to assign.
	var counts, next [maxCodeLength + 1]uint16
	for _, s := range a.used {
		counts[a.lengths[s]]++
	}
	for length := range maxCodeLength {
		next[length+1] = (next[length] + counts[length]) << 1
	}

	for _, s := range a.used {
		length := a.lengths[s]
		a.codes[s] = bits.Reverse16(next[length]) >> (16 - length) // the first bit of the code becomes the lowest
		next[length]++
	}
}

// bitsOf returns the code of a symbol followed by its extra bits, and the total number of these bits.
func (a *alphabet) bitsOf(s symbol) (uint32, uint8) {
	length := a.lengths[s.number]
	// The "% 32" does not change length, but lets the compiler omit its check of the shift.
	return uint32(a.codes[s.number]) | (uint32(s.extra) << (length % 32)), length + s.extraBits
}

// ownBits returns how many bits the counted symbols take with the alphabet's own code.
func (a *alphabet) ownBits() int { return a.bitsWith(a) }

// bitsWith returns how many bits the counted symbols take if they are written with the code of the given alphabet.
func (a *alphabet) bitsWith(code *alphabet) (size int) {
	for _, s := range a.used {
		size += int(a.counts[s]) * int(code.lengths[s])
	}
	return size
}

// end returns the number of the last used symbol, plus 1.
func (a *alphabet) end() int { return int(a.used[len(a.used)-1]) + 1 }

// codeRange is a number of consecutive symbols whose codes have the same length.
type codeRange struct {
	symbols int
	length  uint8
}

// fixedAlphabet returns an alphabet whose code has the given lengths, starting at symbol 0.
func fixedAlphabet(ranges []codeRange) *alphabet {
	a := new(alphabet)
	for _, r := range ranges {
		for range r.symbols {
			s := uint16(len(a.used))
			a.lengths[s] = r.length
			a.used = append(a.used, s)
		}
	}
	a.setCodes()
	return a
}
