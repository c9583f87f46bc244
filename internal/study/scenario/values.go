package scenario

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/model/flags"
	"gossip/topology"
)

// MaxPoints limits the points of an experiment, and the values of one quantity.
const MaxPoints = 10_000

// Kind is the type of the values of a quantity.
type Kind uint8

// The kinds of values. Those from Whole on are numbers.
const (
	WordValue Kind = iota // one of some names
	BoolValue             // true or false
	Whole                 // a whole number, which may be written like 1e6
	Decimal
	Share // a part of 1, also in percent: 2% is 0.02
	Size  // in bytes
	DurationValue
	Rate // in bytes per second, which may be written in bits
)

// Value is one value of a quantity.
type Value struct {
	Text   string // as typed and shown
	Kind   Kind
	Number float64 // only if Numeric; a duration in seconds
}

// Numeric reports whether the value is a number, so that it has a place on an axis.
func (v Value) Numeric() bool { return v.Kind >= Whole }

// Int returns the value as a whole number.
func (v Value) Int() int { return int(v.Number) }

// percentage writes a share in percent.
func (v Value) percentage() string { return Decimal.format(100*v.Number) + "%" }

// MarshalJSON writes numbers and booleans as such, sizes in bytes, and everything else as a string.
func (v Value) MarshalJSON() ([]byte, error) {
	switch {
	case v.Kind == WordValue, v.Kind == DurationValue:
		return json.Marshal(v.Text)
	case json.Valid([]byte(v.Text)):
		return []byte(v.Text), nil
	}
	return json.Marshal(v.Number)
}

// parse reads a number of this kind.
func (k Kind) parse(arg string) (x float64, ok bool) {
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
	x, err := text.ParseShare(arg)
	if k != Share && strings.HasSuffix(arg, "%") {
		return 0, false
	}
	return x, err == nil && strings.Trim(arg, "+-.0123456789eE%") == "" // refuses Inf and 0x1p4
}

// format writes a number so that parse returns the same one.
func (k Kind) format(x float64) string {
	switch k {
	case Size:
		return text.FormatSize(int64(x))
	case DurationValue:
		return param.FormatDuration(time.Duration(math.Round(x * float64(time.Second))))
	}
	const digits = 15 // a float64 has 17, but sums are wrong in the last two: 0.30000000000000004
	rounded, _ := strconv.ParseFloat(strconv.FormatFloat(x, 'g', digits, 64), 64)
	return strconv.FormatFloat(rounded, 'f', -1, 64)
}

// formatLike is format that writes a rate in the unit of an example: 10MB and 80Mbit are both usual.
func (k Kind) formatLike(x float64, example string) string {
	if k == Rate {
		return text.FormatRate(int64(x), example)
	}
	return k.format(x)
}

// Domain is the set of values that a quantity can have.
type Domain struct {
	kind      Kind
	noun      string   // describes a value and its bounds, for errors
	words     []string // the words allowed; nil: any
	low, high float64  // bounds of numbers

	// canonical returns the one form that all spellings of a word share; nil: each word has one spelling.
	canonical func(text string) (string, error)
	// numbers are allowed beside the words, also as ranges; nil: none.
	numbers *Domain
	// parseOwn reads a whole text, for values with commas of their own; nil: Parse does.
	parseOwn func(text string) ([]Value, error)
}

// DomainOf returns the domain of all values of a kind.
func DomainOf(k Kind) Domain {
	noun := [...]string{"a word", "true or false", "a whole number", "a number",
		"a fraction (like 0.02 or 2%)", "a size like 1MiB or 100000", "a duration like 10ms",
		"a rate like 10MB or 50Mbit"}[k]
	d := Domain{kind: k, noun: noun, low: math.Inf(-1), high: math.Inf(1)}
	if k == BoolValue {
		d.words = []string{"true", "false"}
	}
	return d
}

// Words returns the domain of the given words, or of any word if none are given.
func Words(noun string, words ...string) Domain { return Domain{noun: noun, words: words} }

// Between returns the domain of the numbers from low to high. The bounds are written as values are.
func Between(k Kind, low, high string) Domain {
	d := DomainOf(k)
	d.low, _ = k.parse(low)
	d.high, _ = k.parse(high)
	d.noun += " from " + low + " to " + high
	return d
}

// paramDomain returns the domain of a parameter of a protocol. The protocol checks the bounds.
func paramDomain(p param.Param) Domain {
	switch p.Type {
	case param.Boolean:
		return DomainOf(BoolValue)
	case param.Choice:
		return Words("one of "+strings.Join(p.Choices, ", "), p.Choices...)
	case param.Duration:
		return DomainOf(DurationValue)
	case param.Integer:
		return DomainOf(Whole)
	case param.Number:
		return DomainOf(Decimal)
	}
	return DomainOf(Share)
}

// topologyParamDomain returns the domain of a parameter of a topology. The topology checks the bounds.
func topologyParamDomain(p topology.Param) Domain {
	if p.Type == topology.Int {
		return DomainOf(Whole)
	}
	return DomainOf(Share) // the other parameters are chances
}

// invalidValue is the error for a text that is not in a domain.
type invalidValue struct{ text, noun string }

func (e *invalidValue) Error() string { return fmt.Sprintf("%q is not %s", e.text, e.noun) }

