package settings

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/model/flags"
)

// Domain is the set of values that a setting can have.
type Domain struct {
	kind      Kind
	noun      string   // describes a valid value and its bounds, for errors
	words     []string // the allowed words; nil allows any word
	low, high float64  // the bounds of numbers, inclusive

	// canonical validates a word, and returns the form that all its spellings share. If it is nil, each word has only
	// one spelling.
	canonical func(text string) (string, error)
	// spell returns the standard spelling of a name, or the word itself if it is not a known name. If spell is nil,
	// the standard spellings are those in words.
	spell func(word string) string
	// numbers is the domain of the ranges, such as 1..5, that a domain of words also accepts. It may be nil.
	numbers *Domain
	// hasUniform means that a range without a step, such as 5ms..20ms, is one word: a uniform distribution.
	hasUniform bool
	// parseOwn, unless it is nil, replaces Parse. It is for values that have their own syntax for lists.
	parseOwn func(text string) ([]Value, error)
	// hasOwnCommas reports whether the commas of a text are part of one value, instead of separating the values of a
	// list. If it is nil, commas separate values.
	hasOwnCommas func(text string) bool

	isFile   bool     // the values are paths of input files; see File
	keywords []string // the values of a file setting that are not paths
}

// DomainOf returns the domain of all values of a kind.
func DomainOf(k Kind) Domain {
	nouns := [...]string{
		WordValue:     "a word",
		BoolValue:     "true or false",
		Whole:         "a whole number",
		Decimal:       "a number",
		Share:         "a fraction (like 0.02 or 2%)",
		Size:          "a size like 1MiB or 100000",
		DurationValue: "a duration like 10ms",
		Rate:          "a rate like 10MB or 50Mbit",
	}

	d := Domain{kind: k, noun: nouns[k], low: math.Inf(-1), high: math.Inf(1)}
	if k == BoolValue {
		d.words = []string{"true", "false"}
	}
	return d
}

// Words returns the domain of the given words, or of any word if none are given.
func Words(noun string, words ...string) Domain { return Domain{noun: noun, words: words} }

// Names returns the domain of all words. spell converts a word to the standard spelling that results use.
func Names(noun string, spell func(word string) string) Domain {
	return Domain{noun: noun, spell: spell}
}

// Between returns the domain of the numbers from low to high. The bounds have the syntax of values of the kind.
func Between(k Kind, low, high string) Domain {
	d := DomainOf(k)
	d.low, _ = k.Parse(low)
	d.high, _ = k.Parse(high)
	d.noun += " from " + low + " to " + high
	return d
}

// Called returns the domain with another description for errors.
func (d Domain) Called(noun string) Domain {
	d.noun = noun
	return d
}

