package decimal

import (
	"math"
	"math/bits"
)

// Len returns the number of decimal digits of v. It avoids branches, because the processor could not predict them in
// a list of numbers.
func Len(v uint32) int {
	// The bit length of 2v+1, times log10(2) and rounded down, is either the number of digits of v or one less.
	// 1233/4096 is about log10(2).
	estimate := (bits.Len64(2*uint64(v)+1) * 1233) >> 12

	// The estimate is one too low if v exceeds the largest number with that many digits. The difference then wraps
	// around, so its highest bit is 1. v|1 makes the number 0 count as one digit, and changes no other result.
	return estimate + int((nines[estimate]-uint64(v|1))>>63)
}

// nines[i] is the largest number with i digits.
var nines = [...]uint64{0, 9, 99, 999, 9999, 99999, 999999, 9999999, 99999999, 999999999}

// Range is the set of numbers that have Len digits.
type Range struct {
	Len   int
	least uint32 // the smallest number in the range
	span  uint32 // the largest number minus the smallest
}

// RangeOf returns the numbers that have as many digits as v.
func RangeOf(v uint32) Range {
	digits := Len(v)
	least, most := uint64(0), uint64(math.MaxUint32)
	if digits > 1 {
		least = nines[digits-1] + 1
	}
	if digits < len(nines) {
		most = nines[digits]
	}
	return Range{Len: digits, least: uint32(least), span: uint32(most - least)}
}

// Has reports whether a number is in the range. For a number below the range, the difference wraps around to a large
// value, so one comparison tests both bounds.
func (r Range) Has(v uint32) bool { return v-r.least <= r.span }
