package render

import (
	"math"
	"strconv"
	"strings"

	"gossip/internal/base/text"
)

// A tick is a mark on an axis. A minor tick has no label. A ^ in the label begins an exponent.
type tick struct {
	at    float64
	label string
}

// niceStep returns the smallest of ..., 0.1, 0.2, 0.5, 1, 2, 5, 10, ... that is not below least, as a digit
// times ten to the power.
func niceStep(least float64) (digit float64, power int) {
	power = int(math.Floor(math.Log10(least)))
	for _, digit = range [...]float64{1, 2, 5} {
		if timesPower(digit, power) >= least*(1-1e-9) {
			return digit, power
		}
	}
	return 1, power + 1
}

// timesPower returns v times ten to the power. For negative powers it divides, which is more exact: 3/10 is
// 0.3, and 3*0.1 is not.
func timesPower(v float64, power int) float64 {
	if power < 0 {
		return v / math.Pow10(-power)
	}
	return v * math.Pow10(power)
}

// linearTicks returns at most most+1 ticks from low to high, at the multiples of a nice step that is not
// below least.
func linearTicks(low, high float64, most int, least float64) []tick {
	digit, power := niceStep(max(least, (high-low)/float64(most)))
	step := timesPower(digit, power)
	const slack = 1e-6 // of a step: the ends may have rounding errors
	var ticks []tick
	largest := 0.0
	for i := math.Ceil(low/step - slack); i <= high/step+slack && len(ticks) <= most; i++ {
		ticks = append(ticks, tick{at: timesPower(i*digit, power)})
		largest = max(largest, math.Abs(ticks[len(ticks)-1].at))
	}
	for k := range ticks {
		ticks[k].label = linearLabel(ticks[k].at, largest, power)
	}
	return ticks
}

// linearLabel writes a number with as many decimals as a step of ten to the power needs. If the largest
// number on the axis is in the millions, the numbers have prefixes. If it is larger still, or very small, all numbers
// are written as multiples of its power of ten.
func linearLabel(v, largest float64, power int) string {
	if v == 0 {
		return "0"
	}
	leading := int(math.Floor(math.Log10(largest) + 1e-9))
	short := leading >= -3 && leading < 6
	needsAllDigits := leading > 0 && leading < 12 && leading-power > 4
	if short || needsAllDigits {
		return withCommas(v, max(0, -power))
	}
	if leading > 0 && leading < 12 {
		return withPrefix(v, "", " k", " M", " G")
	}
	return withCommas(timesPower(v, -leading), max(0, leading-power)) + "×10^" + exponentText(leading)
}

// withPrefix writes a number in the largest of some units that it reaches. Each unit is 1,000 times the one before.
func withPrefix(v float64, units ...string) string {
	for ; len(units) > 1 && math.Abs(v) >= 1000; units = units[1:] {
		v /= 1000
	}
	return strings.Replace(strconv.FormatFloat(v, 'g', 12, 64), "-", minus, 1) + units[0]
}

func bytesLabel(bytes float64) string {
	if bytes == 0 {
		return "0"
	}
	return withPrefix(bytes, " B", " KB", " MB", " GB", " TB")
}

// withCommas writes a number with the given decimals, and commas between the thousands.
func withCommas(v float64, decimals int) string {
	whole, fraction, _ := strings.Cut(strconv.FormatFloat(math.Abs(v), 'f', decimals, 64), ".")
	n, _ := strconv.Atoi(whole) // cannot fail: large numbers are written as powers of ten
	grouped := text.Thousands(n)
	if fraction != "" {
		grouped += "." + fraction
	}
	if v < 0 {
		return minus + grouped
	}
	return grouped
}

const minus = "−" // as wide as a plus, unlike the hyphen

func exponentText(n int) string { return strings.Replace(strconv.Itoa(n), "-", minus, 1) }

// logTicks returns the ticks of a logarithmic axis from low to high: the powers of ten, or some of them,
// with minor ticks between. If there are few decades, it also labels 2 and 5 times a power of ten. If there
// is hardly one decade, the ticks are those of a linear axis.
func logTicks(low, high float64, most int) []tick {
	first, last := int(math.Floor(math.Log10(low))), int(math.Ceil(math.Log10(high)))
	var decades, ones, minor, rest []tick
	within := func(v float64) bool { return v >= low*(1-1e-9) && v <= high*(1+1e-9) }
	for power := first; power <= last; power++ {
		for digit := 1.0; digit < 10; digit++ {
			t := tick{at: timesPower(digit, power), label: "?"}
			switch {
			case !within(t.at):
			case digit == 1:
				decades, ones = append(decades, t), append(ones, t)
			case digit == 2 || digit == 5:
				ones, minor = append(ones, t), append(minor, tick{at: t.at})
			default:
				minor, rest = append(minor, tick{at: t.at}), append(rest, tick{at: t.at})
			}
		}
	}
	switch {
	case len(decades) >= 3 && len(decades) <= most+1:
		return append(logLabels(decades), minor...)
	case len(decades) >= 3:
		return labelSomeDecades(decades, most)
	case len(ones) >= 3 && len(ones) <= most+2:
		return append(logLabels(ones), rest...)
	case len(decades) == 2:
		return append(logLabels(decades), minor...)
	}
	return linearTicks(low, high, most, 0)
}

// labelSomeDecades labels every second, fifth, tenth ... decade, and makes the others minor ticks.
func labelSomeDecades(decades []tick, most int) []tick {
	digit, power := niceStep(float64(len(decades)) / float64(most))
	step := max(1, int(timesPower(digit, power)))
	var major, minor []tick
	for _, t := range decades {
		if int(math.Round(math.Log10(t.at)))%step == 0 {
			major = append(major, t)
		} else if len(decades) < 100 {
			minor = append(minor, tick{at: t.at})
		}
	}
	return append(logLabels(major), minor...)
}

// logLabels writes all labels in the same way: as ordinary numbers, or as powers of ten if one of them
// would be long.
func logLabels(ticks []tick) []tick {
	plain := true
	for _, t := range ticks {
		plain = plain && t.at > 0.9e-3 && t.at < 2e5
	}
	for k := range ticks {
		digit, power := scientific(ticks[k].at)
		base := "10^" + exponentText(power)
		switch {
		case plain:
			ticks[k].label = withCommas(ticks[k].at, max(0, -power))
		case power == 0:
			ticks[k].label = strconv.Itoa(digit)
		case digit == 1 && power == 1:
			ticks[k].label = "10"
		case digit == 1:
			ticks[k].label = base
		default:
			ticks[k].label = strconv.Itoa(digit) + "×" + base
		}
	}
	return ticks
}

// scientific splits a tick that has one digit into digit and power of ten.
func scientific(v float64) (digit, power int) {
	power = int(math.Floor(math.Log10(v) + 1e-9))
	return int(math.Round(timesPower(v, -power))), power
}
