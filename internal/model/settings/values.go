package settings

import (
	"cmp"
	"encoding/json"
	"math"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/model/link"
)

// MaxPoints limits the values of one setting, and also the points of an experiment: the combinations of these values.
const MaxPoints = 10_000

// Kind is the type of the values of a setting.
type Kind uint8

// The kinds of values. Whole and all kinds after it are numbers.
const (
	WordValue Kind = iota // a word, such as a name
	BoolValue             // true or false
	Whole                 // a whole number, which may be written like 1e6
	Decimal
	Share // a fraction, which may be written in percent: 2% is 0.02
	Size  // in bytes
	DurationValue
	Rate // in bytes per second, which may be written in bits
)

func (k Kind) isNumeric() bool { return k >= Whole }

// Value is one value of a setting.
type Value struct {
	Text   string // the value as JSON and CSV show it
	Typed  string // the value in the user's spelling and unit; "" if that is the same as Text
	Kind   Kind
	Number float64 // the value if it is Numeric; a duration is in seconds
}

// Shown returns the value as text output shows it.
func (v Value) Shown() string { return cmp.Or(v.Typed, v.Text) }

// typedAs returns the value with the spelling that the user typed.
func (v Value) typedAs(typed string) Value {
	v.Typed = ""
	if typed != v.Text {
		v.Typed = typed
	}
	return v
}

// Numeric reports whether the value is a number, so that it has a place on an axis.
func (v Value) Numeric() bool { return v.Kind.isNumeric() }

// Int returns the value as a whole number.
func (v Value) Int() int { return int(v.Number) }

// Percentage writes a share in percent.
func (v Value) Percentage() string { return Decimal.Format(100*v.Number) + "%" }

func (v Value) isTrue() bool { return v.Text == "true" }

func (v Value) duration() time.Duration {
	d, _ := time.ParseDuration(v.Text) // the domain has checked it
	return d
}

// latency returns the value as a distribution. The result is zero if the value is a LatencySource.
func (v Value) latency() link.Latency {
	l, _ := link.ParseLatency(v.Text)
	return l
}

// MarshalJSON writes numbers and booleans as such, sizes in bytes, and everything else as a string.
func (v Value) MarshalJSON() ([]byte, error) {
	switch {
	case v.Kind == WordValue, v.Kind == DurationValue:
		return json.Marshal(v.Text)
	case json.Valid([]byte(v.Text)): // a boolean or a plain number
		return []byte(v.Text), nil
	}
	return json.Marshal(v.Number) // a number with a unit, such as 1KiB
}

// Parse reads a number of this kind.
func (k Kind) Parse(arg string) (x float64, ok bool) {
	switch k {
	case Whole:
		digits, ok := param.NormalizeInteger(arg)
		n, err := strconv.ParseInt(digits, 10, 64)
		return float64(n), ok && err == nil
	case Size:
		n, err := text.ParseSize(arg)
		return float64(n), err == nil
	case Rate:
		n, err := text.ParseRate(arg)
		return float64(n), err == nil
	case DurationValue:
		d, err := time.ParseDuration(arg)
		return d.Seconds(), err == nil
	}

	// The kind is Decimal or Share. Only a Share may be written as a percentage.
	x, err := text.ParseShare(arg)
	if k != Share && strings.HasSuffix(arg, "%") {
		return 0, false
	}
	isDecimal := strings.Trim(arg, "+-.0123456789eE%") == "" // false for Inf and 0x1p4
	return x, err == nil && isDecimal
}

// Format writes a number in a form that Parse reads back as the same number.
func (k Kind) Format(x float64) string {
	switch k {
	case Size:
		return text.FormatSize(int64(x))
	case DurationValue:
		return param.FormatDuration(time.Duration(math.Round(x * float64(time.Second))))
	}

	// Round to 15 of the 17 digits of a float64, because a sum may be wrong in the last two: 0.30000000000000004.
	const digits = 15
	rounded, _ := strconv.ParseFloat(strconv.FormatFloat(x, 'g', digits, 64), 64)
	return strconv.FormatFloat(rounded, 'f', -1, 64)
}

// formatLike is like Format, but uses the unit of an example value.
func (k Kind) formatLike(x float64, example string) string {
	unit := strings.TrimLeft(example, "0123456789.")
	switch {
	case k == Rate, k == Size:
		return text.FormatRate(int64(x), example) // the units of rates include those of sizes
	case k == Share && unit == "%":
		return Value{Number: x}.Percentage()
	case k == DurationValue && (unit == "ms" || unit == "s"):
		secondsPerUnit, _ := k.Parse("1" + unit)
		return Decimal.Format(x/secondsPerUnit) + unit
	}
	return k.Format(x)
}
