package history

import (
	"strconv"
	"strings"
)

// MinFollowedValue is the smallest first value with which values are followed through packets. Smaller numbers
// are also hop counts, sequence numbers and parts of names, so finding one in a packet would prove nothing.
const MinFollowedValue = 100_000

// CanFollow reports whether the values of the run can be recognized in packets.
func (h *History) CanFollow() bool { return h.FirstValue >= MinFollowedValue }

// Named returns the values that a JSON body names, among count values from first on. A body names a value if it
// has it as a whole run of digits, also in a string or a key. The fields msg_id and in_reply_to do not count,
// nor do the decimals of a number.
func Named(body string, first int64, count int) Set {
	var indexes []int32
	shortest := len(strconv.FormatInt(first, 10))
	for i := 0; i < len(body); i++ {
		start := i
		for i < len(body) && isDigit(body[i]) {
			i++
		}
		if i-start < shortest || body[start] == '0' {
			continue
		}
		value, err := strconv.ParseInt(body[start:i], 10, 64)
		if err == nil && value >= first && value-first < int64(count) && canPrecedeValue(body[:start]) {
			indexes = append(indexes, int32(value-first))
		}
	}
	return NewSet(indexes...)
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

func canPrecedeValue(before string) bool {
	if whole, ok := strings.CutSuffix(before, "."); ok && whole != "" && isDigit(whole[len(whole)-1]) {
		return false
	}
	key, isField := strings.CutSuffix(strings.TrimRight(before, " \t"), ":")
	if !isField {
		return true
	}
	key = strings.TrimRight(key, " \t")
	return !strings.HasSuffix(key, `"msg_id"`) && !strings.HasSuffix(key, `"in_reply_to"`)
}
