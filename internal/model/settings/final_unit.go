package settings

import (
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

// parseWithFinalUnit reads a list that is invalid as it stands, and returns asTyped if the final unit does not help. It
// refuses a number that has another meaning without the unit, as the 1 in 1,5,10% has.
func (d Domain) parseWithFinalUnit(list string, asTyped error) ([]Value, error) {
	isValid := func(item string) bool {
		_, err := d.parseAsTyped(item)
		return err == nil
	}
	hasInvalidItem := slices.ContainsFunc(SplitList(list), func(item string) bool { return !isValid(item) })
	if !hasInvalidItem { // the mistake is in the list as a whole, such as a value that is listed twice
		return nil, asTyped
	}

	completed, bare := WithFinalUnit(list)
	values, err := d.parseAsTyped(completed)
	if err != nil {
		return nil, asTyped
	}

	for _, number := range bare {
		isZero := strings.Trim(number, "0.") == ""
		if isValid(number) && !isZero {
			return nil, fmt.Errorf("%s is ambiguous, because it is also valid without a unit; write %s",
				number, completed)
		}
	}
	return values, nil
}