// ParamDomain returns the domain of a parameter of a protocol. The protocol checks the bounds.
func ParamDomain(p param.Param) Domain {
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

// invalidValue is the error for a text that is not in a domain.
type invalidValue struct{ text, noun string }

func (e *invalidValue) Error() string { return fmt.Sprintf("%q is not %s", e.text, e.noun) }

// A WholeValueError says what a text must be, and does not quote that text.
type WholeValueError struct{ noun string }

func (e *WholeValueError) Error() string { return "it must be " + e.noun }

// withoutValue shortens an invalidValue error to a WholeValueError if the invalid value is the whole text, because the
// caller quotes that text already. If the value is only a part of a list or a range, the error keeps naming it.
func withoutValue(err error, text string) error {
	if bad, ok := errors.AsType[*invalidValue](err); ok && bad.text == text {
		return &WholeValueError{bad.noun}
	}
	return err
}

// Parse reads the values of a setting: a single value, a list (1,2,5), a range (1..5, 0..0.5:0.1), or a list with
// ranges in it (1,2,5..8). The step between whole numbers is 1 by default; other numbers need a step. A range
// includes its end if a whole number of steps leads there. Numbers that are invalid without a unit take the unit of the
// last value (10,20ms). A list that is valid as it stands is read literally; see Clarify.
func (d Domain) Parse(text string) ([]Value, error) {
	values, err := d.parseAsTyped(text)
	if err != nil {
		values, err = d.parseWithFinalUnit(text, err)
	}
	if err != nil {
		return nil, cmp.Or(d.ThousandsError(text), err)
	}
	return values, nil
}

// parseAsTyped is Parse for a list in which no unit is left out.
func (d Domain) parseAsTyped(text string) ([]Value, error) {
	if d.parseOwn != nil {
		return d.parseOwn(text)
	}

	var values []Value
	for _, piece := range SplitList(text) {
		piece = strings.TrimSpace(piece)
		more, err := d.parsePiece(piece)
		if err != nil {
			return nil, withoutValue(err, text)
		}
		if len(values)+len(more) > MaxPoints {
			return nil, fmt.Errorf("the list has more than %d values", MaxPoints)
		}
		values = append(values, more...)
	}
	return values, d.checkDistinct(values)
}

// LooksLikeList reports whether a text has the commas of a list or the dots of a range.
func LooksLikeList(text string) bool {
	return strings.Contains(text, ",") || strings.Contains(text, "..")
}

// SplitList splits a list at its commas, except at the comma within a normal distribution such as normal:10ms,2ms.
func SplitList(text string) []string {
	if !strings.Contains(text, "normal:") {
		return strings.Split(text, ",")
	}
	return listItem().FindAllString(text, -1)
}

var listItem = lazyre.New(`[^,]*normal:[^,]*,[^,]*|[^,]*`)

// checkDistinct refuses a value that is listed twice, even in different spellings.
func (d Domain) checkDistinct(values []Value) error {
	seen := make(map[string]string, len(values)) // the first spelling of each value, by key
	for _, v := range values {
		key := d.keyOf(v)
		first, twice := seen[key]
		switch {
		case !twice:
			seen[key] = v.Shown()
		case first == v.Shown():
			return fmt.Errorf("%s is listed twice", first)
		default:
			return fmt.Errorf("%s is listed twice: %s is the same value", first, v.Shown())
		}
	}
	return nil
}

// keyOf returns a text that is the same for all spellings of a value.
func (d Domain) keyOf(v Value) string {
	switch {
	case v.Numeric():
		return strconv.FormatFloat(v.Number, 'g', -1, 64)
	case d.canonical != nil:
		key, _ := d.canonical(v.Text)
		return key
	}
	return v.Text
}

// Same reports whether two texts are spellings of the same single value.
func (d Domain) Same(a, b string) bool {
	x, errX := d.Parse(a)
	y, errY := d.Parse(b)
	areSingle := errX == nil && errY == nil && len(x) == 1 && len(y) == 1
	return areSingle && d.keyOf(x[0]) == d.keyOf(y[0])
}

// parsePiece reads one value or one range.
func (d Domain) parsePiece(text string) ([]Value, error) {
	low, rest, isRange := strings.Cut(text, "..")
	isUniform := d.hasUniform && !strings.Contains(rest, ":")
	switch {
	case isRange && d.kind.isNumeric():
		return d.parseRange(text, low, rest)
	case isRange && d.numbers != nil && !isUniform:
		values, err := d.numbers.parseRange(text, low, rest)
		for i := range values {
			values[i] = Value{Text: values[i].Shown(), Kind: d.kind} // the numbers become words of this domain
		}
		return values, err
	}

	v, err := d.ParseValue(text)
	return []Value{v}, err
}

// ParseValue reads one value. The Text of a number stays as typed, unless its form is unusual: .5 becomes 0.5.
func (d Domain) ParseValue(text string) (Value, error) {
	if !d.kind.isNumeric() {
		return d.parseWord(text)
	}

	x, ok := d.kind.Parse(text)
	if !ok || x < d.low || x > d.high {
		return Value{}, &invalidValue{text, d.noun + flags.SuggestPercent(text, d.low, d.high)}
	}

	v := Value{Text: text, Kind: d.kind, Number: x}
	if d.kind.needsReformatting(text, x) {
		v.Text = d.kind.Format(x)
	}
	if d.kind == Size || strings.HasSuffix(text, "%") { // text output keeps the user's unit
		v = v.typedAs(text)
	}
	return v, nil
}

// needsReformatting reports whether results use the standard format for the number x, instead of its text as typed.
func (k Kind) needsReformatting(text string, x float64) bool {
	switch k {
	case Whole:
		return true
	case Rate:
		return false
	case DurationValue:
		return x == 0
	}
	return !json.Valid([]byte(text)) // keep the text if it is a number in JSON
}

func (d Domain) parseWord(typed string) (Value, error) {
	word := text.Respell(typed, d.words)
	if d.spell != nil {
		word = d.spell(typed)
	}

	isAllowed := d.words == nil || slices.Contains(d.words, word)
	if word == "" || !isAllowed {
		return Value{}, &invalidValue{typed, d.noun}
	}

	if d.canonical != nil {
		if _, err := d.canonical(word); err != nil {
			return Value{}, err
		}
	}
	return Value{Text: word, Kind: d.kind}.typedAs(typed), nil
}

// errNoStep is a part of the error for a range that lacks only its step.
var errNoStep = errors.New("needs a step")

// parseRange reads the text low..high or low..high:step. low and rest are the parts before and after the dots.
func (d Domain) parseRange(text, low, rest string) ([]Value, error) {
	high, stepText, hasStep := strings.Cut(rest, ":")
	from, err := d.ParseValue(low)
	if err != nil {
		return nil, err
	}
	to, err := d.ParseValue(high)
	if err != nil {
		return nil, err
	}
	length := to.Number - from.Number

	// The default step is 1 for whole numbers. It is also 1 for decimals, if the ends have no decimal point and are
	// more than 1 apart: 1..5 has a default step, but 0..1 has none.
	step := 0.0 // 0 means that the range has no step
	looksWhole := length > 1 && !strings.Contains(low+high, ".")
	if d.kind == Whole || (d.kind == Decimal && looksWhole) {
		step = 1
	}
	if hasStep {
		var ok bool
		if step, ok = d.kind.Parse(stepText); !ok {
			return nil, fmt.Errorf("the step %q of %s must have the same type as the values", stepText, text)
		}
		if step <= 0 {
			return nil, fmt.Errorf("the step %q of %s must be positive", stepText, text)
		}
	}

	switch {
	case step == 0 && length > 0:
		tenth := d.kind.formatLike(length/10, high)
		return nil, fmt.Errorf("%s %w, like %s..%s:%s", text, errNoStep, low, high, tenth)
	case step == 0:
		return nil, fmt.Errorf("%s needs a step, like %s..%s:STEP", text, low, high)
	case length < 0:
		return nil, fmt.Errorf("the range %s is descending; write %s..%s", text, high, low)
	case length/step >= MaxPoints:
		return nil, fmt.Errorf("%s has more than %d values", text, MaxPoints)
	}

	// The tolerance for rounding errors is a fraction of a step. For example, 0.3 / 0.1 is a little less than 3.
	const tolerance = 1e-6
	steps := int(length/step + tolerance)

	values := make([]Value, steps+1)
	for i := range values {
		x := from.Number + float64(i)*step // adding up the steps would add up their errors
		if math.Abs(x) < tolerance*step {  // a range that crosses 0 must not miss it by a rounding error
			x = 0
		}
		if values[i], err = d.valueInRange(x, high, stepText); err != nil {
			return nil, err
		}
	}
	return values, nil
}

// valueInRange returns the Value for the number x of a range. The value is shown in the unit of high, which is the end
// of the range as the user typed it. A size is shown in the unit of stepText instead.
func (d Domain) valueInRange(x float64, high, stepText string) (Value, error) {
	plain := d.kind.Format(x)
	typed := d.kind.formatLike(x, high)
	switch d.kind {
	case Rate:
		plain = typed // rates have no standard unit: 10MB and 80Mbit are both usual
	case Size:
		typed = d.kind.formatLike(x, stepText) // avoids 0.064MB in 64KB..1MB:64KB
	}

	v, err := d.ParseValue(plain)
	if err != nil {
		return Value{}, err
	}
	return v.typedAs(typed), nil
}
