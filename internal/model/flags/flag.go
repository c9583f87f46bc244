package flags

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/base/text"
	"gossip/internal/core/param"
)

// Value is a pflag.Value for a variable of any type.
type Value[T any] struct {
	variable *T
	kind     string // the name of the type in the help
	read     func(arg string) (T, error)
	write    func(T) string
}

// New sets the variable to its default, and returns a flag that changes it.
func New[T any](to *T, initial T, kind string, read func(string) (T, error), write func(T) string) *Value[T] {
	*to = initial
	return &Value[T]{variable: to, kind: kind, read: read, write: write}
}

func (f *Value[T]) Set(arg string) error {
	value, err := f.read(arg)
	if err == nil {
		*f.variable = value
	}
	return err
}

func (f *Value[T]) String() string { return f.write(*f.variable) }
func (f *Value[T]) Type() string   { return f.kind }

// Int is a flag for an integer from low to high, which may be written like 1e6.
func Int(to *int, initial, low, high int) *Value[int] {
	read := func(arg string) (int, error) {
		digits, ok := param.NormalizeInteger(arg)
		n, err := strconv.Atoi(digits)
		if !ok || err != nil || n < low || n > high {
			return 0, fmt.Errorf("it must be an integer from %d to %d", low, high)
		}
		return n, nil
	}
	return New(to, initial, "int", read, strconv.Itoa)
}

// Number is a flag for a number from low to high; see ParseNumber.
func Number(to *float64, initial, low, high float64, kind, noun string) *Value[float64] {
	read := func(arg string) (float64, error) { return ParseNumber(arg, low, high, noun) }
	return New(to, initial, kind, read, formatNumber)
}

// ParseNumber parses a number from low to high. Errors use the noun to say what the value must be.
// If high is at most 1, the number may be written as a percentage.
func ParseNumber(arg string, low, high float64, noun string) (float64, error) {
	x, err := text.ParseShare(arg)
	isMisplacedPercentage := high > 1 && strings.HasSuffix(arg, "%")
	isInRange := x >= low && x <= high
	if err != nil || isMisplacedPercentage || !isInRange {
		return 0, fmt.Errorf("it must be %s from %s to %s%s", noun, formatNumber(low), formatNumber(high),
			SuggestPercent(arg, low, high))
	}
	return x, nil
}

func formatNumber(x float64) string { return strconv.FormatFloat(x, 'f', -1, 64) }

// SuggestPercent returns a suffix for the error about a fraction that is not between low and high. If the argument
// lacks only a percent sign, the suffix is like "; did you mean 99.9%?". Otherwise it is "".
func SuggestPercent(arg string, low, high float64) string {
	x, err := text.ParseShare(arg + "%")
	if err != nil {
		return ""
	}

	takesFractions := high <= 1
	isAboveOnePercent := x > 0.01 // a number up to 1 is itself a fraction, so it needs no percent sign
	isInRange := x >= low && x <= high
	if takesFractions && isAboveOnePercent && isInRange {
		return "; did you mean " + arg + "%?"
	}
	return ""
}

// Choice is a flag for one of several words. The first word is the default.
func Choice[T ~string](to *T, words ...T) *Value[T] {
	read := func(arg string) (T, error) {
		word := text.Respell(T(arg), words)
		if !slices.Contains(words, word) {
			return "", fmt.Errorf("it must be %s", text.Or(words))
		}
		return word, nil
	}
	return New(to, words[0], "format", read, plainText)
}

func plainText[T ~string](arg T) string { return string(arg) }

// Text is a flag for a text. An empty value is refused: it usually comes from an unset shell variable.
func Text(to *string, initial, noun string) *Value[string] {
	read := func(arg string) (string, error) {
		if arg == "" {
			return "", fmt.Errorf("it must be %s (is a shell variable unset?)", noun)
		}
		return arg, nil
	}
	return New(to, initial, "string", read, plainText)
}