// Parse reads the values of a quantity: one, a list (1,2,5), a range (1..5, 0..0.5:0.1), or a list with
// ranges in it (1,2,5..8). The step of whole numbers is 1 by default; other numbers need a step. A range
// includes its end if a step hits it.
func (d Domain) Parse(text string) ([]Value, error) {
	if d.parseOwn != nil {
		return d.parseOwn(text)
	}
	var values, typed []Value // typed keeps percentages, for errors
	for _, piece := range splitList(text) {
		piece = strings.TrimSpace(piece)
		more, err := d.parsePiece(piece)
		if bad, ok := errors.AsType[*invalidValue](err); ok && bad.text == text {
			return nil, errors.New("it must be " + bad.noun) // it was the only value
		}
		if err != nil {
			return nil, err
		}
		if len(values)+len(more) > MaxPoints {
			return nil, fmt.Errorf("the list has more than %d values", MaxPoints)
		}
		values = append(values, more...)
		for _, v := range more {
			if v.Kind == Share && strings.Contains(piece, "%") {
				v.Text = v.percentage()
			}
			typed = append(typed, v)
		}
	}
	return values, d.checkDistinct(typed)
}

// splitList splits a list at its commas, except that within a normal distribution: normal:10ms,2ms.
func splitList(text string) []string { return listItem().FindAllString(text, -1) }

var listItem = lazyre.New(`[^,]*normal:[^,]*,[^,]*|[^,]*`)

// checkDistinct refuses a value that is given twice, also in two spellings.
func (d Domain) checkDistinct(values []Value) error {
	seen := make(map[string]string, len(values))
	for _, v := range values {
		key := v.Text // the same for all spellings of a value
		if v.Numeric() {
			key = strconv.FormatFloat(v.Number, 'g', -1, 64)
		} else if d.canonical != nil {
			key, _ = d.canonical(v.Text)
		}
		first, twice := seen[key]
		switch {
		case !twice:
			seen[key] = v.Text
		case first == v.Text:
			return fmt.Errorf("%s is listed twice", v.Text)
		default:
			return fmt.Errorf("%s is listed twice: %s is the same value", first, v.Text)
		}
	}
	return nil
}

// parsePiece reads one value or one range.
func (d Domain) parsePiece(text string) ([]Value, error) {
	low, rest, isRange := strings.Cut(text, "..")
	switch {
	case isRange && d.kind >= Whole:
		return d.parseRange(text, low, rest)
	case isRange && d.numbers != nil:
		values, err := d.numbers.parseRange(text, low, rest)
		for i := range values {
			values[i] = Value{Text: values[i].Text, Kind: d.kind}
		}
		return values, err
	}
	v, err := d.parseValue(text)
	return []Value{v}, err
}

// parseValue reads one value. Its text stays as typed, except for unusual forms of numbers, such as .5 for
// 0.5.
func (d Domain) parseValue(text string) (Value, error) {
	if d.kind < Whole {
		if text == "" || d.words != nil && !slices.Contains(d.words, text) {
			return Value{}, &invalidValue{text, d.noun}
		}
		if d.canonical != nil {
			if _, err := d.canonical(text); err != nil {
				return Value{}, err
			}
		}
		return Value{Text: text, Kind: d.kind}, nil
	}
	x, ok := d.kind.parse(text)
	if !ok || x < d.low || x > d.high {
		return Value{}, &invalidValue{text, d.noun + flags.SuggestPercent(text, d.low, d.high)}
	}
	rewrite := d.kind == Whole || !json.Valid([]byte(text))
	if d.kind == DurationValue {
		rewrite = x == 0
	}
	if rewrite && d.kind != Rate {
		text = d.kind.format(x)
	}
	return Value{Text: text, Kind: d.kind, Number: x}, nil
}

// parseRange reads low..high or low..high:step.
func (d Domain) parseRange(text, low, rest string) ([]Value, error) {
	high, by, stepped := strings.Cut(rest, ":")
	from, err := d.parseValue(low)
	if err != nil {
		return nil, err
	}
	to, err := d.parseValue(high)
	if err != nil {
		return nil, err
	}
	step := 0.0
	if d.kind == Whole {
		step = 1
	}
	if stepped {
		var ok bool
		if step, ok = d.kind.parse(by); !ok {
			return nil, fmt.Errorf("the step %q of %s must have the same type as the values", by, text)
		}
		if step <= 0 {
			return nil, fmt.Errorf("the step %q of %s must be positive", by, text)
		}
	}
	length := to.Number - from.Number
	switch {
	case step == 0 && length > 0:
		tenth := d.kind.formatLike(length/10, high)
		if strings.HasSuffix(high, "%") {
			tenth = new(flags.Fraction(length / 10)).String()
		}
		return nil, fmt.Errorf("%s needs a step, like %s..%s:%s", text, low, high, tenth)
	case step == 0:
		return nil, fmt.Errorf("%s needs a step, like %s..%s:STEP", text, low, high)
	case length < 0:
		return nil, fmt.Errorf("the range %s is descending; write %s..%s", text, high, low)
	case length/step >= MaxPoints:
		return nil, fmt.Errorf("%s has more than %d values", text, MaxPoints)
	}
	const rounding = 1e-6 // of a step: 0.3 / 0.1 is a little less than 3
	values := make([]Value, int(length/step+rounding)+1)
	for i := range values {
		x := from.Number + float64(i)*step // adding up the steps would add up their errors
		if math.Abs(x) < rounding*step {
			x = 0
		}
		if values[i], err = d.parseValue(d.kind.formatLike(x, high)); err != nil {
			return nil, err
		}
	}
	return values, nil
}
