package decimal

import "math/bits"

// Len returns the number of digits. It has no branch, which the processor could not predict in a list of numbers.
func Len(v uint32) int {
	// 1233/4096 is about log10(2), so the number has this many digits, or one more.
	least := bits.Len64(2*uint64(v)+1) * 1233 >> 12
	return least + int((nines[least]-uint64(v|1))>>63) // the difference wraps around if v is larger
}

// nines has the largest number with some digits.
var nines = [...]uint64{0, 9, 99, 999, 9999, 99999, 999999, 9999999, 99999999, 999999999}
