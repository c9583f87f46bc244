package decimal

import (
	"math"
	"math/bits"
)

// Len returns the number of digits. It has no branch, which the processor could not predict in a list of numbers.
func Len(v uint32) int {
	// 1233/4096 is about log10(2), so the number has this many digits, or one more.
	least := bits.Len64(2*uint64(v)+1) * 1233 >> 12
	return least + int((nines[least]-uint64(v|1))>>63) // the difference wraps around if v is larger
}

// nines has the largest number with some digits.
var nines = [...]uint64{0, 9, 99, 999, 9999, 99999, 999999, 9999999, 99999999, 999999999}

// Range is the numbers with Len digits.
type Range struct {
	Len         int
	least, span uint32
}

// RangeOf returns the numbers that have as many digits as v.
func RangeOf(v uint32) Range {
	digits := Len(v)
	least, most := nines[digits-1]+min(uint64(digits-1), 1), uint64(math.MaxUint32)
	if digits < len(nines) {
		most = nines[digits]
	}
	return Range{digits, uint32(least), uint32(most - least)}
}

// Has reports whether a number is in the range.
func (r Range) Has(v uint32) bool { return v-r.least <= r.span }
