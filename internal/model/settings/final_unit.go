package settings

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/lazyre"
)

// numberWithUnit matches a number, and captures its unit, which may be empty.
var numberWithUnit = lazyre.New(`^[0-9]*\.?[0-9]+([a-zA-Zµ%/]*)$`)

// WithFinalUnit adds the unit of the last value of a list to the numbers that have none: 10,20..40ms:5ms becomes
// 10ms,20ms..40ms:5ms. It also returns these numbers. Steps stay as they are. So does a list that has several units.
func WithFinalUnit(list string) (completed string, bare []string) {
	items := strings.Split(list, ",")
	lastEnds, _ := splitItem(items[len(items)-1])
	unit, _ := unitOf(lastEnds[len(lastEnds)-1])
	if unit == "" {
		return list, nil
	}

	for i, item := range items {
		ends, step := splitItem(item)
		for j, end := range ends {
			ownUnit, isNumber := unitOf(end)
			switch {
			case isNumber && ownUnit == "":
				bare = append(bare, end)
				ends[j] += unit
			case ownUnit != unit:
				return list, nil
			}
		}
		items[i] = strings.Join(ends, "..") + step
	}
	return strings.Join(items, ","), bare
}

// splitItem splits an item of a list. ends holds its value, or both ends of its range. step includes the colon.
func splitItem(item string) (ends []string, step string) {
	item = strings.TrimSpace(item)
	values, _, _ := strings.Cut(item, ":")
	return strings.Split(values, ".."), item[len(values):]
}

func unitOf(word string) (unit string, isNumber bool) {
	match := numberWithUnit().FindStringSubmatch(word)
	if match == nil {
		return "", false
	}
	return match[1], true
}

// withAllUnits gives each number and step without a unit the unit of the next value that has one, or else the last
// unit of the list: 1,2KB,1..3MB:1 becomes 1KB,2KB,1MB..3MB:1MB. Words stay as they are.
func withAllUnits(list string) string {
	items := strings.Split(list, ",")
	unit := ""
	if units := unitsOf(list); units != nil {
		unit = units[len(units)-1]
	}

	for i, item := range slices.Backward(items) {
		ends, step := splitItem(item)
		for j, end := range slices.Backward(ends) {
			ownUnit, _ := unitOf(end)
			unit = cmp.Or(ownUnit, unit)
			ends[j] = withUnit(end, unit)
		}
		if step != "" {
			step = ":" + withUnit(step[1:], unit)
		}
		items[i] = strings.Join(ends, "..") + step
	}
	return strings.Join(items, ",")
}

// withUnit adds a unit to a word if that is a number without one.
func withUnit(word, unit string) string {
	if ownUnit, isNumber := unitOf(word); isNumber && ownUnit == "" {
		return word + unit
	}
	return word
}

// unitsOf returns the units of the values of a list, in their order.
func unitsOf(list string) (units []string) {
	for item := range strings.SplitSeq(list, ",") {
		ends, _ := splitItem(item)
		for _, end := range ends {
			if unit, _ := unitOf(end); unit != "" {
				units = append(units, unit)
			}
		}
	}
	return units
}

// plausibleCompletion returns the list with the unit of its last value added to the other values, and if necessary to
// the steps. It reports false if neither makes the list plausible.
func (d Domain) plausibleCompletion(list string) (string, bool) {
	completed, _ := WithFinalUnit(list)
	if d.isPlausible(completed) {
		return completed, true
	}

	items := strings.Split(completed, ",")
	for i, item := range items {
		if strings.Contains(item, ":") {
			items[i] = withAllUnits(item)
		}
	}
	completed = strings.Join(items, ",")
	return completed, d.isPlausible(completed)
}

// parseWithFinalUnit reads a list that is invalid as it stands, and returns asTyped if the final unit does not help.
// Unless the result ascends, it refuses a number that has another meaning without the unit, as the 1 in 5,1,10% has.
func (d Domain) parseWithFinalUnit(list string, asTyped error) ([]Value, error) {
	isValid := func(item string) bool {
		_, err := d.parseAsTyped(item)
		return err == nil
	}
	completed, bare := WithFinalUnit(list)
	values, err := d.parseAsTyped(completed)
	ambiguous := slices.IndexFunc(bare, func(number string) bool {
		isZero := strings.Trim(number, "0.") == ""
		return isValid(number) && !isZero
	})
	if err == nil && ambiguous < 0 {
		return values, nil
	}
	if plausible, ok := d.plausibleCompletion(list); ok {
		return d.parseAsTyped(plausible)
	}

	// If all items are valid, the mistake is in the list as a whole, such as a value that is listed twice.
	hasInvalidItem := slices.ContainsFunc(SplitList(list), func(item string) bool { return !isValid(item) })
	switch {
	case errors.Is(err, errNoStep) && !errors.Is(asTyped, errNoStep):
		return nil, err
	case err != nil, !hasInvalidItem:
		return nil, asTyped
	}
	return nil, fmt.Errorf("%s is ambiguous, because it is also valid without a unit; write %s",
		bare[ambiguous], completed)
}
