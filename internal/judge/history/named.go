package history

import (
	"strconv"
	"strings"
)

// MinFollowedValue is the smallest History.FirstValue with which values are followed through packets. Smaller
// numbers also occur as hop counts, sequence numbers and parts of names, so finding one in a packet would prove
// nothing.
const MinFollowedValue = 100_000

// CanFollow reports whether the values of the run can be recognized in packets.
func (h *History) CanFollow() bool { return h.FirstValue >= MinFollowedValue }

// Named returns the values from first to first+count-1 that a JSON body names. The Set holds each as value-first. A
// body names a value if it contains the value as a complete sequence of digits, even in a string or a key. The fields
// msg_id and in_reply_to do not count, nor do the digits after a decimal point.
func Named(body string, first int64, count int) Set {
	var indexes []int32
	minDigits := len(strconv.FormatInt(first, 10))

	for i := 0; i < len(body); i++ {
		// Take the sequence of digits that begins here, which may be empty. A value has no leading zero.
		start := i
		for i < len(body) && isDigit(body[i]) {
			i++
		}
		if i-start < minDigits || body[start] == '0' {
			continue
		}

		value, err := strconv.ParseInt(body[start:i], 10, 64)
		isSubmitted := err == nil && value >= first && value-first < int64(count)
		if isSubmitted && canPrecedeValue(body[:start]) {
			indexes = append(indexes, int32(value-first))
		}
	}
	return NewSet(indexes...)
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

// canPrecedeValue gets the text before a sequence of digits, and reports whether these digits can be a value. They
// cannot if they are the decimals of a number, or the content of the field msg_id or in_reply_to.
func canPrecedeValue(before string) bool {
	whole, endsWithPoint := strings.CutSuffix(before, ".")
	if endsWithPoint && whole != "" && isDigit(whole[len(whole)-1]) {
		return false
	}

	key, isField := strings.CutSuffix(strings.TrimRight(before, " \t"), ":")
	if !isField {
		return true
	}
	key = strings.TrimRight(key, " \t")
	return !strings.HasSuffix(key, `"msg_id"`) && !strings.HasSuffix(key, `"in_reply_to"`)
}
