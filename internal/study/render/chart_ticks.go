package render

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
)

// A tick is a mark on an axis. A minor tick has no label. A ^ in the label begins an exponent.
type tick struct {
	at    float64
	label string
}

// niceStep returns the smallest of ..., 0.1, 0.2, 0.5, 1, 2, 5, 10, ... that is not below least. The result is
// digit × 10^power.
func niceStep(least float64) (digit float64, power int) {
	power = int(math.Floor(math.Log10(least)))
	for _, digit = range [...]float64{1, 2, 5} {
		if timesPower(digit, power) >= least*(1-1e-9) { // tolerates a rounding error in least
			return digit, power
		}
	}
	return 1, power + 1
}

// timesPower returns v × 10^power. For a negative power it divides, which is more exact: 3/10 is 0.3, but 3*0.1 is
// not.
func timesPower(v float64, power int) float64 {
	if power < 0 {
		return v / math.Pow10(-power)
	}
	return v * math.Pow10(power)
}

// stepSlack is the rounding error that is tolerated at the ends of a linear axis, as a fraction of a step.
const stepSlack = 1e-6

// logSlack is the rounding error that is tolerated in a logarithm. It keeps a power of ten from being assigned to the
// neighboring decade.
const logSlack = 1e-9

// linearTicks returns ticks from low to high, at the multiples of a nice step that is not below minStep. There are at
// most maxSteps steps, and so at most maxSteps+1 ticks.
func linearTicks(low, high float64, maxSteps int, minStep float64) []tick {
	digit, power := niceStep(max(minStep, (high-low)/float64(maxSteps)))
	step := timesPower(digit, power)

	var ticks []tick
	largest := 0.0
	first, last := math.Ceil(low/step-stepSlack), high/step+stepSlack // in steps
	for i := first; i <= last && len(ticks) <= maxSteps; i++ {
		at := timesPower(i*digit, power)
		ticks = append(ticks, tick{at: at})
		largest = max(largest, math.Abs(at))
	}

	for k := range ticks {
		ticks[k].label = linearLabel(ticks[k].at, largest, power)
	}
	return ticks
}

// linearLabel formats a number with as many decimals as a step of 10^power needs. The largest number on the axis
// determines the notation. If it is in the millions or billions, the labels use the prefixes k, M and G. If it is even
// larger, or very small, all labels are multiples of the same power of ten.
func linearLabel(v, largest float64, power int) string {
	if v == 0 {
		return "0"
	}

	leading := int(math.Floor(math.Log10(largest) + logSlack)) // the power of ten of the largest number's first digit
	isShort := leading >= -3 && leading < 6
	canUsePrefix := leading > 0 && leading < 12
	needsAllDigits := canUsePrefix && leading-power > 4 // the step is so fine that a prefix would shorten little
	if isShort || needsAllDigits {
		return withCommas(v, max(0, -power))
	}
	if canUsePrefix {
		return withPrefix(v, "", " k", " M", " G")
	}

	mantissa := withCommas(timesPower(v, -leading), max(0, leading-power))
	return mantissa + "×10^" + exponentText(leading)
}

// withPrefix formats a number in the largest unit that it reaches. Each unit is 1,000 times the previous unit.
func withPrefix(v float64, units ...string) string {
	for len(units) > 1 && math.Abs(v) >= 1000 {
		v /= 1000
		units = units[1:]
	}
	number := strconv.FormatFloat(v, 'g', 12, 64)
	return strings.Replace(number, "-", minus, 1) + units[0]
}

func bytesLabel(bytes float64) string {
	if bytes == 0 {
		return "0"
	}
	return withPrefix(bytes, " B", " KB", " MB", " GB", " TB")
}

// withCommas formats a number with the given decimals, and with commas between the thousands.
func withCommas(v float64, decimals int) string {
	digits := strconv.FormatFloat(math.Abs(v), 'f', decimals, 64)
	whole, fraction, _ := strings.Cut(digits, ".")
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

// logTicks returns the ticks of a logarithmic axis from low to high. It labels all or some of the powers of ten, and
// puts minor ticks between them. If the axis has few decades, it also labels 2 and 5 times each power of ten. If it
// has less than about one decade, the ticks are those of a linear axis.
func logTicks(low, high float64, maxSteps int) []tick {
	// Divide the ticks into labeled and minor ticks in two ways, and choose one way below.
	var decades, betweenDecades []tick // labels at 1, 10, 100, ...
	var nice, betweenNice []tick       // labels at 1, 2, 5, 10, ...
	first, last := int(math.Floor(math.Log10(low))), int(math.Ceil(math.Log10(high)))
	for power := first; power <= last; power++ {
		for digit := 1.0; digit < 10; digit++ {
			t := tick{at: timesPower(digit, power)}
			isOnAxis := t.at >= low*(1-1e-9) && t.at <= high*(1+1e-9)
			if !isOnAxis {
				continue
			}

			if digit == 1 {
				decades = append(decades, t)
			} else {
				betweenDecades = append(betweenDecades, t)
			}
			if digit == 1 || digit == 2 || digit == 5 {
				nice = append(nice, t)
			} else {
				betweenNice = append(betweenNice, t)
			}
		}
	}

	// The axis should have at least 3 labels, and not many more than maxSteps.
	switch {
	case len(decades) >= 3 && len(decades) <= maxSteps+1:
		return append(logLabels(decades), betweenDecades...)
	case len(decades) >= 3: // too many decades to label all
		return labelSomeDecades(decades, maxSteps)
	case len(nice) >= 3 && len(nice) <= maxSteps+2:
		return append(logLabels(nice), betweenNice...)
	case len(decades) == 2: // too many nice ticks, so two labels must do
		return append(logLabels(decades), betweenDecades...)
	}
	return linearTicks(low, high, maxSteps, 0)
}

// labelSomeDecades labels only the decades whose exponent is a multiple of a nice step, such as 2, 5 or 10. The other
// decades become minor ticks, unless there are too many.
func labelSomeDecades(decades []tick, maxSteps int) []tick {
	digit, power := niceStep(float64(len(decades)) / float64(maxSteps))
	step := max(1, int(timesPower(digit, power)))

	var major, minor []tick
	for _, t := range decades {
		exponent := int(math.Round(math.Log10(t.at)))
		if exponent%step == 0 {
			major = append(major, t)
		} else if len(decades) < 100 {
			minor = append(minor, t)
		}
	}
	return append(logLabels(major), minor...)
}

// logLabels sets the labels of the ticks, all in the same notation: as ordinary numbers, or as powers of ten if any
// label would be long.
func logLabels(ticks []tick) []tick {
	// Plain labels go from 0.001 to 100,000. The lower limit is a little less, because of rounding errors.
	isLong := func(t tick) bool { return t.at <= 0.9e-3 || t.at >= 2e5 }
	plain := !slices.ContainsFunc(ticks, isLong)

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

// scientific splits a number with one significant digit into that digit and a power of ten.
func scientific(v float64) (digit, power int) {
	power = int(math.Floor(math.Log10(v) + logSlack))
	return int(math.Round(timesPower(v, -power))), power
}
