package decimal

import (
	"encoding/binary"
	"math"
	"strconv"
)

const (
	maxDigits = 19                 // the digits of the largest int64
	zeros     = 0x3030303030303030 // "00000000"
)

// Prefix returns the number at the beginning of b, and its size in digits. The size is 0 if there is no digit, if the
// number has a leading zero, or if it does not fit into an int64.
func Prefix(b []byte) (n int64, size int) {
	// Read eight digits at a time, and then the remaining digits one by one.
	var v uint64
	for size+8 <= min(len(b), maxDigits) {
		w := binary.LittleEndian.Uint64(b[size:])
		if !areDigits(w) {
			break
		}
		v = v*1e8 + valueOf(w)
		size += 8
	}
	for size < len(b) && b[size]-'0' <= 9 { // a byte below '0' wraps around to a large value
		v = v*10 + uint64(b[size]-'0')
		size++
	}

	hasLeadingZero := size > 1 && b[0] == '0'
	if size > maxDigits || v > math.MaxInt64 || hasLeadingZero {
		return 0, 0
	}
	return int64(v), size
}

// areDigits reports whether all eight bytes of w are digits. Subtracting '0' sets the high bit of a byte below '0', and
// adding 0x46 sets the high bit of a byte above '9'. One of the two always marks the first byte that is not a digit.
func areDigits(w uint64) bool {
	const aboveNine, highBits = 0x4646464646464646, 0x8080808080808080 // '9' + 0x46 is 0x7f
	return ((w-zeros)|(w+aboveNine))&highBits == 0
}

// valueOf returns the value of eight ASCII digits, the first of which is in the lowest byte of w. Each step combines
// adjacent groups: digits into pairs, pairs into groups of four, and those two groups into the result.
func valueOf(w uint64) uint64 {
	w -= zeros
	w = (w*10 + (w >> 8)) & 0x00ff00ff00ff00ff
	w = (w*100 + (w >> 16)) & 0x0000ffff0000ffff
	return (w*10000 + (w >> 32)) & 0xffffffff
}

// Append appends a number like strconv.AppendInt with base 10.
func Append(b []byte, n int64) []byte {
	if n < 1e18 {
		return strconv.AppendInt(b, n, 10)
	}

	// The number has 19 digits, which are written in groups of 8, 8 and 3.
	v := uint64(n)
	b = binary.LittleEndian.AppendUint64(b, digitsOf(v/1e11))
	b = binary.LittleEndian.AppendUint64(b, digitsOf((v/1e3)%1e8))
	last := uint32(v % 1e3)
	return append(b, byte('0'+last/100), byte('0'+(last/10)%10), byte('0'+last%10))
}

// digitsOf returns the eight ASCII digits of a number below 10^8, with the first digit in the lowest byte. Each step
// splits all groups of digits at once. It divides by multiplying and shifting: 5243/2^19 is about 1/100, and 103/2^10
// is about 1/10. The quotients are exact for the values that a group can have.
func digitsOf(v uint64) uint64 {
	w := (v / 10000) | ((v % 10000) << 32) // two groups of four digits

	hundreds := ((w * 5243) >> 19) & 0x0000007f0000007f // each group divided by 100
	w = hundreds | ((w - 100*hundreds) << 16)           // four pairs of digits

	tens := ((w * 103) >> 10) & 0x000f000f000f000f // each pair divided by 10
	return tens | ((w - 10*tens) << 8) | zeros
}
