package text

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
)

// Rounded writes a number with three significant digits, or as an integer if its magnitude is at least 100.
func Rounded(x float64) string {
	if math.Abs(x) >= 100 {
		return withCommas(strconv.FormatFloat(x, 'f', 0, 64))
	}
	text := strconv.FormatFloat(x, 'g', 3, 64)
	if strings.Contains(text, "e") { // the number is tiny, and has an exponent
		return Number(x)
	}
	return text
}

// Number writes a number with up to four decimals. A very small number gets three significant digits instead.
func Number(x float64) string {
	if x != 0 && x < 0.001 && x > -0.001 {
		return strconv.FormatFloat(x, 'g', 3, 64)
	}
	text := strconv.FormatFloat(x, 'f', 4, 64)
	return strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
}

// Percent writes part/whole as a percentage. It rounds down, so that 100% always means all. A part below 0.1%
// is written as "<0.1%", so that 0% always means none.
func Percent(part, whole int) string {
	if whole == 0 {
		return "0%"
	}
	permille := part * 1000 / whole
	if permille == 0 && part > 0 {
		return "<0.1%"
	}
	return strconv.FormatFloat(float64(permille)/10, 'f', -1, 64) + "%"
}

// Thousands writes a number with commas: 12,345.
func Thousands(n int) string { return withCommas(strconv.Itoa(n)) }

// Fixed writes a number with commas and the given number of decimals: 1,051.8.
func Fixed(x float64, decimals int) string {
	whole, fraction, ok := strings.Cut(strconv.FormatFloat(x, 'f', decimals, 64), ".")
	if !ok {
		return withCommas(whole)
	}
	return withCommas(whole) + "." + fraction
}

// withCommas groups the digits of an integer in threes, from the right. The integer may have a minus sign.
func withCommas(digits string) string {
	for i := len(digits) - 3; i > 0 && digits[i-1] != '-'; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits
}

// plural returns the word for n things: node or nodes.
func plural(n int, thing string) string {
	if n == 1 {
		return thing
	}
	return thing + "s"
}

// Amount writes a number of things without commas: 1 node, 2000 nodes. See also Count.
func Amount(n int, thing string) string { return strconv.Itoa(n) + " " + plural(n, thing) }

// Count writes a number of things with commas: 1 node, 2,000 nodes.
func Count(n int, thing string) string { return Thousands(n) + " " + plural(n, thing) }

// CountWere is like Count, but adds a verb: "1 line was" or "2 lines were".
func CountWere(n int, thing string) string {
	if n == 1 {
		return Count(n, thing) + " was"
	}
	return Count(n, thing) + " were"
}

// ShortTime writes a duration in ms or s, rounded for people.
func ShortTime(d time.Duration) string {
	ms := float64(d) / float64(time.Millisecond)
	switch {
	case d == 0:
		return "0ms"
	case ms < 0.01:
		return fmt.Sprintf("%.3fms", ms)
	case ms < 1:
		return fmt.Sprintf("%.2fms", ms)
	case ms < 100:
		return fmt.Sprintf("%.1fms", ms)
	case ms < 1000:
		return fmt.Sprintf("%.0fms", ms)
	}
	return fmt.Sprintf("%.2fs", d.Seconds())
}

// Milliseconds returns a duration in ms, for JSON.
func Milliseconds(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }

// FourDigits writes a number with four significant digits. From a magnitude of 1,000 up to 1e15, it writes the whole
// integer instead.
func FourDigits(x float64) string {
	const roundsTo1000 = 999.95 // the least number that is 1000 with four significant digits
	if math.Abs(x) >= roundsTo1000 && math.Abs(x) < 1e15 {
		return Thousands(int(math.Round(x)))
	}
	return strconv.FormatFloat(x, 'g', 4, 64)
}

// ParseShare reads a fraction that is written like 2% or 0.02. The caller checks its bounds.
func ParseShare(text string) (float64, error) {
	text = strings.TrimSpace(text)
	if percent, ok := strings.CutSuffix(text, "%"); ok {
		text = strings.TrimSpace(percent) + "e-2" // dividing by 100 instead would add a rounding error
	}
	return strconv.ParseFloat(text, 64)
}
