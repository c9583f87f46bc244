package settings

import (
	"fmt"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
)

var (
	// leadingGroup matches an item that may end with the first digits of a number with thousands separators.
	leadingGroup = lazyre.New(`(?:^|\.\.|:)([1-9][0-9]{0,2})$`)
	// laterGroup matches an item that begins with exactly three digits.
	laterGroup = lazyre.New(`^([0-9]{3})(?:$|[^0-9])`)
	// paddedGroup matches a comma before digits that nobody writes as a number of their own.
	paddedGroup = lazyre.New(`[0-9],0[0-9]{2}(?:$|[^0-9])`)
)

// withoutThousands returns a list without the commas that probably separate thousands, and whether it has any.
func (d Domain) withoutThousands(list string) (joined string, ok bool) {
	items := strings.Split(list, ",")
	joined = items[0]
	for i := 1; i < len(items); i++ {
		if !mayBeOneNumber(items[i-1], items[i]) {
			joined += ","
		}
		joined += items[i]
	}
	if joined == list {
		return list, false
	}

	values, err := d.parseAsTyped(joined)
	if err != nil {
		return list, false
	}

	completed, _ := WithFinalUnit(list)
	ascendsOnlyJoined := ascends(values) && !d.isPlausible(list) && !d.isPlausible(completed)
	return joined, len(values) == 1 || ascendsOnlyJoined || paddedGroup().MatchString(list)
}

// mayBeOneNumber reports whether the comma between two items may be a thousands separator. It is false for usual
// neighbors in a sweep, such as 10,100 and 16,256.
func mayBeOneNumber(left, right string) bool {
	if paddedGroup().MatchString(left + "," + right) {
		return true
	}
	first := leadingGroup().FindStringSubmatch(left)
	second := laterGroup().FindStringSubmatch(right)
	if first == nil || second == nil {
		return false
	}

	const unusualFactor = 20
	thousands, _ := strconv.Atoi(first[1])
	rest, _ := strconv.Atoi(second[1])
	return thousands < 10 || rest >= unusualFactor*thousands
}

// ThousandsError returns the error for a refused list that is valid without its thousands separators, or else nil.
func (d Domain) ThousandsError(list string) error {
	if joined, ok := d.withoutThousands(list); ok {
		return fmt.Errorf("a comma separates the values of a list, and not thousands; write %s", joined)
	}
	return nil
}
