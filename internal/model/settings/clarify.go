package settings

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/lazyre"
)

// Clarify decides what a user means by a list that has several readings. It returns the text that Parse reads as meant.
//
//   - If only the reading with the last unit on all values ascends, that one is meant: 0,1,5% is 0%,1%,5%.
//   - If only the literal reading ascends, as in 64,1KB, the list stays as it is.
//   - Otherwise the list stays too, and a warning shows the other spelling, as for 1,10,100KB.
//
// Commas that look like thousands separators also get a warning. A warning is a predicate, whose subject is the list.
func (d Domain) Clarify(list string) (meant, warning string) {
	if !LooksLikeList(list) && d.hasOwnCommas == nil { // a single value has only one reading
		return list, ""
	}

	literal, err := d.Parse(list)
	if err != nil {
		return list, ""
	}
	if d.hasOwnCommas != nil && d.hasOwnCommas(list) {
		return list, classesWarning(list)
	}

	completed := withAllUnits(list)
	if joined, ok := d.withoutThousands(list); ok {
		warning = fmt.Sprintf("is a list of %d values; if a comma separates thousands, write %s", len(literal), joined)
		if completed != list && d.isPlausible(completed) {
			warning += ", and for a list with units, " + completed
		}
		return list, warning
	}

	other, err := d.parseAsTyped(completed)
	isSame := func(a, b Value) bool { return d.keyOf(a) == d.keyOf(b) }
	if err != nil || slices.EqualFunc(literal, other, isSame) {
		return list, ""
	}

	isLiteralPlausible := ascends(literal) && !d.hasOversizedStep(list)
	if plausible, ok := d.plausibleCompletion(list); ok && !isLiteralPlausible {
		return plausible, ""
	}
	if isLiteralPlausible && !d.isPlausible(completed) {
		return list, ""
	}

	return list, unitWarning(literal[0].Kind, completed)
}

// unitWarning returns the warning for a list that may be meant as completed. Only fractions, sizes and rates are valid
// both with and without a unit.
func unitWarning(k Kind, completed string) string {
	plain := "bytes"
	if k == Share {
		plain = "fractions (1 is 100%)"
	}
	return fmt.Sprintf("has numbers without a unit, which count as %s; did you mean %s?", plain, completed)
}

// bareClassRate matches the rate of a class of --upload that has no unit, and the separator after it.
var bareClassRate = lazyre.New(`(=[0-9.]+)([,;])`)

// classesWarning returns a warning if only some classes of --upload have the unit of the last one, or else "".
func classesWarning(classes string) string {
	lastRate := classes[strings.LastIndex(classes, "=")+1:]
	unit, _ := unitOf(lastRate)
	completed := bareClassRate().ReplaceAllString(classes, "${1}"+unit+"${2}")
	if completed == classes {
		return ""
	}
	return unitWarning(Rate, completed)
}

// isPlausible reports whether a list is valid as it stands, ascends, and has no step that exceeds its range.
func (d Domain) isPlausible(list string) bool {
	values, err := d.parseAsTyped(list)
	return err == nil && ascends(values) && !d.hasOversizedStep(list)
}

// hasOversizedStep reports whether a list has a range that yields only its start, such as 0..50%:10.
func (d Domain) hasOversizedStep(list string) bool {
	return slices.ContainsFunc(SplitList(list), func(item string) bool {
		ends, step := splitItem(item)
		if len(ends) != 2 || step == "" {
			return false
		}

		values, err := d.parseAsTyped(item)
		if err != nil {
			completed, _ := WithFinalUnit(item)
			values, _ = d.parseAsTyped(completed)
		}
		return len(values) == 1
	})
}

// ascends reports whether the numbers among some values are in ascending order. The values of --latency and --upload
// can be words that spell numbers.
func ascends(values []Value) bool {
	var numbers []float64
	for _, v := range values {
		if v.Numeric() {
			numbers = append(numbers, v.Number)
		} else if seconds, ok := DurationValue.Parse(v.Text); ok {
			numbers = append(numbers, seconds)
		} else if rate, ok := Rate.Parse(v.Text); ok {
			numbers = append(numbers, rate)
		}
	}
	return slices.IsSorted(numbers)
}
