package text

import (
	"fmt"
	"strconv"
	"strings"
)

// Or joins words: a, b or c.
func Or[T ~string](words []T) string { return join(words, " or ") }

// And joins words: a, b and c.
func And[T ~string](words []T) string { return join(words, " and ") }

// join puts commas between words, and another separator before the last.
func join[T ~string](words []T, last string) string {
	text := ""
	for i, word := range words {
		switch {
		case i > 0 && i == len(words)-1:
			text += last
		case i > 0:
			text += ", "
		}
		text += string(word)
	}
	return text
}

// Ranges writes ascending numbers in short, as faults and sweeps take them: 1..11, 13, 14.
func Ranges(ids []int) string {
	var parts []string
	for len(ids) > 0 {
		n := 1
		for n < len(ids) && ids[n] == ids[0]+n {
			n++
		}
		if n > 2 {
			parts = append(parts, fmt.Sprintf("%d..%d", ids[0], ids[n-1]))
		} else {
			n = 1
			parts = append(parts, strconv.Itoa(ids[0]))
		}
		ids = ids[n:]
	}
	return strings.Join(parts, ", ")
}