// Size is a flag for a number of bytes, written like 512MiB, 2GB or 100000.
func Size[T int | int64](to *T, initial T) *Value[T] {
	read := func(arg string) (T, error) {
		size, err := text.ParseSize(arg)
		return T(size), err
	}
	return New(to, initial, "size", read, func(size T) string { return text.FormatSize(int64(size)) })
}

// Seed is a pflag.Value for the seed of a random generator.
type Seed struct {
	Value uint64
	Given bool
}

func (s *Seed) Set(arg string) error {
	digits, ok := param.NormalizeInteger(arg)
	n, err := strconv.ParseUint(digits, 10, 64)
	if !ok || err != nil {
		return fmt.Errorf("it must be an integer from 0 to %d", uint64(math.MaxUint64))
	}

	s.Value = n
	s.Given = true
	return nil
}

func (s *Seed) String() string {
	if !s.Given {
		return ""
	}
	return strconv.FormatUint(s.Value, 10)
}

func (s *Seed) Type() string { return "number" }

// Params is a pflag.Value for the parameters of a protocol. Each use of the flag adds one parameter.
type Params []param.Setting

// Set adds a parameter. It does not refuse a parameter that was given before, because cobra parses a command line twice
// for shell completion. Callers check for that with Repeated.
func (p *Params) Set(arg string) error {
	name, value, ok := strings.Cut(arg, "=")
	if !ok || name == "" || value == "" {
		return errors.New("it must be NAME=VALUE, such as fanout=2")
	}
	*p = append(*p, param.Setting{Name: ParamName(name), Value: value})
	return nil
}

// ParamName returns the canonical name of a parameter. Users may type it with capital letters, as in papers, or with
// hyphens, as in flags.
func ParamName(typed string) string { return strings.ReplaceAll(strings.ToLower(typed), "-", "_") }

func (p *Params) String() string {
	words := make([]string, len(*p))
	for i, s := range *p {
		words[i] = s.Name + "=" + s.Value
	}
	return strings.Join(words, ",")
}

// Type returns a name that contains "Array", so that cobra's shell completion offers the flag more than once.
func (p *Params) Type() string { return "paramArray" }

// Has reports whether a parameter was given.
func (p Params) Has(name string) bool {
	return slices.ContainsFunc(p, func(s param.Setting) bool { return s.Name == name })
}

// Repeated returns the name of a parameter that was given more than once, or "".
func (p Params) Repeated() string {
	for i, s := range p {
		if p[:i].Has(s.Name) {
			return s.Name
		}
	}
	return ""
}

// Values returns the parameters by name.
func (p Params) Values() map[string]string { return param.ByName(p) }

// ExplainError replaces pflag's error about a boolean or a duration with one that says what the value must be.
func ExplainError(flag *pflag.Flag, err error) error {
	switch flag.Value.Type() {
	case "bool":
		if _, ok := errors.AsType[*strconv.NumError](err); ok {
			return errors.New("it must be true or false")
		}
	case "duration":
		return errors.New("it must be a duration with a unit, such as 500ms, 30s or 1h30m")
	}
	return err
}

// Fraction is a pflag.Value for a number above 0 and up to 1, written like 100%, 99.5% or 0.9.
type Fraction float64

func (f *Fraction) Set(arg string) error {
	value, err := text.ParseShare(arg)
	if err != nil || !(value > 0 && value <= 1) {
		return errors.New("it must be above 0% and at most 100%, such as 100%, 99.5% or 0.9" +
			SuggestPercent(arg, 0, 1))
	}
	*f = Fraction(value)
	return nil
}

func (f *Fraction) String() string {
	percent := math.Round(float64(*f)*1e10) / 1e8 // rounded to 8 decimal places
	return strconv.FormatFloat(percent, 'f', -1, 64) + "%"
}

func (f *Fraction) Type() string { return "fraction" }

// Of returns this fraction of n, rounded up. The result is at least 1.
func (f *Fraction) Of(n int) int {
	// The tolerance keeps a rounding error from adding 1: as a float64, 0.07 * 100 is a little more than 7.
	const tolerance = 1e-9
	count := math.Ceil(float64(*f)*float64(n) - tolerance)
	return max(int(count), 1)
}
