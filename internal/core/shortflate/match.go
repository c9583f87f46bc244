package shortflate

import (
	"encoding/binary"
	"math/bits"
)

// The limits of the search for matches.
const (
	minMatch, maxMatch = 4, 258 // the lengths of a match, in bytes
	maxCandidates      = 32     // how many earlier positions with the same hash are compared
	niceMatch          = 32     // a match of this length ends the search
	lazyMatch          = 16     // a match of this length is taken without trying the next position
)

const (
	hashBits  = 17 // the number of bits in a hash
	tableBits = 12 // at most this many leading bits of a hash select its bucket
)

// matcher finds repetitions in the data. It puts each position into a bucket, by the hash of the four bytes that begin
// there. Both tables store a position plus 1, so that 0 means none.
type matcher struct {
	data     []byte
	last     [1 << tableBits]uint16 // for each bucket, its last position
	previous [MaxSize]uint16        // for each position, the previous position in its bucket
}

// hashOf returns the hash of the first four bytes of data.
func hashOf(data []byte) uint32 {
	return (binary.BigEndian.Uint32(data) * 0x1e35a7bd) >> (32 - hashBits)
}

// index fills the tables for new data.
func (m *matcher) index(data []byte) {
	m.data = data

	// Short data uses fewer buckets, so that there is less to clear. There are 8 to 16 buckets for each byte of data,
	// up to the size of the table.
	lengthBits := uint(bits.Len(uint(len(data))))
	bucketBits := min(lengthBits+3, tableBits)
	clear(m.last[:1<<bucketBits])
	previous := m.previous[:len(data)]
	clear(previous[max(len(data)-minMatch, 0):]) // the last positions have too few bytes for a hash

	shift := hashBits - bucketBits
	for i := 0; len(data) >= minMatch; i++ {
		// The two % operations change no value, but let the compiler omit its checks of the shift and the index.
		bucket := (hashOf(data) >> (shift % 32)) % (1 << tableBits)
		previous[i] = m.last[bucket]
		m.last[bucket] = uint16(i + 1)
		data = data[1:]
	}
}

// match says that the length bytes at position repeat the bytes that begin distance bytes earlier.
type match struct{ position, length, distance int }

// next returns the first match at or after from. It prefers the match at the following position if that is longer
// (lazy matching). If there is no match, it returns an empty one at the end of the data.
func (m *matcher) next(from int) match {
	for offset, previous := range m.previous[from:len(m.data)] {
		if previous == 0 {
			continue // no earlier position is in the same bucket
		}
		best := m.longestAt(from + offset)
		if best.length == 0 {
			continue
		}

		for best.length < lazyMatch {
			later := m.longestAt(best.position + 1)
			if later.length <= best.length {
				break
			}
			best = later
		}
		return best
	}
	return match{position: len(m.data)}
}

// longestAt returns the longest match at a position, and the nearest one if several are equally long. If there is no
// match, the result has the length 0.
func (m *matcher) longestAt(position int) match {
	best := match{position: position}
	rest := m.data[position:min(position+maxMatch, len(m.data))]

	tries := 0
	for i := m.before(position); i >= 0 && tries < maxCandidates; i = m.before(i) {
		if hashOf(m.data[i:]) != hashOf(rest) {
			continue // different hashes can share a bucket
		}
		tries++

		length := commonPrefix(rest, m.data[i:])
		if length < minMatch || length <= best.length {
			continue
		}
		best.length = length
		best.distance = position - i
		if length >= min(niceMatch, len(rest)) {
			break
		}
	}
	return best
}

// before returns the previous position in the bucket of a position, or -1 if there is none.
func (m *matcher) before(position int) int { return int(m.previous[position]) - 1 }

// commonPrefix returns the length of the common prefix of a and b. b must be at least as long as a.
func commonPrefix(a, b []byte) int {
	i := 0
	for ; i+8 <= len(a); i += 8 {
		if differing := binary.LittleEndian.Uint64(a[i:]) ^ binary.LittleEndian.Uint64(b[i:]); differing != 0 {
			return i + bits.TrailingZeros64(differing)/8
		}
	}
	for i < len(a) && a[i] == b[i] {
		i++
	}
	return i
}

// symbol is a symbol of an alphabet, and the extra bits that follow its code.
type symbol struct {
	number    uint16 // the index of the symbol in its alphabet
	extra     uint16 // the value of the extra bits
	extraBits uint8  // the number of extra bits
}

// lengthSymbol returns the symbol of the literal alphabet for the length of the match.
func (m match) lengthSymbol() symbol {
	if m.length == maxMatch {
		return symbol{number: literalSymbols - 1} // the longest match has the last symbol to itself
	}
	const firstSymbol, shortestLength, groupBits = endOfBlock + 1, 3, 2
	return groupedSymbol(firstSymbol, groupBits, m.length-shortestLength)
}

// distanceSymbol returns the symbol of the distance alphabet for the distance of the match.
func (m match) distanceSymbol() symbol {
	const firstSymbol, shortestDistance, groupBits = 0, 1, 1
	return groupedSymbol(firstSymbol, groupBits, m.distance-shortestDistance)
}

// groupedSymbol returns the symbol and the extra bits for a value, as the tables in section 3.2.5 give them.
// firstSymbol stands for the value 0. The symbols come in groups of 2^groupBits. The first two groups have no extra
// bits, and each further group has one more. The high bits of the value select the symbol within its group, and the
// low bits are the extra bits.
func groupedSymbol(firstSymbol, groupBits, value int) symbol {
	extraBits := max(bits.Len(uint(value))-groupBits-1, 0)
	number := firstSymbol + (extraBits << groupBits) + (value >> extraBits)
	return symbol{number: uint16(number), extra: uint16(value & ((1 << extraBits) - 1)), extraBits: uint8(extraBits)}
}
