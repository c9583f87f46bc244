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

// join puts lastSeparator between the last two words, and commas between the others.
func join[T ~string](words []T, lastSeparator string) string {
	text := ""
	for i, word := range words {
		switch {
		case i > 0 && i == len(words)-1:
			text += lastSeparator
		case i > 0:
			text += ", "
		}
		text += string(word)
	}
	return text
}

// Ranges abbreviates ascending numbers in the syntax that faults and sweeps accept: 1..11, 13, 14.
func Ranges(ids []int) string {
	var parts []string
	for len(ids) > 0 {
		consecutive := 1
		for consecutive < len(ids) && ids[consecutive] == ids[0]+consecutive {
			consecutive++
		}

		if consecutive > 2 {
			parts = append(parts, fmt.Sprintf("%d..%d", ids[0], ids[consecutive-1]))
			ids = ids[consecutive:]
		} else {
			parts = append(parts, strconv.Itoa(ids[0]))
			ids = ids[1:]
		}
	}
	return strings.Join(parts, ", ")
}
