package form

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"gossip/internal/base/text"
	"gossip/internal/core/param"
)

// billion is the integer that represents 1 in a parameter of the type Fraction or Number.
const billion = 1_000_000_000

// paramValues returns the values to offer for a parameter, in ascending order: round values near the default, the
// default itself, and the current value. It does not offer the whole allowed range, which is far too wide for a
// slider.
func paramValues(p param.Param, current int64) []int64 {
	defaultValue, _ := p.Parse(p.Default)
	var values []int64
	switch {
	case p.Type == param.Boolean:
		return []int64{0, 1}
	case p.Type == param.Choice:
		for i := range p.Choices {
			values = append(values, int64(i))
		}
		return values
	case p.Type == param.Fraction:
		percents := []int64{0, 1, 5, 10, 25, 50, 75, 90, 99, 100}
		values = scale(percents, billion/100)
	case p.Unit == "percent":
		values = []int64{0, 10, 20, 30, 50, 75, 100}
	case p.Type == param.Number:
		values = scale(countsNear(defaultValue/billion), billion)
	case p.Type == param.Duration && defaultValue == 0:
		values = append(roundNumbers(int64(time.Millisecond), int64(time.Second)), 0)
	case p.Type == param.Duration:
		values = append(roundNumbers(defaultValue/10, defaultValue*10), 0)
	default:
		values = countsNear(defaultValue)
	}

	values = slices.DeleteFunc(values, func(v int64) bool {
		_, isAllowed := p.Parse(p.Format(v))
		return !isAllowed
	})
	return ascending(append(values, defaultValue, current))
}

// countsNear returns round integers from 0 to a few times the default value.
func countsNear(defaultValue int64) []int64 {
	const largestSmallDefault = 16
	if defaultValue > largestSmallDefault {
		return append(roundNumbers(defaultValue/10, defaultValue*10), 0)
	}

	counts := []int64{0, 1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 16, 20, 24, 32, 48, 64}
	highest := max(10, 4*defaultValue)
	return slices.DeleteFunc(counts, func(v int64) bool { return v > highest })
}

// roundNumbers returns the numbers of the sequence 1, 2, 5, 10, 20, ... that lie between low and high, inclusive.
func roundNumbers(low, high int64) (values []int64) {
	for power := int64(1); power <= high; power *= 10 {
		for _, v := range []int64{power, 2 * power, 5 * power} {
			if low <= v && v <= high {
				values = append(values, v)
			}
		}
	}
	return values
}

// scale multiplies the values by a factor in place, and returns them.
func scale(values []int64, factor int64) []int64 {
	for i := range values {
		values[i] *= factor
	}
	return values
}

// ascending sorts values, and removes duplicates.
func ascending[T int | int64](values []T) []T {
	slices.Sort(values)
	return slices.Compact(values)
}

// paramLabel formats a value of a parameter with its unit.
func paramLabel(p param.Param, v int64) string {
	switch {
	case p.ZeroIsOff && v == 0:
		return "off"
	case p.Type == param.Duration:
		return durationLabel(time.Duration(v))
	case p.Unit == "percent":
		return p.Format(v) + "%"
	case p.Unit != "":
		return text.Amount(int(v), singularUnit(p.Unit))
	}
	return p.Format(v)
}

// singularUnit turns the unit of a parameter, such as "peers", into the singular that text.Amount needs. Amount makes
// the plural by appending an "s". That would misspell "copies", so copies are counted as "1 time" and "2 times".
func singularUnit(unit string) string {
	unit = strings.Replace(unit, "copies", "times", 1)
	return strings.TrimSuffix(unit, "s")
}

func durationLabel(d time.Duration) string {
	if d < time.Second {
		return strconv.FormatFloat(float64(d)/float64(time.Millisecond), 'f', -1, 64) + " ms"
	}
	return strconv.FormatFloat(d.Seconds(), 'f', -1, 64) + " s"
}

// withSpaceBeforeUnit turns an amount such as 16KiB into 16 KiB.
func withSpaceBeforeUnit(amount string) string {
	number := strings.TrimRightFunc(amount, unicode.IsLetter)
	return number + " " + amount[len(number):]
}
