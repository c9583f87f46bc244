package netmodel

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/topology"
)

// maxQuoted is how many characters of a user's text a message quotes.
const maxQuoted = 40

// spanText writes a range of latencies for a note.
func spanText(shortest, longest time.Duration) string {
	ms := func(d time.Duration) string {
		// Round to four significant digits, and then format again, because %g may write an exponent.
		fourDigits := fmt.Sprintf("%.4g", float64(d)/float64(time.Millisecond))
		rounded, _ := strconv.ParseFloat(fourDigits, 64)
		return strconv.FormatFloat(rounded, 'f', -1, 64)
	}

	if shortest == longest {
		return ms(longest) + " ms"
	}
	return ms(shortest) + " to " + ms(longest) + " ms"
}

// maxListed is how many items a message lists.
const maxListed = 5

// someNodes lists the first few of the nodes with the given indexes, for a message.
func someNodes(file topology.FileInfo, indexes []int) string {
	return listSome(len(indexes), func(k int) string { return nodeLabel(file, indexes[k]) })
}

// someLabels lists the first few of the given labels, for a message.
func someLabels(labels []string) string {
	return listSome(len(labels), func(k int) string { return quoted(labels[k]) })
}

// listSome lists up to maxListed of count items, and says how many more there are.
func listSome(count int, item func(k int) string) string {
	items := make([]string, min(count, maxListed))
	for k := range items {
		items[k] = item(k)
	}
	if count > maxListed {
		return fmt.Sprintf("%s and %d more", strings.Join(items, ", "), count-maxListed)
	}
	return text.And(items)
}

func quoted(word string) string { return strconv.Quote(text.Excerpt(word, maxQuoted)) }
