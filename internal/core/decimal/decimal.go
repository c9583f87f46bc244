package decimal

import (
	"encoding/binary"
	"math"
	"strconv"
)

const (
	maxDigits = 19                 // of an int64
	zeros     = 0x3030303030303030 // "00000000"
)

// Prefix returns the number with which b begins, and how many digits it has. The size is 0 if there is no
// digit, if the number has a leading zero, or if it does not fit into an int64.
func Prefix(b []byte) (n int64, size int) {
	var v uint64
	for size+8 <= min(len(b), maxDigits) {
		w := binary.LittleEndian.Uint64(b[size:])
		if !areDigits(w) {
			break
		}
		v, size = v*1e8+valueOf(w), size+8
	}
	for size < len(b) && b[size]-'0' <= 9 {
		v, size = v*10+uint64(b[size]-'0'), size+1
	}
	if size > maxDigits || v > math.MaxInt64 || size > 1 && b[0] == '0' {
		return 0, 0
	}
	return int64(v), size
}

// areDigits reports whether all eight bytes are digits. The lowest byte that is none gets its highest bit set by
// the subtraction or by the addition.
func areDigits(w uint64) bool {
	const aboveNine, high = 0x4646464646464646, 0x8080808080808080 // '9' + 0x46 is 0x7f
	return ((w-zeros)|(w+aboveNine))&high == 0
}

// valueOf returns the value of eight digits, of which the first is in the lowest byte. Each step joins
// neighbors: digits to pairs, pairs to groups of four, and these to the result.
func valueOf(w uint64) uint64 {
	w -= zeros
	w = (w*10 + w>>8) & 0x00ff00ff00ff00ff
	w = (w*100 + w>>16) & 0x0000ffff0000ffff
	return (w*10000 + w>>32) & 0xffffffff
}

// Append appends a number like strconv.AppendInt with base 10.
func Append(b []byte, n int64) []byte {
	if n < 1e18 {
		return strconv.AppendInt(b, n, 10)
	}
	v := uint64(n)
	b = binary.LittleEndian.AppendUint64(b, digitsOf(v/1e11))
	b = binary.LittleEndian.AppendUint64(b, digitsOf(v/1e3%1e8))
	last := uint32(v % 1e3)
	return append(b, byte('0'+last/100), byte('0'+last/10%10), byte('0'+last%10))
}

// digitsOf is the inverse of valueOf, for v below 10^8. Each step splits all groups at once. It divides by a
// multiplication and a shift, which is exact for the values that a group can have.
func digitsOf(v uint64) uint64 {
	w := v/10000 | v%10000<<32
	hundreds := w * 5243 >> 19 & 0x0000007f0000007f
	w = hundreds | (w-100*hundreds)<<16
	tens := w * 103 >> 10 & 0x000f000f000f000f
	return tens | (w-10*tens)<<8 | zeros
}
