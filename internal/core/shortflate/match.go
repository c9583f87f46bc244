package shortflate

import (
	"encoding/binary"
	"math/bits"
)

// The limits of the search for matches.
const (
	minMatch, maxMatch = 4, 258
	maxCandidates      = 32
	niceMatch          = 32 // a match of this length ends the search
	lazyMatch          = 16 // a match of this length is taken without a look at the next position

	hashBits, tableBits = 17, 12
)

// matcher finds repetitions in the data.
type matcher struct {
	data     []byte
	last     [1 << tableBits]uint16 // by the first bits of a hash: the last position with it, plus 1
	previous [MaxSize]uint16        // by position: the one before it with the same first bits, plus 1
}

func hashOf(data []byte) uint32 { return binary.BigEndian.Uint32(data) * 0x1e35a7bd >> (32 - hashBits) }

func (m *matcher) index(data []byte) {
	m.data = data
	shift := hashBits - min(uint(bits.Len(uint(len(data))))+3, tableBits)
	clear(m.last[:1<<hashBits>>shift])
	previous := m.previous[:len(data)]
	clear(previous[max(len(data)-minMatch, 0):])
	for i := 0; len(data) >= minMatch; i, data = i+1, data[1:] {
		last := &m.last[hashOf(data)>>(shift%32)%(1<<tableBits)]
		previous[i], *last = *last, uint16(i+1)
	}
}

// match is a repetition of earlier data at some position.
type match struct{ position, length, distance int }

// next returns the first match from a position on that the following position does not surpass. If there is none, it
// is empty and at the end of the data.
func (m *matcher) next(from int) match {
	for position, previous := range m.previous[from:len(m.data)] {
		if previous == 0 {
			continue
		}
		best := m.longestAt(from + position)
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

// longestAt returns the nearest of the longest matches at a position, or one of the length 0.
func (m *matcher) longestAt(position int) match {
	best, rest := match{position: position}, m.data[position:min(position+maxMatch, len(m.data))]
	for i, tries := int(m.previous[position])-1, 0; i >= 0 && tries < maxCandidates; i = int(m.previous[i]) - 1 {
		if hashOf(m.data[i:]) != hashOf(rest) {
			continue
		}
		tries++
		if length := commonPrefix(rest, m.data[i:]); length >= minMatch && length > best.length {
			if best.length, best.distance = length, position-i; length >= min(niceMatch, len(rest)) {
				break
			}
		}
	}
	return best
}

// commonPrefix returns how many bytes of a are also the beginning of b, which is longer.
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
	number, extra uint16
	extraBits     uint8
}

// lengthSymbol and distanceSymbol compute the tables of section 3.2.5, in which each group of four or two symbols has
// one more extra bit.
func (m match) lengthSymbol() symbol {
	if m.length == maxMatch {
		return symbol{number: literalSymbols - 1}
	}
	return groupedSymbol(endOfBlock+1, 2, m.length-3)
}

func (m match) distanceSymbol() symbol { return groupedSymbol(0, 1, m.distance-1) }

func groupedSymbol(first, groupBits, value int) symbol {
	extraBits := max(bits.Len(uint(value))-groupBits-1, 0)
	number := first + extraBits<<groupBits + value>>extraBits
	return symbol{uint16(number), uint16(value & (1<<extraBits - 1)), uint8(extraBits)}
}
