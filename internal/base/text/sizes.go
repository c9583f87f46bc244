package text

import (
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
)

type sizeUnit struct {
	suffix string
	bytes  int64
}

// binaryUnits lists the powers of 1,024, the largest first.
func binaryUnits() []sizeUnit {
	return []sizeUnit{{"GiB", 1 << 30}, {"MiB", 1 << 20}, {"KiB", 1 << 10}}
}

// decimalUnits lists the powers of 1,000, the largest first.
func decimalUnits() []sizeUnit {
	return []sizeUnit{{"GB", 1e9}, {"MB", 1e6}, {"kB", 1e3}}
}

// sizeUnits lists the units that ParseSize reads. "B" comes last, because all other units end in it.
func sizeUnits() []sizeUnit {
	others := []sizeUnit{{"KB", 1e3}, {"kiB", 1 << 10}, {"B", 1}}
	return slices.Concat(binaryUnits(), decimalUnits(), others)
}

// ParseSize reads a number of bytes, at least 1, with an optional unit. With a unit it may have decimals.
func ParseSize(s string) (int64, error) {
	if n, ok := parseAmount(s, sizeUnits()); ok {
		return n, nil
	}
	return 0, errors.New("it must be a size of at least one byte, such as 512MiB, 100KB or 100000")
}

// bitUnits lists the units of rates in bits.
func bitUnits() []sizeUnit {
	return []sizeUnit{{"Gbit", 1e9 / 8}, {"Mbit", 1e6 / 8}, {"kbit", 1e3 / 8}, {"Kbit", 1e3 / 8}}
}

// bitsSuffix matches the ways to write "bits per second" at the end of a rate. Replacing the match by "bit" gives the
// suffixes of bitUnits.
var bitsSuffix = lazyre.New(`(bps|bits?(/s)?|b/s)$`)

// ParseRate reads a number of bytes per second: a size such as 10MB or 10MB/s, or bits, such as 50Mbit,
// 50Mbit/s or 50Mbps.
func ParseRate(s string) (int64, error) {
	n, ok := parseAmount(bitsSuffix().ReplaceAllString(s, "bit"), bitUnits())
	if !ok {
		n, ok = parseAmount(strings.TrimSuffix(s, "/s"), sizeUnits())
	}
	if !ok {
		return 0, errors.New("it must be a rate of at least one byte per second, such as 10MB, 1MiB or 50Mbit")
	}
	return n, nil
}

// RateUnit returns the unit of a rate that ParseRate reads, such as Mbit, and the size of that unit in bytes. A plain
// number has the unit "".
func RateUnit(rate string) (suffix string, bytes int64) {
	rate = strings.TrimSuffix(bitsSuffix().ReplaceAllString(rate, "bit"), "/s")
	for _, u := range append(bitUnits(), sizeUnits()...) {
		if strings.HasSuffix(rate, u.suffix) {
			return u.suffix, u.bytes
		}
	}
	return "", 1
}

// FormatRate writes a number of bytes per second exactly. It uses the unit of example, which is a rate that ParseRate
// reads.
func FormatRate(n int64, example string) string {
	suffix, bytes := RateUnit(example)
	return strconv.FormatFloat(float64(n)/float64(bytes), 'f', -1, 64) + suffix
}

// isShortNumber reports whether a text has only the characters of a decimal number, and has few enough digits that
// exact arithmetic on it is fast.
func isShortNumber(number string) bool {
	const maxDigits, maxExponentLength = 40, 3
	digits, exponent, _ := strings.Cut(strings.ToLower(number), "e")
	return len(digits) <= maxDigits && len(exponent) <= maxExponentLength &&
		strings.Trim(digits+exponent, "+-.0123456789") == ""
}

// parseAmount reads a number that may be followed by one of the units. It returns the amount in bytes, rounded to an
// integer, and reports false if that is less than 1.
func parseAmount(s string, units []sizeUnit) (int64, bool) {
	number, factor := s, int64(1)
	for _, u := range units {
		if rest, ok := strings.CutSuffix(s, u.suffix); ok {
			number, factor = strings.TrimSpace(rest), u.bytes
			break
		}
	}

	if !isShortNumber(number) {
		return 0, false
	}
	x, ok := new(big.Rat).SetString(number)
	if !ok {
		return 0, false
	}
	if factor == 1 && !x.IsInt() {
		return 0, false // a plain number of bytes must be whole
	}

	x.Mul(x, big.NewRat(factor, 1))
	n, err := strconv.ParseInt(x.FloatString(0), 10, 64) // rounds, and fails if the amount is too large
	return n, err == nil && n >= 1
}

// FormatSize writes a number of bytes exactly, as ParseSize reads it.
func FormatSize(n int64) string {
	for _, u := range binaryUnits() {
		if n >= u.bytes && n%u.bytes == 0 {
			return fmt.Sprintf("%d%s", n/u.bytes, u.suffix)
		}
	}
	return strconv.FormatInt(n, 10)
}

// DecimalSize writes a number of bytes exactly, in the largest power of 1,000 that divides it.
func DecimalSize(n int64) string {
	for _, u := range decimalUnits() {
		if n >= u.bytes && n%u.bytes == 0 {
			return fmt.Sprintf("%d%s", n/u.bytes, u.suffix)
		}
	}
	return fmt.Sprintf("%dB", n)
}

// RoundSize writes a number of bytes, rounded for people.
func RoundSize(n int64) string {
	for _, u := range binaryUnits() {
		if n >= u.bytes {
			value := float64(n) / float64(u.bytes)
			if value < 10 {
				return fmt.Sprintf("%.1f %s", value, u.suffix)
			}
			return fmt.Sprintf("%.0f %s", value, u.suffix)
		}
	}
	return fmt.Sprintf("%d B", n)
}
